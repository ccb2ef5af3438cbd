/** Decides whether an attempt solves a level. */
import type { LevelName } from '#app/i18n/lab/levels'
import { sameRules } from '#app/ui/familyText'
import { unsolved } from './checks/attempt.ts'
import type { Attempt, LevelCheck, Verdict } from './checks/attempt.ts'
import { BREAK_CHECKS } from './checks/break.ts'
import { DESIGN_CHECKS } from './checks/design.ts'
import { OBSERVE_CHECKS } from './checks/observe.ts'
import { REPAIR_CHECKS } from './checks/repair.ts'
import { brokenRule } from './levelRules.ts'
import type { Level } from './levels.ts'
import { countMoves } from './moves.ts'

const CHECKS: Record<LevelName, LevelCheck> = { ...OBSERVE_CHECKS, ...BREAK_CHECKS, ...REPAIR_CHECKS, ...DESIGN_CHECKS }

/** Returns null until the user has tried something, so that a level reveals nothing at its start. */
export function verdictOf(level: Level, attempt: Omit<Attempt, 'until'>): Verdict | null {
  const { script, trace, baseline, answer } = attempt
  const reason = brokenRule(level, script)
  if (reason !== null) return unsolved(reason)
  const isUntouched =
    countMoves(level, script) === 0 &&
    trace.nodes === baseline.nodes &&
    sameRules(trace.room.rules, baseline.room.rules) &&
    answer.node === undefined &&
    answer.at === undefined
  return isUntouched ? null : CHECKS[level.name]({ ...attempt, until: level.at + level.checkedMs })
}
