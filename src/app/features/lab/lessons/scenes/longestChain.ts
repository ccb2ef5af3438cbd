/** The scenes of part 5 in which all miners are honest. */
import type { SimApi } from '#bridge/api'
import type { ChainScript, ChainTrace } from '#bridge/lab/longestChain'
import { pictureText } from '#app/i18n/course/pictures/longestChain'
import { longestChainScenes, miningText } from '#app/i18n/course/scenes/longestChain'
import { sceneText } from '#app/i18n/course/screen'
import { chainHref } from '../../longestChain/chainRuns'
import { chainMomentAt, chainStats, partitionStats, powerShares, reorganisations } from '../../longestChain/chainStats'
import { FAULT_MS, FERN, MOTH, partition } from '../../scriptedFaults'
import { valueOf } from '../experiments'
import { colourOf, situation } from './cast'
import { mineInPartition, mineOnFork } from './drawings/branches'
import { manyCases } from './drawings/shares'
import { GREY } from './drawings/things'
import { blockOf, miningSteps } from './mining'
import { required, settingsFor } from './required'
import { defineScene, drawnStep } from './story'
import type { Chip } from './story'

/** The number of block intervals over which a share of stale blocks is measured. */
const MEASURED_INTERVALS = 600
const REPAIR_MS = FAULT_MS + 20_000
export const SPLIT = partition([MOTH, FERN], FAULT_MS, REPAIR_MS)
export const PARTITIONED: ChainScript = { seed: 28, nodes: 5, acts: [SPLIT] }

export const mineHonestly = async (api: SimApi, pace: number, seed = 7): Promise<ChainTrace> =>
  valueOf(await api.runLongestChain({ seed, nodes: 5, pace, acts: [] }, pace * MEASURED_INTERVALS))

const namesOf = ({ names }: ChainTrace, nodes: number[]): string =>
  sceneText.list(names.filter((_, node) => nodes.includes(node)))

const searching = () => ({ chips: [{ text: miningText.searching }] })

export const forksScene = defineScene(
  longestChainScenes.forks,
  { opening: situation(5, searching), activity: mineOnFork },
  async (api, option, text) => {
    const pace = settingsFor(option, { usual: 500, faster: 200, slower: 1000 })
    const trace = await mineHonestly(api, pace)
    // A and B are rivals at one height, in the order of mining. C extends one of them, so `nodes` drop the other.
    const { nodes, previous, tip } = required(reorganisations(trace)[0], 'a reorganisation')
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
    const areStale = chainMomentAt(trace, trace.until)
      .status.slice(1)
      .map(status => status === 'stale')
    const minerOf = ({ miner }: { miner: number }): string => namesOf(trace, [miner])
    const arrival = (id: number) => Math.max(...trace.messages.flatMap(m => (m.block === id ? m.arriveAt : [])))
    const { stale, mined } = chainStats(trace)
    const steps = [
      step(text.opening, a.minedAt - 1, a.minedAt - 1),
      step(text.found(minerOf(a)), a.minedAt, b.minedAt - 1, { send: m => m.block === a.id }),
      step(text.rival(minerOf(b), b.minedAt - a.minedAt), b.minedAt, arrival(b.id), { send: m => m.block === b.id }),
      step(text.longer(minerOf(c), letterOf(c.parent)), c.minedAt - 1, c.minedAt),
      step(text.undone(namesOf(trace, nodes), letterOf(previous)), c.minedAt, arrival(tip), {
        send: m => m.block === tip
      }),
      drawnStep(text.rate(pace, stale, mined), trace.until, () =>
        manyCases(pictureText.mining.stale(stale, mined), areStale)
      )
    ]
    return { steps, href: chainHref(trace.script, arrival(tip)) }
  }
)

export const splitMinersScene = defineScene(
  longestChainScenes.partition,
  { opening: situation(5, searching, SPLIT.left), activity: mineInPartition },
  async (api, option, text) => {
    const power = settingsFor(option, {
      equal: [1, 1, 1, 1, 1],
      weak: [5, 5, 30, 30, 30],
      strong: [30, 30, 13, 13, 14]
    })
    const trace = valueOf(await api.runLongestChain({ ...PARTITIONED, power }, REPAIR_MS + 500))
    const shareOf = (node: number): number => powerShares(trace.script)[node] ?? 0
    const creatures = trace.names.map((name, node) => ({ name, role: miningText.share(shareOf(node)) }))
    const first = required(
      trace.blocks.find(({ minedAt }) => minedAt > FAULT_MS),
      'a block during the partition'
    )
    const spreadAt = first.minedAt + Math.max(...trace.latencyMs)
    // Each side has a row, equally far from the blocks that they share.
    const sideOf = (miner: number): number => (SPLIT.left.includes(miner) ? 0 : 1)
    const rows: number[] = []
    for (const { id, miner, minedAt, parent } of trace.blocks) {
      if (minedAt <= FAULT_MS) rows[id] = 0.5
      else rows[id] = minedAt < REPAIR_MS ? sideOf(miner) : (rows[parent] ?? 0)
    }
    const step = miningSteps(trace, { heights: [0, chainStats(trace).height], creatures, rows, caption: text.caption })
    const { left, right, dropped, lostConfirmations } = partitionStats(trace, SPLIT)
    const { nodes, at } = required(reorganisations(trace).at(-1), 'a reorganisation after the repair')
    const steps = [
      step(text.opening(shareOf(MOTH) + shareOf(FERN)), FAULT_MS, FAULT_MS),
      step(text.alone(namesOf(trace, [first.miner])), first.minedAt, spreadAt, {
        send: m => m.block === first.id
      }),
      step(text.grown(left, right), spreadAt, REPAIR_MS - 1),
      step(text.repaired(namesOf(trace, nodes)), REPAIR_MS, at - 1, {
        send: m => m.kind === 'block' && nodes.includes(m.to)
      }),
      step(text.dropped(dropped, lostConfirmations), at - 1, trace.until)
    ]
    return { steps, href: chainHref(trace.script, trace.until, 'both') }
  }
)
