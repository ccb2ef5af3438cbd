/** Decides whether a level allows the user's script, whatever the run then does. */
import { DEFAULT_PACE_MS } from '#shared/lab/lab'
import type { LabScript } from '#shared/lab/lab'
import { verdictText } from '#app/i18n/lab/levelVerdicts'
import type { Level } from './levels.ts'
import { classifyFaults } from './moves.ts'

const { rules: text } = verdictText

function hasOtherSettings({ script: given, task }: Level, script: LabScript): boolean {
  const hasOtherRules = script.family !== given.family || (script.mode ?? given.mode) !== given.mode
  return (
    script.seed !== given.seed ||
    (script.pace ?? DEFAULT_PACE_MS) !== DEFAULT_PACE_MS ||
    script.own !== undefined ||
    (task !== 'size' && script.nodes !== given.nodes) ||
    (task !== 'rules' && hasOtherRules)
  )
}

/** Returns the reason why the level does not allow this script, or null if it does. */
export function brokenRule(level: Level, script: LabScript): string | null {
  if (hasOtherSettings(level, script)) return text.otherSettings
  const { added, ended, removed } = classifyFaults(level, script)
  if (removed > 0) return text.faultRemoved
  if (ended.some(act => !level.mayEnd.includes(act.do))) return text.faultEnded
  const forbidden = added.find(act => !level.mayAdd.includes(act.do))
  if (forbidden !== undefined) return level.mayAdd.length === 0 ? text.noFaults : text.notAllowed(forbidden.do)
  const moves = added.length + ended.length
  return level.maxMoves !== null && moves > level.maxMoves ? text.tooManyMoves(moves, level.maxMoves) : null
}
