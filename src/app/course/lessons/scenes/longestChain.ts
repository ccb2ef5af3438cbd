/** The scene of the forks that honest miners cause. */
import type { SimApi } from '#shared/api'
import { chainHorizonMs } from '#shared/lab/longestChain'
import type { ChainTrace } from '#shared/lab/longestChain'
import { pictureText } from '#app/i18n/course/pictures/longestChain'
import { longestChainScenes } from '#app/i18n/course/scenes/longestChain'
import { chainHref } from '#app/lab/longestChain/chainRuns'
import { chainMomentAt, chainStats, reorganisations } from '#app/lab/longestChain/chainStats'
import { valueOf } from '../experiments.ts'
import { mineOnFork } from './drawings/branches.ts'
import { minersOnFork } from './drawings/fork.ts'
import type { ForkBlock } from './drawings/fork.ts'
import { manyCases, rateBars } from './drawings/shares.ts'
import { blockOf, namesOf } from './mining.ts'
import { required, settingsFor } from './required.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Story, StoryStep } from './story.ts'

const text = longestChainScenes.forks

/** The number of block intervals over which a share of stale blocks is measured. */
const MEASURED_INTERVALS = 600
/** The mean block intervals that the lesson's questions compare. */
export const PACE_MS = { fast: 500, slow: 5000 }
/** A run in which even the long interval has a fork among its first blocks. No rate is taken from it. */
const EARLY_FORK = { seed: 35, nodes: 5, pace: PACE_MS.slow, acts: [] }

export const mineHonestly = async (api: SimApi, pace: number, seed = 7): Promise<ChainTrace> =>
  valueOf(await api.runLongestChain({ seed, nodes: 5, pace, acts: [] }, pace * MEASURED_INTERVALS))

/** Returns the steps of a run's first fork, and when the first miner switches branch. */
function firstFork(trace: ChainTrace, title: string) {
  // A and B are rivals at one height, in the order of mining. C extends one of them, so `nodes` drop the other.
  const { nodes, previous, tip, at } = required(reorganisations(trace)[0], 'a reorganisation')
  const c = blockOf(trace, tip)
  const a = blockOf(trace, Math.min(previous, c.parent))
  const b = blockOf(trace, Math.max(previous, c.parent))
  const names = { [a.id]: 'A', [b.id]: 'B', [c.id]: 'C' }
  const letterOf = (block: number): string => names[block] ?? ''
  const drawn = [a, b, c].map(({ id, parent, miner, minedAt }) => {
    const branch: ForkBlock['branch'] = id === a.id || parent === a.id ? 'A' : 'B'
    return { name: letterOf(id), miner, branch, minedAt }
  })
  const frameAt = (time: number) => {
    const blocks = drawn.filter(({ minedAt }) => minedAt <= time)
    return { marks: minersOnFork(title, blocks, chainMomentAt(trace, time).tips.map(letterOf)) }
  }
  const step = (sentence: string, from: number, to: number): StoryStep => ({ sentence, from, to, flights: [], frameAt })
  const minerOf = ({ miner }: { miner: number }): string => namesOf(trace, [miner])
  const arrival = (id: number) => Math.max(...trace.messages.flatMap(m => (m.block === id ? m.arriveAt : [])))
  return {
    switchedAt: at,
    opening: step(text.opening, a.minedAt - 1, a.minedAt - 1),
    found: step(text.found(minerOf(a)), a.minedAt, b.minedAt - 1),
    rival: step(text.rival(minerOf(b), b.minedAt - a.minedAt), b.minedAt, arrival(b.id)),
    longer: step(text.longer(minerOf(c), letterOf(c.parent)), c.minedAt - 1, c.minedAt),
    undone: step(text.undone(namesOf(trace, nodes), letterOf(previous)), c.minedAt, arrival(tip))
  }
}

function staleStep(trace: ChainTrace, pace: number): StoryStep {
  const { stale, mined } = chainStats(trace)
  const areStale = chainMomentAt(trace, trace.until)
    .status.slice(1)
    .map(status => status === 'stale')
  return drawnStep(text.rate(pace, stale, mined), trace.until, () =>
    manyCases(pictureText.mining.stale(stale, mined), areStale, 'warn')
  )
}

const beforeFork = minersOnFork(pictureText.mining.interval(PACE_MS.fast), [], ['', '', '', '', ''])

export const forksScene = defineScene(
  text,
  { opening: { marks: beforeFork }, activity: mineOnFork },
  async (api, option) => {
    const pace = settingsFor(option, { usual: PACE_MS.fast, faster: 200, slower: 1000 })
    const trace = await mineHonestly(api, pace)
    const { opening, found, rival, longer, undone } = firstFork(trace, pictureText.mining.interval(pace))
    const steps = [opening, found, rival, longer, undone, staleStep(trace, pace)]
    return { steps, href: chainHref(trace.script, undone.to) }
  }
)

export function staleShare(trace: ChainTrace): number {
  const { stale, mined } = chainStats(trace)
  return stale / mined
}

/** Shows that the long interval still has forks, and compares how many the two measured runs have. */
export async function slowerBlocksStory(api: SimApi, fast: ChainTrace, slow: ChainTrace): Promise<Story> {
  const trace = valueOf(await api.runLongestChain(EARLY_FORK, chainHorizonMs(EARLY_FORK)))
  const { interval, slower, staleShares, areStale } = pictureText.mining
  const { opening, rival, switchedAt } = firstFork(trace, slower(PACE_MS.slow, PACE_MS.fast))
  const rates = [
    [interval(PACE_MS.fast), staleShare(fast)],
    [interval(PACE_MS.slow), staleShare(slow)]
  ] as const
  const steps = [
    { ...opening, sentence: text.harder(PACE_MS.slow) },
    { ...rival, sentence: text.stillPossible },
    staleStep(slow, PACE_MS.slow),
    drawnStep(text.compared(staleShare(fast), staleShare(slow)), slow.until, () =>
      rateBars(staleShares, rates, areStale, 'warn')
    )
  ]
  return { steps, href: chainHref(EARLY_FORK, switchedAt) }
}
