import { describe, expect, it } from 'vitest'
import { classText } from '#app/i18n/class/classroom'
import { syllabusText } from '#app/i18n/learn/teach'
import { EXERCISE_PART, LESSONS } from '#app/session/progress/outline'
import { SYLLABUS } from './syllabus.ts'

describe('the syllabus table', () => {
  it('has a row with at least one lesson for every topic', () => {
    expect(SYLLABUS.map(({ topic }) => topic)).toEqual(Object.keys(syllabusText.topics))
    expect(SYLLABUS.filter(({ lessons }) => lessons.length === 0)).toEqual([])
  })

  it('lists every lesson and exercise exactly once', () => {
    expect(SYLLABUS.flatMap(({ lessons }) => lessons).sort()).toEqual(LESSONS.map(({ slug }) => slug).sort())
    expect(SYLLABUS.flatMap(({ exercises = [] }) => exercises).sort()).toEqual(
      EXERCISE_PART.exercises.map(({ id }) => id).sort()
    )
  })

  it('lists every class experiment that has a question', () => {
    const asked = classText.order.filter(name => classText.experiments[name].ask !== '')
    expect(new Set(SYLLABUS.flatMap(({ experiments = [] }) => experiments))).toEqual(new Set(asked))
  })
})
