/** Answers the requests about a class's match, and decides who may make which. */
import { MatchRequest } from '#shared/classroom/classMatch'
import type { MatchMessage } from '#shared/classroom/classMatch'
import type { NameOf } from '#shared/classroom/typedNames'
import type { Hex } from '#shared/hex'
import { parseJson } from '#shared/parse'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import type { ClassMatch } from './classMatch.ts'
import { MAX_STUDENTS } from './roster.ts'
import { Uploads } from './uploads.ts'

/** The most characters of a student's request. The longest entry fits, even if JSON escapes every character. */
const MAX_HAND_IN_LENGTH = 300_000
/** The most characters of the teacher's request, which holds a round's results with a hundred entries' code. */
const MAX_RESULTS_LENGTH = 50_000_000
/** The number of the teacher's long requests that can be under way, as from a laptop and a phone. */
const MAX_TEACHER_UPLOADS = 3

const NOT_ALLOWED = fail('not-allowed', 'this page may not make that request about the match')

/** The teacher, a student, or null for a projector view. */
export type MatchSender = 'teacher' | { key: Hex } | null

export class MatchRequests {
  private readonly match: ClassMatch
  readonly #fromStudents = new Uploads(MAX_HAND_IN_LENGTH, MAX_STUDENTS)
  readonly #fromTeacher = new Uploads(MAX_RESULTS_LENGTH, MAX_TEACHER_UPLOADS)

  constructor(match: ClassMatch) {
    this.match = match
  }

  /**
   * @param nameOf returns the typed names that the sender may see
   * @returns the reply, which is null if there is nothing to say or more pieces must follow
   */
  answer(sender: MatchSender, piece: MatchMessage['match'], nameOf: NameOf): Result<unknown> {
    const text = this.#assemble(sender, piece)
    if (!text.ok || text.value === null) return text
    const parsed = parseJson(MatchRequest, text.value)
    if (!parsed.ok) return fail('malformed', `the request is malformed: ${parsed.detail}`)
    const request = parsed.value
    if (request.kind === 'results') return this.match.resultsFor(sender, nameOf)
    if (sender === 'teacher') return this.#answerTeacher(request)
    return sender !== null && request.kind === 'hand-in' ? this.match.handIn(sender, request) : NOT_ALLOWED
  }

  #assemble(sender: MatchSender, piece: MatchMessage['match']): Result<string | null> {
    if (sender === null) return ok(piece.text)
    return sender === 'teacher' ? this.#fromTeacher.add(piece.upload, piece) : this.#fromStudents.add(sender.key, piece)
  }

  #answerTeacher(request: MatchRequest): Result<unknown> {
    switch (request.kind) {
      case 'add':
        return this.match.handIn({ file: request.name }, request)
      case 'list':
        return ok(this.match.list)
      case 'programs':
        return ok(this.match.programsOf(request.entries))
      case 'tried':
        return this.match.recordTrials(request)
      case 'progress':
        this.match.recordProgress(request)
        return ok(null)
      case 'publish':
        return this.match.publish(request)
      default:
        return NOT_ALLOWED
    }
  }
}
