/**
 * Keeps the classes of a tab in the database that all tabs of this browser share, because the room's
 * founder may return in a different tab.
 */
import { ok } from '#core/result'
import { createClassRecordWriter, NO_PAST, parseClassRecord, parsePastRecord } from '#classHost/runtime/classRecord'
import type { ClassStorage } from '#classHost/runtime/classRecord'
import { withOriginDatabase } from '#platform/browser/originDb'

const RISK = 'closing the tab that hosts it would lose the latest names and answers'

export async function openClassStorage(): Promise<ClassStorage> {
  const texts = await withOriginDatabase(db =>
    Promise.all([db.get('settings', 'class'), db.get('settings', 'results')])
  ).catch(() => null)
  const [latestText, pastText] = (texts ?? []) as (string | undefined)[]
  const latest = latestText === undefined ? ok(null) : parseClassRecord(latestText)
  const past = pastText === undefined ? ok(NO_PAST) : parsePastRecord(pastText)
  // What cannot be read now may be readable later, so nothing may replace it.
  const isReadable = texts !== null && latest.ok && past.ok
  let failure = isReadable
    ? undefined
    : `This browser’s stored classes cannot be read, and are left as they are. This class is not saved, so ${RISK}. Download the results, then reload that tab.`
  const write = createClassRecordWriter(
    // A tab's class holds no match, so it never writes that document.
    (document, text) => withOriginDatabase(db => db.put('settings', text, document as 'class' | 'results')),
    error => {
      failure =
        error === null
          ? undefined
          : `This browser cannot save the class (${error.name}), so ${RISK}. Free some space, or allow this site to store data.`
    }
  )
  return {
    read: () => (latest.ok ? latest.value : null),
    readPast: () => (past.ok ? past.value : NO_PAST),
    write: isReadable ? write : async () => undefined,
    get failure() {
      return failure
    }
  }
}
