/** What a class learns from what its room did: each answer is read from the run, and none is written down before. */
import type { ClassBoard, Outcome, Pupil } from '../../bridge/classroom'
import { classText as c } from '../i18n/classroom'
import { pauseText } from '../i18n/pause'

/** So many usual pauses in a row are a wait that people notice. */
const NOTICED = 2.2
/** A room in which everybody waits all the time is so much slower. */
const SLOWED = 1.5

/** 0: as ever; 1: some took longer; 2: nothing became final. */
function effectOn({ finals, hadCheckpoint, lastedMs, longestMs, usualMs }: Outcome): 0 | 1 | 2 {
  // An experiment that was ended at once shows nothing else.
  if (finals === 0) return 2
  if (hadCheckpoint === true) return 1
  const usual = usualMs ?? lastedMs / finals
  return longestMs > NOTICED * usual ? 1 : 0
}

/** Index of the answer that the run has given; null: it has not shown any. */
export function rightAnswer(outcome: Outcome): number | null {
  const { convicted, finals, halves, lastedMs, name, usualMs } = outcome
  if (name === 'split' && halves !== null) {
    const could = halves.map(half => half.finals > 0)
    return could[0] && could[1] ? 1 : could[0] || could[1] ? 0 : 2
  }
  if (name === 'out' || name === 'third') return effectOn(outcome)
  if (name === 'slow') {
    const isSlower = usualMs !== null && (finals === 0 || lastedMs / finals > SLOWED * usualMs)
    return isSlower ? 0 : effectOn(outcome) === 0 ? 1 : 2
  }
  if (name === 'lie') return convicted > 0 ? 1 : finals === 0 ? 2 : null
  return null
}

export function resultText(outcome: Outcome): { heading: string; more: string } {
  const { name, halves, needed, voters } = outcome
  const { results } = c
  if (name === 'split' && halves !== null) return { heading: results.split([halves[0].finals, halves[1].finals]), more: results.splitMore(needed, voters) }
  if (name === 'pause') return { heading: results.pause, more: '' }
  if (name === 'lie') return { heading: outcome.convicted > 0 ? results.liar : results.noLiar, more: c.convicted(outcome.convicted) }
  if (name === 'slow') return { heading: [results.slowAll, results.slowNone, results.slowTurn][rightAnswer(outcome)!]!, more: '' }
  return {
    heading: [results.same, results.longer, results.none][effectOn(outcome)]!,
    more: outcome.hadCheckpoint === true ? results.checkpoint : results.splitMore(needed, voters)
  }
}

/** The biggest words on every screen of a class. */
export function headline(board: ClassBoard): { heading: string; more: string } {
  const { experiment, isOver, outcome, pupils, question } = board
  if (isOver) return { heading: c.over, more: c.overMore }
  if (experiment !== null) {
    const { now, nowMore } = c.experiments[experiment.name]
    const liar = experiment.name === 'lie' ? pupils.find(({ part }) => part === 'liar') : undefined
    return liar === undefined ? { heading: now, more: nowMore } : { heading: `${liar.name}: ${c.states.liar}.`, more: c.experiments.lie.about }
  }
  if (outcome !== null) return resultText(outcome)
  if (question !== null) return { heading: question.text, more: '' }
  // The pause notice calls sleeping devices missing, so the headline must not count them.
  const here = pupils.filter(({ state }) => (board.paused ? state === 'here' : state !== 'gone')).length
  return { heading: c.here(here), more: board.address === '' ? c.anotherTab : c.open }
}

/** Who is missing from a paused room, and what ends the pause. */
export const pauseDetail = (missing: readonly string[], namesHidden = false): string =>
  `${namesHidden ? pauseText.missingCount(missing.length) : pauseText.missing(missing)} ${pauseText.resumes}`.trim()

/** Nobody else can open such an address. */
export const isThisMachine = (address: string): boolean => /^(localhost|127\.|\[::1\])/.test(address)

/** Why nothing new comes, and what helps. */
export const lostText = ({ address }: ClassBoard): string => (address === '' ? c.lostTab : c.lost)

/** What one of the class does, in a word. */
export function stateText(pupil: Pupil, { question, experiment, outcome }: ClassBoard): string {
  const { states } = c
  if (pupil.part === 'out' || pupil.part === 'slow' || pupil.part === 'liar') return states[pupil.part]
  if (pupil.state !== 'here') return states[pupil.state]
  if (question !== null && question.counts === null && experiment === null && outcome === null) return pupil.answered ? `✓ ${states.answered}` : states.thinking
  return pupil.votes ? states.votes : states.here
}

export const eyesOf = ({ part, state }: Pupil): 'open' | 'closed' | 'crossed' => (part === 'out' ? 'crossed' : state === 'here' ? 'open' : 'closed')
