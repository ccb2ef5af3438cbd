/**
 * Records when blocks and votes arrive and when blocks are notarised and finalised, so that the
 * user can rewind the room. Consensus never reads this log.
 */
import { cachedHex } from '#core/encoding/bytes'
import { VOTE_FINALISE } from '#core/schema'
import type { Vote } from '#core/schema'
import { blockHash } from '#core/crypto/signing'
import type { MessageOf } from '#core/encoding/wire'
import type { ReceivedBlock, ReceivedVote, ArrivalHistory } from '#shared/chain/arrivalHistory'
import type { Opening } from '../full/opening.ts'
import type { CoreEvent, Effect, GossipName, Input } from '../base/messages.ts'

/** How far back the log reaches. Ten minutes covers the events that a class is still discussing. */
const RETENTION_MS = 600_000
/** The number of blocks retained: ten minutes of thirty nodes each proposing every five seconds. */
const MAX_BLOCKS = 4096

interface BlockArrivals extends Omit<ReceivedBlock, 'votes' | 'finalVotes'> {
  /** Arrival times by voter. */
  votes: Map<string, number>
  finalVotes: Map<string, number>
  changedAt: number
}

const toVoteList = (votes: ReadonlyMap<string, number>): ReceivedVote[] =>
  Array.from(votes, ([voter, at]) => ({ voter, at }))

export class ArrivalLog {
  readonly networkId: Uint8Array
  readonly from: number
  /** Ordered by when each block was first seen. */
  readonly #blocks = new Map<string, BlockArrivals>()

  /** @param from when recording started, by the node's clock */
  constructor(networkId: Uint8Array, from: number) {
    this.networkId = networkId
    this.from = from
  }

  record(input: Input | Opening, now: number, effects: readonly Effect[]): void {
    if (input.type === 'gossip') this.#recordMessage(input.message, now)
    // Messages that the node missed and requested again arrive together in one reply.
    if (input.type === 'reply' && input.result.ok && input.result.value.kind === 'roundsReply') {
      const { announces, votes, certificates } = input.result.value.value
      for (const value of announces) this.#recordMessage({ kind: 'announce', value }, now)
      for (const value of votes) this.#recordMessage({ kind: 'vote', value }, now)
      for (const value of certificates) this.#recordMessage({ kind: 'certificate', value }, now)
    }
    for (const effect of effects) {
      if (effect.type === 'publish') this.#recordMessage(effect.message, now)
      else if (effect.type === 'event') this.#recordEvent(effect.event, now)
    }
  }

  /** @param since a time by the node's clock, or 0 for everything retained */
  history(since: number, now: number): ArrivalHistory {
    const blocks = [...this.#blocks.values()].filter(({ changedAt }) => changedAt >= since)
    return {
      from: Math.max(this.from, now - RETENTION_MS),
      until: now,
      blocks: blocks.map(({ changedAt: _, votes, finalVotes, ...block }) => ({
        ...block,
        votes: toVoteList(votes),
        finalVotes: toVoteList(finalVotes)
      }))
    }
  }

  #recordMessage(message: MessageOf<GossipName>, now: number): void {
    if (message.kind === 'announce') {
      const { header } = message.value
      const block = this.#touchBlock(cachedHex(blockHash(this.networkId, header)), header.height, now)
      block.proposer = cachedHex(header.proposer)
      block.rank = header.rank
    } else if (message.kind === 'vote') this.#recordVote(message.value, message.value.voter, now)
    else if (message.kind === 'certificate')
      for (const { voter } of message.value.signatures) this.#recordVote(message.value, voter, now)
  }

  #recordVote({ kind, height, hash }: Pick<Vote, 'kind' | 'height' | 'hash'>, voter: Uint8Array, now: number): void {
    const block = this.#touchBlock(cachedHex(hash), height, now)
    const votes = kind === VOTE_FINALISE ? block.finalVotes : block.votes
    if (!votes.has(cachedHex(voter))) votes.set(cachedHex(voter), now)
  }

  #recordEvent(event: CoreEvent, now: number): void {
    if (event.kind !== 'notarised' && event.kind !== 'final') return
    const block = this.#touchBlock(event.hash, event.height, now)
    block.proposer = cachedHex(event.proposer)
    block.rank = event.rank
    block.provedAt ??= now
    if (event.kind === 'final') block.finalAt ??= now
  }

  #touchBlock(hash: string, height: number, now: number): BlockArrivals {
    let block = this.#blocks.get(hash)
    if (block === undefined) {
      block = {
        hash,
        height,
        proposer: null,
        rank: 0,
        at: now,
        votes: new Map(),
        finalVotes: new Map(),
        provedAt: null,
        finalAt: null,
        changedAt: now
      }
      this.#blocks.set(hash, block)
      for (const [old, { at }] of this.#blocks) {
        if (at >= now - RETENTION_MS && this.#blocks.size <= MAX_BLOCKS) break
        this.#blocks.delete(old)
      }
    }
    block.changedAt = now
    return block
  }
}
