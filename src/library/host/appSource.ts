/** What the page needs from a node in order to run applications on it. */
import type { BlockView } from '#shared/views/chain'
import type { FinalHead } from '#shared/views/light'
import type { Status } from '#shared/views/status'
import type { ActionOutbox } from '../app/actionSender.ts'
import type { FollowChannel } from '../app/followChannel.ts'
import type { PreviewFeed } from '../app/previewedActions.ts'
import type { RoomFacts } from '../frame/messages.ts'
import type { LaunchChannels } from './launchChannels.ts'

export interface AppSource {
  /** Each field stays the same object until it changes. */
  readonly facts: RoomFacts
  /** Null if the source can only read. */
  readonly outbox: ActionOutbox | null
  readonly follow: FollowChannel
  /** Others' actions that the application shows on top of the channel's final ones. */
  readonly preview?: PreviewFeed
  /** @returns a function that unsubscribes */
  onFacts(listener: () => void): () => void
  /** Lets this launch's actions overtake those that other launches have queued. */
  prefer?(launch: LaunchChannels): void
}

/** The page's node and a server report no `connection`, but programs expect the library's node to have one. */
export function withConnection(status: Status): Status {
  if (status.isCurrent) return { ...status, connection: { state: 'connected', message: 'Connected.' } }
  return { ...status, connection: { state: 'connecting', message: 'The node is catching up with the room.' } }
}

export function headOf(block: BlockView, stateRoot: string): FinalHead {
  const { height, hash, parent, proposer, timestamp, finalisedWeight, totalWeight } = block
  return { height, hash, parent, stateRoot, proposer, timestamp, signedWeight: finalisedWeight, totalWeight }
}
