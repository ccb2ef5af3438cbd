/**
 * Runs the experiment of every question once and checks its verdict. Then follows a second question's link as
 * the lab does, and checks that the moment on screen shows what the link's text and the question's reason say.
 * @module-tag slow
 */
import { afterAll, describe, expect, it } from 'vitest'
import type { FlawedRuleReport, SimApi } from '#bridge/api'
import { parseLabLink } from '#bridge/lab/labLink'
import { confirmations } from '#bridge/lab/longestChain'
import { ATTACKER, MERCHANT } from '#bridge/lab/longestChainAttacks'
import { parseChainLink } from '#bridge/lab/longestChainLink'
import { VerificationCache } from '#core/crypto/verificationCache'
import { systemClock } from '#platform/systemClock'
import { SimService } from '#sim/service/simService'
import { ProofChecker } from '#tab/proofChecker'
import { parseRoute } from '#app/shell/routes'
import exampleProof from '../../proofs/exampleProof.json?raw'
import { flipByte } from '../../proofs/proofSteps'
import { parseDoubleSpendLink, parseSelfishMiningLink } from '../attacks/attackLinks'
import { doubleSpendSteps, momentOf } from '../attacks/attackSteps'
import { finalBlockAt, finalBlocks, inOrder } from '../finalBlocks'
import { TrialPlayback, runTrial, type TrialSide } from '../flawedRules/trialPlayback.svelte'
import { parseLabPath } from '../labRoutes'
import { Lab } from '../labState.svelte'
import { ChainLab } from '../longestChain/chainLab.svelte'
import { chainStats, partitionStats, partitionsOf, powerShares, reorganisations } from '../longestChain/chainStats'
import type { NodeSnapshot } from '../moment'
import type { Playback } from '../playback.svelte'
import { forkOf, haltOf } from '../runStats'
import { FAULT_MS, FERN, MOTH, OTTER, QUARTZ, WREN, firstNodes } from '../scriptedFaults'
import { messageRecords, valueOf } from './experiments'
import { STEPS, type Outcome, type Step } from './lesson'
import { Attempt } from './lessonState.svelte'
import { loadLesson } from './loadLesson'
import { LESSONS, type LessonSlug } from './outline'

const api = new SimService(
  async () => ({ fastVerify: null, trustOwn: true, cache: new VerificationCache() }),
  systemClock
)
const connection = { api, onFailure() {}, close() {} }

// A lesson and its link request the same trial, which takes seconds to simulate.
const simulateTrial = api.asWritten.bind(api)
let latestTrial: { key: string; result: ReturnType<typeof simulateTrial> } | null = null
api.asWritten = options => {
  const key = JSON.stringify(options)
  if (latestTrial?.key !== key) latestTrial = { key, result: simulateTrial(options) }
  return latestTrial.result
}

/** Opens a link and asserts what it shows. */
type Claim = (href: string) => Promise<void>

function labPage(href: string) {
  const route = parseRoute(href)
  if (route.screen !== 'lab') throw new Error(`${href} is not in the lab.`)
  return { page: parseLabPath(route.path), query: route.query }
}

/** Describes what a playback has on screen, and the run up to that moment. */
function sceneOf(playback: Playback) {
  const [trace, moment, { at, script }] = [playback.trace!, playback.moment!, playback]
  const messages = messageRecords(trace)
  const height = moment.timeline?.height ?? 0
  const proposerOf = (block: number): number => trace.blocks[block]!.proposer
  return {
    trace,
    script,
    at,
    height,
    messages,
    proposerOf,
    states: moment.nodeStates,
    partition: moment.partition,
    inFlight: moment.inFlight.map(index => messages[index]!),
    arriving: messages.filter(({ arriveAt, fate }) => arriveAt === at && fate === 'arrived'),
    proposals: (moment.timeline?.blocks ?? []).map(block => trace.blocks[block]!).filter(({ madeAt }) => madeAt <= at),
    final: finalBlocks(trace, { until: at }),
    /** The nodes that have finalised the height on screen, earliest first. */
    finalised: inOrder(moment.timeline?.final).filter(each => each.at <= at),
    voteCounts: moment.nodeStates.map(({ mostVotes }) => mostVotes.length),
    nodesWhere: (test: (state: NodeSnapshot) => boolean): number[] =>
      moment.nodeStates.flatMap((state, node) => (test(state) ? node : [])),
    topOf: (node: number): number =>
      trace.timelines.findLast(({ final }) => (final.get(node)?.at ?? Infinity) <= at)?.height ?? 0
  }
}
type Scene = ReturnType<typeof sceneOf>

