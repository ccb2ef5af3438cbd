/**
 * Adversaries that only control the timing and the receivers of their messages. They propose one
 * block per turn and never produce evidence of equivocation. Their goal is to make honest
 * validators notarise two blocks at one height, because a validator that has notarised two may vote
 * to finalise neither (R5).
 *
 * `lateShow`: when its block ranks best, it sends the block to one honest node just before voting
 * on the best honest block starts, and to the others just after. All nodes eventually vote for the
 * better block, but most have also voted for the worse one.
 *
 * `heldVote`: after voting has started, it sends its better block to just enough nodes that the
 * block needs the Byzantine votes for a quorum. The round ends with the worse block. Once an honest
 * proposer has built on that block, the adversaries release their votes. This notarises a second,
 * better parent, on which the proposer might also build.
 */
import { equalBytes, fromHex, cachedHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import type { Signer } from '#core/crypto/ed25519'
import type { Header } from '#core/schema'
import { VOTE_NOTARISE } from '#core/schema'
import { blockHash, signVote } from '#core/crypto/signing'
import { decodeMessage, encodeMessage } from '#core/encoding/wire'
import type { Topic } from '#node/ports'
import { Adversary } from './adversary.ts'
import type { OutgoingMessage } from './adversary.ts'

/** The `lateShow` adversary's block reaches one node this long before voting starts. */
const EARLY_MS = 5
const LATE_MS = 300
/**
 * The time from the start of voting on the worse block until the `heldVote` adversary's better
 * block arrives. It is short enough that the worse block's certificate has not arrived yet.
 */
const HELD_MS = 40

export class Spoiler extends Adversary {
  /** For `heldVote`, the block that has been sent and is waiting for the Byzantine votes. */
  #held: { height: number; hash: string } | null = null
  readonly #votedFor = new Set<string>()

  override onPublish(topic: Topic, bytes: Uint8Array): OutgoingMessage[] {
    const original: OutgoingMessage = { topic, bytes, to: this.others }
    if (!this.isActive || topic === 'tx' || topic === 'presence') return [original]
    const decoded = topic === 'announce' ? decodeMessage(bytes, ['announce']) : null
    if (decoded === null) return []
    return decoded.ok ? this.#timeProposal(decoded.value.value.header, original) : [original]
  }

  override react(): OutgoingMessage[] {
    return this.kind === 'heldVote' ? [...this.#voteForHonestBlocks(), ...this.#releaseHeldVotes()] : []
  }

  /**
   * Schedules the adversary's proposal to arrive at the most disruptive time. If an honest block
   * ranks better, the proposal is broadcast normally.
   */
  #timeProposal(header: Header, original: OutgoingMessage): OutgoingMessage[] {
    const { core, cabal } = this
    const parent = core.tree.get(cachedHex(header.parent))
    const votingStart = parent?.state == null ? null : this.#honestVotingStart(parent, header)
    if (votingStart === null) return [original]
    this.disruptedHeights.add(header.height)
    const arrivingAt = (to: readonly number[], at: number): OutgoingMessage => ({
      ...original,
      to,
      afterMs: Math.max(0, at - cabal.latencyMs[1] - core.now)
    })
    const { honest } = cabal
    if (this.kind === 'lateShow')
      return [
        arrivingAt([honest[header.height % honest.length]!], votingStart - EARLY_MS),
        arrivingAt(honest, votingStart + LATE_MS)
      ]
    this.#held = { height: header.height, hash: cachedHex(blockHash(core.networkId, header)) }
    // Choose just enough honest nodes to form a quorum together with all adversaries.
    const receivers = Array.from(
      { length: this.#quorum - cabal.signers.length },
      (_, i) => honest[(header.height + i) % honest.length]!
    )
    return [arrivingAt(receivers, votingStart + HELD_MS)]
  }

  /**
   * Returns the time, on this node's clock, at which voting starts for the best honest block on
   * this parent. Returns null if that block outranks the adversary's block `own`, or if no honest
   * node is eligible to propose.
   */
  #honestVotingStart(parent: BlockEntry, own: Header): number | null {
    const { core, cabal } = this
    const state = parent.state!
    const family = core.rules.familyOf(state)
    const clock = core.rounds.clockOn(parent)
    let best: Header | null = null
    // Compute when each of the other nodes may propose. This is possible because proposer turns are
    // derived from the chain state, and the adversary knows all proof-of-space plots.
    for (const { publicKey: proposer } of state.agents()) {
      if (cabal.signers.some(({ publicKey }) => equalBytes(publicKey, proposer))) continue
      const turn = family.turnOf(state, proposer, clock)
      const header = turn === null ? null : { ...own, ...turn, proposer }
      if (header !== null && (best === null || family.compare(header, best) < 0)) best = header
    }
    if (best === null || family.compare(best, own) < 0) return null
    return Math.max(
      family.voteTime(state, best, clock),
      family.proposalTime(state, best, best.proposer, clock) + cabal.latencyMs[0]
    )
  }

  get #quorum(): number {
    const { honest, signers } = this.cabal
    return Math.floor((2 * (honest.length + signers.length)) / 3) + 1
  }

  #vote(height: number, hash: string, signer: Signer): OutgoingMessage {
    const vote = signVote(this.core.networkId, { kind: VOTE_NOTARISE, height, hash: fromHex(hash)! }, signer)
    return { topic: 'vote', bytes: encodeMessage('vote', vote), to: this.cabal.honest }
  }

  #isFromCoalition({ header: { proposer } }: BlockEntry): boolean {
    return this.cabal.signers.some(({ publicKey }) => equalBytes(publicKey, proposer))
  }

  /**
   * Votes for each honest block as soon as it is due, so that the round ends before all nodes have
   * seen the better block.
   */
  #voteForHonestBlocks(): OutgoingMessage[] {
    const { core, cabal } = this
    const outgoing: OutgoingMessage[] = []
    for (const entry of core.tree.at(core.rounds.round)) {
      if (this.#isFromCoalition(entry) || this.#votedFor.has(entry.hash) || core.tree.stateOf(entry) === null) continue
      if (core.rounds.timeOf(entry, core.tree.get(entry.parent)!) - cabal.latencyMs[1] > core.now) continue
      this.#votedFor.add(entry.hash)
      outgoing.push(this.#vote(entry.height, entry.hash, this.signer))
    }
    return outgoing
  }

  /**
   * Sends the withheld votes for the better block once an honest node has proposed on top of the
   * worse one.
   */
  #releaseHeldVotes(): OutgoingMessage[] {
    const held = this.#held
    if (
      held === null ||
      !this.core.tree.at(held.height + 1).some(entry => entry.parent !== held.hash && !this.#isFromCoalition(entry))
    )
      return []
    this.#held = null
    return this.cabal.signers.map(signer => this.#vote(held.height, held.hash, signer))
  }
}
