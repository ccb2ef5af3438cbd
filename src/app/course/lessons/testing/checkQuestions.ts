/**
 * Runs the experiment of each question once and checks its verdict. Then follows a second question's link as
 * the lab does, and checks that the moment on screen shows what the link's text and the question's reason say.
 */
import { afterAll, describe, expect, it } from 'vitest'
import { parseLabLink } from '#shared/lab/labLink'
import { parseChainLink } from '#shared/lab/longestChainLink'
import { parseRoute } from '#app/session/navigation/routes'
import { finalBlocks, inOrder } from '#app/lab/finalBlocks'
import { TrialPlayback, runTrial } from '#app/lab/flawedRules/trialPlayback.svelte.js'
import { parseLabPath } from '#app/lab/labRoutes'
import { Lab } from '#app/lab/labState.svelte.js'
import { ChainLab } from '#app/lab/longestChain/chainLab.svelte.js'
import type { NodeSnapshot } from '#app/lab/moment'
import type { Playback } from '#app/lab/playback.svelte.js'
import { forkOf, haltOf } from '#app/lab/runStats'
import { messageRecords, valueOf } from '../experiments.ts'
import { STEPS } from '../lesson.ts'
import { Attempt } from '../lessonState.svelte.ts'
import { loadLesson } from '../loadLesson.ts'
import { LESSONS } from '#app/session/progress/outline'
import { api } from './checkScene.ts'
import { ABOUT_FLAWED_RULE, ABOUT_SOUND_RULE } from './controls.ts'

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
export type Claim = (href: string) => Promise<void>

export function labPage(href: string) {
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
export type Scene = ReturnType<typeof sceneOf>

export const inRun =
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

export const inTrial =
  (check: (scene: Scene, playback: TrialPlayback) => void): Claim =>
  async href => {
    const { page } = labPage(href)
    if (page.show !== 'rule') throw new Error(`${href} is not a flawed rule.`)
    const playback = new TrialPlayback(valueOf(await runTrial(api, page.id, page.seed)))
    expect(playback.narration!.headline).toBe(playback.failure!.headline)
    check(sceneOf(playback), playback)
  }

export const inChain =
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
export function expectFork({ trace, at, height, finalised }: Scene): void {
  expect(forkOf(trace)).toEqual({ at, height })
  expect(new Set(finalised.map(({ block }) => block)).size).toBe(2)
}

/** Asserts that the chain waits for this height, and does so until the end of the run. */
export function expectHalt({ trace, at, final }: Scene, height: number): void {
  expect(haltOf(trace)).toMatchObject({ height })
  expect(at).toBeGreaterThan(haltOf(trace)!.dueAt)
  expect(final).toHaveLength(height - 1)
}

/** Returns a simulator that reports each run of a trial as that of the other rule, and counts the trials. */
function withSidesSwapped() {
  const swap = ({ written, sound }) => ({ written: sound, sound: written })
  const swapped = {
    trials: 0,
    async asWritten(options) {
      swapped.trials++
      const report = valueOf(await api.asWritten(options))
      const { runs, measurements, failed } = report
      return {
        ok: true,
        value: { ...report, runs: swap(runs), measurements: swap(measurements), failed: swap(failed) }
      }
    }
  }
  return swapped
}

export function checkQuestions(part, claims) {
  const questions = LESSONS.filter(lesson => lesson.part === part).flatMap(({ slug }) =>
    STEPS.map(step => [slug, step])
  )
  describe.each(questions)('the lesson %s, in its %s question,', (slug, step) => {
    let experiment
    let ranTrial = false
    async function run() {
      const lesson = await loadLesson(slug)
      // A new object has no cached trial.
      const watched = new Proxy(api, {
        get(target, name) {
          if (name === 'asWritten') ranTrial = true
          return target[name].bind(target)
        }
      })
      return lesson[step](watched)
    }
    const runOnce = () => (experiment ??= run())
    const control = ABOUT_FLAWED_RULE[slug]?.[step] ?? ABOUT_SOUND_RULE[slug]?.[step]
    // An outcome holds whole traces.
    afterAll(() => void (experiment = undefined))

    if (step === 'transfer')
      it('links to a moment that shows the answer', async () => {
        expect.hasAssertions()
        await claims[slug]((await (await runOnce()).tell()).href)
      })

    it('accepts only the answer that the run shows', async () => {
      const { text } = await loadLesson(slug)
      const outcome = await runOnce()
      expect(outcome.answer, outcome.facts.join(' ')).toBe(text[step].expected)
      expect(ranTrial, 'controls.ts lists exactly the questions that run a trial').toBe(control !== undefined)
      expect(outcome.facts.join()).not.toMatch(/undefined|NaN|Infinity/)
      // The screen uses the facts as the keys of a list, and cannot draw a list with a repeated key.
      expect(new Set(outcome.facts).size).toBe(outcome.facts.length)

      const attempt = new Attempt(text[step], async () => outcome)
      expect(await attempt.run(api)).toBeNull()
      expect(attempt.evidence.isWatched).toBe(false)
      const accepted = Object.keys(text[step].answers).filter(guess => {
        attempt.guess = guess
        return attempt.isCorrect
      })
      expect(accepted).toEqual([text[step].expected])
    })

    if (control !== undefined)
      it('has another of its answers under the other rule', async () => {
        const lesson = await loadLesson(slug)
        const { answers, expected } = lesson.text[step]
        const swapped = withSidesSwapped()
        expect((await lesson[step](swapped)).answer).toBe(control)
        expect(swapped.trials).toBe(1)
        expect(Object.keys(answers).filter(key => key !== expected)).toContain(control)
      })
  })
}
