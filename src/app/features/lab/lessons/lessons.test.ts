/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import type { FlawedRuleReport, SimApi } from '../../../../bridge/api'
import { parseLabLink } from '../../../../bridge/labLink'
import { VerificationCache } from '../../../../core/crypto/verificationCache'
import { systemClock } from '../../../../platform/systemClock'
import { SimService } from '../../../../sim/service/simService'
import { parseRoute } from '../../../shell/routes'
import { STEPS, type Step } from './lesson'
import { Attempt } from './lessonState.svelte'
import { loadLesson } from './loadLesson'
import { LESSONS, type LessonSlug } from './outline'

const api = new SimService(
  async () => ({ fastVerify: null, trustOwn: true, cache: new VerificationCache() }),
  systemClock
)

/** For each question about a flawed rule, the answer that describes the run of the sound rule. */
const CONTROLS: Partial<Record<LessonSlug, Partial<Record<Step, string>>>> = {
  'own-block': { prediction: 'all', transfer: 'neither' },
  validity: { prediction: 'rejected' },
  'quorum-size': { prediction: 'halts' },
  'two-phases': { prediction: 'safe', transfer: 'halts' },
  veto: { prediction: 'outvoted', transfer: 'continues' },
  'same-leader': { prediction: 'always' },
  grinding: { prediction: 'fair', transfer: 'fair' },
  'proof-of-space': { prediction: 'storers', transfer: 'nothing' },
  'forced-recovery': { prediction: 'majority' }
}

/** Returns a simulator that reports the sound rule's run in place of the flawed rule's. */
function withSoundRule(report: FlawedRuleReport): SimApi {
  const bothSound = <T>({ sound }: { sound: T }) => ({ written: sound, sound })
  const { runs, measurements, failed } = report
  const value = { ...report, runs: bothSound(runs!), measurements: bothSound(measurements), failed: bothSound(failed) }
  return { asWritten: async () => ({ ok: true, value }) } as unknown as SimApi
}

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
    const control = trial && (await lesson[step](withSoundRule(trial.report))).answer
    expect(control).toBe(CONTROLS[slug]?.[step])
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