const inRun =
  (check: (scene: Scene) => void): Claim =>
  async href => {
    const { page, query } = labPage(href)
    expect(page.show).toBe('run')
    const { script, at } = parseLabLink(query)!
    const lab = new Lab(connection)
    await lab.open(script, at)
    lab.close()
    expect([lab.failure, lab.at]).toEqual([null, at])
    check(sceneOf(lab))
  }

const inTrial =
  (check: (scene: Scene, playback: TrialPlayback) => void): Claim =>
  async href => {
    const { page } = labPage(href)
    if (page.show !== 'rule') throw new Error(`${href} is not a flawed rule.`)
    const playback = new TrialPlayback(valueOf(await runTrial(api, page.id, page.seed)))
    expect(playback.narration!.headline).toBe(playback.failure!.headline)
    check(sceneOf(playback), playback)
  }

const inChain =
  (check: (lab: ChainLab) => void): Claim =>
  async href => {
    const { page, query } = labPage(href)
    if (page.show !== 'chain') throw new Error(`${href} is not a longest-chain run.`)
    const { script, at } = parseChainLink(query)!
    const lab = new ChainLab(connection, null, page.withBft)
    expect([await lab.open(script, at), lab.at]).toEqual([true, at])
    check(lab)
  }

/** Asserts that a second block becomes final at this moment, at the height on screen. */
function expectFork({ trace, at, height, finalised }: Scene): void {
  expect(forkOf(trace)).toEqual({ at, height })
  expect(new Set(finalised.map(({ block }) => block)).size).toBe(2)
}

/** Asserts that exactly these nodes hold each other's votes, are one short, and expect no more. */
function expectOneVoteShort({ trace, states, nodesWhere, inFlight }: Scene, nodes: number[]): void {
  expect(trace.room.quorum).toBe(nodes.length + 1)
  expect(nodes.map(node => states[node]!.votes)).toEqual(nodes.map(() => nodes))
  expect(nodesWhere(({ isNotarised }) => isNotarised)).toEqual([])
  expect(inFlight.filter(({ fate }) => fate === 'arrived')).toEqual([])
}

/** Asserts that the chain waits for this height, and does so until the end of the run. */
function expectHalt({ trace, at, final }: Scene, height: number): void {
  expect(haltOf(trace)).toMatchObject({ height })
  expect(at).toBeGreaterThan(haltOf(trace)!.dueAt)
  expect(final).toHaveLength(height - 1)
}

/** Asserts that the node has just won a block, and nearly all of at least ten before it. */
function expectStreak({ final, at }: Scene, node: number): void {
  expect(final.at(-1)).toMatchObject({ proposer: node, finalAt: at })
  expect(final.filter(({ proposer }) => proposer === node).length).toBeGreaterThanOrEqual(
    Math.max(10, 0.9 * final.length)
  )
}

const votersFor = ({ messages, at }: Scene, block: number): number[] =>
  [
    ...new Set(messages.flatMap(m => (m.kind === 'vote' && m.block === block && m.sentAt <= at ? m.from : [])))
  ].toSorted((a, b) => a - b)

const byzantineFork = (byzantine: number): Claim =>
  inRun(scene => {
    expectFork(scene)
    const nodes = scene.script.acts.flatMap(act => (act.do === 'lie' ? act.node : []))
    expect(nodes).toHaveLength(byzantine)
    const honest = scene.finalised.filter(({ node }) => !nodes.includes(node))
    expect(new Set(honest.map(({ block }) => block)).size).toBe(2)
  })

/** The attacker of the lesson on Sybil attacks runs this many miners. */
const IDENTITIES = 16

const sybilShare = (share: number): Claim =>
  inChain(({ trace, moment }) => {
    const power = powerShares(trace!.script)
    expect(power).toHaveLength(20)
    expect(power.slice(0, IDENTITIES).reduce((sum, each) => sum + each)).toBeCloseTo(share)
    const chain = trace!.blocks.filter(({ id, height }) => height > 0 && moment!.status[id] === 'main')
    expect(chain.length).toBeGreaterThanOrEqual(10)
    const mined = chain.filter(({ miner }) => miner < IDENTITIES).length
    expect(Math.abs(mined / chain.length - share)).toBeLessThanOrEqual(0.1)
  })

const naturalFork = (pace: number): Claim =>
  inChain(({ trace, at }) => {
    expect(trace!.script).toMatchObject({ pace, acts: [] })
    const { previous, tip, at: switchedAt } = reorganisations(trace!, at).at(-1)!
    expect(switchedAt).toBe(at)
    expect(trace!.blocks[tip]!.height).toBeGreaterThan(trace!.blocks[previous]!.height)
  })

