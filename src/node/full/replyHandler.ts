/**
 * Matches each reply to its pending request, records whether the peer answered, and passes the
 * contents to the component that needs them.
 */
import { equalBytes } from '../../core/encoding/bytes'
import type { Result } from '../../core/result'
import { PROTOCOL_MAJOR } from '../../core/encoding/wire'
import type { MessageOf } from '../../core/encoding/wire'
import type { BlockIntake } from '../chain/blockIntake'
import type { CatchUp } from '../sync/catchUp'
import type { NodeContext } from '../base/nodeContext'
import type { ReplyName } from '../base/messages'
import type { PeerId } from '../ports'
import type { StateSync } from '../sync/stateSync'

interface Parts {
  context: NodeContext
  intake: Pick<BlockIntake, 'takeAnnounce' | 'takeBlocks'>
  catchUp: Pick<CatchUp, 'takeRange'>
  stateSync: Pick<StateSync, 'take' | 'failed'>
}

export class ReplyHandler {
  readonly #parts: Parts

  constructor(parts: Parts) {
    this.#parts = parts
  }

  take(id: number, from: PeerId, result: Result<MessageOf<ReplyName>>, now: number): void {
    const { context, intake, catchUp, stateSync } = this.#parts
    const pending = context.takeRequest(id)
    if (pending === undefined) return
    if (!result.ok) {
      context.peers.noteFailure(pending.to)
      stateSync.failed(id, pending.to, now)
      if (result.code === 'bad-reply') context.penalise(from, result.detail)
      return
    }
    context.peers.noteSuccess(pending.to)
    const { kind, value } = result.value
    switch (kind) {
      case 'helloReply':
        if (value.protocolMajor === PROTOCOL_MAJOR && equalBytes(value.networkId, context.networkId))
          context.peers.noteHello(from, value, context.tree.final.height)
        return
      case 'bodiesReply':
        return intake.takeBlocks(value.blocks, from, now)
      case 'roundsReply':
        for (const certificate of value.certificates) context.rounds.addCertificate(certificate)
        for (const announce of value.announces) intake.takeAnnounce(announce, from, now)
        for (const vote of value.votes) context.rounds.addVote(vote, now)
        return
      case 'rangeReply':
        return catchUp.takeRange(value, pending.from, from, now)
      case 'stateHeaderReply':
      case 'manifestReply':
      case 'chunksReply':
        return stateSync.take(id, from, result.value, now)
      default:
        return
    }
  }
}
