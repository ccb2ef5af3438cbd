/** Adds previewed actions to a source, so that several frames can show different futures of one final state. */
import type { FollowChannel } from '../app/followChannel.ts'
import type { PreviewedAction, PreviewFeed } from '../app/previewedActions.ts'
import type { RoomFacts } from '../frame/messages.ts'
import { PreviewList } from '../frame/previewList.ts'
import type { AppSource } from './appSource.ts'

export class PreviewSource implements AppSource {
  private readonly base: AppSource
  readonly outbox = null
  readonly follow: FollowChannel
  readonly #list = new PreviewList()

  constructor(base: AppSource) {
    this.base = base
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