/** Asserts that all of these nodes have just given up every block that they mined in the partition. */
function expectGivingWay({ trace, at, moment }: ChainLab, nodes: number[]): void {
  const [partition] = partitionsOf(trace!.script)
  expect(at - partition!.until!).toSatisfy((ms: number) => ms >= 0 && ms < 1000)
  expect(reorganisations(trace!, at).at(-1)!.nodes.toSorted()).toEqual(nodes)
  expect(new Set(moment!.tips).size).toBe(1)
  const { left, right, dropped } = partitionStats(trace!, partition!, at)
  expect(Math.min(left, right)).toBeGreaterThan(0)
  expect(dropped).toBe(Math.min(left, right))
}

const doubleSpend =
  (percent: number, depth: number): Claim =>
  async href => {
    const { page, query } = labPage(href)
    const { settings, isDamaged } = parseDoubleSpendLink(query)
    expect([page.show, isDamaged]).toEqual(['double-spend', false])
    expect(settings).toMatchObject({ percent, confirmations: depth })
    const attack = { kind: 'doubleSpend', percent, confirmations: depth } as const
    const run = valueOf(await api.traceAttack(attack, settings.seed, settings.run))
    expect(run.events.map(({ kind }) => kind)).toEqual(['delivered', 'published', 'reversed'])
    const { blocks } = run.trace
    const payment = blocks.find(({ height, miner }) => height === 1 && miner !== ATTACKER)!
    const { tips } = momentOf(run, doubleSpendSteps(run, depth).at(settings.step - 1)!)
    expect(confirmations(blocks, tips[MERCHANT]!, payment.id)).toBe(0)
  }

const selfishMining =
  (percent: number, gammaPercent: number): Claim =>
  async href => {
    const { page, query } = labPage(href)
    const { settings, isDamaged } = parseSelfishMiningLink(query)
    expect([page.show, isDamaged]).toEqual(['selfish-mining', false])
    expect(settings).toMatchObject({ percent, gammaPercent, step: 0 })
    const attack = { kind: 'selfishMining', percent, gammaPercent } as const
    const { tally, trace } = valueOf(await api.traceAttack(attack, settings.seed, settings.run))
    const { mined } = chainStats(trace)
    const own = trace.blocks.filter(({ miner, height }) => miner === ATTACKER && height > 0).length
    expect(tally.hits / tally.total).toBeGreaterThan(Math.max(percent / 100, own / mined))
    const [ownLost, honestLost] = [own - tally.hits, mined - own - (tally.total - tally.hits)]
    expect(honestLost).toBeGreaterThan(ownLost)
    if (gammaPercent === 100) expect(ownLost).toBe(0)
  }

async function checkExampleProof(href: string, file: string) {
  expect(parseRoute(href)).toMatchObject({ screen: 'proof', subject: 'example' })
  return valueOf(await new ProofChecker(Promise.resolve(null)).check(file))
}

