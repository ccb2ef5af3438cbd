/** Judges the goals that teach the social game, from final blocks and validators' opinions. */
import type { DecisiveWin } from '#shared/social/persuasion'
import type { CriticView, GoalName, GoalsView } from '#shared/social/standings'
import type { LentWin } from '#shared/views/backing'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import { lendersOf } from '#core/families/midnight/backing'
import type { Transaction } from '#core/schema'
import { REASON_CODES, reasonName } from '#core/opinions/blockEvaluation'
import type { ReasonName } from '#core/opinions/blockEvaluation'
import type { DecodedOpinion } from '#core/opinions/opinion'
import type { Personality } from '#core/opinions/personalities'
import { memeAt, memePosition, REACTIONS } from '#core/state/memes'
import { activeAlliances, trustIn } from '#core/state/trust'
import type { InfluenceParts } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import { payloadOf, TX_MEME, TX_SOCIAL } from '#core/transactions/dispatcher'
import { personalityOfRecord } from '../../queries/personality.ts'
import type { ExecutedBlock } from './influenceSteps.ts'
import type { JudgedProposal } from './judgedProposals.ts'

/** The blocks in a row for which an agent must lead, so that a momentary lead is not enough. */
export const LEAD_BLOCKS = 5
/** The fewest agents among whom a lead counts. */
const MIN_LEAD_AGENTS = 3
/**
 * How far the score of a critic that already approves must rise. An alliance and a good meme
 * together raise every personality's score by more.
 */
const CRITIC_GAIN = 40

const LOVE = REACTIONS.find(({ name }) => name === 'love')!.number

const WANTS: Partial<Record<ReasonName, CriticView['wants']>> = {
  meme: 'meme',
  social: 'trust',
  rival: 'trust',
  fees: 'fees',
  drama: 'drama',
  record: 'reliability'
}

export class GoalTracker {
  readonly self: Uint8Array
  readonly #reached = new Set<GoalName>()
  /** `trust` is the critic's trust in this agent when it became the critic. */
  #critic: { view: CriticView; trust: number } | null = null
  #leadBlocks = 0
  readonly #wins: DecisiveWin[] = []
  readonly #lentWins: LentWin[] = []

  constructor(self: Uint8Array) {
    this.self = self
  }

