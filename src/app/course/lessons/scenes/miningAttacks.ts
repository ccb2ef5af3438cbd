/** The scenes of attacks on mining. Each plays one run, and ends with the rate that many runs measure. */
import type { SimApi } from '#shared/api'
import { confirmations } from '#shared/lab/longestChain'
import { ATTACKER } from '#shared/lab/longestChainAttacks'
import type { Attack, Tally } from '#shared/lab/longestChainAttacks'
import { pictureText } from '#app/i18n/course/pictures/longestChain'
import { attackScenes, miningText } from '#app/i18n/course/scenes/longestChain'
import { portrait } from '#app/ui/drawing/figures'
import type { Member } from '#app/ui/drawing/figures'
import { doubleSpendHref, selfishMiningHref } from '#app/lab/attacks/attackLinks'
import { sumOf } from '#app/lab/attacks/estimates'
import { chainMomentAt, chainStats } from '#app/lab/longestChain/chainStats'
import { valueOf } from '../experiments.ts'
import { avatarOf, colourOf, situation } from './cast.ts'
import { earnings } from './drawings/branches.ts'
import { manyCases, rateBars, shareBars } from './drawings/shares.ts'
import { payoffs } from './drawings/payoffs.ts'
import type { Payoff } from './drawings/payoffs.ts'
import { GREY } from '#app/ui/drawing/things'
import { miningSteps } from './mining.ts'
import { placeOf } from './paintScene.ts'
import { repeatAttack, SEED } from './repeatAttack.ts'
import { required, settingsFor } from './required.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Chip, Frame, Story, StoryStep } from './story.ts'

type Side = 'attacker' | 'honest'
const SIDES: readonly Side[] = ['attacker', 'honest']
const sideOf = (miner: number): Side => (miner === ATTACKER ? 'attacker' : 'honest')

const CHEAT: Member = { avatar: avatarOf(ATTACKER), name: pictureText.mining.attacker, fault: 'byzantine' }
/** A ring draws no horns, so this portrait covers the attacker's. */
const HORNED = { ...placeOf(ATTACKER, [...SIDES.keys()]), size: 40 }
const horns = portrait([HORNED.x, HORNED.y], CHEAT, HORNED.size)

/** Plays one run as a race between the attacker and all honest miners. `tally` is that run's result. */
async function race(api: SimApi, attack: Attack & { percent: number }, run: number, names = {}) {
  const { trace, events, tally } = valueOf(await api.traceAttack(attack, SEED, run))
  const step = miningSteps(trace, {
    heights: [0, chainStats(trace).height],
    creatures: miningText.racers(attack.percent),
    hasRowEach: true,
    caption: attack.kind === 'doubleSpend' ? attackScenes.confirmations.legend : attackScenes.selfish.legend,
    marks: horns,
    names
  })
  const mined = trace.blocks.slice(1)
  const minedBy = (side: Side, time = Infinity) =>
    mined.filter(({ miner, minedAt }) => sideOf(miner) === side && minedAt <= time)
  return { trace, events, tally, step, minedBy, latency: Math.max(...trace.latencyMs) }
}

/** The heights that a picture of an attack's start has room for. */
const START_COLUMNS = 8

/** The attacker beside the honest miners, with a first secret block. */
const startOfAttack = (percent: number, name = ''): Frame => ({
  ...situation(2, side => miningText.racers(percent)[side] ?? {}),
  marks: horns,
  chain: {
    caption: miningText.secret,
    columns: START_COLUMNS,
    links: [
      { column: 0, row: 0, colour: GREY },
      { column: 1, row: 0, colour: colourOf(ATTACKER), name, state: 'secret' }
    ]
  }
})

/** The confirmations that merchants are compared by. */
const DEPTHS = [1, 6, 10]

