/** The scene that plays one partition under longest chain and under quorum voting. */
import type { SimApi } from '#shared/api'
import type { ChainScript, ChainTrace } from '#shared/lab/longestChain'
import { withBftRules } from '#shared/lab/longestChainLink'
import { longestChainScenes, miningText } from '#app/i18n/course/scenes/longestChain'
import { COLOUR, label, MIDDLE } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { finalBlocks } from '#app/lab/finalBlocks'
import { chainHref } from '#app/lab/longestChain/chainRuns'
import { chainStats, partitionStats, powerShares, reorganisations } from '#app/lab/longestChain/chainStats'
import { FAULT_MS, FERN, MOTH, OTTER, partition } from '#app/lab/scriptedFaults'
import { simulate, valueOf } from '../experiments.ts'
import { avatarOf, colourOf, situation } from './cast.ts'
import { comparing } from './comparison.ts'
import { mineInPartition } from './drawings/branches.ts'
import { minedThroughPartition, votedThroughPartition } from './drawings/protocols.ts'
import { GREY } from '#app/ui/drawing/things'
import { miningSteps, namesOf, searching } from './mining.ts'
import { required } from './required.ts'
import { FAULTY_HEIGHT, Round } from './round.ts'
import type { Selection } from './round.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Story, StoryStep } from './story.ts'

const text = longestChainScenes.partition

/** The partition lasts long enough for each side to mine several blocks. */
const REPAIR_MS = FAULT_MS + 20_000
export const SPLIT = partition([MOTH, FERN], FAULT_MS, REPAIR_MS)
/** With this seed, each of the equal miners' sides finds exactly its mean number of blocks during the partition. */
const PARTITIONED: ChainScript = { seed: 28, nodes: 5, acts: [SPLIT] }
/** How long after the repair a run ends. Validators take longer, because they have slowed down their retries. */
const SETTLING_MS = { mining: 500, voting: 9000 }

/** @param power each miner's computing power. The default is equal power. */
export async function mineInSplit(api: SimApi, power?: number[]): Promise<ChainTrace> {
  const script = { ...PARTITIONED, ...(power !== undefined && { power }) }
  return valueOf(await api.runLongestChain(script, REPAIR_MS + SETTLING_MS.mining))
}

const sideOf = (miner: number): number => (SPLIT.left.includes(miner) ? 0 : 1)

const HEADING_AT: Point = [MIDDLE, 32]
const heading = (rule: string): Marks => label(HEADING_AT, rule, { isBold: true, size: 16, colour: COLOUR.accent })

export function minersStory(trace: ChainTrace): Story {
  const shareOf = (node: number): number => powerShares(trace.script)[node] ?? 0
  const creatures = trace.names.map((name, node) => ({ name, role: miningText.share(shareOf(node)) }))
  const minedInSplit = trace.blocks.filter(({ minedAt }) => minedAt > FAULT_MS && minedAt < REPAIR_MS)
  const first = required(minedInSplit[0], 'a block during the partition')
  const spreadAt = first.minedAt + Math.max(...trace.latencyMs)
  // Each side has a row, equally far from the blocks that they share.
  const rows: number[] = []
  for (const { id, miner, minedAt, parent } of trace.blocks) {
    if (minedAt <= FAULT_MS) rows[id] = 0.5
    else rows[id] = minedAt < REPAIR_MS ? sideOf(miner) : (rows[parent] ?? 0)
  }
  const heights = [first.height - 1, chainStats(trace).height] as const
  const step = miningSteps(trace, { heights, creatures, rows, caption: text.caption, marks: heading(text.rule) })
  const { left, right, dropped, lostConfirmations } = partitionStats(trace, SPLIT)
  const { nodes, at } = required(reorganisations(trace).at(-1), 'a reorganisation after the repair')
  const steps = [
    step(text.opening(shareOf(MOTH) + shareOf(FERN)), FAULT_MS, FAULT_MS),
    step(text.alone(namesOf(trace, [first.miner])), first.minedAt, spreadAt, { send: m => m.block === first.id }),
    step(text.grown(left, right), spreadAt, REPAIR_MS - 1),
    step(text.repaired(namesOf(trace, nodes)), REPAIR_MS, at - 1, {
      send: m => m.kind === 'block' && nodes.includes(m.to)
    }),
    step(text.dropped(dropped, lostConfirmations), at - 1, trace.until)
  ]
  const colours = [0, 1].map(side =>
    minedInSplit.flatMap(({ miner }) => (sideOf(miner) === side ? colourOf(miner) : []))
  )
  const summary = drawnStep(text.summary(dropped), trace.until, () => minedThroughPartition(colours))
  return { steps, summary, href: chainHref(trace.script, trace.until, 'both') }
}

/** The heights that the validators' chain has room for, which is as many as the miners' has. */
const CHAIN_COLUMNS = 7

/** Adds the rule above the ring of a step, and the chain of final blocks below it. */
function withChain(round: Round, step: StoryStep): StoryStep {
  const chainAt = (until: number) => {
    const colours = [GREY, ...finalBlocks(round.trace, { until }).map(({ proposer }) => colourOf(proposer))]
    const links = colours.map((colour, column) => ({ colour, column, row: 0.5 }))
    return { caption: text.voting.caption, columns: CHAIN_COLUMNS, links }
  }
  const marks = heading(text.voting.rule(round.quorum))
  return { ...step, frameAt: time => ({ ...step.frameAt(time), marks, chain: chainAt(time) }) }
}

async function validatorsStory(api: SimApi): Promise<Story> {
  const { voting } = text
  const run = await simulate(api, '', withBftRules(PARTITIONED), REPAIR_MS + SETTLING_MS.voting)
  const round = new Round(run, FAULTY_HEIGHT, { hasClock: true })
  const { quorum, settledAt } = round
  // All nodes of a side get the same votes, so one stands for each.
  const tallies = [MOTH, OTTER].map(node => {
    const { block } = round.firstMessage({ kind: 'vote', from: node })
    const voters = round.received('vote', block, node, REPAIR_MS).map(avatarOf)
    return { colour: round.look(block).colour, voters, needed: quorum }
  })
  const [two = 0, three = 0] = tallies.map(({ voters }) => voters.length)
  // The votes that the partition stops are left out, because their lines would hide the others.
  const firstVotes: Selection = {
    kind: 'vote',
    where: ({ nth, sentAt, from, to }) => nth === 0 && sentAt < REPAIR_MS && sideOf(from) === sideOf(to)
  }
  const steps = [
    round.step(voting.opening(quorum), { at: FAULT_MS, show: 'vote' }),
    round.step(voting.short(two, three), { send: firstVotes, show: 'vote' }),
    round.finalStep(voting.waiting, REPAIR_MS - 1),
    round.finalStep(voting.resumed, settledAt)
  ].map(step => withChain(round, step))
  const summary = drawnStep(voting.summary, settledAt, () =>
    votedThroughPartition(tallies, round.look(round.winner).colour)
  )
  return { steps, summary, href: chainHref(PARTITIONED, settledAt, 'both') }
}

const protocolRuns = defineScene(
  text,
  { opening: situation(5, searching, SPLIT.left), activity: mineInPartition },
  async (api, option) => (option === 'voting' ? validatorsStory(api) : minersStory(await mineInSplit(api)))
)
export const twoProtocolsScene = comparing(protocolRuns, ['mining', 'voting'], 'rows')
