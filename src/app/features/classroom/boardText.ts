/**
 * Derives the text of the class views from the class's shared state (the board). The correct answer
 * to a question always comes from the observed outcome and is never fixed in advance.
 */
import type { ClassBoard, Outcome, ClassStudent } from '../../../bridge/classroom'
import { classText as c } from '../../i18n/classroom'
import { pauseText } from '../../i18n/pausedRoom'

/** A gap between final blocks is noticeable when it exceeds the usual gap by this factor. */
const NOTICEABLE_DELAY_FACTOR = 2.2
/**
 * The whole room counts as slowed down when the average gap exceeds the usual gap by this factor.
 */
const SLOWDOWN_FACTOR = 1.5

/** Returns 0 if blocks became final as usual, 1 if some took longer, and 2 if none became final. */
function finalityImpact({ finals, hadCheckpoint, lastedMs, longestMs, usualMs }: Outcome): 0 | 1 | 2 {
  // No block became final. This is also the case if the teacher stopped the experiment immediately.
  if (finals === 0) return 2
  if (hadCheckpoint === true) return 1
  const usual = usualMs ?? lastedMs / finals
  return longestMs > NOTICEABLE_DELAY_FACTOR * usual ? 1 : 0
}

/**
 * Returns the index of the multiple-choice answer that the experiment's outcome confirms, or null
 * if the outcome is inconclusive.
 */
export function correctAnswer(outcome: Outcome): number | null {
  const { convicted, finals, halves, lastedMs, name, usualMs } = outcome
  if (name === 'split' && halves !== null) {
    const hasFinalised = halves.map(half => half.finals > 0)
    return hasFinalised[0] && hasFinalised[1] ? 1 : hasFinalised[0] || hasFinalised[1] ? 0 : 2
  }
  if (name === 'out' || name === 'third') return finalityImpact(outcome)
  if (name === 'slow') {
    const isSlower = usualMs !== null && (finals === 0 || lastedMs / finals > SLOWDOWN_FACTOR * usualMs)
    return isSlower ? 0 : finalityImpact(outcome) === 0 ? 1 : 2
  }
  if (name === 'lie') return convicted > 0 ? 1 : finals === 0 ? 2 : null
  return null
}

export function resultText(outcome: Outcome): { heading: string; more: string } {
  const { name, halves, needed, voters } = outcome
  const { results } = c
  if (name === 'split' && halves !== null)
    return { heading: results.split([halves[0].finals, halves[1].finals]), more: results.splitMore(needed, voters) }
  if (name === 'pause') return { heading: results.pause, more: '' }
  if (name === 'lie')
    return {
      heading: outcome.convicted > 0 ? results.equivocation : results.noEquivocation,
      more: c.convicted(outcome.convicted)
    }
  if (name === 'slow')
    return { heading: [results.slowAll, results.slowNone, results.slowTurn][correctAnswer(outcome)!]!, more: '' }
  return {
    heading: [results.same, results.longer, results.none][finalityImpact(outcome)]!,
    more: outcome.hadCheckpoint === true ? results.checkpoint : results.splitMore(needed, voters)
  }
}

/** Returns the main heading and its subtitle, shared by all screens of a class. */
export function headline(board: ClassBoard): { heading: string; more: string } {
  const { experiment, isOver, outcome, pupils: students, question } = board
  if (isOver) return { heading: c.over, more: c.overMore }
  if (experiment !== null) {
    const { now, nowMore } = c.experiments[experiment.name]
    const adversary = experiment.name === 'lie' ? students.find(({ part }) => part === 'liar') : undefined
    return adversary === undefined
      ? { heading: now, more: nowMore }
      : { heading: `${adversary.name}: ${c.states.liar}.`, more: c.experiments.lie.about }
  }
  if (outcome !== null) return resultText(outcome)
  if (question !== null) return { heading: question.text, more: '' }
  // In a paused room, do not count sleeping devices as present, because the pause notice lists them
  // as missing.
  const presentCount = students.filter(({ state }) => (board.paused ? state === 'here' : state !== 'gone')).length
  return { heading: c.here(presentCount), more: board.address === '' ? c.anotherTab : c.open }
}

/** Describes which validators are missing from a paused room and what ends the pause. */
export const pauseDetail = (missing: readonly string[], namesHidden = false): string =>
  `${namesHidden ? pauseText.missingCount(missing.length) : pauseText.missing(missing)} ${pauseText.resumes}`.trim()

/** Whether the address works only on this machine, so that other devices cannot open it. */
export const isLoopbackAddress = (address: string): boolean => /^(localhost|127\.|\[::1\])/.test(address)

/** Explains why the class view has stopped updating and how to recover. */
export const connectionLostText = ({ address }: ClassBoard): string => (address === '' ? c.lostTab : c.lost)

/** Returns a short label for a student's current state. */
export function stateText(student: ClassStudent, { question, experiment, outcome }: ClassBoard): string {
  const { states } = c
  if (student.part === 'out' || student.part === 'slow' || student.part === 'liar') return states[student.part]
  if (student.state !== 'here') return states[student.state]
  if (question !== null && question.counts === null && experiment === null && outcome === null)
    return student.answered ? `✓ ${states.answered}` : states.thinking
  return student.votes ? states.votes : states.here
}

export const eyesOf = ({ part, state }: ClassStudent): 'open' | 'closed' | 'crossed' =>
  part === 'out' ? 'crossed' : state === 'here' ? 'open' : 'closed'