/** Returns the steps of a double spend. The payment's block must be the next after the first secret one. */
async function doubleSpend(api: SimApi, percent: number, depth: number, run: number) {
  const text = attackScenes.confirmations
  const attack = { kind: 'doubleSpend', percent, confirmations: depth } as const
  const { trace, events, step, minedBy, latency } = await race(api, attack, run, { 1: 'S', 2: 'P' })
  const payment = required(minedBy('honest')[0], 'an honest block')
  const paidAt = payment.minedAt + latency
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
  const risks: [depth: number, rate: number][] = []
  for (const each of DEPTHS) {
    const { hits, total } = sumOf(await repeatAttack(api, { ...attack, confirmations: each }))
    risks.push([each, hits / total])
  }
  const bars = risks.map(([each, rate]) => [pictureText.mining.waitingFor(each), rate] as const)
  return {
    attack,
    hasGivenUp: decision === 'gaveUp',
    href: doubleSpendHref({ percent, confirmations: depth, run }),
    opening: step(text.opening(percent), 0, 0, showing()),
    paid: step(text.paid, 0, paidAt, showing()),
    delivered: step(text.delivered(depth, lengths(deliveredAt)[0]), paidAt, deliveredAt, showing()),
    gaveUp: step(text.gaveUp(...lengths(end)), end, end, showing({ text: text.givesUp })),
    ahead: step(text.ahead(...lengths(decidedAt)), deliveredAt, decidedAt, showing()),
    undone: step(text.undone, decidedAt, end, { ...showing({ text: text.hasCoin, tone: 'cheat' }), send: () => true }),
    byDepth: drawnStep(text.byDepth(risks), end, () =>
      rateBars(pictureText.mining.risk, bars, pictureText.mining.succeed, 'cheat')
    )
  }
}

export const confirmationsScene = defineScene(
  attackScenes.confirmations,
  { opening: startOfAttack(30, 'S') },
  async (api, option, text) => {
    const { percent, run } = settingsFor(option, {
      usual: { percent: 30, run: 14 },
      weak: { percent: 10, run: 3 },
      strong: { percent: 45, run: 8 }
    })
    const told = await doubleSpend(api, percent, 6, run)
    const tallies = await repeatAttack(api, told.attack)
    const rate = sumOf(tallies)
    const successes = tallies.map(({ hits }) => hits > 0)
    const steps = [
      told.opening,
      told.paid,
      told.delivered,
      ...(told.hasGivenUp ? [told.gaveUp] : [told.ahead, told.undone]),
      drawnStep(text.rate(percent, rate), told.byDepth.to, () =>
        manyCases(pictureText.mining.succeeded(rate.hits, rate.total), successes, 'cheat')
      ),
      told.byDepth
    ]
    return { steps, href: told.href }
  }
)

export const MAJORITY = { kind: 'doubleSpend', percent: 55, confirmations: 10 } as const
/** In this run the attacker has its mean number of blocks, thirteen, when the merchant delivers. */
const TYPICAL_MAJORITY_RUN = 7

export async function majorityStory(api: SimApi): Promise<Story> {
  const told = await doubleSpend(api, MAJORITY.percent, MAJORITY.confirmations, TYPICAL_MAJORITY_RUN)
  return { steps: [told.opening, told.paid, told.delivered, told.undone, told.byDepth], href: told.href }
}

type SelfishAttack = Extract<Attack, { kind: 'selfishMining' }>

/**
 * Prepares the story of a selfish miner: `step` plays the start of the run, and `ending` counts the rewards.
 * @param rate its share of the rewards over many runs
 */
async function selfishMining(api: SimApi, attack: SelfishAttack, run: number, rate: Tally) {
  const text = attackScenes.selfish
  const { percent, gammaPercent } = attack
  const { trace, events, tally, step, minedBy, latency } = await race(api, attack, run)
  const show = (creature: number, _: number, time: number): Chip[] => {
    const { status } = chainMomentAt(trace, time)
    const own = minedBy(sideOf(creature), time).map(({ id }) => status[id])
    const count = (wanted: string) => own.filter(each => each === wanted).length
    const secret: Chip[] = count('private') > 0 ? [{ text: text.secret(count('private')), tone: 'cheat' }] : []
    return [{ text: text.rewards(count('main')) }, ...secret]
  }
  const end = trace.until
  const outcome = chainMomentAt(trace, end).status
  const kept = SIDES.map(side => minedBy(side).map(({ id }) => outcome[id] === 'main'))
  const ending = [
    drawnStep(text.total(minedBy('attacker').length, trace.blocks.length - 1, tally), end, () => earnings(kept)),
    drawnStep(text.rate(percent, rate), end, () =>
      shareBars(CHEAT, [
        [pictureText.mining.power, percent / 100],
        [pictureText.mining.rewards(rate.total), rate.hits / rate.total]
      ])
    )
  ]
  // Only the start of the run is played, so its blocks can be drawn large.
  const heights = [0, START_COLUMNS - 1] as const
  const stepOfStart: typeof step = (sentence, from, to, changes) =>
    step(sentence, from, to, { show, heights, ...changes })
  return {
    events,
    minedBy,
    latency,
    step: stepOfStart,
    ending,
    href: selfishMiningHref({ percent, gammaPercent, run })
  }
}

