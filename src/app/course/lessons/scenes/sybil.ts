/** The scene of the Sybil attack. It plays one run, and ends with the rate that many runs measure. */
import type { SimApi } from '#shared/api'
import type { ChainTrace } from '#shared/lab/longestChain'
import { SYBIL_OTHERS } from '#shared/lab/longestChainAttacks'
import type { Tally } from '#shared/lab/longestChainAttacks'
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { proposersScenes } from '#app/i18n/course/scenes/proposers'
import { fractionOf } from '#app/ui/drawing/marks'
import type { Marks } from '#app/ui/drawing/marks'
import { sumOf } from '#app/lab/attacks/estimates'
import { chainHref } from '#app/lab/longestChain/chainRuns'
import { chainMomentAt } from '#app/lab/longestChain/chainStats'
import { firstNodes, QUARTZ } from '#app/lab/scriptedFaults'
import { valueOf } from '../experiments.ts'
import { memberOf } from './cast.ts'
import { repairing } from './comparison.ts'
import { chancesByComputer, keysAlone, keysAndOwners, personOf } from './drawings/keys.ts'
import type { Belongings } from './drawings/keys.ts'
import { shareBars, winsByNode, winsInPanel } from './drawings/shares.ts'
import { GREY, key, laptop } from '#app/ui/drawing/things'
import { repeatAttack } from './repeatAttack.ts'
import { required } from './required.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Story } from './story.ts'

const text = proposersScenes.sybil
const words = pictureText.keys

/** What Quartz owns in the scene and in the second question. Each of the other people has one key and one computer. */
export const MANY_KEYS: Belongings = { keys: 16, computers: 1 }
const MANY_COMPUTERS: Belongings = { keys: 1, computers: 4 }
const PEOPLE = SYBIL_OTHERS + 1
/** The number of blocks that are stacked. */
const SHOWN_BLOCKS = 20
/** With these seeds Quartz gets exactly its mean share of those blocks. */
const TYPICAL_SEEDS = { byKey: 583, byComputer: 97, moreComputers: 76 }
/** Enough time for the stacked blocks, and for about 600. */
const RUN_MS = { shown: 80_000, measured: 1_200_000 }

const mine = async (api: SimApi, seed: number, power: number[], until: number): Promise<ChainTrace> =>
  valueOf(await api.runLongestChain({ seed, nodes: power.length, power, acts: [] }, until))

function firstBlocks(trace: ChainTrace, cheat?: number) {
  const blocks = trace.blocks.slice(1, SHOWN_BLOCKS + 1)
  const contest = { nodes: PEOPLE, winners: blocks.map(({ miner }) => personOf(miner)), cheat }
  const own = blocks.filter(({ miner }) => personOf(miner) === QUARTZ)
  return { contest, own, end: Math.max(...blocks.map(({ minedAt }) => minedAt)) }
}

const computersAndBlocks = ({ keys, computers }: Belongings, { hits, total }: Tally): Marks =>
  shareBars(memberOf(QUARTZ, keys > 1 ? 'byzantine' : undefined), [
    [words.computers, computers / (SYBIL_OTHERS + computers)],
    [words.blocks(total), hits / total]
  ])

const sybilRuns = defineScene(
  text,
  { opening: { marks: keysAndOwners(MANY_KEYS, words.perKey) } },
  async (api, option) => {
    const byPower = option === 'byPower'
    const { keys } = MANY_KEYS
    // Quartz is the fifth node, and every later node is another of its keys. Where computing power counts, each
    // honest node has as much as all of those together.
    const power = firstNodes(SYBIL_OTHERS + keys).map(node => (byPower && node < QUARTZ ? keys : 1))
    const trace = await mine(api, byPower ? TYPICAL_SEEDS.byComputer : TYPICAL_SEEDS.byKey, power, RUN_MS.shown)
    const attack = { kind: 'sybil', identities: keys, chances: byPower ? 'hashPower' : 'identity' } as const
    const rate = sumOf(await repeatAttack(api, attack))
    const { contest, own, end } = firstBlocks(trace, QUARTZ)
    const first = required(own[0], 'a block by Quartz')
    const start = byPower
      ? [drawnStep(text.shared(keys), 0, progress => chancesByComputer(MANY_KEYS, progress))]
      : [
          drawnStep(text.opening(keys), 0, () => keysAndOwners(MANY_KEYS, words.perKey)),
          drawnStep(text.first, first.minedAt, progress =>
            keysAlone(MANY_KEYS, first.miner, fractionOf(progress, 0, 0.6))
          )
        ]
    const steps = [
      ...start,
      drawnStep(text.count(byPower, power.length, own.length, SHOWN_BLOCKS), end, progress =>
        winsByNode(contest, progress)
      ),
      drawnStep(text.rate(byPower, rate), end, () => computersAndBlocks(MANY_KEYS, rate))
    ]
    const summary = drawnStep(text.summary(byPower, own.length, SHOWN_BLOCKS), end, () =>
      byPower
        ? winsInPanel(contest, laptop([0, 0]), words.captions.computers)
        : winsInPanel(contest, key([0, 0], GREY), words.captions.keys)
    )
    return { steps, summary, href: chainHref(trace.script, end) }
  }
)
export const sybilScene = repairing(sybilRuns, ['many', 'byPower'], 'rows')

/** Runs a network in which Quartz has bought more computers. `rate` is its share of the chain. */
export async function moreComputers(api: SimApi): Promise<{ rate: Tally; story: Story }> {
  const { computers } = MANY_COMPUTERS
  const power = firstNodes(PEOPLE).map(node => (node === QUARTZ ? computers : 1))
  const trace = await mine(api, TYPICAL_SEEDS.moreComputers, power, RUN_MS.measured)
  const { status } = chainMomentAt(trace, trace.until)
  const chain = trace.blocks.slice(1).filter(({ id }) => status[id] === 'main')
  const rate = { hits: chain.filter(({ miner }) => miner === QUARTZ).length, total: chain.length }
  const { contest, own, end } = firstBlocks(trace)
  const { bought } = text
  const steps = [
    drawnStep(bought.opening(computers), 0, () => keysAndOwners(MANY_COMPUTERS, words.perComputer)),
    drawnStep(bought.chances(computers, SYBIL_OTHERS + computers), 0, progress =>
      chancesByComputer(MANY_COMPUTERS, progress)
    ),
    drawnStep(bought.count(own.length, SHOWN_BLOCKS), end, progress => winsByNode(contest, progress)),
    drawnStep(bought.rate(rate), trace.until, () => computersAndBlocks(MANY_COMPUTERS, rate))
  ]
  return { rate, story: { steps, href: chainHref(trace.script, end) } }
}
