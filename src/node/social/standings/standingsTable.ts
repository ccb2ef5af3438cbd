/** Turns the ledger's entries into ranks, histories and the causes of the own agent's influence. */
import type { InfluenceCause, InfluenceChangeView, StandingView } from '#shared/social/standings'
import type { InfluenceParts } from '#core/state/trust'

/** The most steps in an agent's history, which keeps the view small in a room of sixty. */
const MAX_HISTORY_STEPS = 50
/** The most agents in the standings, enough for two classes. A larger room lists its leaders. */
const MAX_AGENTS = 64

/** What one final block contributes to the standings. Agents are public keys in hex. */
export interface LedgerEntry {
  readonly height: number
  readonly proposer: string
  /** The influence after the block of each agent that is present. */
  readonly influence: ReadonlyMap<string, InfluenceParts>
  /** The own agent's rank among all members, if `influence` omits some of them. */
  readonly ownRank?: { publicKey: string; rank: number }
  readonly earned: ReadonlyMap<string, number>
  /** The steps by which the own agent's influence changed. */
  readonly changes: readonly { cause: InfluenceCause; agents: readonly string[]; points: number }[]
  readonly isMissedTurn: boolean
}

/** Keeps the own agent and the leaders. Keys settle ties, so that the rows stay the same between blocks. */
export function leadersOf(all: LedgerEntry['influence'], self: string): Pick<LedgerEntry, 'influence' | 'ownRank'> {
  if (all.size <= MAX_AGENTS) return { influence: all }
  const ranked = [...all].sort(([a, first], [b, second]) => second.influence - first.influence || (a < b ? -1 : 1))
  const influence = new Map(ranked.filter(([key], i) => i < MAX_AGENTS - 1 || key === self))
  const rank = 1 + ranked.findIndex(([, parts]) => parts.influence === all.get(self)?.influence)
  return { influence, ownRank: { publicKey: self, rank } }
}

/** Returns both ends and round heights between them, which stay the same as the period moves on. */
export function sampledHeights(first: number, last: number): number[] {
  const step = Math.max(1, Math.ceil((last - first) / MAX_HISTORY_STEPS))
  const all = Array.from({ length: last - first + 1 }, (_, i) => first + i)
  return all.filter(height => height === first || height === last || height % step === 0)
}

/** @param entries consecutive blocks, of which the first precedes the period */
export function standingRows(entries: readonly LedgerEntry[], heights: readonly number[]): StandingView[] {
  const sampled = new Set(heights)
  const { ownRank, influence: latest } = entries.at(-1)!
  const current = [...latest]
  const rows = current.map(([publicKey, { influence, ...parts }]): StandingView => {
    const rank =
      publicKey === ownRank?.publicKey
        ? ownRank.rank
        : 1 + current.filter(([, other]) => other.influence > influence).length
    const history: StandingView['history'] = { influence: [], blocks: [], rewards: [] }
    let blocks = 0
    let rewards = 0
    entries.forEach((entry, i) => {
      if (i > 0 && entry.proposer === publicKey) blocks++
      if (i > 0) rewards += entry.earned.get(publicKey) ?? 0
      if (!sampled.has(entry.height)) return
      history.influence.push(entry.influence.get(publicKey)?.influence ?? null)
      history.blocks.push(blocks)
      history.rewards.push(rewards)
    })
    return { publicKey, rank, influence, parts, blocks, rewards, history }
  })
  return rows.sort((a, b) => a.rank - b.rank || (a.publicKey < b.publicKey ? -1 : 1))
}

/** Adds up the changes by cause, from the largest gain to the largest loss. */
export function influenceChanges(period: readonly LedgerEntry[]): InfluenceChangeView[] {
  const totals = new Map<InfluenceCause, InfluenceChangeView>()
  for (const { cause, agents, points } of period.flatMap(({ changes }) => changes)) {
    const total = totals.get(cause) ?? { cause, points: 0, events: 0, agents: [] }
    totals.set(cause, {
      cause,
      points: total.points + points,
      events: total.events + 1,
      agents: [...new Set([...agents, ...total.agents])]
    })
  }
  return [...totals.values()]
    .filter(({ cause, points }) => cause !== 'fading' || points !== 0)
    .sort((a, b) => b.points - a.points)
}
