/** Adds previewed actions to a source, so that several frames can show different futures of one final state. */
import type { FollowChannel } from '../app/followChannel'
import type { PreviewedAction, PreviewFeed } from '../app/previewedActions'
import type { RoomFacts } from '../frame/messages'
import { PreviewList } from '../frame/previewList'
import type { AppSource } from './appSource'

export class PreviewSource implements AppSource {
  readonly outbox = null
  readonly follow: FollowChannel
  readonly #list = new PreviewList()

  constructor(private readonly base: AppSource) {
    this.follow = (...args) => base.follow(...args)
  }

  get facts(): RoomFacts {
    return this.base.facts
  }

  get preview(): PreviewFeed {
    return this.#list
  }

  onFacts(listener: () => void): () => void {
    return this.base.onFacts(listener)
  }

  show(actions: readonly PreviewedAction[]): void {
    this.#list.replace(actions)
  }
}
