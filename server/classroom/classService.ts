/**
 * Serves `/api/class`, through which the projector, the students and the teacher communicate with
 * this server's class.
 */
import { randomBytes, randomInt } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { ApiFailure } from '#shared/apiResult'
import { PAGE_URL_HEADER } from '#shared/classroom/classAddress'
import type { ClassAddress } from '#shared/classroom/classAddress'
import type { ClassMessage } from '#shared/classroom/classCall'
import type { ClassCall, ClassFrame, ClassReply, ClassStudent, ClassUpdate } from '#shared/classroom/classroom'
import type { NameOf } from '#shared/classroom/typedNames'
import { ClassHost } from '#classHost/runtime/classHost'
import type { ClassInit } from '#classHost/runtime/classInit'
import { INTERNAL_ERROR } from '#classHost/runtime/classMessages'
import { MATCH_HOSTING } from '#classHost/runtime/matchHosting'
import { memo } from '#core/memo'
import { isSameSecret } from '../data/secretFile.ts'
import { BodyPart } from '../http/compression.ts'
import type { ServerNode } from '../node/serverNode.ts'
import { sendJson, sendJsonArray, sendParts } from '../http/responses.ts'
import { readClassCall } from './readClassCall.ts'
import { keyInCookie, studentCookie } from './studentCookie.ts'
import { projectorKeyOf } from './teacherSecret.ts'
import { updateParts } from './updateParts.ts'
import type { Reporter } from '../reporter.ts'

/**
 * Length of the session token that identifies a student's page. It is long enough to be
 * unguessable.
 */
const TOKEN_BYTES = 16

/** The calls that a student's cookie can authorise. The others, which are frequent, are spared its check. */
const COOKIE_CALLS = ['arrival', 'greeting', 'history', 'own-results']

/** The address at which students reach the room, which the teacher may choose. */
export interface ShownAddress {
  /** @param pageUrl the base URL that the asking page reports, which is untrusted */
  seenFrom(pageUrl: string): Omit<ClassAddress, 'choices'>
  readonly choices: ClassAddress['choices']
  /** @returns null, or the reason why the address is unchanged */
  choose(address: unknown): Promise<ApiFailure | null>
}

export type ClassServiceInit = Pick<
  ClassInit,
  'file' | 'controls' | 'next' | 'node' | 'now' | 'simulated' | 'shownApp' | 'eraseOffers'
> & {
  address: ShownAddress
  /** The secret in the teacher's URL. */
  secret: string
  report: Reporter
}

export class ClassService {
  private readonly init: ClassServiceInit
  readonly #host: ClassHost
  readonly #projectorKey: string
  readonly #logError = (error: unknown): void =>
    this.init.report.fault(error, 'The class failed with an internal error:')

  constructor(init: ClassServiceInit) {
    this.init = init
    this.#projectorKey = projectorKeyOf(init.secret)
    this.#host = new ClassHost({
      ...init,
      address: () => init.address.seenFrom('').address,
      chooseAddress: address => init.address.choose(address),
      isTeacher: given => isSameSecret(init.secret, given),
      isProjectorKey: given => isSameSecret(this.#projectorKey, given),
      needsCode: true,
      matches: MATCH_HOSTING,
      onError: this.#logError,
      draw: below => randomInt(below),
      token: () => randomBytes(TOKEN_BYTES).toString('base64url'),
      every: (ms, callback) => {
        const timer = setInterval(callback, ms)
        return () => clearInterval(timer)
      }
    })
  }

  /** Returns the typed name of a student of the open class. It is for the teacher alone. */
  readonly typedNameOf: NameOf = publicKey => this.#host.typedNameOf(publicKey)

  /** Whether a class experiment has deliberately suspended the server's node. */
  get isSuspended(): boolean {
    return this.#host.isSuspended
  }

  /** Whether a class experiment is the reason why no block becomes final. */
  get explainsStall(): boolean {
    return this.#host.explainsStall
  }

  /**
   * Returns whether a class is in progress, including one that began before the server restarted.
   */
  isRunning(node: ServerNode): boolean {
    return this.#host.isOpenIn(node)
  }

  /** Answers a message from one of this server's simulated students. */
  async answerSimulated(
    student: Pick<ClassStudent, 'name' | 'publicKey'>,
    message: ClassMessage,
    node: ServerNode
  ): Promise<ClassReply> {
    try {
      this.#host.admitSimulated(student)
      return await this.#host.handle(message, node)
    } catch (error) {
      this.#logError(error)
      return INTERNAL_ERROR
    }
  }

  /** Returns who holds this secret or session token, or null. */
  identify(credential: string): 'teacher' | ClassStudent | null {
    return isSameSecret(this.init.secret, credential) ? 'teacher' : this.#host.studentWith(credential)
  }

  async isFromTeacher(request: IncomingMessage): Promise<boolean> {
    const call = await readClassCall(request)
    return 'teacher' in call && isSameSecret(this.init.secret, call.teacher)
  }

  /** Resolves when the last write has ended. */
  end(): Promise<void> {
    return this.#host.end().catch(this.#logError)
  }

  async answer(request: IncomingMessage, response: ServerResponse, path: string, node: ServerNode): Promise<void> {
    const { headers } = request
    const call = await readClassCall(request, path)
    // After an oversized body, its unread part would be parsed as the next request.
    if ('status' in call) return sendJson(request, response, call.status, call.body, { connection: 'close' })
    const { secret } = this.init
    const cookieKey = COOKIE_CALLS.includes(call.kind) ? keyInCookie(secret, headers) : null
    const { body, status } = await this.#host.handle(call, node, cookieKey)
    if (status !== 200) return sendJson(request, response, status, body)
    if (call.kind === 'history') return sendJsonArray(request, response, (body as ClassFrame[]).map(encodedFrame))
    const update = this.#withAddress(body as ClassUpdate, call, String(headers[PAGE_URL_HEADER] ?? ''))
    const cookie = call.kind === 'greeting' && { 'set-cookie': studentCookie(secret, call.publicKey, headers) }
    return sendParts(request, response, status, updateParts(update), { ...cookie })
  }

  /** Gives a reply the address that this page should show. */
  #withAddress(update: ClassUpdate, { kind }: ClassCall, pageUrl: string): ClassUpdate {
    if (update.board === null && kind !== 'teacher' && kind !== 'projector') return update
    const seen = this.init.address.seenFrom(pageUrl)
    const addressed = { ...update, board: update.board && { ...update.board, address: seen.address } }
    if (kind === 'projector') return { ...addressed, advertised: seen }
    if (kind !== 'teacher') return addressed
    return {
      ...addressed,
      advertised: { ...seen, choices: this.init.address.choices },
      projectorKey: this.#projectorKey
    }
  }
}

/** Encodes each frame of the history once, so that all responses share its bytes. */
const encodedFrame = memo((frame: ClassFrame) => new BodyPart(JSON.stringify(frame)))
