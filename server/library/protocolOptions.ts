/** Validates the options of `checkProtocol`, for the library and for `quorumble check`. */
import { inspect } from 'node:util'
import * as v from 'valibot'
import { exerciseOptions, EXERCISES, findExercise } from '../../src/bridge/exercises'
import { ATTACKS, DEFAULT_RUNS, WORKBENCH_LIMITS } from '../../src/bridge/workbench'
import type { CheckOptions, CheckProgress } from '../../src/bridge/workbench'
import { parseScenario } from '../../src/bridge/workbenchScenario'
import { suggestion } from '../../src/sim/cli/argumentErrors'
import { StartError } from '../cli/startError'
import { unknownOptions } from './unknownOptions'

/** The default time that a protocol gets outside the browser for every 2,000 runs, or part of that. */
export const CHECK_SECONDS = 300
/** The longest time limit. It fits in the 31 bits of a timer's milliseconds. */
const MAX_CHECK_SECONDS = 1_000_000
/** The search's generator has 32 bits, so a larger seed would repeat a smaller one. */
const MAX_SEED = 2 ** 32 - 1

const OPTIONS = ['runs', 'seed', 'attacks', 'exercise', 'require', 'replay', 'timeLimit', 'onProgress']
const RequiredSettings = v.partial(
  v.strictObject({
    model: v.picklist(['crash', 'byzantine']),
    nodes: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(WORKBENCH_LIMITS.nodes)),
    goal: v.picklist(['value', 'log'])
  })
)

export interface ProtocolOptions extends Pick<CheckOptions, 'runs' | 'seed' | 'attacks' | 'require' | 'replay'> {
  /** Requires the settings of this exercise, and makes its attacks and runs the default. */
  exercise?: string
  /** The seconds after which the check ends with the error `timeout`. The default is 300 for every 2,000 runs. */
  timeLimit?: number
  onProgress?: (progress: CheckProgress) => void
}

export interface Search {
  options: CheckOptions & { runs: number; seed: number }
  timeLimit: number
}

/**
 * Fills in the defaults.
 * @param label returns an option's name as the user wrote it
 * @throws StartError if an option is unknown or invalid
 */
export function planSearch(
  given: Partial<Record<keyof ProtocolOptions, unknown>>,
  label = (name: string): string => `The option ${name}`
): Search {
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
  if (given.exercise !== undefined) {
    const ids = EXERCISES.map(({ id }) => id)
    const id = typeof given.exercise === 'string' ? given.exercise : ''
    const exercise = findExercise(id) ?? refuse('exercise', `Choose one of ${ids.join(', ')}.${suggestion(id, ids)}`)
    Object.assign(options, exerciseOptions(exercise))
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
          `Set model to crash or byzantine, nodes to at most ${WORKBENCH_LIMITS.nodes}, or goal to value or log.`
        )
  if (given.replay !== undefined)
    options.replay = parseScenario(given.replay) ?? refuse('replay', 'Give the scenario of an earlier result.')
  if (given.onProgress !== undefined && typeof given.onProgress !== 'function') refuse('onProgress', 'Give a function.')

  const runs = wholeNumber('runs', 1, WORKBENCH_LIMITS.runs) ?? options.runs ?? DEFAULT_RUNS
  return {
    options: { ...options, runs, seed: wholeNumber('seed', 0, MAX_SEED) ?? 1 },
    timeLimit: wholeNumber('timeLimit', 1, MAX_CHECK_SECONDS) ?? CHECK_SECONDS * Math.ceil(runs / DEFAULT_RUNS)
  }
}