  /** @param influence the influence of each agent that is present, by public key in hex */
  noteBlock({ state, transactions }: ExecutedBlock, influence: ReadonlyMap<string, InfluenceParts>): void {
    const record = state.agent(this.self)
    if (record === null) return
    if (!this.#reached.has('ally') && activeAlliances(state, record).length > 0) this.#reached.add('ally')
    if (transactions.some(transaction => this.#lovesOwnMeme(state, transaction))) this.#reached.add('loved')
    const own = influence.get(cachedHex(this.self))!.influence
    const leads =
      influence.size >= MIN_LEAD_AGENTS && [...influence.values()].filter(each => each.influence >= own).length === 1
    this.#leadBlocks = leads ? Math.min(LEAD_BLOCKS, this.#leadBlocks + 1) : 0
    if (this.#leadBlocks === LEAD_BLOCKS) this.#reached.add('lead')
    if (this.#critic !== null && !state.currentSet.weights.has(this.#critic.view.publicKey)) this.#critic = null
  }

  /** Notes a final block whose rank came from the ticket of `lender` (R22). */
  noteLentTicket({ header, parent }: ExecutedBlock, lender: Uint8Array): void {
    if (!equalBytes(header.proposer, this.self)) return
    const position = parent.positionOf(lender)
    const backs = lendersOf(parent, [parent.agent(this.self)!]).find(each => each.position === position)?.backs ?? []
    // An ally that also loves a meme lends for both reasons, and its ticket reaches one goal at a time.
    const isAlly = backs
      .map(({ reason }) => reason === 'ally')
      .find(kind => this.#lentWins.every(win => win.isAlly !== kind))
    if (isAlly === undefined) return
    this.#reached.add(isAlly ? 'allyBlock' : 'memeBlock')
    this.#lentWins.push({ height: header.height, lender: cachedHex(lender), isAlly })
  }

  noteOpinions(proposal: JudgedProposal): void {
    const own = (proposal.entry.transactions ?? []).filter(({ sender }) => equalBytes(sender, this.self))
    const hasOwnMeme = own.some(({ kind }) => kind === TX_MEME)
    if (proposal.isFinal && hasOwnMeme && proposal.opinions.some(({ wonBy }) => wonBy.includes('meme')))
      this.#reached.add('memeBlock')
    for (const win of proposal.wins) {
      this.#reached.add(win.ally === null ? 'memeBlock' : 'allyBlock')
      if (this.#wins.every(({ ally }) => (ally === null) !== (win.ally === null))) this.#wins.push(win)
    }
    if (!this.#reached.has('critic')) this.#judgeCritic(proposal, own)
    if (!this.#reached.has('critic')) this.#chooseCritic(proposal)
  }

  view(): GoalsView {
    return {
      reached: [...this.#reached],
      critic: this.#critic?.view ?? null,
      wins: [...this.#wins],
      ...(this.#lentWins.length > 0 && { lentWins: [...this.#lentWins] }),
      lead: { blocks: this.#leadBlocks, needed: LEAD_BLOCKS }
    }
  }

  /** Another agent's meme can please the critic too, so the agent must have done something itself. */
  #judgeCritic({ opinions, parent }: JudgedProposal, own: readonly Transaction[]): void {
    const critic = this.#critic
    const opinion = opinions.find(({ judge }) => cachedHex(judge) === critic?.view.publicKey)
    if (critic === null || opinion === undefined) return
    const latest = scoreWithoutWhim(opinion)
    critic.view = { ...critic.view, latest }
    const hasTried =
      this.#trustOf(parent, opinion.judge) > critic.trust ||
      own.some(({ kind }) => kind === TX_MEME || kind === TX_SOCIAL)
    if (hasTried && opinion.verdict === 'approve' && latest >= critic.view.target) this.#reached.add('critic')
  }

  /**
   * The critic stays the same, so that the user can work on it. Only one that approves gives way, to
   * a validator that does not.
   */
  #chooseCritic({ opinions, parent, entry }: JudgedProposal): void {
    const lowest = opinions.reduce((a, b) => (scoreWithoutWhim(b) < scoreWithoutWhim(a) ? b : a))
    const score = scoreWithoutWhim(lowest)
    const judge = parent.agent(lowest.judge)
    if (judge === null || (this.#critic !== null && (this.#critic.view.score < 0 || score >= 0))) return
    this.#critic = {
      view: {
        publicKey: cachedHex(lowest.judge),
        height: entry.height,
        score,
        target: score < 0 ? 0 : score + CRITIC_GAIN,
        latest: score,
        wants: wantsOf(lowest, personalityOfRecord(judge))
      },
      trust: this.#trustOf(parent, lowest.judge)
    }
  }

  #trustOf(state: WorldState, judge: Uint8Array): number {
    const from = state.positionOf(judge)
    const to = state.positionOf(this.self)
    return from === null || to === null ? 0 : trustIn(state, from, to, state.height)
  }

  #lovesOwnMeme(state: WorldState, transaction: Transaction): boolean {
    const reaction = payloadOf(transaction, 'react')
    if (reaction?.reaction !== LOVE) return false
    const position = memePosition(state, reaction.meme)
    return position !== null && equalBytes(memeAt(state, position).creator, this.self)
  }
}

const scoreWithoutWhim = ({ score, reasons }: DecodedOpinion): number =>
  score - (reasons.find(({ code }) => code === REASON_CODES.whim)?.points ?? 0)

/** Returns the validator's largest complaint, or else what its personality weighs most. */
function wantsOf({ reasons }: DecodedOpinion, { weights }: Personality): CriticView['wants'] {
  for (const { code, points } of reasons) {
    const name = reasonName(code)
    const wants = points < 0 && name !== null ? WANTS[name] : undefined
    if (wants !== undefined) return wants
  }
  // A validator that judges the proposer's record ignores trust.
  const ignoresTrust = reasons.some(({ code }) => code === REASON_CODES.record)
  return ignoresTrust || weights.meme >= weights.social ? 'meme' : 'trust'
}
