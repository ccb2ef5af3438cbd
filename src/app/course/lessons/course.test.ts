import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { SOURCES } from '#app/i18n/course/sources'
import { GLOSSARY } from '#app/i18n/learn/glossary'
import { nextEntry, saveFirstHourEnd, saveLatestLesson } from '../../session/progress/courseProgress.ts'
import { STEPS } from './lesson.ts'
import { Attempt } from './lessonState.svelte.ts'
import { loadLesson } from './loadLesson.ts'
import {
  EXERCISE_PART,
  FIRST_HOUR,
  FIRST_HOUR_END,
  LESSONS,
  findLesson,
  lessonAfter,
  lessonAt,
  lessonEntry,
  minutesOf
} from '../../session/progress/outline.ts'
import { ABOUT_FLAWED_RULE } from './testing/controls.ts'

const lessons = await Promise.all(LESSONS.map(async entry => ({ ...entry, ...(await loadLesson(entry.slug)) })))
const questions = lessons.flatMap(({ text }) => STEPS.map(step => text[step]))

const options = questions.flatMap(({ answers, expected }) =>
  Object.entries(answers).map(([key, answer]) => ({ answer, isRight: key === expected }))
)
const wordsOf = (text: string): string[] => text.toLowerCase().match(/\p{L}+/gu) ?? []

/** A student may notice a pattern in a word that occurs in this many answers. */
const FREQUENT = 8
/** The estimate that docs/guides/course.md describes. */
const [WORDS_PER_MINUTE, MINUTES_PER_QUESTION] = [150, 3]

const after = (done, latest?) => nextEntry(new Set(done.map(each => each.storedName)), latest)

