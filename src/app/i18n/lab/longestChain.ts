/** Text for the lab's longest-chain views. */
import { isolate } from '#core/text/direction'
import { listed, plural } from '../en.ts'

const seconds = (ms: number) => `${Number((ms / 1000).toFixed(1))} s`
const duration = (ms: number) => (ms < 1000 ? `${ms} ms` : seconds(ms))
const percent = (share: number) => `${Math.round(100 * share)}%`
const some = (names: string[]) => (names.length > 3 ? listed(names.slice(0, 2), names.length - 2) : listed(names, 0))
const blocks = (count: number) => (count === 0 ? 'no blocks' : plural(count, 'block'))
const confirmations = (count: number) => (count === 0 ? 'No confirmations' : plural(count, 'confirmation'))
const blockName = (height: number) => (height === 0 ? 'the genesis block' : `block #${height}`)

export const chainText = {
  loading: 'Starting the simulated miners …',
  simulating: 'Simulating the changed run …',
  notARun: 'This link does not describe a valid run, so the example run is shown. Check that the link is complete.',
  badRun: (why: string) => `${why} The example run is shown instead.`,
  seconds,
  percent,
  settings: 'Settings',
  hint: 'Choose a block to follow its confirmations, or a node to add a fault.',
  ignored: (faults: string[]) =>
    `Longest chain has no votes, ignores duplicates and requires work for every block, so these faults do not affect it: ${faults.join('; ')}.`,
  ignoredRules: 'Your proposer rule applies only to BFT.',
  scale: (paceMs: number, [min, max]: readonly [number, number]) =>
    `Here a block is mined every ${seconds(paceMs)} on average and normally travels for ${min} to ${max} ms. Bitcoin’s interval is ten minutes, far longer relative to its network delay, so its natural forks are much rarer.`,
  attacks: { label: 'Attacks on longest chain', doubleSpend: 'Double spend', selfishMining: 'Selfish mining' },

  narration: {
    allDown: 'Every node has crashed.',
    allDownNote: 'No blocks are mined until a node restarts.',
    start: 'The nodes race to mine the first block.',
    startNote: 'Mining is a lottery. A node’s chance of winning is its share of the hash power.',
    mined: (miner: string, height: number) => `${isolate(miner)} has mined block #${height}.`,
    minedNote: (reached: number, others: number) =>
      `It has reached ${reached} of ${plural(others, 'other running node')}. The rest are still mining on an older block.`,
    agreed: (height: number) => `Every running node is mining on block #${height}.`,
    agreedNote: 'No block is ever final, but each block on top of it makes it harder to replace.',
    behind: (names: string[], height: number) =>
      `${some(names)} ${names.length === 1 ? 'has' : 'have'} not reached block #${height}.`,
    behindNote: 'A node fetches the blocks that it missed when it receives a later one.',
    fork: (first: string, second: string, height: number) =>
      `Fork: ${listed([first, second], 0)} have both mined a block #${height}.`,
    forkNote: (first: string, second: string, gapMs: number) =>
      `${isolate(second)} found its block ${duration(gapMs)} later, before ${isolate(first)}’s reached it. Each node keeps the one it saw first.`,
    branches: (count: number) => `Fork: the nodes are mining on ${count} different branches.`,
    branchesNote: 'A node switches branches as soon as it receives a longer chain.',
    partition: 'Network partition: no blocks cross between the sides.',
    partitionGrowing: 'Network partition: each side grows its own chain.',
    partitionNote: (names: string[], left: number, right: number) =>
      `The side with ${some(names)} has mined ${blocks(left)} since the partition began, and the other side ${blocks(right)}.`,
    reorganisation: (names: string[], depth: number) =>
      `Reorganisation: ${some(names)} ${names.length === 1 ? 'drops' : 'drop'} ${blocks(depth)}.`,
    reorganisationNote: (height: number, depth: number) =>
      `The other branch is longer, so it replaces ${depth === 1 ? `block #${height}` : `blocks #${height - depth + 1} to #${height}`}. A payment that only the dropped ${depth === 1 ? 'block holds' : 'blocks hold'} is undone.`
  },

  tree: {
    label: 'Block tree',
    genesis: 'genesis',
    next: 'of power',
    status: { main: 'longest chain', rival: 'competing branch', stale: 'stale', private: 'private' },
    block: (miner: string, status: string) => `(block by ${isolate(miner)}, ${status})`,
    tip: (names: string[], height: number, miner: string | undefined) =>
      `${some(names)} ${names.length === 1 ? 'follows' : 'follow'} ${blockName(height)}${miner === undefined ? '' : `, mined by ${miner}`}.`,
    summary: (height: number, stale: number) =>
      `The longest chain has ${blocks(height)}, and the tree has ${plural(stale, 'stale block')}.`
  },
  legend: {
    label: 'Legend',
    main: 'Longest chain',
    rival: 'Competing branch',
    stale: 'Stale: dropped by every node',
    tip: 'Each node stands on its tip: the block it extends',
    reorganisation: 'Reorganisation'
  },
  table: {
    open: 'The blocks as a table',
    columns: ['Block', 'Miner', 'Mined at', 'Parent', 'Status'],
    parent: (height: number, miner: string | undefined) =>
      miner === undefined ? 'genesis' : `#${height} by ${isolate(miner)}`
  },

  stats: {
    heading: 'So far in this run',
    mined: 'Blocks mined',
    height: 'Longest chain',
    stale: 'Stale blocks',
    reorganisations: 'Reorganisations',
    deepest: 'Deepest reorganisation',
    blocks: (count: number) => plural(count, 'block'),
    nextReorganisation: 'Go to the next reorganisation'
  },
  block: {
    title: (height: number, miner: string) => `Block #${height} by ${isolate(miner)}`,
    confirmations,
    meaning: 'A block has one confirmation for itself and one for each block on top of it.',
    lost: (peak: number) => `It had ${plural(peak, 'confirmation')}, but no node has it on its chain now.`,
    unmined: (ms: number) => `This block will be mined in ${duration(ms)}.`,
    chart: (peak: number, now: number) =>
      `Confirmations over time, on the node that counts the most. The peak is ${peak}, and the current count is ${now}.`,
    chartCaption: (peak: number) => `Highest count since it was mined (peak: ${peak})`,
    countedBy: (names: string[]) => `on the chain of ${some(names)}`,
    earlier: 'Previous block',
    later: 'Next block'
  },
  node: {
    list: 'Nodes',
    power: (share: number) => `${percent(share)} power`,
    crashed: 'crashed',
    slow: 'slow',
    silent: 'silent',
    mining: (height: number, miner: string | undefined) =>
      `It is mining on ${blockName(height)}${miner === undefined ? '' : ` by ${isolate(miner)}`}.`,
    record: (mined: number, kept: number) =>
      mined === 0 ? 'It has mined no blocks yet.' : `It has mined ${blocks(mined)}, with ${kept} on the longest chain.`,
    incoming: (height: number, from: string, ms: number) =>
      `Block #${height} from ${isolate(from)} arrives in ${duration(ms)}.`
  },
  options: {
    pace: 'Mean block interval',
    power: 'Hash power',
    powerOf: (name: string) => `Hash power of ${isolate(name)}`,
    equal: 'Equalise hash power',
    bftVotes: 'Hash power affects only longest chain. In BFT, each node has one vote.'
  },

  both: {
    loading: 'Simulating both protocols on the same network …',
    bft: 'BFT',
    chain: 'Longest chain',
    bftHalted: 'BFT has halted.',
    bftBroken: 'BFT’s guarantees were violated.',
    bftFinal: (count: number) => `BFT has finalised ${blocks(count)}.`,
    bftKept: 'BFT has lost no final block.',
    chainGrowing: 'Longest chain grows on both sides.',
    chainMining: 'Longest chain keeps mining.',
    chainDropped: (count: number) => `Longest chain has dropped ${blocks(count)}.`,
    chainHeight: (height: number) => `Longest chain has ${blocks(height)}.`,
    sameNetwork: 'Both protocols run on the same nodes, with the same network delays and faults.',
    bftStatus: (final: number, conflicts: number) =>
      `${plural(final, 'final block')}, ${conflicts === 0 ? 'none lost' : `${conflicts} in conflict`}`,
    chainStatus: (height: number, stale: number) =>
      `${plural(height, 'block')} long, ${stale === 0 ? 'none' : stale} dropped`,
    noQuorum: (quorum: number) => `No side has ${quorum} votes`,
    legend: { final: 'Final', mined: 'Mined, never final', dropped: 'Dropped', future: 'Still to come' },
    partitionOutcome: (run: {
      durationMs: number | null
      left: number
      right: number
      dropped: number
      finalised: number
      conflicts: number
    }) =>
      `During the ${run.durationMs === null ? 'unhealed' : seconds(run.durationMs)} partition, longest chain mined ${blocks(run.left)} on one side and ${run.right} on the other${run.durationMs === null ? '' : `, and dropped ${run.dropped === 0 ? 'none' : run.dropped} of them`}; BFT finalised ${blocks(run.finalised)} and ${lostFinal(run.conflicts)}.`,
    outcome: (run: { untilMs: number; mined: number; stale: number; finalised: number; conflicts: number }) =>
      `In ${seconds(run.untilMs)}, longest chain mined ${blocks(run.mined)} and dropped ${run.stale === 0 ? 'none' : run.stale}; BFT finalised ${blocks(run.finalised)} and ${lostFinal(run.conflicts)}.`
  }
}

function lostFinal(conflicts: number): string {
  return conflicts === 0 ? 'lost no final block' : `finalised conflicting blocks at ${plural(conflicts, 'height')}`
}
