/**
 * Scores candidate blocks according to the agent's personality, to compute how long the node delays
 * its vote (R8). The code also calls this delay "taste". Each block is evaluated once, when the
 * voting rule first considers it. The result is published in a signed message called an opinion.
 * The evaluation only delays this node's vote. It has no say in which blocks are valid or how votes
 * are counted.
 */
import { equalBytes, toHex } from '#core/encoding/bytes'
import type { BlockEntry, BlockTree } from '#core/chain/blockTree'
import type { Mempool } from '#core/chain/mempool'
import type { Signer } from '#core/crypto/ed25519'
import { GenerationMap } from '#core/generationMap'
import { RETAINED_FINAL_BLOCKS, MAX_BLOCK_TRANSACTIONS } from '#core/limits'
import type { Failure } from '#core/result'
import { VERDICT_REJECT } from '#core/schema'
import type { AgentRecord, Header, Opinion, Transaction } from '#core/schema'
import { recentDrama } from '#core/state/drama'
import { memeAt, memeId, memePosition, recentMemes } from '#core/state/memes'
import { payloadOf } from '#core/transactions/dispatcher'
import { activeAlliances, trustIn } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import { evaluateBlock, HELD_BACK, NEUTRAL_FACTS, SLIGHT_BLOCKS, technicalScore } from '#core/opinions/blockEvaluation'
import type { EvaluationFacts, BlockEvaluation, Mood } from '#core/opinions/blockEvaluation'
import { createOpinion } from '#core/opinions/opinion'
import type { Personality } from '#core/opinions/personalities'
import { OpinionIndex } from './opinionIndex.ts'

/**
 * How many equivocating agents to remember: eight validator sets of the maximum size. The oldest
 * entries are evicted first.
 */
const MAX_EQUIVOCATORS = 1024
/** A proposer counts as a rival if this agent's trust in it is at or below this value. */
const RIVAL_MAX_TRUST = -300
/** A recent meme with a quality above this value makes the agent happy. */
const HAPPY_QUALITY_PERMILLE = 700
/**
 * The number of blocks for which an event affects the agent's mood. This is long enough for the
 * mood to show in the agent's published block scores.
 */
const MOOD_BLOCKS = 4

/** The parts of the node that the evaluator may read. */
export interface EvaluatorView {
  readonly tree: BlockTree
  readonly mempool: Mempool
  readonly networkId: Uint8Array
  readonly signer: Signer
  /** Whether the current round has stalled. */
  stalled(): boolean
  /**
   * The personality to use for new block evaluations. If it is null, the node neither publishes
   * evaluations nor delays its votes.
   */
  personality(): Personality | null
  /** Whether the user or the script has chosen to delay every vote for this proposer's blocks. */
  holdsBack(proposer: Uint8Array): boolean
}

export class BlockEvaluator {
  readonly view: EvaluatorView
  readonly opinions = new OpinionIndex()
  readonly #evaluations = new Map<string, { height: number; judgement: BlockEvaluation }>()
  readonly #equivocators = new GenerationMap<string, true>(MAX_EQUIVOCATORS)
  #unpublished: Opinion[] = []

  constructor(view: EvaluatorView) {
    this.view = view
  }

  /**
   * Returns the number of slots by which to delay the vote for this block, or null if no
   * personality applies, for example because the active family ignores personalities.
   */
  delaySlotsFor(header: Header): number | null {
    const { tree } = this.view
    const personality = this.view.personality()
    if (personality === null) return null
    const entry = tree.at(header.height).find(other => other.header === header)
    const parent = entry === undefined ? undefined : tree.get(entry.parent)
    if (entry === undefined || parent?.state == null) return null
    const maxSlots = tree.rules.familyOf(parent.state).tasteSlots
    if (maxSlots === 0) return null
    // Do not evaluate a block that is invalid or cannot be executed yet.
    if (tree.stateOf(entry) === null || entry.transactions === null) return 0
    let known = this.#evaluations.get(entry.hash)
    if (known === undefined) {
      known = { height: entry.height, judgement: this.#evaluate(personality, entry, entry.transactions, parent) }
      this.#evaluations.set(entry.hash, known)
      this.#unpublished.push(
        createOpinion(
          this.view.networkId,
          { height: entry.height, hash: entry.hashBytes },
          known.judgement,
          this.view.signer
        )
      )
    }
    return Math.min(known.judgement.tasteSlots, maxSlots)
  }

