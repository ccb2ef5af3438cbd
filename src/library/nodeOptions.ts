/** Checks the types of the options of `startNode`, which a program without types can get wrong. */
import type { ApiFailure } from '#shared/apiResult'
import { badOption } from './failures.ts'

const SERVER_ADDRESS = 'the address of a server, such as "http://127.0.0.1:8080", or an invitation link'

const isText = (value: unknown): boolean => typeof value === 'string'
const fieldsOf = (value: unknown): Record<string, unknown> | null =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Record<string, unknown>) : null

/** @returns the first mistake, or null */
export function checkNodeOptions(given: unknown): ApiFailure | null {
  const options = fieldsOf(given)
  if (options === null) return badOption('options', 'an object, such as { join: "http://127.0.0.1:8080" }', given)
  const { join, name, data, agent } = options
  if (!(Array.isArray(join) ? join.length > 0 && join.every(isText) : isText(join)))
    return badOption('join', SERVER_ADDRESS, join)
  if (name != null && !isText(name)) return badOption('name', 'a string', name)
  if (data != null && !isText(data)) return badOption('data', 'the path of a folder, as a string', data)
  // A program may switch the agent or a part of it off with any falsy value, as in `wanted && { toml }`.
  if (!agent) return null
  const program = fieldsOf(agent)
  if (program === null) return badOption('agent', 'an object, such as { toml, script }', agent)
  for (const file of ['toml', 'script'])
    if (program[file] && !isText(program[file]))
      return badOption(`agent.${file}`, 'the text of a file, read as UTF-8', program[file])
  const { onMessage } = program
  if (onMessage && typeof onMessage !== 'function') return badOption('agent.onMessage', 'a function', onMessage)
  return null
}
