/** The scenes of attacks on mining. Each plays one run, and ends with the rate that many runs measure. */
import type { SimApi } from '#bridge/api'
import { confirmations } from '#bridge/lab/longestChain'
import { ATTACKER } from '#bridge/lab/longestChainAttacks'
import type { Attack } from '#bridge/lab/longestChainAttacks'
import { pictureText } from '#app/i18n/course/pictures/longestChain'
import { attackScenes, miningText } from '#app/i18n/course/scenes/longestChain'
import { doubleSpendHref, selfishMiningHref } from '../../attacks/attackLinks'
import { sumOf } from '../../attacks/estimates'
import { chainMomentAt, chainStats } from '../../longestChain/chainStats'
import { valueOf } from '../experiments'
import { avatarOf, colourOf, situation } from './cast'
import { earnings } from './drawings/branches'
import { manyCases, shareBars } from './drawings/shares'
import { GREY } from './drawings/things'
import { miningSteps } from './mining'
import { repeatAttack, SEED } from './repeatAttack'
import { required, settingsFor } from './required'
import { defineScene, drawnStep } from './story'
import type { Chip, Frame } from './story'

type Side = 'attacker' | 'honest'
const SIDES: readonly Side[] = ['attacker', 'honest']
const sideOf = (miner: number): Side => (miner === ATTACKER ? 'attacker' : 'honest')

/**
 * Plays one run as a race between the attacker and all honest miners. `tally` is that run's result, `tallies` are
 * those of many runs, and `rate` is their sum.
 */
async function race(api: SimApi, attack: Attack & { percent: number }, run: number, names = {}) {
  const { trace, events, tally } = valueOf(await api.traceAttack(attack, SEED, run))
  const step = miningSteps(trace, {
    heights: [0, chainStats(trace).height],
    creatures: miningText.racers(attack.percent),
    hasRowEach: true,
    caption: attack.kind === 'doubleSpend' ? attackScenes.confirmations.legend : miningText.race,
    names
  })
  const mined = trace.blocks.slice(1)
  const minedBy = (side: Side, time = Infinity) =>
    mined.filter(({ miner, minedAt }) => sideOf(miner) === side && minedAt <= time)
  const tallies = await repeatAttack(api, attack)
  return { trace, events, tally, step, minedBy, tallies, rate: sumOf(tallies) }
}

/** The heights that a picture of an attack's start has room for. */
const START_COLUMNS = 8

/** The attacker beside the honest miners, with a first secret block. */
const startOfAttack = (percent: number, name = ''): Frame => ({
  ...situation(2, side => miningText.racers(percent)[side] ?? {}),
  chain: {
    caption: miningText.race,
    columns: START_COLUMNS,
    links: [
      { column: 0, row: 0, colour: GREY },
      { column: 1, row: 0, colour: colourOf(ATTACKER), name, state: 'secret' }
    ]
  }
})

