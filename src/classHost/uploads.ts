/** Puts together requests that arrive in pieces. A sender that has lost a reply starts again from the first piece. */
import type { MatchMessage } from '#shared/classroom/classMatch'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'

export class Uploads {
  private readonly maxLength: number
  private readonly maxSenders: number
  readonly #unfinished = new Map<string, { upload: string; pieces: number; text: string }>()

  /**
   * @param maxLength the most characters of one request
   * @param maxSenders beyond this many unfinished requests, the one that has waited longest is dropped
   */
  constructor(maxLength: number, maxSenders: number) {
    this.maxLength = maxLength
    this.maxSenders = maxSenders
  }

  /** @returns the whole request, or null if more pieces must follow */
  add(sender: string, { upload, index, total, text }: MatchMessage['match']): Result<string | null> {
    // This leaves the sender's unfinished request alone.
    if (total === 1) return ok(text)
    const before = index === 0 ? { upload, pieces: 0, text: '' } : this.#unfinished.get(sender)
    if (before?.upload !== upload || before.pieces !== index)
      return fail('upload-interrupted', 'a part of the request was lost, so send it again')
    this.#unfinished.delete(sender)
    const whole = before.text + text
    if (whole.length > this.maxLength)
      return fail('upload-too-large', `the request has more than ${this.maxLength} characters, so send less`)
    if (index + 1 >= total) return ok(whole)
    this.#unfinished.set(sender, { upload, pieces: index + 1, text: whole })
    for (const old of [...this.#unfinished.keys()].slice(0, -this.maxSenders)) this.#unfinished.delete(old)
    return ok(null)
  }
}
