/**
 * Simulates the same script under different rules, one run at a time, for side-by-side comparison.
 */
import type { SimApi } from '../../../bridge/api'
import type { LabScript } from '../../../bridge/lab'
import { scriptWithCastNames } from '../../../bridge/labLink'
import type { RoomRules } from '../../../bridge/views'
import type { Lab } from './labState.svelte'
import { Trace } from './trace'

type Rules = Pick<LabScript, 'family' | 'mode' | 'own'>

export interface ComparedRun {
  script: LabScript
  /** The recorded events of the run, or null until the run has been simulated. */
  trace: Trace | null
}

/** The virtual length of each run, which is enough for seven blocks. */
const RUN_LENGTH_MS = 16_000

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
      scriptWithCastNames({ script: row.script, ...(cast === null ? {} : { cast }) }),
      RUN_LENGTH_MS
    )
    if (typeof trace === 'string') continue
    rows[i] = { ...row, trace }
    onUpdate([...rows])
  }
}
