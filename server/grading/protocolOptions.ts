/** Validates the options of `checkProtocol`, for the library and for `quorumble check`. */
import { inspect } from 'node:util'
import * as v from 'valibot'
import { assignmentOptions, parseAssignment, readAssignmentLink } from '#shared/workbench/assignment'
import { exerciseOptions, EXERCISES, findExercise } from '#shared/workbench/exercises'
import type { Exercise } from '#shared/workbench/exercises'
import { SINGLE_STAGE } from '#shared/workbench/stages'
import type { Stage } from '#shared/workbench/stages'
import { ATTACKS, DEFAULT_RUNS, GOALS, WORKBENCH_LIMITS } from '#shared/workbench/workbench'
import type { CheckOptions, CheckProgress } from '#shared/workbench/workbench'
import { parseScenario } from '#shared/workbench/workbenchScenario'
import { suggestion } from '#platform/server/argumentErrors'
import { StartError } from '../startError.ts'
import { copyFinder } from './copies.ts'
import { unknownOptions } from '../library/warnings/unknownOptions.ts'

/** The steps that a protocol may take outside the browser, on average in each run. */
export const STEPS_PER_RUN = 3000
/** The least default step limit of a search outside the browser. It takes about five minutes of one core. */
export const MIN_STEP_LIMIT = 6_000_000
/** The longest time limit. It fits in the 31 bits of a timer's milliseconds. */
const MAX_CHECK_SECONDS = 1_000_000
/** The search's generator has 32 bits, so a larger seed would repeat a smaller one. */
export const MAX_SEED = 2 ** 32 - 1

const OPTIONS = 'runs seed attacks exercise assignment require replay stepLimit timeLimit onProgress'.split(' ')
const RequiredSettings = v.partial(
  v.strictObject({
    model: v.picklist(['crash', 'byzantine']),
    nodes: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(WORKBENCH_LIMITS.nodes)),
    goal: v.picklist(GOALS)
  })
)

export interface ProtocolOptions extends Pick<CheckOptions, 'runs' | 'seed' | 'attacks' | 'require' | 'replay'> {
  /** Requires the settings of this exercise, and makes its attacks and runs the default. */
  exercise?: string
  /** Like `exercise`, for a teacher's own assignment with its checks: the text of its file, or its link. */
  assignment?: string
  /**
   * The steps after which the check ends with the error `timeout`, on every machine alike. The default
   * is 3,000 for each run and at least 6,000,000, unless `timeLimit` is given.
   */
  stepLimit?: number
  /** The seconds after which the check ends with the error `timeout`. There is no limit by default. */
  timeLimit?: number
  onProgress?: (progress: CheckProgress) => void
}

export interface Search {
  options: CheckOptions & { runs: number; seed: number }
  timeLimit?: number
  stages: readonly Stage[]
  /** @returns a sentence if the source is a copy of a bundled protocol */
  findCopy: (source: string) => string | null
}

/** Whether the settings are prescribed, so that a protocol cannot pass by choosing easy ones. */
export function hasTask({ options }: Search): boolean {
  const { model, nodes, goal } = options.require ?? {}
  return model !== undefined && nodes !== undefined && goal !== undefined
}

/** An assignment's file has several lines, and a link has one. */
export const isLink = (text: string): boolean => /^\s*(?:https?:\/\/|\S*#\/)\S*\s*$/i.test(text)

/**
 * Fills in the defaults.
 * @param label returns an option's name as the user wrote it
 * @throws StartError if an option is unknown or invalid
 */
export async function planSearch(
  given: Partial<Record<keyof ProtocolOptions, unknown>>,
  label = (name: string): string => `The option ${name}`
): Promise<Search> {
  // A warning is not enough here: without a misspelt `exercise`, a wrong submission would pass.
  const [unknown] = unknownOptions(given, OPTIONS)
  if (unknown !== undefined)
    throw new StartError(
      `Unknown option '${unknown}'.${suggestion(unknown, OPTIONS)} The options are ${OPTIONS.join(', ')}.`
    )
  const refuse = (name: keyof ProtocolOptions, remedy: string): never => {
    throw new StartError(`${label(name)} is ${inspect(given[name], { breakLength: Infinity })}. ${remedy}`)
  }
  const wholeNumber = (name: keyof ProtocolOptions, min: number, max: number): number | undefined => {
    const value = given[name]
    if (value === undefined) return undefined
    const isValid = typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max
    return isValid ? value : refuse(name, `Give a whole number from ${min} to ${max}.`)
  }

  const options: CheckOptions = {}
  let stages = SINGLE_STAGE
  let starter: Exercise | string | undefined
  if (given.exercise !== undefined) {
    const ids = EXERCISES.map(({ id }) => id)
    const id = typeof given.exercise === 'string' ? given.exercise : ''
    const exercise = findExercise(id) ?? refuse('exercise', `Choose one of ${ids.join(', ')}.${suggestion(id, ids)}`)
    Object.assign(options, exerciseOptions(exercise))
    starter = exercise
  }
  if (given.assignment !== undefined) {
    if (given.exercise !== undefined) throw new StartError('Give either an exercise or an assignment, not both.')
    const text = typeof given.assignment === 'string' ? given.assignment : ''
    if (/^\S*$/.test(text) && !isLink(text))
      throw new StartError(`${label('assignment')} is neither a link nor the text of an assignment’s file.`)
    const assignment = isLink(text) ? await readAssignmentLink(text) : parseAssignment(text)
    if (!assignment.ok) throw new StartError(`The assignment cannot be used. ${assignment.message}`)
    Object.assign(options, assignmentOptions(assignment.value))
    stages = assignment.value.stages ?? stages
    starter = assignment.value.starter
  }
  if (given.attacks !== undefined) {
    const list: unknown[] = Array.isArray(given.attacks) ? given.attacks : []
    options.attacks = ATTACKS.filter(attack => list.includes(attack))
    if (list.length === 0 || options.attacks.length < new Set(list).size)
      refuse('attacks', `Give a list of one or more of ${ATTACKS.join(', ')}.`)
  }
  if (given.require !== undefined)
    options.require = v.is(RequiredSettings, given.require)
      ? { ...options.require, ...given.require }
      : refuse(
          'require',
          `Set model to crash or byzantine, nodes to at most ${WORKBENCH_LIMITS.nodes}, or goal to value, log or store.`
        )
  if (
    options.require?.goal === 'store' &&
    (options.require.model === 'byzantine' || options.attacks?.some(attack => attack === 'twins' || attack === 'alter'))
  )
    throw new StartError('A store has no Byzantine nodes. Use the crash model, without the attacks twins and alter.')
  if (given.replay !== undefined)
    options.replay = parseScenario(given.replay) ?? refuse('replay', 'Give the scenario of an earlier result.')
  if (given.onProgress !== undefined && typeof given.onProgress !== 'function') refuse('onProgress', 'Give a function.')

  const runs = wholeNumber('runs', 1, WORKBENCH_LIMITS.runs) ?? options.runs ?? DEFAULT_RUNS
  const timeLimit = wholeNumber('timeLimit', 1, MAX_CHECK_SECONDS)
  const stepLimit =
    wholeNumber('stepLimit', 1, Number.MAX_SAFE_INTEGER) ??
    (timeLimit === undefined ? Math.max(MIN_STEP_LIMIT, STEPS_PER_RUN * runs) : undefined)
  const seed = wholeNumber('seed', 0, MAX_SEED) ?? 1
  return { options: { ...options, runs, seed, stepLimit }, timeLimit, stages, findCopy: copyFinder(starter) }
}