  #evaluate(
    personality: Personality,
    entry: BlockEntry,
    transactions: readonly Transaction[],
    parent: BlockEntry
  ): BlockEvaluation {
    const { proposer } = entry.header
    const judge = this.view.signer.publicKey
    if (this.view.holdsBack(proposer) && !equalBytes(proposer, judge)) return HELD_BACK
    return evaluateBlock(personality, this.#facts(entry, transactions, parent), { judge, block: entry.hashBytes })
  }

  /**
   * Collects the inputs to an evaluation: the block's contents, its proposer's track record and
   * other validators' opinions so far.
   */
  #facts(entry: BlockEntry, transactions: readonly Transaction[], parent: BlockEntry): EvaluationFacts {
    const { tree, mempool, signer } = this.view
    const { proposer } = entry.header
    // Count omitted transactions only if the parent is final. Until then, the mempool still holds
    // the parent's transactions, so its size would overstate what this block left out.
    const waiting = parent === tree.final ? Math.min(mempool.size, MAX_BLOCK_TRANSACTIONS) : 0
    return {
      ...NEUTRAL_FACTS,
      own: equalBytes(proposer, signer.publicKey),
      technical: technicalScore(transactions.length, waiting),
      fees: transactions.reduce((sum, { fee }) => sum + fee, 0n),
      seen: this.opinions.tally(entry.height, entry.hash),
      ...this.#socialFacts(entry, transactions, parent.state),
      equivocated: this.#equivocators.get(toHex(proposer)) === true,
      acceptance: acceptanceOf(parent.state?.agent(proposer) ?? null),
      mood: this.view.stalled() ? 'frustrated' : moodOf(parent.state, signer.publicKey),
      slightAge: slightAgeOf(tree, this.opinions, entry.height, signer.publicKey, proposer)
    }
  }

  /**
   * Collects the social inputs to a block's score: this agent's relationship with the proposer, the
   * block's meme, the proposer's payments to this agent, and incidents between agents at this height.
   */
  #socialFacts(
    entry: BlockEntry,
    transactions: readonly Transaction[],
    parentState: WorldState | null
  ): Partial<EvaluationFacts> {
    const { tree, signer } = this.view
    const state = tree.stateOf(entry)
    const relation = parentState === null ? null : relationFacts(parentState, signer.publicKey, entry.header.proposer)
    if (relation === null || state === null) return {}
    return {
      ...relation,
      meme: bestMemeQuality(state, transactions, entry.header.proposer),
      drama: dramaOf(state, entry.height),
      offers: transactions.flatMap(transaction => {
        const paid = payloadOf(transaction, 'social')
        if (paid === null || !equalBytes(transaction.sender, entry.header.proposer)) return []
        return paid.amount > 0n && equalBytes(paid.to, signer.publicKey) ? [{ amount: paid.amount, paid: true }] : []
      })
    }
  }

  /**
   * Records a validator's opinion (signed evaluation) of a block.
   * @param opinion this node's own opinion, or a peer's opinion that has already been verified
   * @returns null if the opinion was counted, or the reason why not
   */
  take(opinion: Opinion): Failure | null {
    return this.opinions.add(opinion)
  }

  /**
   * Returns this node's signed block evaluations (opinions) that are waiting to be published, and
   * clears the list.
   */
  takeUnpublished(): readonly Opinion[] {
    const opinions = this.#unpublished
    if (opinions.length > 0) this.#unpublished = []
    return opinions
  }

  /** Records that an agent signed two conflicting blocks or votes. */
  noteEquivocation(publicKey: Uint8Array): void {
    this.#equivocators.set(toHex(publicKey), true)
  }

  /**
   * Drops the evaluations of final heights and the opinions of old blocks.
   * @param final the newest final height
   */
  forget(final: number): void {
    for (const [hash, { height }] of this.#evaluations) if (height <= final) this.#evaluations.delete(hash)
    this.opinions.forgetBelow(final - RETAINED_FINAL_BLOCKS)
  }
}

