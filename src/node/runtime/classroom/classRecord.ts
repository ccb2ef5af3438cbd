/**
 * Saves and loads a class (names, removed students, hidden memes, questions and answers), so that a
 * host can resume a lesson after a restart.
 */
import type { SavedClass } from '../../classroom/classState'
import { isAnsweredQuestion } from '../../classroom/questionHistory'

/** The version of the saved format. */
const VERSION = 1

/** A saved class, with the time of the last request from a teacher or a projector view. */
export interface ClassRecord {
  taughtAt: number
  class: SavedClass
}

/**
 * Returns a function that writes records one at a time, skipping unchanged and superseded ones.
 * Write errors are ignored, because a lesson can continue without being saved.
 */
export function createClassRecordWriter(write: (text: string) => Promise<unknown>): (record: ClassRecord) => void {
  let newest = ''
  let writing: Promise<unknown> = Promise.resolve()
  return record => {
    const text = JSON.stringify({ version: VERSION, ...record })
    if (text === newest) return
    newest = text
    writing = writing.then(() => (text === newest ? write(text) : null)).catch(() => undefined)
  }
}

/** Returns null if the text is damaged or has an unsupported version. */
export function parseClassRecord(text: string): ClassRecord | null {
  try {
    const { version, ...record } = JSON.parse(text) as ClassRecord & { version: number }
    return version === VERSION && isWellFormed(record) ? record : null
  } catch {
    return null
  }
}

const isString = (value: unknown): boolean => typeof value === 'string'
const isBoolean = (value: unknown): boolean => typeof value === 'boolean'

/** @throws TypeError if an object or a list is missing */
function isWellFormed({ taughtAt, class: saved }: ClassRecord): boolean {
  const { networkId, members, question, history = [], hidden, order, isOver } = saved
  return (
    Number.isFinite(taughtAt) &&
    history.every(isAnsweredQuestion) &&
    [networkId, ...hidden.values()].every(isString) &&
    [isOver, order.studioLocked, order.namesHidden].every(isBoolean) &&
    members.every(
      ([key, { chosen, called, isRemoved, option, optionKey = key, keys = [key] }]) =>
        [key, optionKey, ...keys.values()].every(isString) &&
        keys.includes(key) &&
        [chosen, called].every(name => name === null || isString(name)) &&
        isBoolean(isRemoved) &&
        (option === null || Number.isInteger(option))
    ) &&
    (question === null ||
      (Number.isFinite(question.id) &&
        isBoolean(question.isRevealed) &&
        [question.text, ...question.options.values()].every(isString)))
  )
}
