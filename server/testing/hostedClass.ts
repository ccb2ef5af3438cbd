/** Runs a class's host on a fake node, with a clock and a disk that a test controls, and calls it as pages do. */
import { parseClassMessage } from '#shared/classroom/classCall'
import type { ClassCall, ClassUpdate } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { classMessageHash } from '#classHost/classSigning'
import { toHex } from '#core/encoding/bytes'
import type { Result } from '#core/result'
import { signerAt } from '#core/testing/network'
import { ClassHost } from '#classHost/runtime/classHost'
import type { ClassInit } from '#classHost/runtime/classInit'
import { malformed } from '#classHost/runtime/classMessages'
import { createClassRecordWriter, NO_PAST, parseClassRecord, parsePastRecord } from '#classHost/runtime/classRecord'
import type { ClassDocument } from '#classHost/runtime/classRecord'
import { MATCH_HOSTING } from '#classHost/runtime/matchHosting'
import { parseMatchRecord, withMatch } from '#classHost/runtime/matchRecord'
import type { ServerNode } from '../node/serverNode.ts'
import { FakeNode } from './fakeNode.ts'

export const keyOf = (student: number): Hex => toHex(signerAt(student).publicKey)

/** Keeps a class's documents as text. `beforeWrite` can delay a write, or fail it. */
export class MemoryClassFile {
  readonly texts: Partial<Record<ClassDocument, string>>
  failure: string | undefined
  writes = 0
  beforeWrite = async (): Promise<unknown> => undefined
  write = createClassRecordWriter(
    async (name, text) => {
      await this.beforeWrite()
      this.writes++
      this.texts[name] = text
    },
    error => (this.failure = error?.message)
  )

  constructor(texts: Partial<Record<ClassDocument, string>> = {}) {
    this.texts = texts
  }

  #parsed<T>(name: ClassDocument, parse: (text: string) => Result<T>): T | null {
    const text = this.texts[name]
    if (text === undefined) return null
    const result = parse(text)
    if (!result.ok) throw new Error(`The document "${name}" is damaged: ${result.detail}`)
    return result.value
  }

  read = () => withMatch(this.#parsed('class', parseClassRecord), this.#parsed('match', parseMatchRecord))
  readPast = () => this.#parsed('results', parsePastRecord) ?? NO_PAST
}

export class HostedClass {
  private readonly overrides: Partial<ClassInit>
  node = new FakeNode() as unknown as ServerNode
  now = 1_000_000
  file = new MemoryClassFile()
  /** The latest code that the teacher was shown. */
  code = ''
  tokens = new Map<number, string | undefined>()
  host!: ClassHost
  #onPoll = (): void => undefined

  /** @param overrides replace parts of the host's `ClassInit` */
  constructor(overrides: Partial<ClassInit> = {}) {
    this.overrides = overrides
    this.restart()
  }

  /** Starts the host again after a kill, which loses every write that has not ended. */
  restart() {
    this.file = new MemoryClassFile({ ...this.file.texts })
    this.host = new ClassHost({
      node: () => this.node,
      controls: () => null,
      isProjectorKey: key => key === 'projector',
      isTeacher: secret => secret === 'secret',
      needsCode: true,
      address: () => '',
      now: () => this.now,
      every: (_, callback) => ((this.#onPoll = callback), () => undefined),
      draw: below => crypto.getRandomValues(new Uint32Array(1))[0]! % below,
      token: () => crypto.randomUUID(),
      file: this.file,
      matches: MATCH_HOSTING,
      next: async () => null,
      onError: error => {
        throw error
      },
      ...this.overrides
    })
  }

  poll = () => this.#onPoll()

  /** Returns the reply's body with its status. */
  call = async (call: ClassCall, cookieKey: Hex | null = null) => {
    const { body, status } = await this.host.handle(call, this.node, cookieKey)
    return { status, ...(body as Partial<ClassUpdate>) }
  }

  /** Takes the body of a POST request, as an object or as text. */
  post = async (body: object | string, cookieKey: Hex | null = null) => {
    const message = parseClassMessage(typeof body === 'string' ? body : JSON.stringify(body))
    if (message.ok) return this.call(message.value, cookieKey)
    const refusal = malformed(message.detail)
    return { status: refusal.status, ...(refusal.body as Partial<ClassUpdate>) }
  }

  teach = async (command?: object) => {
    const update = await this.post({ teacher: 'secret', do: command })
    this.code = update.invitation?.code ?? this.code
    return update
  }

  /** Greets with the key of this number and with the class's code, unless `greeting` has another. */
  greet = async (
    student: number,
    name?: string,
    { brief, cookieKey, ...greeting }: { brief?: boolean; cookieKey?: Hex } = {}
  ) => {
    const text = JSON.stringify({ at: ++this.now, name, code: this.code, ...greeting })
    const signature = toHex(signerAt(student).sign(classMessageHash(this.node.networkId, text)))
    const update = await this.post({ text, publicKey: keyOf(student), signature, brief }, cookieKey)
    this.tokens.set(student, update.token ?? this.tokens.get(student))
    return update
  }

  send = (student: number, command?: object, presence = {}) =>
    this.post({ token: this.tokens.get(student), do: command, ...presence })
}
