/** The scene of the Sybil attack. It plays one run, and ends with the rate that many runs measure. */
import { SYBIL_OTHERS } from '#bridge/lab/longestChainAttacks'
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { proposersScenes } from '#app/i18n/course/scenes/proposers'
import { fractionOf } from '#app/ui/drawing/marks'
import { sumOf } from '../../attacks/estimates'
import { chainHref } from '../../longestChain/chainRuns'
import { firstNodes, QUARTZ } from '../../scriptedFaults'
import { valueOf } from '../experiments'
import { memberOf } from './cast'
import { keysAlone, keysAndOwners, personOf } from './drawings/keys'
import { shareBars, winsByNode } from './drawings/shares'
import { repeatAttack } from './repeatAttack'
import { required } from './required'
import { defineScene, drawnStep } from './story'

/** The number of blocks that the Sybil attack shows. */
const SYBIL_BLOCKS = 20
/** A seed with which the shares of those blocks are typical. */
const SYBIL_SEED = 583

export const sybilScene = defineScene(
  proposersScenes.sybil,
  { opening: { marks: keysAndOwners(16) } },
  async (api, option, text) => {
    const identities = option === 'many' ? 16 : 4
    const byPower = option === 'byPower'
    // Quartz is the fifth node, and every later node is another of its keys.
    const keys = firstNodes(SYBIL_OTHERS + identities)
    // Where hash power counts, each honest node has as much as all of Quartz's keys together.
    const power = keys.map(key => (byPower && key < QUARTZ ? identities : 1))
    const trace = valueOf(await api.runLongestChain({ seed: SYBIL_SEED, nodes: keys.length, power, acts: [] }, 80_000))
    const attack = { kind: 'sybil', identities, chances: byPower ? 'hashPower' : 'identity' } as const
    const rate = sumOf(await repeatAttack(api, attack))
    const blocks = trace.blocks.slice(1, SYBIL_BLOCKS + 1)
    const winners = blocks.map(({ miner }) => personOf(miner))
    const own = blocks.filter(({ miner }) => personOf(miner) === QUARTZ)
    const first = required(own[0], 'a block by Quartz')
    const end = Math.max(...blocks.map(({ minedAt }) => minedAt))
    const people = SYBIL_OTHERS + 1
    const steps = [
      drawnStep(text.opening(identities), 0, () => keysAndOwners(identities)),
      drawnStep(text.first, first.minedAt, progress =>
        keysAlone(identities, first.miner, fractionOf(progress, 0, 0.6))
      ),
      drawnStep(text.count(byPower, keys.length, own.length, SYBIL_BLOCKS), end, progress =>
        winsByNode(people, winners, progress)
      ),
      drawnStep(text.rate(byPower, rate), end, () =>
        shareBars(memberOf(QUARTZ), [
          [pictureText.keys.computers, 1 / people],
          [pictureText.keys.blocks(rate.total), rate.hits / rate.total]
        ])
      )
    ]
    return { steps, href: chainHref(trace.script, end) }
  }
)