/** Powers on either side of a third, from which selfish mining pays even if the attacker gets no help in ties. */
const AROUND_A_THIRD = [25, 40]

/** @param rate the share of the rewards that has already been measured for `attack` */
async function limitStep(api: SimApi, attack: SelfishAttack, rate: Tally, at: number): Promise<StoryStep> {
  const shares: Payoff[] = []
  for (const percent of AROUND_A_THIRD) {
    const { hits, total } = percent === attack.percent ? rate : sumOf(await repeatAttack(api, { ...attack, percent }))
    shares.push({ power: percent / 100, rewards: hits / total })
  }
  return drawnStep(attackScenes.selfish.limit(shares), at, () => payoffs(shares))
}

export const selfishScene = defineScene(
  attackScenes.selfish,
  { opening: startOfAttack(40) },
  async (api, option, text) => {
    // In each of these runs, a lead of two blocks pays off before a tie is lost. Both are typical: the attacker's
    // shares of the blocks found and of the rewards are within three points of their means.
    const { percent, run } = settingsFor(option, { usual: { percent: 40, run: 1927 }, weak: { percent: 25, run: 153 } })
    const attack = { kind: 'selfishMining', percent, gammaPercent: 0 } as const
    const rate = sumOf(await repeatAttack(api, attack))
    const { events, minedBy, latency, step, ending, href } = await selfishMining(api, attack, run, rate)
    const override = events.findIndex(({ kind }) => kind === 'overrode')
    const loss = events.findIndex(({ kind }, i) => kind === 'adopted' && events[i - 1]?.kind === 'tied')
    const overrideAt = required(events[override], 'the publication of that lead').at
    const lostAt = required(events[loss], 'a lost tie').at
    const wonAt = overrideAt + latency
    const rivalAt = required(minedBy('honest', overrideAt).at(-1), 'an honest block').minedAt
    const lead = minedBy('attacker', rivalAt).length
    const steps = [
      step(text.opening(percent), 0, 0),
      step(text.hidden(lead), 0, rivalAt),
      step(text.overrode(lead), overrideAt, wonAt, { send: m => m.from === ATTACKER }),
      step(text.lostTie, wonAt, lostAt, { caption: text.tieLegend }),
      ...ending,
      await limitStep(api, attack, rate, lostAt)
    ]
    return { steps, href }
  }
)

export const WELL_CONNECTED: SelfishAttack = { kind: 'selfishMining', percent: 20, gammaPercent: 100 }
/** This run starts with a tie, and is typical in the same way as those of the scene. */
const TYPICAL_TIE_RUN = 33

/** @param rate the attacker's share of the rewards over many runs */
export async function winningTiesStory(api: SimApi, rate: Tally): Promise<Story> {
  const text = attackScenes.selfish.connected
  const { events, latency, step, ending, href } = await selfishMining(api, WELL_CONNECTED, TYPICAL_TIE_RUN, rate)
  const hiddenAt = required(events[0], 'a secret block').at
  const tiedAt = required(events[1], 'a tie').at
  const decidedAt = required(events[2], 'the block that decides the tie').at
  const steps = [
    step(text.opening(WELL_CONNECTED.percent), hiddenAt, hiddenAt),
    step(text.tied, tiedAt, tiedAt + latency, { send: m => m.from === ATTACKER, caption: text.tiedLegend }),
    step(text.wonTie, tiedAt + latency, decidedAt + latency, { caption: text.wonLegend }),
    ...ending
  ]
  return { steps, href }
}
