/**
 * Simulates the same script under different rules, one run at a time, for side-by-side comparison.
 */
import type { SimApi } from '#shared/api'
import { DEFAULT_PACE_MS } from '#shared/lab/lab'
import type { LabScript } from '#shared/lab/lab'
import { scriptWithCastNames } from '#shared/lab/labLink'
import type { RoomRules } from '#shared/views/room'
import type { Lab } from './labState.svelte.ts'
import { Trace } from './trace.ts'

type Rules = Pick<LabScript, 'family' | 'mode' | 'own'>

export interface ComparedRun {
  script: LabScript
  /** The recorded events of the run, or null until the run has been simulated. */
  trace: Trace | null
}

/** The shortest and longest compared run, in block intervals. The shortest has seven blocks. */
const MIN_INTERVALS = 8
const MAX_INTERVALS = 60
/** A run continues this many block intervals after its last fault, which is enough to show a halt. */
const INTERVALS_AFTER_FAULT = 5

function runLengthOf({ acts, pace = DEFAULT_PACE_MS }: LabScript): number {
  const faults = acts.map(act =>
    'message' in act ? act.message.height : (('until' in act ? act.until : null) ?? act.at) / pace
  )
  const intervals = Math.max(MIN_INTERVALS, ...faults.map(each => Math.ceil(each) + INTERVALS_AFTER_FAULT))
  return Math.min(MAX_INTERVALS, intervals) * pace
}

/**
 * Simulates a script from the start to `until`.
 * @returns the trace, or an error message if the run failed
 */
export async function simulateUntil(api: SimApi, script: LabScript, until: number): Promise<Trace | string> {
  const opened = await api.openLab(script)
  if (!opened.ok) return opened.message
  const { id, ...room } = opened.value
  const trace = new Trace(room, until)
  const piece = await api.playLab(id, until)
  await api.closeLab(id)
  if (!piece.ok) return piece.message
  trace.add(piece.value)
  return trace
}

/**
 * Turns off the proposer ranking and vote delays that the user's script defines, so that the
 * built-in rules apply. Byzantine behaviour that the script defines stays active.
 */
export const disableCustomRules = ({ own }: LabScript): Pick<Rules, 'own'> =>
  own === undefined ? {} : { own: { ...own, isRule: false } }

/**
 * Lists the user's custom rules, if any, followed by the rules of every consensus family. The
 * family that the script already uses keeps its current variant (mode).
 */
export const rulesOfEveryFamily = (script: LabScript, families: RoomRules['families']): Rules[] => [
  ...(script.own?.isRule ? [{ family: script.family, mode: script.mode, own: script.own }] : []),
  ...families.map(({ name }) => ({
    family: name,
    mode: name === script.family ? script.mode : null,
    ...disableCustomRules(script)
  }))
]

/** @param onUpdate receives all rows at the start and again whenever a run finishes */
export async function simulateWithRules(
  { connection, script, cast }: Lab,
  choices: readonly Rules[],
  onUpdate: (rows: readonly ComparedRun[]) => void
): Promise<void> {
  const rows: ComparedRun[] = choices.map(rules => ({ script: { ...script, ...rules }, trace: null }))
  onUpdate(rows)
  for (const [i, row] of rows.entries()) {
    const trace = await simulateUntil(
      connection.api,
      scriptWithCastNames({ script: row.script, cast }),
      runLengthOf(script)
    )
    if (typeof trace === 'string') continue
    rows[i] = { ...row, trace }
    onUpdate([...rows])
  }
}
