/** The scenes of attacks on mining. Each plays one run, and ends with the rate that many runs measure. */
import type { SimApi } from '../../../../../bridge/api'
import { confirmations } from '../../../../../bridge/longestChain'
import { ATTACKER, SYBIL_OTHERS, type Attack, type Tally } from '../../../../../bridge/longestChainAttacks'
import { attackScenes, miningText } from '../../../../i18n/course/scenes/longestChain'
import { doubleSpendHref, selfishMiningHref } from '../../attacks/attackLinks'
import { sumOf } from '../../attacks/estimates'
import { chainHref } from '../../longestChain/chainRuns'
import { chainMomentAt, chainStats } from '../../longestChain/chainStats'
import { FERN, MOTH, OTTER, QUARTZ, WREN, firstNodes } from '../../scriptedFaults'
import { valueOf } from '../experiments'
import { miningSteps } from './mining'
import { defineScene, type Chip } from './story'

/** The seed that the attack screens start with. */
const SEED = 1
/** How many runs measure a rate. */
const RUNS = { doubleSpend: 500, selfishMining: 90, sybil: 30 }

export const repeatAttack = async (api: SimApi, attack: Attack): Promise<Tally[]> =>
  valueOf(await api.runAttacks({ attack, seed: SEED, first: 1, count: RUNS[attack.kind] }))

/** Plays one run as a race between the attacker and all honest miners. */
async function race(api: SimApi, attack: Attack & { percent: number }, run: number, names = {}) {
  const { trace, events, tally } = valueOf(await api.traceAttack(attack, SEED, run))
  const step = miningSteps(trace, {
    heights: [0, chainStats(trace).height],
    creatures: miningText.racers(attack.percent),
    hasRowEach: true,
    caption: miningText.race,
    title: miningText.minutes,
    names
  })
  const minedBy = (isAttacker: boolean, time = Infinity) =>
    trace.blocks.filter(({ miner, minedAt, id }) => id > 0 && (miner === ATTACKER) === isAttacker && minedAt <= time)
  return { trace, events, tally, step, minedBy, rate: sumOf(await repeatAttack(api, attack)) }
}

export const confirmationsScene = defineScene(attackScenes.confirmations, async (api, option, text) => {
  const { percent, run } = {
    usual: { percent: 30, run: 14 },
    weak: { percent: 10, run: 3 },
    strong: { percent: 45, run: 8 }
  }[option]!
  const attack = { kind: 'doubleSpend', percent, confirmations: 6 } as const
  // In each of these runs, the payment's block is the next after the first secret one.
  const { trace, events, step, minedBy, rate } = await race(api, attack, run, { 1: 'S', 2: 'P' })
  const [payment, end] = [minedBy(false)[0]!, trace.until]
  const [deliveredAt, decidedAt] = events.map(({ at }) => at) as [number, number]
  const showing = (...extra: Chip[]) => ({
    show: (creature: number, tip: number, time: number): Chip[] =>
      creature === ATTACKER
        ? [{ text: miningText.blocks(minedBy(true, time).length) }, ...extra]
        : [{ text: text.confirmed(confirmations(trace.blocks, tip, payment.id)) }]
  })
  const lengths = (time: number) => [minedBy(true, time).length, minedBy(false, time).length] as const
  const paidAt = payment.minedAt + trace.latencyMs[1]
  const ending =
    events[1]!.kind === 'gaveUp'
      ? [step(text.gaveUp(...lengths(end)), end, end, showing({ text: text.givesUp }))]
      : [
          step(text.ahead(...lengths(decidedAt)), deliveredAt, decidedAt, showing()),
          step(text.undone, decidedAt, end, { ...showing({ text: text.hasCoin, tone: 'bad' }), send: () => true })
        ]
  const steps = [
    step(text.opening(percent), 0, 0, showing()),
    step(text.paid, 0, paidAt, showing()),
    step(text.delivered(attack.confirmations, lengths(deliveredAt)[0]), paidAt, deliveredAt, showing()),
    ...ending,
    step(text.rate(percent, rate), end, end, {
      show: creature => [{ text: text.wins(creature === ATTACKER ? rate.hits : rate.total - rate.hits, rate.total) }]
    })
  ]
  return { steps, href: doubleSpendHref({ percent, confirmations: attack.confirmations, run }) }
})