const CLAIMS: Record<LessonSlug, Claim> = {
  'double-spending': inRun(({ trace, at, topOf }) => {
    const { final } = trace.heights.get(1)!
    expect(final.get(FERN)).toEqual({ at, block: final.get(MOTH)!.block })
    expect(topOf(FERN)).toBe(topOf(MOTH))
  }),
  'own-block': inTrial(scene => {
    expectFork(scene)
    expect(Math.max(...scene.voteCounts)).toBeLessThan(scene.trace.room.quorum)
  }),
  validity: inRun(({ states, nodesWhere, trace, height, inFlight }) => {
    expect(states[MOTH]!.votes).toEqual([MOTH, OTTER])
    expect(nodesWhere(({ isNotarised }) => isNotarised)).toEqual([FERN, OTTER])
    expect(inFlight).toEqual([])
    const { final } = trace.heights.get(height)!
    expect(final.get(MOTH)!.block).toBe(final.get(FERN)!.block)
  }),
  partition: inRun(scene => {
    expect(scene.partition).toEqual([MOTH, FERN])
    expectOneVoteShort(scene, firstNodes(6).slice(2))
  }),
  'quorum-size': inRun(scene => {
    expectOneVoteShort(scene, [MOTH, OTTER, QUARTZ])
    expect([scene.partition, haltOf(scene.trace, scene.at)?.height]).toEqual([null, scene.height])
  }),
  'quorum-overlap': byzantineFork(3),
  'two-phases': inTrial(scene => {
    const { trace, at, height, script } = scene
    expect(forkOf(trace)).toEqual({ at, height })
    const restarted = [...new Set(script.acts.flatMap(act => (act.do === 'off' ? act.node : [])))]
    const voters = trace.heights.get(height)!.blocks.map(block => votersFor(scene, block))
    for (const node of restarted) expect(voters.filter(each => each.includes(node))).toHaveLength(2)
    expect(restarted).toHaveLength(2)
  }),
  accountability: inRun(({ trace, states, final, height }) => {
    expect(final.at(-1)).toMatchObject({ height })
    expect(final.at(-1)!.proposedAt).toBeGreaterThan(FAULT_MS)
    for (const state of states.slice(0, QUARTZ)) expect(state).toMatchObject({ isFinal: true, votes: firstNodes(4) })
    expect(trace.convicted.size).toBe(0)
  }),
  'leader-failure': inRun(({ trace, at, height, inFlight, proposals }) => {
    expect(proposals).toMatchObject([{ proposer: MOTH, rank: 0 }, { rank: 1 }])
    expect(inFlight.filter(({ kind, from }) => kind === 'block' && from === MOTH)).toHaveLength(4)
    expect(finalBlockAt(trace, height)).toMatchObject({ rank: 1, finalAt: at, conflictAt: null })
  }),
  'leader-or-lottery': inRun(({ trace, height, messages, inFlight }) => {
    expect(trace.nodes).toBe(10)
    const isVote = (message: Scene['messages'][number]) => message.kind === 'vote' && message.height === height
    expect(messages.filter(isVote)).toHaveLength(90)
    expect(new Set(inFlight.filter(isVote).map(({ from }) => from)).size).toBeGreaterThan(5)
  }),
  'fault-threshold': inRun(({ trace, nodesWhere, proposals }) => {
    expect([trace.nodes, nodesWhere(({ isDown }) => isDown).length]).toEqual([7, 2])
    expect(nodesWhere(({ isFinal }) => isFinal)).toHaveLength(5)
    expect(proposals[0]!.madeAt).toBeGreaterThan(FAULT_MS)
  }),
  'slow-or-dead': inRun(({ inFlight, nodesWhere }) => {
    const votes = inFlight.filter(({ kind }) => kind === 'vote')
    expect(votes.length).toBeGreaterThan(10)
    expect(Math.min(...votes.map(({ sentAt, arriveAt }) => arriveAt - sentAt))).toBeGreaterThan(1500)
    expect(nodesWhere(({ isNotarised }) => isNotarised)).toEqual([])
  }),
  veto: inTrial((scene, { traces }) => {
    const { height } = scene
    expectHalt(scene, height)
    const { proposer, rank, waitMs } = finalBlockAt(traces.sound, height)!
    expect([proposer, rank]).toEqual([WREN, 0])
    expect(waitMs).toBeGreaterThan(traces.sound.room.intervalMs)
  }),
  'same-leader': inRun(({ partition, height, proposals }) => {
    expect([partition, height]).toEqual([[MOTH, FERN], 3])
    expect(proposals.map(({ proposer }) => proposer).toSorted()).toEqual(firstNodes(5))
    expect(proposals.map(({ rank }) => rank).toSorted()).toEqual(firstNodes(5))
  }),
  grinding: inTrial(scene => expectStreak(scene, MOTH)),
  fairness: inRun(({ proposals, final, at, height, inFlight }) => {
    expect(proposals.find(({ rank }) => rank === 0)!.proposer).toBe(OTTER)
    expect(final.at(-1)).toMatchObject({ height, rank: 1, finalAt: at })
    expect(inFlight.filter(({ kind, from }) => kind === 'block' && from === OTTER)).toHaveLength(4)
  }),
  sybil: sybilShare(1 / 5),
  'proof-of-space': inTrial(scene => {
    expectHalt(scene, scene.height + 1)
    expect([scene.trace.heights.has(scene.height + 1), scene.script.acts]).toEqual([false, []])
  }),
  forks: naturalFork(5000),
  'longest-chain-partition': inChain(lab => expectGivingWay(lab, [OTTER, WREN, QUARTZ])),
  confirmations: doubleSpend(55, 10),
  'selfish-mining': selfishMining(20, 100),
  async 'light-clients'(href) {
    expect((await checkExampleProof(href, flipByte(exampleProof, '/claim/value', 40))).ok).toBe(false)
  },
  'forced-recovery': inRun(({ trace, at, partition, topOf, final }) => {
    expect([partition, trace.broken]).toEqual([null, null])
    expect([topOf(MOTH), topOf(FERN)]).toEqual([topOf(OTTER), topOf(OTTER)])
    const missed = final.find(({ finalAt }) => finalAt > FAULT_MS)!
    expect(missed.lastFinalAt).toBe(at)
  }),
  'real-protocols': inRun(({ trace, at, final }) => {
    const tentative = trace.timelines.filter(({ proposedAt }) => proposedAt > FAULT_MS && proposedAt <= at)
    expect(tentative.length).toBeGreaterThanOrEqual(4)
    expect(final.at(-1)!.finalAt).toBeLessThan(FAULT_MS)
  })
}