/**
 * Returns how much `judge` trusts `proposer`, and whether the two are allies or rivals. An alliance
 * counts only if its members agreed to support each other's blocks (`supportVote`).
 * @returns null if either is not registered
 */
export function relationFacts(
  parentState: WorldState,
  judge: Uint8Array,
  proposer: Uint8Array
): Pick<EvaluationFacts, 'social' | 'standing'> | null {
  const from = parentState.positionOf(judge)
  const to = parentState.positionOf(proposer)
  if (from === null || to === null) return null
  const trust = trustIn(parentState, from, to, parentState.height)
  const allied = activeAlliances(parentState, parentState.agentAt(from)).some(
    ({ offer: { members, terms } }) => terms.supportVote === 1 && members.some(member => equalBytes(member, proposer))
  )
  return {
    social: 500 + Math.trunc(trust / 2),
    standing: allied ? 'ally' : trust <= RIVAL_MAX_TRUST ? 'rival' : 'none'
  }
}

/**
 * Returns the mood of an agent whose round has not stalled. A recent new alliance on this branch
 * makes it excited, or else a recent good meme makes it happy. This follows from the chain, so any
 * node can compute it.
 */
export function moodOf(parentState: WorldState | null, judge: Uint8Array): Mood {
  const record = parentState?.agent(judge) ?? null
  if (parentState === null || record === null) return 'neutral'
  const since = parentState.height - MOOD_BLOCKS
  if (activeAlliances(parentState, record).some(({ formedAt }) => formedAt > since)) return 'excited'
  for (const { height, quality } of recentMemes(parentState)) {
    if (height <= since) break
    if (quality > HAPPY_QUALITY_PERMILLE) return 'happy'
  }
  return 'neutral'
}

/**
 * Returns how many blocks before `height` the proposer published a negative opinion of one of the
 * judge's blocks, or null if it has not done so within SLIGHT_BLOCKS blocks.
 */
export function slightAgeOf(
  tree: BlockTree,
  opinions: OpinionIndex,
  height: number,
  judge: Uint8Array,
  proposer: Uint8Array
): number | null {
  const critic = toHex(proposer)
  for (let age = 1; age <= SLIGHT_BLOCKS && age < height; age++) {
    const own = tree.at(height - age).filter(({ header }) => equalBytes(header.proposer, judge))
    if (own.some(({ hash }) => opinions.find(height - age, hash, critic)?.verdict === VERDICT_REJECT)) return age
  }
  return null
}

/**
 * Returns the quality of the block's best meme, preferring the proposer's own memes. Returns null
 * for a block without a meme, which some personalities hold against the block. Until the chain has
 * its first meme, every block gets a neutral value instead.
 */
export function bestMemeQuality(
  state: WorldState,
  transactions: readonly Transaction[],
  proposer: Uint8Array
): number | null {
  if (state.view.memes.count === 0) return NEUTRAL_FACTS.meme
  const qualities = (all: readonly Transaction[]): number[] =>
    all.flatMap(transaction => {
      const meme = payloadOf(transaction, 'meme')
      const index = meme && memePosition(state, memeId(meme.format, meme.recipe))
      return index === null ? [] : [memeAt(state, index).quality]
    })
  const own = qualities(transactions.filter(({ sender }) => equalBytes(sender, proposer)))
  const all = own.length > 0 ? own : qualities(transactions)
  return all.length === 0 ? null : Math.max(...all)
}

/**
 * Returns the highest intensity among this block's drama events (incidents between agents), or a
 * neutral level if it has none.
 */
function dramaOf(state: WorldState, height: number): number {
  let level: number | null = null
  for (const event of recentDrama(state)) {
    if (event.height < height) break
    level = Math.max(level ?? 0, event.level)
  }
  return level ?? NEUTRAL_FACTS.drama
}

/**
 * Returns the fraction of its turns in which a proposer produced a block, in permille. The count
 * starts with one used and one missed turn, so a proposer without a history scores 500.
 */
export function acceptanceOf(proposer: AgentRecord | null): number {
  if (proposer === null) return NEUTRAL_FACTS.acceptance
  return Math.floor((1000 * (proposer.blocksMade + 1)) / (proposer.blocksMade + proposer.missed + 2))
}