export const selfishScene = defineScene(attackScenes.selfish, async (api, option, text) => {
  // In each of these runs, a lead of two blocks pays off before a tie is lost.
  const { percent, run } = { usual: { percent: 40, run: 24 }, weak: { percent: 25, run: 153 } }[option]!
  const attack = { kind: 'selfishMining', percent, gammaPercent: 0 } as const
  const { trace, events, tally, step, minedBy, rate } = await race(api, attack, run)
  const show = (creature: number, _: number, time: number): Chip[] => {
    const { status } = chainMomentAt(trace, time)
    const own = minedBy(creature === ATTACKER, time).map(({ id }) => status[id])
    const count = (wanted: string) => own.filter(each => each === wanted).length
    const secret = count('private') > 0 ? [{ text: text.secret(count('private')) }] : []
    return [{ text: text.rewards(count('main')) }, ...secret]
  }
  const override = events.findIndex(({ kind }) => kind === 'overrode')
  const loss = events.findIndex(({ kind }, i) => kind === 'adopted' && events[i - 1]?.kind === 'tied')
  const [hiddenAt, overrideAt, lostAt] = [events[override - 1]!.at, events[override]!.at, events[loss]!.at]
  const [wonAt, end] = [overrideAt + trace.latencyMs[1], trace.until]
  const lead = minedBy(true, hiddenAt).length
  const steps = [
    step(text.opening(percent), 0, 0, { show }),
    step(text.hidden(lead), 0, hiddenAt, { show }),
    step(text.overrode(lead), overrideAt, wonAt, { show, send: m => m.from === ATTACKER }),
    step(text.lostTie, wonAt, lostAt, { show }),
    step(text.total(minedBy(true).length, trace.blocks.length - 1, tally), lostAt, end, { show }),
    step(text.rate(percent, rate), end, end, { show: creature => miningText.shareOf(creature === ATTACKER, rate) })
  ]
  return { steps, href: selfishMiningHref({ percent, gammaPercent: 0, run }) }
})

/** The number of blocks that the Sybil attack shows, and a seed with which their shares are typical. */
const [SYBIL_BLOCKS, SYBIL_SEED] = [20, 583]

export const sybilScene = defineScene(attackScenes.sybil, async (api, option, text) => {
  const [identities, byPower] = [option === 'many' ? 16 : 4, option === 'byPower']
  // Quartz is the fifth node, and every later node is another of its keys.
  const keys = firstNodes(SYBIL_OTHERS + identities)
  const power = keys.map(key => (byPower && key < QUARTZ ? identities : 1))
  const trace = valueOf(await api.runLongestChain({ seed: SYBIL_SEED, nodes: keys.length, power, acts: [] }, 80_000))
  const attack = { kind: 'sybil', identities, chances: byPower ? 'hashPower' : 'identity' } as const
  const rate = sumOf(await repeatAttack(api, attack))
  const keysOf = (person: number) => keys.filter(key => Math.min(key, QUARTZ) === person)
  const blocksOf = (person: number, time: number) =>
    trace.blocks.filter(({ miner, minedAt }) => keysOf(person).includes(miner) && minedAt <= time)
  const step = miningSteps(trace, {
    heights: [1, SYBIL_BLOCKS],
    creatures: trace.names.slice(0, QUARTZ + 1).map(name => ({ name })),
    caption: text.chain,
    show: person => [{ text: text.keys(keysOf(person).length), seats: { voters: keysOf(person), needed: 0 } }]
  })
  const [first, end] = [blocksOf(QUARTZ, Infinity)[0]!, trace.blocks[SYBIL_BLOCKS]!.minedAt]
  const arrivedAt = first.minedAt + trace.latencyMs[1]
  const steps = [
    step(text.opening(identities), 0, 0),
    step(text.first(trace.names[first.miner]!), first.minedAt, arrivedAt, { send: m => m.block === first.id }),
    step(text.count(byPower, keys.length, blocksOf(QUARTZ, end).length, SYBIL_BLOCKS), arrivedAt, end, {
      show: (person, _, time) => [{ text: miningText.blocks(blocksOf(person, time).length) }]
    }),
    step(text.rate(byPower, rate), end, end, {
      show: person => (person === QUARTZ ? miningText.shareOf(true, rate) : [])
    })
  ]
  return { steps, order: [MOTH, FERN, QUARTZ, OTTER, WREN], href: chainHref(trace.script, end) }
})