describe('the course', () => {
  it('offers a newcomer the first hour, and stays on that path until its end', () => {
    const taken = []
    for (let entry = after([]); entry.isInFirstHour; entry = after(taken, entry)) taken.push(entry)
    expect(taken.map(({ label }) => label)).toEqual(['1.1', '2.1', '2.3', '3.3', '5.1', '5.2'])
    expect(minutesOf(taken)).toBeLessThanOrEqual(60)
    expect(taken.map(lessonAfter)).toEqual([...taken.slice(1), undefined])
    expect(taken.map(({ slug, href }) => lessonAt(slug, href.split('?')[1]))).toEqual(taken)
    expect(after(taken, taken.at(-1))).toEqual({ href: '#/testnet?path=hour', title: 'Split a real network' })
  })

  it('offers the first hour’s last step until it is done, also after a detour', () => {
    const stored = new Map<string, string>()
    vi.stubGlobal('localStorage', { getItem: key => stored.get(key) ?? null, setItem: stored.set.bind(stored) })
    onTestFinished(() => void vi.unstubAllGlobals())
    expect(after(FIRST_HOUR)).toBe(FIRST_HOUR_END)

    const detour = lessonEntry('validity')
    saveLatestLesson(FIRST_HOUR.at(-1))
    saveLatestLesson(detour)
    expect(after(FIRST_HOUR)).toBe(detour)
    expect(after([...FIRST_HOUR, detour])).toBe(FIRST_HOUR_END)

    saveFirstHourEnd()
    expect(after([...FIRST_HOUR, detour]).label).toBe('1.2')
  })

  it('follows the whole course from a lesson’s released address', () => {
    expect(lessonAfter(lessonAt('double-spending', '')).href).toBe('#/lab/lesson/own-block')
    expect(lessonAfter(lessonAt('own-block', 'path=hour')).href).toBe('#/lab/lesson/validity')
  })

  it('continues with the first lesson that is not done, and then with the exercises', () => {
    expect(after([], lessonEntry('double-spending'))?.href).toBe('#/lab/lesson/double-spending')
    expect(after([lessonEntry('double-spending'), lessonEntry('forks')])?.label).toBe('1.2')
    expect(after(LESSONS)?.href).toBe('#/lab/exercise/leader')
    expect(after([...LESSONS, ...EXERCISE_PART.exercises])).toBeNull()
  })

  it('follows a flawed rule with a question about a sound one, so that a failure is not always the answer', () => {
    const flawedTwice = Object.keys(ABOUT_FLAWED_RULE).filter(slug => 'transfer' in ABOUT_FLAWED_RULE[slug])
    // This lesson introduces safety and liveness, and breaks one in each question.
    expect(flawedTwice).toEqual(['own-block'])
  })

  it('states each lesson’s duration from the length of its text', () => {
    const estimates = lessons.map(({ slug, text }) => {
      const words = [
        ...STEPS.map(step => text[step]).flatMap(q => [q.setup, q.question, ...Object.values(q.answers), q.reason]),
        ...text.explanation,
        ...text.terms.map(id => GLOSSARY[id].definition),
        text.inPractice,
        ...(text.forPapers ?? [])
      ]
      const reading = words.join(' ').split(' ').length / WORDS_PER_MINUTE
      return [slug, Math.ceil(reading + STEPS.length * MINUTES_PER_QUESTION)]
    })
    expect(Object.fromEntries(LESSONS.map(({ slug, minutes }) => [slug, minutes]))).toEqual(
      Object.fromEntries(estimates)
    )
  })

  it('has a test of every lesson’s scene and second question', () => {
    const folder = 'src/app/course/lessons/scenes/'
    const tests = readdirSync(folder).flatMap(name =>
      name.endsWith('.test.ts') ? readFileSync(folder + name, 'utf8') : []
    )
    for (const check of ['checkScene', 'checkEvidence']) {
      const checked = [...tests.join().matchAll(new RegExp(`${check}\\(\\s*'([\\w-]+)'`, 'g'))].map(([, slug]) => slug)
      expect(new Set(checked), check).toEqual(new Set(LESSONS.map(({ slug }) => slug)))
    }
  })

  it('introduces every term of the glossary in a lesson', () => {
    const taught = new Set(lessons.flatMap(({ text }) => text.terms))
    expect(Object.keys(GLOSSARY).filter(id => !taught.has(id))).toEqual([])
  })

  it('links every lesson to one or two sources, and lists no unused source', () => {
    for (const { slug, text } of lessons) expect([1, 2], slug).toContain(new Set(text.sources).size)
    expect(new Set(lessons.flatMap(({ text }) => text.sources))).toEqual(new Set(Object.keys(SOURCES)))
    for (const { url } of Object.values(SOURCES)) expect(new URL(url)).toMatchObject({ protocol: 'https:', search: '' })
  })

  it('cannot be passed by always choosing the same position, or the longest or shortest answer', () => {
    const byLength = answers => Object.keys(answers).toSorted((a, b) => answers[b].length - answers[a].length)
    const strategies = [
      answers => Object.keys(answers)[0],
      answers => Object.keys(answers)[1],
      answers => Object.keys(answers).at(-1),
      answers => byLength(answers)[0],
      answers => byLength(answers).at(-1)
    ]
    const scores = strategies.map(choose => questions.filter(q => choose(q.answers) === q.expected).length)
    expect(Math.max(...scores), scores.join()).toBeLessThan(questions.length / 2)
  })

  it('gives reasons only after the run, never inside an answer', () => {
    expect(options.filter(({ answer }) => /\b(because|since|thanks to)\b/i.test(answer))).toEqual([])
  })

  it('has no frequent word that marks an answer as right or wrong', () => {
    const tells = [...new Set(options.flatMap(({ answer }) => wordsOf(answer)))].filter(word => {
      const containing = options.filter(({ answer }) => wordsOf(answer).includes(word))
      const share = containing.filter(({ isRight }) => isRight).length / containing.length
      return containing.length >= FREQUENT && (share < 0.1 || share > 0.75)
    })
    expect(tells).toEqual([])
  })

  it('has no title that presumes an outcome, or that uses a word which only the result reveals', () => {
    const stemsOf = (...texts: string[]) =>
      wordsOf(texts.join(' ')).flatMap(word => (word.length > 4 ? word.slice(0, 4) : []))
    const giveaways = lessons.filter(({ title, text: { prediction } }) => {
      const { setup, question, answers, expected } = prediction
      const wrong = Object.keys(answers).flatMap(key => (key === expected ? [] : answers[key]))
      const [known, revealed] = [stemsOf(setup, question, ...wrong), stemsOf(answers[expected])]
      const presumes = /\b(why|nothing|never|fails?|forks?|halts?|winning)\b/i.test(title)
      return presumes || stemsOf(title).some(stem => revealed.includes(stem) && !known.includes(stem))
    })
    expect(giveaways.map(({ title }) => title)).toEqual([])
  })

  it('opens the same lessons from the released links, and stores them under the released names', () => {
    const numbered = Array.from({ length: 13 }, (_, i) => findLesson(String(i + 1)))
    expect(numbered.map(slug => slug && lessonEntry(slug).storedName).join()).toBe(
      'leader,ownBlock,speed,grinding,tear,ofWhom,backup,sameWinner,cheats,space,moods,influence,'
    )
    expect(new Set(LESSONS.map(({ storedName }) => storedName)).size).toBe(LESSONS.length)
  })

  it.each([
    ['fails', () => Promise.reject(new Error('The worker stopped.')), 'The worker stopped.'],
    ['contradicts the explanation', async () => ({ answer: 'other' }), 'The run did not end as this lesson describes.']
  ])('gives no verdict if a run %s', async (_, experiment, cause) => {
    const attempt = new Attempt(questions[0], experiment)
    attempt.guess = questions[0].expected
    expect(await attempt.run(null)).toBe(cause)
    expect([attempt.outcome, attempt.isCorrect]).toEqual([null, false])
  })
})
