/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import type { FlawedRuleReport, SimApi } from '../../../../bridge/api'
import { parseLabLink } from '../../../../bridge/labLink'
import { VerificationCache } from '../../../../core/crypto/verificationCache'
import { systemClock } from '../../../../platform/systemClock'
import { SimService } from '../../../../sim/service/simService'
import { parseRoute } from '../../../shell/routes'
import type { TrialSide } from '../flawedRules/trialPlayback.svelte'
import { STEPS, type Step } from './lesson'
import { Attempt } from './lessonState.svelte'
import { loadLesson } from './loadLesson'
import { LESSONS, type LessonSlug } from './outline'

const api = new SimService(
  async () => ({ fastVerify: null, trustOwn: true, cache: new VerificationCache() }),
  systemClock
)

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

describe.each(LESSONS.map(({ slug }) => slug))('the lesson %s', slug => {
  it.each(STEPS)('accepts only the answer that the run shows for its %s question', async step => {
    const lesson = await loadLesson(slug)
    const { answers, expected } = lesson.text[step]
    const outcome = await lesson[step](api)
    expect(outcome.answer, outcome.facts.join(' ')).toBe(expected)

    const accepted: string[] = []
    for (const guess of Object.keys(answers)) {
      const attempt = new Attempt(lesson.text[step], async () => outcome)
      attempt.guess = guess
      expect(await attempt.run(api)).toBeNull()
      if (attempt.isCorrect) accepted.push(guess)
    }
    expect(accepted).toEqual([expected])

    expect(outcome.figures).not.toEqual([])
    expect(outcome.facts.join()).not.toMatch(/undefined|NaN|Infinity/)

    const trial = outcome.figures.find(each => each.kind === 'flawedRule')
    const ifFlawed = ABOUT_SOUND[slug]?.[step]
    const control = trial && (await lesson[step](withOnly(ifFlawed ? 'written' : 'sound', trial.report))).answer
    expect(control).toBe(ifFlawed ?? ABOUT_FLAWED[slug]?.[step])
    if (trial !== undefined) expect(Object.keys(answers).filter(key => key !== expected)).toContain(control)

    for (const figure of outcome.figures.filter(each => each.kind === 'overlap')) {
      const { names, voters } = figure.overlap
      const quorum = Math.floor((2 * names.length) / 3) + 1
      expect(voters.map(({ length }) => length)).toEqual([quorum, quorum])
      const byzantine = parseLabLink(parseRoute(outcome.href).query).script.acts.flatMap(act =>
        act.do === 'lie' ? act.node : []
      )
      expect(voters[0].filter(node => voters[1].includes(node)).toSorted()).toEqual(byzantine)
    }
  })
})
