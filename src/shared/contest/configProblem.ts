import type { AgentProgram } from '#agent/config/config'
import { parseConfig } from '#agent/config/toml'
import type { EntryProblem } from './contest.ts'

/** Returns the first error in an entrant's configuration, or null. */
export function configProblemOf({ toml }: AgentProgram): EntryProblem | null {
  const error = parseConfig(toml).problems.find(({ severity }) => severity === 'error')
  return error === undefined ? null : { part: 'toml', line: error.line, message: error.message }
}
