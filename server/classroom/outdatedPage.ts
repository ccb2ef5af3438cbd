/**
 * Tells an open page of release 0.9.0 to reload, because it cannot read the class's replies. That page has no notice
 * for this, so each of its screens gets the one reply whose text it shows. The next release deletes this file.
 */
import type { IncomingHttpHeaders } from 'node:http'
import type { ClassCall, ClassReply } from '#shared/classroom/classroom'
import { errorReply, parseJsonObject } from '#classHost/runtime/classMessages'

const UPDATED = 'The server has been updated.'
const FOR_STUDENT = `${UPDATED} Reload this page to continue. You keep your place and your answers.`
const FOR_TEACHER = `${UPDATED} Reload this page, and ask your students to reload theirs. The class keeps its answers.`
const FOR_PROJECTOR = `${UPDATED} Please reload the page on every device.`

/** Only that page names its URL in this header. */
export const isOutdatedPage = (headers: IncomingHttpHeaders): boolean => 'quorumble-page' in headers

/** @param networkId the room of the open class, or null if no class is open */
export function replyToOutdatedPage(call: ClassCall, networkId: string | null, now: number): ClassReply {
  const update = { now, board: null, wish: null }
  if (call.ask === 'board') return { status: 200, body: { ...update, board: networkId && noticeBoard(networkId, now) } }
  const message = call.ask === 'message' ? parseJsonObject(call.text) : null
  if (message?.['teacher'] === undefined) return errorReply(403, 'place-in-use', FOR_STUDENT)
  if (message['do'] !== undefined) return errorReply(409, 'outdated-page', FOR_TEACHER)
  return { status: 200, body: { ...update, saveFailure: FOR_TEACHER } }
}

/** An empty class whose question is the notice. A student's page greets it, and shows the refusal. */
const noticeBoard = (networkId: string, now: number) => ({
  networkId,
  serial: 0,
  at: now,
  letters: '',
  address: '',
  pupils: [],
  removed: [],
  server: { publicKey: '', name: '', place: 0 },
  voters: 0,
  needed: 0,
  blockIntervalMs: 0,
  family: '',
  blocks: [],
  experiment: null,
  outcome: null,
  question: { id: 0, text: FOR_PROJECTOR, options: [], about: null, answers: 0, counts: null },
  hidden: [],
  studioLocked: false,
  namesHidden: true,
  isOver: false,
  woundTo: null
})
