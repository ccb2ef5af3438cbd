/** Compares the user's faults with a level's own, to find the moves that the user has made. */
import type { LabAction, LabScript } from '#shared/lab/lab'
import type { Level } from './levels.ts'

/** The fields that identify a fault, in a fixed order. Its end time is not among them. */
const IDENTITY = ['do', 'node', 'left', 'at', 'ms', 'how', 'message', 'kind', 'height', 'from', 'to', 'nth']
const isSameFault = (a: LabAction, b: LabAction): boolean => JSON.stringify(a, IDENTITY) === JSON.stringify(b, IDENTITY)
const hasEnded = (act: LabAction): boolean => 'until' in act && act.until !== null

/** Sorts the script's faults into the level's own, unchanged or ended, and those the user added. */
export function classifyFaults(level: Level, { acts }: LabScript) {
  const own = level.script.acts.map(given => acts.find(act => isSameFault(act, given)))
  const kept = own.filter(act => act !== undefined)
  return {
    unchanged: kept.filter(act => !hasEnded(act)),
    ended: kept.filter(hasEnded),
    added: acts.filter(act => !kept.includes(act)),
    removed: own.length - kept.length
  }
}

/** Counts the faults that the user has added, ended or removed. */
export function countMoves(level: Level, script: LabScript): number {
  const { added, ended, removed } = classifyFaults(level, script)
  return added.length + ended.length + removed
}
