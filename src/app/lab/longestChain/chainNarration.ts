/** Describes one moment of a longest-chain run with honest miners in a headline and a note. */
import { GENESIS, confirmations } from '#shared/lab/longestChain'
import type { ChainTrace } from '#shared/lab/longestChain'
import { chainText } from '#app/i18n/lab/longestChain'
import { partitionAt } from '../moment.ts'
import { partitionStats, reorganisations } from './chainStats.ts'
import type { ChainMoment } from './chainStats.ts'

interface Narration {
  headline: string
  note: string
}

const { narration: text } = chainText

/** A reorganisation stays in the headline until the next block is mined. */
function narrateReorganisation(trace: ChainTrace, { at, status }: ChainMoment): Narration | null {
  const lastMinedAt = trace.blocks[status.length - 1]!.minedAt
  const [deepest] = reorganisations(trace, at)
    .filter(each => each.at >= lastMinedAt)
    .sort((a, b) => b.depth - a.depth)
  if (deepest === undefined) return null
  const names = deepest.nodes.map(node => trace.names[node]!)
  return {
    headline: text.reorganisation(names, deepest.depth),
    note: text.reorganisationNote(trace.blocks[deepest.previous]!.height, deepest.depth)
  }
}

function narratePartition(trace: ChainTrace, { at }: ChainMoment): Narration | null {
  const partition = partitionAt(trace.script, at)
  if (partition === null) return null
  const { left, right } = partitionStats(trace, partition, at)
  const names = partition.left.map(node => trace.names[node]!)
  return {
    headline: left > 0 && right > 0 ? text.partitionGrowing : text.partition,
    note: text.partitionNote(names, left, right)
  }
}

function narrateFork({ blocks, names }: ChainTrace, tips: readonly number[]): Narration | null {
  const ends = [...new Set(tips)].filter(tip => tips.every(other => confirmations(blocks, other, tip) <= 1))
  if (ends.length < 2) return null
  const [first, second] = ends.sort((a, b) => a - b).map(id => blocks[id]!)
  if (ends.length > 2 || first!.parent !== second!.parent || first!.miner === second!.miner)
    return { headline: text.branches(ends.length), note: text.branchesNote }
  const miners = [names[first!.miner]!, names[second!.miner]!] as const
  return {
    headline: text.fork(...miners, first!.height),
    note: text.forkNote(...miners, second!.minedAt - first!.minedAt)
  }
}

function narrateOneChain(trace: ChainTrace, { at, tips }: ChainMoment, running: readonly number[]): Narration {
  // On one chain, the newest block has the highest id.
  const { id, height, miner, minedAt } = trace.blocks[Math.max(...running.map(node => tips[node]!))]!
  if (id === GENESIS) return { headline: text.start, note: text.startNote }
  const behind = running.filter(node => tips[node] !== id)
  if (behind.length === 0) return { headline: text.agreed(height), note: text.agreedNote }
  if (at - minedAt > trace.latencyMs[1]) {
    const names = behind.map(node => trace.names[node]!)
    return { headline: text.behind(names, height), note: text.behindNote }
  }
  const others = running.filter(node => node !== miner).length
  return { headline: text.mined(trace.names[miner]!, height), note: text.minedNote(others - behind.length, others) }
}

export function narrateChain(trace: ChainTrace, moment: ChainMoment): Narration {
  const running = [...moment.tips.keys()].filter(node => !moment.isDown[node])
  if (running.length === 0) return { headline: text.allDown, note: text.allDownNote }
  const tips = running.map(node => moment.tips[node]!)
  return (
    narratePartition(trace, moment) ??
    narrateReorganisation(trace, moment) ??
    narrateFork(trace, tips) ??
    narrateOneChain(trace, moment, running)
  )
}
