/** The `--log` flag, which every command that runs a node has. */
import { LOG_LEVELS } from '../../serverOptions.ts'
import type { LogLevel } from '../../serverOptions.ts'
import type { Flag } from './flags.ts'
import { readChoice } from './optionValues.ts'

export const LOG_FLAG = {
  value: '<level>',
  help: 'print the log to standard error: off (default), error, warn, or info to follow turns, sync and mining'
} as const satisfies Flag

export const readLogLevel = (text: string | undefined): LogLevel | undefined =>
  text ? readChoice(text, LOG_LEVELS, 'log level') : undefined
