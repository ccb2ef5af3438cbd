import { describe, expect, it } from 'vitest'
import { VerificationCache } from '../../../../core/crypto/verificationCache'
import { lessonText } from '../../../i18n/lessons'
import type { LessonName } from '../../../i18n/lessons'
import { FLAWED_RULES } from '../../../../sim/flawedRules/index'
import { LabRunManager } from '../../../../sim/lab/labRunManager'
import { Trace } from '../trace'
import { FIRST_SEED, LESSONS } from './lessons'

const runs = new LabRunManager(async () => ({ fastVerify: null, trustOwn: true, cache: new VerificationCache() }))

async function answerOf(name: LessonName, seed: number, isFollowUp: boolean): Promise<string> {
  const { buildExperiment } = LESSONS.find(lesson => lesson.name === name)!
  const experiment = buildExperiment!(seed, isFollowUp)
  const traces: Trace[] = []
  for (const { script } of experiment.runs) {
    const opened = await runs.open(script)
    if (!opened.ok) throw new Error(opened.message)
    const piece = await runs.play(opened.value.id, experiment.until)
    if (!piece.ok) throw new Error(piece.message)
    const trace = new Trace(opened.value, experiment.until)
    trace.add(piece.value)
    traces.push(trace)
  }
  expect(experiment.facts(traces)).toHaveLength(experiment.runs.length)
  const { answers, again, againAnswers } = lessonText.lessons[name]
  expect(again).not.toBe('')
  return (isFollowUp ? (againAnswers ?? answers) : answers)[experiment.answer(traces)]!
}

describe('lab lessons', () => {
  it('defines twelve lessons, each of which simulates either an experiment or a known flawed consensus rule', () => {
    expect(LESSONS).toHaveLength(12)
    for (const { name, buildExperiment, rule } of LESSONS) {
      expect((buildExperiment === null) !== (rule === null), name).toBe(true)
      if (rule === null) continue
      expect(
        FLAWED_RULES.some(({ id }) => id === rule.id),
        name
      ).toBe(true)
      expect(rule.failureAnswer).toBeLessThan(lessonText.lessons[name].answers.length)
    }
  })

  it.each<[LessonName, string, string]>([
    ['leader', 'They are equally fast', 'They are equally fast'],
    ['speed', 'First to be seen', 'First to be seen'],
    ['tear', 'One and four', 'Two and five'],
    ['backup', 'A backup proposes after a short timeout', 'It halts until a node restarts'],
    ['cheats', 'With one, but not with two', 'With two, but not with three']
  ])(
    'computes the correct answers of lesson %s: “%s” for the first question and “%s” for the follow-up',
    async (name, first, again) => {
      expect(await answerOf(name, FIRST_SEED, false)).toBe(first)
      for (const seed of [100, 101]) expect(await answerOf(name, seed, true), `seed ${seed}`).toBe(again)
    },
    60_000
  )
})
