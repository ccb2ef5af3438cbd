/** Tells the teacher or a student why a change was not stored, without revealing the server's paths. */
import type { ApiFailure } from '#shared/apiResult'
import { isNoSpace } from '#platform/server/diskSpace'

/** @param subject starts the sentence, as in "The address" */
export function notSaved(subject: string, error: unknown): ApiFailure {
  const message = isNoSpace(error)
    ? `${subject} cannot be saved, because the server’s disk is full. Free some space there, and try again.`
    : `${subject} cannot be saved (${(error as NodeJS.ErrnoException).code}). Check the permissions of the server’s data folder.`
  return { ok: false, code: 'not-saved', message }
}
