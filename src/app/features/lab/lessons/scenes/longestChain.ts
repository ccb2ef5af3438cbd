/** The scene of the forks that honest miners cause. */
import type { SimApi } from '#bridge/api'
import { chainHorizonMs } from '#bridge/lab/longestChain'
import type { ChainTrace } from '#bridge/lab/longestChain'
import { pictureText } from '#app/i18n/course/pictures/longestChain'
import { longestChainScenes } from '#app/i18n/course/scenes/longestChain'
import { chainHref } from '../../longestChain/chainRuns'
import { chainMomentAt, chainStats, reorganisations } from '../../longestChain/chainStats'
import { valueOf } from '../experiments'
import { colourOf, situation } from './cast'
import { mineOnFork } from './drawings/branches'
import { manyCases, rateBars } from './drawings/shares'
import { GREY } from './drawings/things'
import { blockOf, miningSteps, namesOf, searching } from './mining'
import { required, settingsFor } from './required'
import { defineScene, drawnStep } from './story'
import type { Chip, Story, StoryStep } from './story'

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
function firstFork(trace: ChainTrace) {
  // A and B are rivals at one height, in the order of mining. C extends one of them, so `nodes` drop the other.
  const { nodes, previous, tip, at } = required(reorganisations(trace)[0], 'a reorganisation')
  const c = blockOf(trace, tip)
  const a = blockOf(trace, Math.min(previous, c.parent))
  const b = blockOf(trace, Math.max(previous, c.parent))
  const names = { [a.id]: 'A', [b.id]: 'B', [c.id]: 'C' }
  const letterOf = (block: number): string => names[block] ?? ''
  // The rivals lie equally far from their parent, so the picture does not say which will win.
  const rows = Object.fromEntries(trace.blocks.slice(0, a.id).map(({ id }) => [id, 0.5]))
  Object.assign(rows, { [a.id]: 0, [b.id]: 1, [c.id]: c.parent === a.id ? 0 : 1 })
  const show = (_: number, last: number): Chip[] => [
    {
      block: { colour: last === 0 ? GREY : colourOf(blockOf(trace, last).miner), name: letterOf(last) },
      text: text.latest
    }
  ]
  const step = miningSteps(trace, { heights: [Math.max(0, a.height - 4), a.height + 3], names, rows, show })
  const minerOf = ({ miner }: { miner: number }): string => namesOf(trace, [miner])
  const arrival = (id: number) => Math.max(...trace.messages.flatMap(m => (m.block === id ? m.arriveAt : [])))
  return {
    switchedAt: at,
    opening: step(text.opening, a.minedAt - 1, a.minedAt - 1),
    found: step(text.found(minerOf(a)), a.minedAt, b.minedAt - 1, { send: m => m.block === a.id }),
    rival: step(text.rival(minerOf(b), b.minedAt - a.minedAt), b.minedAt, arrival(b.id), {
      send: m => m.block === b.id
    }),
    longer: step(text.longer(minerOf(c), letterOf(c.parent)), c.minedAt - 1, c.minedAt),
    undone: step(text.undone(namesOf(trace, nodes), letterOf(previous)), c.minedAt, arrival(tip), {
      send: m => m.block === tip
    })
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

export const forksScene = defineScene(
  text,
  { opening: situation(5, searching), activity: mineOnFork },
  async (api, option) => {
    const pace = settingsFor(option, { usual: PACE_MS.fast, faster: 200, slower: 1000 })
    const trace = await mineHonestly(api, pace)
    const { opening, found, rival, longer, undone } = firstFork(trace)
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
  const { opening, rival, switchedAt } = firstFork(trace)
  const { interval, staleShares } = pictureText.mining
  const rates = [
    [interval(PACE_MS.fast), staleShare(fast)],
    [interval(PACE_MS.slow), staleShare(slow)]
  ] as const
  const steps = [
    { ...opening, sentence: text.harder(PACE_MS.slow) },
    { ...rival, sentence: text.stillPossible },
    staleStep(slow, PACE_MS.slow),
    drawnStep(text.compared(staleShare(fast), staleShare(slow)), slow.until, () => rateBars(staleShares, rates, 'warn'))
  ]
  return { steps, href: chainHref(EARLY_FORK, switchedAt) }
}
