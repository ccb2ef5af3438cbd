/** Answers the page's queries about memes and alliances. */
import type { SocialView } from '../../bridge/alliances'
import type { NodeCore } from '../nodeCore'
import type { NodeStore } from '../ports'
import { Gallery } from './gallery'
import type { FetchOld } from './gallery'
import { SocialBook } from './socialView'

export class SocialDesk {
  readonly gallery: Gallery
  readonly #book: SocialBook

  constructor(
    readonly core: NodeCore,
    store: Pick<NodeStore, 'range'>,
    fetchOld: FetchOld
  ) {
    this.gallery = new Gallery(core, store, fetchOld)
    this.#book = new SocialBook(core)
  }

  view(): SocialView {
    return this.#book.view()
  }
}
