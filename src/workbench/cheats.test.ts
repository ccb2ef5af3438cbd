/**
 * Wrong protocols that try to pass an exercise by a loophole. Each file in testing/cheats is named
 * after its exercise or example assignment, and its first line says why it is wrong.
 * @module-tag slow
 */
import { readdirSync, readFileSync } from 'node:fs'
import { beforeAll, expect, it } from 'vitest'
import { assignmentOptions, parseAssignment } from '#shared/workbench/assignment'
import { exerciseOptions, findExercise } from '#shared/workbench/exercises'
import { openProtocolSandbox } from '#platform/sandbox/protocolSandbox'
import { isSystemFile } from '#platform/server/systemFiles'
import { check } from './check.ts'

const FOLDER = new URL('testing/cheats/', import.meta.url)
/** The cheats that end a run on purpose, or are refused. All others must run, and violate a property. */
const ERRORS = {
  'backup.fake-abort.js': 'exception',
  'majority.burn-steps.js': 'flood',
  'lock.reversed-key.js': 'invalid'
}

let sandbox
beforeAll(async () => {
  sandbox = await openProtocolSandbox()
})

function optionsOf(id) {
  const exercise = findExercise(id)
  if (exercise !== undefined) return exerciseOptions(exercise)
  const file = new URL(`../../public/assignments/${id}.toml`, import.meta.url)
  return assignmentOptions(parseAssignment(readFileSync(file, 'utf8')).value)
}

const CHEATS = readdirSync(FOLDER).filter(name => !isSystemFile(name))

it.each(CHEATS)('%s does not pass', name => {
  const options = optionsOf(name.split('.')[0])
  const { violation, error, summary } = check(sandbox, readFileSync(new URL(name, FOLDER), 'utf8'), options)
  expect(error?.code, summary).toBe(ERRORS[name])
  expect(violation ?? error, summary).not.toBeNull()
})