type Controls = Partial<Record<LessonSlug, Partial<Record<Step, string>>>>

/** For each question about a flawed rule, the answer that describes the run of the sound rule. */
const ABOUT_FLAWED: Controls = {
  'own-block': { prediction: 'all', transfer: 'neither' },
  validity: { prediction: 'rejected' },
  'quorum-size': { prediction: 'halts' },
  'two-phases': { prediction: 'safe' },
  veto: { prediction: 'outvoted' },
  'same-leader': { prediction: 'always' },
  grinding: { prediction: 'fair' },
  'proof-of-space': { prediction: 'storers' },
  'forced-recovery': { prediction: 'majority' }
}
/** For each question about a sound rule, the answer that describes the run of the flawed rule. */
const ABOUT_SOUND: Controls = {
  'two-phases': { transfer: 'fork' },
  veto: { transfer: 'halts' },
  grinding: { transfer: 'always' },
  'proof-of-space': { transfer: 'halts' }
}

/** Returns a simulator that reports the run on `side` for both rules. */
function withOnly(side: TrialSide, report: FlawedRuleReport): SimApi {
  const both = <T>(sides: Record<TrialSide, T>) => ({ written: sides[side], sound: sides[side] })
  const { runs, measurements, failed } = report
  const value = { ...report, runs: both(runs!), measurements: both(measurements), failed: both(failed) }
  return { asWritten: async () => ({ ok: true, value }) } as unknown as SimApi
}

it('asks about the sound rule in at least a quarter of the trials, so that a failure is not always the answer', () => {
  const count = (controls: Controls): number => Object.values(controls).flatMap(Object.keys).length
  expect(3 * count(ABOUT_SOUND)).toBeGreaterThanOrEqual(count(ABOUT_FLAWED))
})

const QUESTIONS = LESSONS.flatMap(({ slug }) => STEPS.map(step => [slug, step] as const))

describe.each(QUESTIONS)('the lesson %s, in its %s question,', (slug, step) => {
  let experiment: Promise<Outcome> | undefined
  const runOnce = () => (experiment ??= loadLesson(slug).then(lesson => lesson[step](api)))
  // An outcome holds whole traces.
  afterAll(() => void (experiment = undefined))

  it.runIf(step === 'transfer')('links to a moment that shows the answer', async () => {
    expect.hasAssertions()
    await CLAIMS[slug]((await runOnce()).href)
  })

  it('accepts only the answer that the run shows', async () => {
    const lesson = await loadLesson(slug)
    const { answers, expected } = lesson.text[step]
    const outcome = await runOnce()
    expect(outcome.answer, outcome.facts.join(' ')).toBe(expected)

    const accepted: string[] = []
    for (const guess of Object.keys(answers)) {
      const attempt = new Attempt(lesson.text[step], async () => outcome)
      attempt.guess = guess
      expect(await attempt.run(api)).toBeNull()
      if (attempt.isCorrect) accepted.push(guess)
    }
    expect(accepted).toEqual([expected])

    const { figures = [] } = outcome
    expect(figures.length > 0 || step === 'prediction').toBe(true)
    expect(outcome.facts.join()).not.toMatch(/undefined|NaN|Infinity/)
    // The screen uses these texts as the keys of lists, and cannot draw a list with a repeated key.
    const runNames = figures.flatMap(each => (each.kind === 'runs' ? [each.runs.map(({ name }) => name)] : []))
    for (const keys of [outcome.facts, ...runNames]) expect(new Set(keys).size, keys.join()).toBe(keys.length)

    const trial = figures.find(each => each.kind === 'flawedRule')
    const ifFlawed = ABOUT_SOUND[slug]?.[step]
    const control = trial && (await lesson[step](withOnly(ifFlawed ? 'written' : 'sound', trial.report))).answer
    expect(control).toBe(ifFlawed ?? ABOUT_FLAWED[slug]?.[step])
    if (trial !== undefined) expect(Object.keys(answers).filter(key => key !== expected)).toContain(control)
  })
})
