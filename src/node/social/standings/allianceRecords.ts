/** Keeps a running account of what each of the own agent's alliances has done for it. */
import type { AllianceRecordView, StandingsView } from '#shared/social/standings'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import { MAX_ALLIANCES_PER_AGENT } from '#core/limits'
import { ALLIANCE_LAPSED } from '#core/schema'
import type { AllianceRecord } from '#core/schema'
import { recentMemes } from '#core/state/memes'
import { activeAlliances, fameAfter } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import { payloadOf } from '#core/transactions/dispatcher'
import type { BlockEarnings } from './blockEarnings.ts'
import { allianceEffect, alliancesOnlyIn, alliesIn, previewBreak } from './influenceSteps.ts'
import type { ExecutedBlock, InfluenceStep } from './influenceSteps.ts'
import type { JudgedProposal } from './judgedProposals.ts'

/** The most ended alliances, and the most declined offers, that are remembered: two full sets. */
const MAX_ENDED = 2 * MAX_ALLIANCES_PER_AGENT

type Account = Omit<AllianceRecordView, 'ifBroken'>

export class AllianceRecords {
  readonly self: Uint8Array
  readonly since: number
  readonly opinionsSince: number
  /** By alliance id in hex, oldest first. */
  readonly #accounts = new Map<string, Account>()
  #declined: StandingsView['declined'] = []

  /**
   * @param since the first block that will be recorded
   * @param opinionsSince the first block whose opinions the node can have received
   */
  constructor(self: Uint8Array, since: number, opinionsSince: number) {
    this.self = self
    this.since = since
    this.opinionsSince = opinionsSince
  }

  noteBlock(block: ExecutedBlock, steps: readonly InfluenceStep[], { shared }: BlockEarnings): void {
    const { header, state } = block
    for (const step of steps) {
      for (const alliance of alliancesOnlyIn(step.after, step.before))
        this.#accountOf(alliance).start = allianceEffect(state, alliance, this.self, step, header.height)
      for (const alliance of alliancesOnlyIn(step.before, step.after))
        this.#accountOf(alliance).end = allianceEffect(state, alliance, this.self, step, header.height)
    }
    if (shared !== null && this.#isMember(shared.alliance)) {
      const account = this.#accountOf(shared.alliance)
      account.rewardsReceived += shared.parts.get(cachedHex(this.self)) ?? 0
      if (equalBytes(header.proposer, this.self)) for (const part of shared.parts.values()) account.rewardsGiven += part
    }
    this.#noteBoosts(block, steps)
    this.#noteDeclines(block)
    const ended = [...this.#accounts.values()].filter(({ end }) => end !== null)
    for (const { id } of ended.slice(0, -MAX_ENDED)) this.#accounts.delete(id)
  }

  noteOpinions(proposal: JudgedProposal): void {
    const { parent, entry } = proposal
    for (const alliance of this.#activeIn(parent)) {
      const { opinions: counts } = this.#accountOf(alliance)
      const allies = alliesIn(alliance, this.self)
      for (const opinion of proposal.opinions) {
        if (!allies.some(ally => equalBytes(ally, opinion.judge))) continue
        counts.all++
        if (opinion.verdict === 'approve') counts.approving++
        if (!opinion.wonBy.includes('ally')) continue
        counts.decisive++
        counts.lastDecisiveAt = entry.height
      }
    }
  }

  view(state: WorldState): Pick<StandingsView, 'alliances' | 'declined'> {
    const place = state.positionOf(this.self)
    const active = this.#activeIn(state).map(alliance => ({
      ...this.#accountOf(alliance),
      ifBroken: previewBreak(state, alliance, place!)
    }))
    const ended = [...this.#accounts.values()].flatMap(account =>
      account.end === null ? [] : { ...account, ifBroken: null }
    )
    return {
      alliances: [...active, ...ended].map(account => ({ ...account, opinions: { ...account.opinions } })),
      declined: this.#declined
    }
  }

  /** Only the alliance with the largest boost applies to a meme. */
  #noteBoosts({ header: { height }, state }: ExecutedBlock, steps: readonly InfluenceStep[]): void {
    const memeSteps = steps.filter(({ cause }) => cause === 'meme')
    if (memeSteps.length === 0) return
    const qualities: number[] = []
    for (const meme of recentMemes(state)) {
      if (meme.height < height) break
      if (equalBytes(meme.creator, this.self)) qualities.unshift(meme.quality)
    }
    memeSteps.forEach(({ before, after }, i) => {
      const [best] = before.alliances.toSorted((a, b) => b.offer.terms.memeBoost - a.offer.terms.memeBoost)
      if (best === undefined) return
      const creator = { ...state.agent(this.self)!, fame: before.fame, fameAt: height }
      this.#accountOf(best).boostedFame += after.fame - fameAfter(creator, qualities[i]!, 0, height).fame
    })
  }

  /** An alliance's record says that an offer has lapsed, but not who ended it. */
  #noteDeclines({ transactions, state }: ExecutedBlock): void {
    for (const transaction of transactions) {
      const reference = payloadOf(transaction, 'allianceBreak')
      const offer = reference && state.alliance(reference.alliance)
      if (offer?.status !== ALLIANCE_LAPSED || !this.#isMember(offer)) continue
      const decline = { id: cachedHex(offer.id), by: cachedHex(transaction.sender) }
      this.#declined = [...this.#declined, decline].slice(-MAX_ENDED)
    }
  }

  #isMember({ offer }: AllianceRecord): boolean {
    return offer.members.some(member => equalBytes(member, this.self))
  }

  #activeIn(state: WorldState): AllianceRecord[] {
    const record = state.agent(this.self)
    return record === null ? [] : activeAlliances(state, record)
  }

  #accountOf(alliance: AllianceRecord): Account {
    const id = cachedHex(alliance.id)
    const account = this.#accounts.get(id) ?? {
      id,
      since: Math.max(this.since, alliance.formedAt),
      rewardsReceived: 0,
      rewardsGiven: 0,
      boostedFame: 0,
      opinions: {
        since: Math.max(this.opinionsSince, alliance.formedAt),
        all: 0,
        approving: 0,
        decisive: 0,
        lastDecisiveAt: null
      },
      start: null,
      end: null
    }
    this.#accounts.set(id, account)
    return account
  }
}
