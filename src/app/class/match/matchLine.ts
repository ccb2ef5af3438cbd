/** Sends a page's requests about the match to the class, in as many messages as each needs. */
import * as v from 'valibot'
import type { MatchMessage, MatchRequest } from '#shared/classroom/classMatch'
import type { ClassUpdate } from '#shared/classroom/classroom'
import { parseJson } from '#shared/parse'
import type { Result } from '#core/result'
import { classMatchText } from '#app/i18n/class/classMatch'
import { newRequestId, repeatWhileLost } from '#app/session/repeatRequest'
import { askClass } from '../classTransport.ts'

/** The most bytes of a request in one message, which leaves room for the rest of the message. */
const MAX_PIECE_BYTES = 15_000
/** A hundred entries' replay must arrive within this time, also on slow Wi-Fi. */
const REQUEST_TIMEOUT_MS = 30_000
/** The code of a failure that a later attempt may not have. */
export const LOST = 'lost'
/** The refusals that follow from a restart of the host. A student's page joins again by itself. */
const PASSING_REFUSALS = ['no-class', 'unknown-pupil', 'upload-interrupted', 'internal']

export function piecesOf(text: string): string[] {
  const pieces: string[] = []
  for (let start = 0; start < text.length; start += pieces.at(-1)!.length) {
    let piece = text.slice(start, start + MAX_PIECE_BYTES)
    while (new TextEncoder().encode(JSON.stringify(piece)).length > MAX_PIECE_BYTES)
      piece = piece.slice(0, Math.floor(0.8 * piece.length))
    pieces.push(piece)
  }
  return pieces
}

/** Every request may be repeated. A failure's detail is a sentence. */
export class MatchLine {
  private readonly role: MatchMessage['role']
  private readonly credential: () => string | null

  constructor(role: MatchMessage['role'], credential: () => string | null) {
    this.role = role
    this.credential = credential
  }

  ask<Reply>(request: MatchRequest, schema: v.GenericSchema<unknown, Reply>): Promise<Result<Reply>> {
    const pieces = piecesOf(JSON.stringify(request))
    return repeatWhileLost(
      () => this.#attempt(pieces, schema),
      result => !result.ok && result.code === LOST
    )
  }

  send(request: MatchRequest): Promise<Result<null>> {
    return this.ask(request, v.null())
  }

  async #attempt<Reply>(pieces: readonly string[], schema: v.GenericSchema<unknown, Reply>): Promise<Result<Reply>> {
    const lost = { ok: false, code: LOST, detail: classMatchText.unreachable } as const
    const upload = newRequestId()
    let answer = ''
    for (const [index, text] of pieces.entries()) {
      const match = { upload, index, total: pieces.length, text }
      const message: MatchMessage = { role: this.role, credential: this.credential() ?? '', match }
      const reply = await askClass({ kind: 'match', ...message }, REQUEST_TIMEOUT_MS).catch(() => null)
      if (reply === null || reply.status === 404) return lost
      if (reply.status >= 300) {
        const refusal = reply.body as { code: string; message: string }
        return PASSING_REFUSALS.includes(refusal.code)
          ? lost
          : { ok: false, code: refusal.code, detail: refusal.message }
      }
      answer = (reply.body as ClassUpdate).matchReply ?? ''
    }
    const parsed = parseJson(schema, answer)
    return parsed.ok ? parsed : lost
  }
}