export const confirmationsScene = defineScene(
  attackScenes.confirmations,
  { opening: startOfAttack(30, 'S') },
  async (api, option, text) => {
    const { percent, run } = settingsFor(option, {
      usual: { percent: 30, run: 14 },
      weak: { percent: 10, run: 3 },
      strong: { percent: 45, run: 8 }
    })
    const attack = { kind: 'doubleSpend', percent, confirmations: 6 } as const
    // In each of these runs, the payment's block is the next after the first secret one.
    const { trace, events, step, minedBy, tallies, rate } = await race(api, attack, run, { 1: 'S', 2: 'P' })
    const payment = required(minedBy('honest')[0], 'an honest block')
    const deliveredAt = required(events[0], 'the delivery of the goods').at
    const { at: decidedAt, kind: decision } = required(events[1], 'the end of the race')
    const end = trace.until
    const showing = (...extra: Chip[]) => ({
      show: (creature: number, tip: number, time: number): Chip[] =>
        creature === ATTACKER
          ? [{ text: miningText.blocks(minedBy('attacker', time).length) }, ...extra]
          : [{ text: text.confirmed(confirmations(trace.blocks, tip, payment.id)) }]
    })
    const lengths = (time: number) => [minedBy('attacker', time).length, minedBy('honest', time).length] as const
    const paidAt = payment.minedAt + Math.max(...trace.latencyMs)
    const ending =
      decision === 'gaveUp'
        ? [step(text.gaveUp(...lengths(end)), end, end, showing({ text: text.givesUp }))]
        : [
            step(text.ahead(...lengths(decidedAt)), deliveredAt, decidedAt, showing()),
            step(text.undone, decidedAt, end, { ...showing({ text: text.hasCoin, tone: 'warn' }), send: () => true })
          ]
    const steps = [
      step(text.opening(percent), 0, 0, showing()),
      step(text.paid, 0, paidAt, showing()),
      step(text.delivered(attack.confirmations, lengths(deliveredAt)[0]), paidAt, deliveredAt, showing()),
      ...ending,
      drawnStep(text.rate(percent, rate), end, () =>
        manyCases(
          pictureText.mining.succeeded(rate.hits, rate.total),
          tallies.map(({ hits }) => hits > 0)
        )
      )
    ]
    return { steps, href: doubleSpendHref({ percent, confirmations: attack.confirmations, run }) }
  }
)

export const selfishScene = defineScene(
  attackScenes.selfish,
  { opening: startOfAttack(40) },
  async (api, option, text) => {
    // In each of these runs, a lead of two blocks pays off before a tie is lost.
    const { percent, run } = settingsFor(option, { usual: { percent: 40, run: 24 }, weak: { percent: 25, run: 153 } })
    const attack = { kind: 'selfishMining', percent, gammaPercent: 0 } as const
    const { trace, events, tally, step, minedBy, rate } = await race(api, attack, run)
    const show = (creature: number, _: number, time: number): Chip[] => {
      const { status } = chainMomentAt(trace, time)
      const own = minedBy(sideOf(creature), time).map(({ id }) => status[id])
      const count = (wanted: string) => own.filter(each => each === wanted).length
      const secret = count('private') > 0 ? [{ text: text.secret(count('private')) }] : []
      return [{ text: text.rewards(count('main')) }, ...secret]
    }
    const override = events.findIndex(({ kind }) => kind === 'overrode')
    const loss = events.findIndex(({ kind }, i) => kind === 'adopted' && events[i - 1]?.kind === 'tied')
    const hiddenAt = required(events[override - 1], 'a secret lead').at
    const overrideAt = required(events[override], 'the publication of that lead').at
    const lostAt = required(events[loss], 'a lost tie').at
    const wonAt = overrideAt + Math.max(...trace.latencyMs)
    const end = trace.until
    const outcome = chainMomentAt(trace, end).status
    const kept = SIDES.map(side => minedBy(side).map(({ id }) => outcome[id] === 'main'))
    // Only the start of the run is played, so its blocks can be drawn large.
    const heights = [0, START_COLUMNS - 1] as const
    const lead = minedBy('attacker', hiddenAt).length
    const steps = [
      step(text.opening(percent), 0, 0, { show, heights }),
      step(text.hidden(lead), 0, hiddenAt, { show, heights }),
      step(text.overrode(lead), overrideAt, wonAt, { show, heights, send: m => m.from === ATTACKER }),
      step(text.lostTie, wonAt, lostAt, { show, heights }),
      drawnStep(text.total(minedBy('attacker').length, trace.blocks.length - 1, tally), end, () => earnings(kept)),
      drawnStep(text.rate(percent, rate), end, () =>
        shareBars({ avatar: avatarOf(ATTACKER), name: pictureText.mining.attacker }, [
          [pictureText.mining.power, percent / 100],
          [pictureText.mining.rewards(rate.total), rate.hits / rate.total]
        ])
      )
    ]
    return { steps, href: selfishMiningHref({ percent, gammaPercent: 0, run }) }
  }
)
