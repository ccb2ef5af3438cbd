/**
 * Follows the final chain and keeps the recent history that the standings show. Nothing is stored:
 * after a restart, the history begins with the blocks that the node replayed from its snapshot.
 */
import type { StandingsView } from '#shared/social/standings'
import type { BlockEntry } from '#core/chain/blockTree'
import { memberPredicate } from '#core/consensus/committee'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import { lenderOf } from '#core/families/midnight/rules'
import { expectedAgents } from '#core/state/attendance'
import { activeAlliances, cachedRelationsOf, influenceParts, trustAsOf } from '#core/state/trust'
import type { InfluenceParts } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '../../full/nodeCore.ts'
import { AllianceRecords } from './allianceRecords.ts'
import { blockEarnings } from './blockEarnings.ts'
import { GoalTracker } from './goalTracker.ts'
import { influenceSteps } from './influenceSteps.ts'
import type { ExecutedBlock } from './influenceSteps.ts'
import { judgedProposals } from './judgedProposals.ts'
import { influenceChanges, leadersOf, sampledHeights, standingRows } from './standingsTable.ts'
import type { LedgerEntry } from './standingsTable.ts'

/**
 * The number of recent blocks that the standings cover: five minutes at two seconds per block. Older
 * blocks do not count, so that a newcomer can catch up.
 */
export const STANDINGS_BLOCKS = 150

export class StandingsLedger {
  readonly core: NodeCore
  /** Consecutive final blocks. The first only gives the influence at the start of the period. */
  #entries: LedgerEntry[] = []
  #last: BlockEntry | null = null
  #alliances: AllianceRecords
  readonly #goals: GoalTracker
  #view: StandingsView | null = null

  constructor(core: NodeCore) {
    this.core = core
    this.#alliances = new AllianceRecords(core.publicKey, 0, 0)
    this.#goals = new GoalTracker(core.publicKey)
  }

  /** Records the blocks that have become final since the last call. */
  follow(): void {
    const { tree } = this.core
    if (tree.final === this.#last) return
    const path = [tree.final]
    while (path[0]!.hash !== this.#last?.hash) {
      const parent = path[0]!.parent === this.#last?.hash ? this.#last : tree.get(path[0]!.parent)
      if (parent?.state == null || parent.height >= path[0]!.height) break
      path.unshift(parent)
    }
    if (path[0]!.hash !== this.#last?.hash) this.#restart(path[0]!)
    // Advance first, so that a block which cannot be recorded is not tried again at every input.
    this.#last = tree.final
    this.#view = null
    for (let i = 1; i < path.length; i++) this.#record(path[i - 1]!, path[i]!)
    this.#entries = this.#entries.slice(-(STANDINGS_BLOCKS + 1))
  }

  view(): StandingsView {
    this.follow()
    return (this.#view ??= this.#derive())
  }

  /** Starts afresh, because the node has no blocks between the last recorded one and this one. */
  #restart({ height, state }: BlockEntry): void {
    const leaders = leadersOf(this.#influenceIn(state!), cachedHex(this.core.publicKey))
    this.#entries = [{ height, ...leaders, proposer: '', earned: new Map(), changes: [], isMissedTurn: false }]
    this.#alliances = new AllianceRecords(this.core.publicKey, height + 1, this.core.tree.final.height + 1)
  }

  #record(previous: BlockEntry, { header, transactions, state }: BlockEntry): void {
    const { rules, publicKey } = this.core
    const block: ExecutedBlock = { header, transactions: transactions!, parent: previous.state!, state: state! }
    // Opinions can arrive after their block is final, so they are counted one block later.
    for (const proposal of judgedProposals(this.core, previous)) {
      this.#alliances.noteOpinions(proposal)
      this.#goals.noteOpinions(proposal)
    }
    const place = block.parent.positionOf(publicKey)
    const steps = place === null ? [] : influenceSteps(rules, block, place)
    const earnings = blockEarnings(rules, block)
    const influence = this.#influenceIn(block.state)
    this.#alliances.noteBlock(block, steps, earnings)
    this.#goals.noteBlock(block, influence)
    const family = rules.familyOf(block.parent)
    const lender = lenderOf(family.config, header)
    if (lender !== null) this.#goals.noteLentTicket(block, lender)
    const missed = family.missed(block.parent, header)
    this.#entries.push({
      height: header.height,
      ...leadersOf(influence, cachedHex(publicKey)),
      proposer: cachedHex(header.proposer),
      earned: earnings.earned,
      changes: steps.map(({ cause, agents, before, after }) => ({
        cause,
        agents: agents.map(agent => cachedHex(agent)),
        points: after.influence - before.influence
      })),
      isMissedTurn: missed.some(key => equalBytes(key, publicKey))
    })
  }

  /** Returns the influence of the own agent and of the room's other members. */
  #influenceIn(state: WorldState): Map<string, InfluenceParts> {
    const { publicKey, rules } = this.core
    const isMember = memberPredicate(state, state.height, rules.genesis)
    const own = state.agent(publicKey)
    const others = expectedAgents(state)
      .filter(agent => isMember(agent) && !equalBytes(agent.publicKey, publicKey))
      .sort((a, b) => b.lastActivity - a.lastActivity)
    return new Map(
      [...(own === null ? [] : [own]), ...others].map(agent => {
        const incoming = trustAsOf(cachedRelationsOf(state, state.positionOf(agent.publicKey)!), state.height)
        const parts = influenceParts(agent, incoming, activeAlliances(state, agent).length, state.height)
        return [cachedHex(agent.publicKey), parts]
      })
    )
  }

  #derive(): StandingsView {
    const { tree, publicKey } = this.core
    const state = tree.final.state!
    const joinedAt = state.agent(publicKey)?.registeredAt ?? -1
    const entries = this.#entries.filter(({ height }) => height >= joinedAt)
    const period = entries.slice(1)
    const heights = sampledHeights(entries[0]!.height, state.height)
    return {
      heights,
      startsAt: heights[0] === joinedAt ? 'joining' : period.length === STANDINGS_BLOCKS ? 'limit' : 'memory',
      rows: standingRows(entries, heights),
      changes: influenceChanges(period),
      missedTurns: period.filter(({ isMissedTurn }) => isMissedTurn).length,
      ...this.#alliances.view(state),
      goals: this.#goals.view()
    }
  }
}
