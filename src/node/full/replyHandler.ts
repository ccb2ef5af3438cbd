/**
 * Matches each reply to its pending request, records whether the peer answered, and passes the
 * contents to the component that needs them.
 */
import { equalBytes } from '#core/encoding/bytes'
import type { Result } from '#core/result'
import { PROTOCOL_MAJOR } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import type { BlockIntake } from '../chain/blockIntake.ts'
import type { CatchUp } from '../sync/catchUp.ts'
import type { PeerContact } from '../network/peerContact.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import { replyTo } from '../base/messages.ts'
import type { ReplyName } from '../base/messages.ts'
import type { PeerId } from '../ports.ts'
import type { StateSync } from '../sync/stateSync.ts'

interface Parts {
  context: NodeContext
  contact: Pick<PeerContact, 'notePollOutcome'>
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
    const { context, contact, intake, catchUp, stateSync } = this.#parts
    const pending = context.takeRequest(id)
    if (pending === undefined) return
    if (!result.ok) {
      context.peers.noteFailure(pending.to)
      if (replyTo(pending.name) === 'roundsReply') contact.notePollOutcome(pending.to, 'failed')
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
      case 'roundsReply': {
        const failures = [
          ...value.certificates.map(certificate => context.rounds.addCertificate(certificate)),
          ...value.announces.map(announce => intake.takeAnnounce(announce, from, now)),
          ...value.votes.map(vote => context.rounds.addVote(vote, now))
        ]
        return contact.notePollOutcome(pending.to, failures.includes(null) ? 'useful' : 'fruitless')
      }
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
