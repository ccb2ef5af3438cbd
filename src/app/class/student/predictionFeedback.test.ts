import { expect, it } from 'vitest'
import { classText } from '#app/i18n/class/classroom'
import { GLOSSARY } from '#app/i18n/learn/glossary'
import { resultText } from '../boardText.ts'
import { answerFeedback, FINDING_TERMS, predictionFeedback } from './predictionFeedback.ts'

const question = { about: 'split', options: classText.experiments.split.options }
const outcome = verdict => ({ name: 'split', verdict, hit: 0, voters: 7, needed: 5 })
const neither = outcome({ state: 'conclusive', finding: 'neither-half', answer: 2 })

it('gives the right answer after a wrong prediction or none, and confirms only the right one', () => {
  expect([0, 1, 2, null].map(chosen => predictionFeedback(neither, question, chosen))).toEqual([
    { isRight: false, text: 'You predicted “The bigger half”. The right answer is “Neither half”.' },
    { isRight: false, text: 'You predicted “Both halves”. The right answer is “Neither half”.' },
    { isRight: true, text: 'Your prediction was right: “Neither half”.' },
    { isRight: false, text: 'The right answer is “Neither half”.' }
  ])
  expect(resultText(neither).more).toContain('A quorum was 5 of 7 votes')
})

it('judges no prediction without a verified result of the experiment that it was about', () => {
  expect(predictionFeedback(outcome({ state: 'inconclusive', reason: 'too-short' }), question, 2)).toBeNull()
  expect(predictionFeedback(outcome({ state: 'checking' }), question, 2)).toBeNull()
  expect(predictionFeedback(neither, { ...question, about: 'out' }, 2)).toBeNull()
  expect(predictionFeedback(neither, null, null)).toBeNull()
})

it.each(Object.entries(FINDING_TERMS).filter(([finding]) => finding !== 'resumed'))(
  'explains the finding %s with its standard terms',
  (finding, terms) => {
    const { more } = resultText(outcome({ state: 'conclusive', finding, answer: 0 }))
    expect(terms).not.toEqual([])
    for (const id of terms) expect(more.toLowerCase()).toContain(GLOSSARY[id].term.toLowerCase())
  }
)

it('judges an answer to the teacher’s own question only if one is marked as correct', () => {
  const textOf = (correct, chosen) => answerFeedback({ options: ['Four', 'Five'], correct }, chosen)?.text
  expect([textOf(0, 0), textOf(0, 1), textOf(0, null), textOf(undefined, 1), textOf(undefined, null)]).toEqual([
    'Your answer was right: “Four”.',
    'You answered “Five”. The right answer is “Four”.',
    'The right answer is “Four”.',
    'You answered “Five”.',
    undefined
  ])
})
