/** Runs scripts on the thread of a test or a benchmark. */
import { setImmediate } from 'node:timers/promises'
import type { ScriptRunner } from '#node/ports'
import { openLocalScripts } from '../localScripts.ts'

export const openScriptsInProcess = (): Promise<ScriptRunner> => Promise.resolve(openLocalScripts(setImmediate))
