/** The scenes of part 5 in which all miners are honest. */
import type { SimApi } from '../../../../../bridge/api'
import type { ChainScript, ChainTrace } from '../../../../../bridge/longestChain'
import { longestChainScenes, miningText } from '../../../../i18n/course/scenes/longestChain'
import { sceneText } from '../../../../i18n/course/screen'
import { chainHref } from '../../longestChain/chainRuns'
import { chainStats, partitionStats, powerShares, reorganisations } from '../../longestChain/chainStats'
import { FAULT_MS, FERN, MOTH, partition } from '../../scriptedFaults'
import { valueOf } from '../experiments'
import { miningSteps } from './mining'
import { defineScene } from './story'

/** The number of block intervals over which a share of stale blocks is measured. */
const MEASURED_INTERVALS = 600
const REPAIR_MS = FAULT_MS + 20_000
export const SPLIT = partition([MOTH, FERN], FAULT_MS, REPAIR_MS)
export const PARTITIONED: ChainScript = { seed: 28, nodes: 5, acts: [SPLIT] }

export const mineHonestly = async (api: SimApi, pace: number, seed = 7): Promise<ChainTrace> =>
  valueOf(await api.runLongestChain({ seed, nodes: 5, pace, acts: [] }, pace * MEASURED_INTERVALS))

const namesOf = ({ names }: ChainTrace, nodes: number[]): string =>
  sceneText.list(names.filter((_, node) => nodes.includes(node)))

export const forksScene = defineScene(longestChainScenes.forks, async (api, option, text) => {
  const pace = { usual: 500, faster: 200, slower: 1000 }[option]!
  const trace = await mineHonestly(api, pace)
  const { nodes, previous, tip } = reorganisations(trace)[0]!
  const c = trace.blocks[tip]!
  const [a, b] = [trace.blocks[Math.min(previous, c.parent)]!, trace.blocks[Math.max(previous, c.parent)]!]
  const names = { [a.id]: 'A', [b.id]: 'B', [c.id]: 'C' }
  const step = miningSteps(trace, { heights: [Math.max(0, a.height - 4), a.height + 3], names })
  const [first, second, third] = [a, b, c].map(({ miner }) => trace.names[miner]!) as [string, string, string]
  const arrival = (id: number) => Math.max(...trace.messages.flatMap(m => (m.block === id ? m.arriveAt : [])))
  const { stale, mined } = chainStats(trace)
  const steps = [
    step(text.opening, a.minedAt - 1, a.minedAt - 1),
    step(text.found(first), a.minedAt, b.minedAt - 1, { send: m => m.block === a.id }),
    step(text.rival(second, b.minedAt - a.minedAt), b.minedAt, arrival(b.id), { send: m => m.block === b.id }),
    step(text.longer(third, names[c.parent]!), c.minedAt - 1, c.minedAt),
    step(text.undone(namesOf(trace, nodes), names[previous]!), c.minedAt, arrival(tip), {
      send: m => m.block === tip
    }),
    step(text.rate(pace, stale, mined), trace.until, trace.until, {
      heights: [a.height - 1, a.height + 28],
      caption: text.stretch
    })
  ]
  return { steps, href: chainHref(trace.script, arrival(tip)) }
})

export const splitMinersScene = defineScene(longestChainScenes.partition, async (api, option, text) => {
  const power = { equal: [1, 1, 1, 1, 1], weak: [5, 5, 30, 30, 30], strong: [30, 30, 13, 13, 14] }[option]!
  const trace = valueOf(await api.runLongestChain({ ...PARTITIONED, power }, REPAIR_MS + 500))
  const shares = powerShares(trace.script)
  const creatures = trace.names.map((name, node) => ({ name, role: miningText.share(shares[node]!) }))
  const first = trace.blocks.find(({ minedAt }) => minedAt > FAULT_MS)!
  const step = miningSteps(trace, { heights: [first.height - 2, chainStats(trace).height], creatures })
  const { left, right, dropped, lostConfirmations } = partitionStats(trace, SPLIT)
  const { nodes, at } = reorganisations(trace).at(-1)!
  const steps = [
    step(text.opening(shares[MOTH]! + shares[FERN]!), FAULT_MS, FAULT_MS),
    step(text.alone(trace.names[first.miner]!), first.minedAt, first.minedAt + trace.latencyMs[1], {
      send: m => m.block === first.id
    }),
    step(text.grown(left, right), first.minedAt + trace.latencyMs[1], REPAIR_MS - 1),
    step(text.repaired(namesOf(trace, nodes)), REPAIR_MS, at - 1, {
      send: m => m.kind === 'block' && nodes.includes(m.to)
    }),
    step(text.dropped(dropped, lostConfirmations), at - 1, trace.until)
  ]
  return { steps, href: chainHref(trace.script, trace.until, 'both') }
})
