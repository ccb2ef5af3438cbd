/**
 * `activity.json`, which says how a room was when it last woke or stopped, so that nobody has to wake it to ask. A room
 * is whole without it.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { Finite, Integer, parseJson } from '#shared/parse'
import { writeAtomically } from '#platform/server/atomicFile'

const FILE_NAME = 'activity.json'

const Activity = v.object({
  usedAt: v.nullable(Finite),
  height: Integer,
  finalHeight: Integer,
  halt: v.nullable(v.picklist(['restored', 'paused'])),
  /** Whether the room stopped because nobody used it. */
  isAsleep: v.boolean()
})
export type Activity = v.InferOutput<typeof Activity>

const UNUSED: Activity = { usedAt: null, height: 0, finalHeight: 0, halt: null, isAsleep: false }

export function readActivity(folder: string): Activity {
  try {
    const activity = parseJson(Activity, readFileSync(join(folder, FILE_NAME), 'utf8'))
    return activity.ok ? activity.value : UNUSED
  } catch {
    return UNUSED
  }
}

/** A failure is ignored, because it has the same cause as those of the room's own writes, which are reported. */
export const writeActivity = (folder: string, activity: Activity): Promise<void> =>
  writeAtomically(join(folder, FILE_NAME), `${JSON.stringify(activity)}\n`).catch(() => undefined)
