/**
 * Serves `/api/class`, through which the projector, the students and the teacher communicate with
 * this server's class.
 */
import { randomBytes, randomInt } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { PAGE_URL_HEADER } from '#shared/classroom/classAddress'
import { TeacherMessage } from '#shared/classroom/classRequests'
import type { ClassCall, ClassFrame, ClassReply, ClassStudent, ClassUpdate } from '#shared/classroom/classroom'
import type { NameOf } from '#shared/classroom/typedNames'
import { parse } from '#shared/parse'
import { joinCodeOfAddress } from '#core/classroom/joinCode'
import { pronounceableCodeOf } from '#classHost/pronounceableCode'
import { ClassHost, MAX_MESSAGE_LENGTH, BODY_TOO_LARGE } from '#classHost/runtime/classHost'
import type { ClassInit } from '#classHost/runtime/classHost'
import { errorReply, INTERNAL_ERROR, parseJsonObject } from '#classHost/runtime/classMessages'
import { MATCH_HOSTING } from '#classHost/runtime/matchHosting'
import { memo } from '#core/memo'
import type { AdvertisedAddress } from '../address/advertisedAddress'
import { BodyPart } from '../http/compression'
import { CLASS_PATH } from '../http/endpoints'
import type { ServerNode } from '../node/serverNode'
import { readRequestBody } from '../http/requestBody'
import { sendJson, sendJsonArray, sendParts } from '../http/responses'
import { isTeacher, projectorKeyOf } from './teacherSecret'
import { updateParts } from './updateParts'

/**
 * Length of the session token that identifies a student's page. It is long enough to be
 * unguessable.
 */
const TOKEN_BYTES = 16

const UNKNOWN_ADDRESS = errorReply(
  409,
  'unknown-address',
  'The server does not have this address at the moment. Choose one from the list.'
)

const logClassError = (error: unknown): void => console.error('The class failed with an internal error:', error)

export type ClassServiceInit = Pick<
  ClassInit,
  'file' | 'controls' | 'next' | 'node' | 'now' | 'simulated' | 'shownApp'
> & {
  address: Pick<AdvertisedAddress, 'seenFrom' | 'choices' | 'choose'>
  /** The secret in the teacher's URL, or null until the server has read it. */
  secret: () => string | null
}

export class ClassService {
  readonly #host: ClassHost

  constructor(private readonly init: ClassServiceInit) {
    this.#host = new ClassHost({
      ...init,
      address: () => init.address.seenFrom('').address,
      isTeacher: given => isTeacher(init.secret(), given),
      isProjectorKey: given => isTeacher(this.#projectorKey, given),
      matches: MATCH_HOSTING,
      onError: logClassError,
      draw: below => randomInt(below),
      token: () => randomBytes(TOKEN_BYTES).toString('base64url'),
      every: (ms, callback) => {
        const timer = setInterval(callback, ms)
        return () => clearInterval(timer)
      }
    })
  }

  get #projectorKey(): string | null {
    const secret = this.init.secret()
    return secret && projectorKeyOf(secret)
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
    // Requesting the class state (`board`) makes the class host resume any stored class
    // synchronously.
    this.#host.handle({ ask: 'board', since: 0, isProjector: false }, node).catch(logClassError)
    return this.#host.isOpen
  }

  /** Answers a message from one of this server's simulated students. */
  async answerSimulated(
    student: Pick<ClassStudent, 'name' | 'publicKey'>,
    text: string,
    node: ServerNode
  ): Promise<ClassReply> {
    try {
      this.#host.admitSimulated(student)
      return await this.#host.handle({ ask: 'message', text }, node)
    } catch (error) {
      logClassError(error)
      return INTERNAL_ERROR
    }
  }

  /** Returns who holds this secret or session token, or null. */
  identify(credential: string): 'teacher' | ClassStudent | null {
    return isTeacher(this.init.secret(), credential) ? 'teacher' : this.#host.studentWith(credential)
  }

  end(): void {
    this.#host.end()
  }

  async answer(request: IncomingMessage, response: ServerResponse, path: string, node: ServerNode): Promise<void> {
    const call = await readClassCall(request, path)
    const pageUrl = String(request.headers[PAGE_URL_HEADER] ?? '')
    const { body, status } = call === null ? BODY_TOO_LARGE : await this.#answerPage(call, pageUrl, node)
    if (call?.ask === 'past') return sendJsonArray(request, response, (body as ClassFrame[]).map(encodedFrame))
    if (status === 200) return sendParts(request, response, status, updateParts(body as ClassUpdate))
    // Close the connection after an oversized body, or its unread part would be parsed as the next
    // request.
    sendJson(request, response, status, body, call === null ? { connection: 'close' } : {})
  }

  /** Answers a call, and gives the reply the address and the join code that this page should show. */
  async #answerPage(call: ClassCall, pageUrl: string, node: ServerNode): Promise<ClassReply> {
    const message = call.ask === 'message' ? parseJsonObject(call.text) : null
    const isFromTeacher = isTeacher(this.init.secret(), message?.['teacher'])
    const parsed = isFromTeacher ? parse(TeacherMessage, message) : null
    const command = parsed?.ok === true ? parsed.value.do : undefined
    const isChoice = command?.kind === 'address'
    if (isChoice && !(await this.init.address.choose(command.address))) return UNKNOWN_ADDRESS
    const reply = await this.#host.handle(
      isChoice ? { ask: 'message', text: JSON.stringify({ ...message, do: undefined }) } : call,
      node
    )
    if (call.ask === 'past' || reply.status !== 200) return reply
    const update = reply.body as ClassUpdate
    const isFromProjector = call.ask === 'board' && call.isProjector
    if (update.board === null && !isFromTeacher && !isFromProjector) return reply
    const seen = this.init.address.seenFrom(pageUrl)
    const { address } = seen
    const joinCode = joinCodeOfAddress(address) ?? pronounceableCodeOf(update.board?.networkId ?? node.networkId)
    const body: ClassUpdate = { ...update, board: update.board && { ...update.board, address, joinCode } }
    if (isFromTeacher) {
      body.advertised = { ...seen, joinCode, choices: this.init.address.choices }
      body.projectorKey = this.#projectorKey!
    } else if (isFromProjector) body.advertised = { ...seen, joinCode }
    return { ...reply, body }
  }
}

/** Encodes each frame of the history once, so that all responses share its bytes. */
const encodedFrame = memo((frame: ClassFrame) => new BodyPart(JSON.stringify(frame)))

/**
 * Converts an HTTP request into a call to the class host.
 * @returns null if the body is too long
 */
async function readClassCall(request: IncomingMessage, path: string): Promise<ClassCall | null> {
  const query = new URLSearchParams(request.url!.split('?')[1])
  if (path !== CLASS_PATH) return { ask: 'past', after: Number(query.get('after') ?? 0), packed: query.has('packed') }
  if (request.method !== 'POST')
    return {
      ask: 'board',
      since: Number(query.get('since') ?? 0),
      isProjector: query.has('wall'),
      brief: query.has('brief'),
      key: String(request.headers[CREDENTIAL_HEADER] ?? '')
    }
  const text = await readRequestBody(request, MAX_MESSAGE_LENGTH)
  return text === null ? null : { ask: 'message', text }
}
