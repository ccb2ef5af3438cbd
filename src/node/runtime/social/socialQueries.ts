/** Answers the page's queries about memes and alliances. */
import type { SocialView } from '#shared/social/alliances'
import type { NodeCore } from '../../full/nodeCore.ts'
import type { NodeStore } from '../../ports.ts'
import { Gallery } from './gallery.ts'
import type { FetchOldBlock } from './gallery.ts'
import { SocialViewCache } from '../../social/socialView.ts'
import type { StandingsLedger } from '../../social/standings/standingsLedger.ts'

export class SocialQueries {
  readonly core: NodeCore
  readonly gallery: Gallery
  readonly #viewCache: SocialViewCache

  constructor(core: NodeCore, store: Pick<NodeStore, 'range'>, fetchOld: FetchOldBlock, standings: StandingsLedger) {
    this.core = core
    this.gallery = new Gallery(core, store, fetchOld)
    this.#viewCache = new SocialViewCache(core, standings)
  }

  view(): SocialView {
    return this.#viewCache.view()
  }
}
