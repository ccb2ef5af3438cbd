/**
 * Serves the class of a room, independently of the transport. It is used by a server's `/api/class`
 * endpoint, and by the tab that founded a room without a server. See docs/CLASS.md for the user
 * guide.
 */
import type { Result as ApiResult, TransactionIntent } from '../../bridge/api'
import type {
  ClassBlock,
  ClassBoard,
  ClassCall,
  ClassFrame,
  ClassNews,
  ClassReply,
  PupilReport,
  PupilWords,
  SignedWords,
  TeacherWish
} from '../../bridge/classroom'
import type { Hex } from '../../bridge/hex'
import type { NodeSlices, Status } from '../../bridge/views'
import { fromHex, toHex } from '../../core/bytes'
import { classBytes } from '../../core/classWords'
import { verifyZip215 } from '../../core/crypto/ed25519'
import type { Signer } from '../../core/crypto/ed25519'
import { ClassDesk, MAX_PUPILS } from './classDesk'
import type { ClassSight, KeptClass } from './classDesk'
import type { ClassNote } from './classNote'
import { reportOf } from './report'

/**
 * The maximum length of a request in characters, enough for a block report or a question with its
 * answers.
 */
export const MAX_WORDS = 16 * 1024
/** The maximum number of blocks read from one report. A correct page sends fewer. */
const MAX_REPORTED = 64
/** How often the host polls its node while a class is open. */
const LOOK_MS = 500
/**
 * A class opens on the first request from a teacher or a projector view, and closes this long after
 * the last one. The timeout allows for a laptop that sleeps through a break.
 */
const OPEN_MS = 1_800_000
/**
 * A student's signed greeting includes the server's time and expires after this long, which limits
 * replay by another page.
 */
const FRESH_MS = 60_000
/** A network command includes its remaining duration, so it is signed again at this interval. */
const SIGN_EVERY_MS = 1000
/** How far back a class can be rewound, and the minimum time between recorded frames. */
const PAST_MS = 600_000
const FRAME_MS = 1000
/** The time of the teacher's last request is saved at this resolution, to avoid constant writes. */
const NOTED_MS = 60_000

/** The host's own node, which observes the room and belongs to no student. */
export interface HostNode {
  readonly networkId: string
  status(): Status
  slices(): Pick<NodeSlices, 'agents' | 'chain'>
}

/** The operations that a class can perform on the host's node. */
export interface ClassHands {
  signer: Signer
  /** Suspends the node so that it neither sends nor receives messages, or resumes it. */
  rest(on: boolean): void
  submit(intent: TransactionIntent): Promise<ApiResult<{ id: string }>>
}

export interface ClassInit {
  node: () => HostNode | null
  hands: () => ClassHands | null
  /** Returns whether `secret` matches the secret in the teacher's link. */
  isTeacher: (secret: unknown) => boolean
  /**
   * Returns the page's address as a user would type it, or an empty string if students need no
   * address.
   */
  address: () => string
  now: () => number
  /**
   * Calls `callback` at a fixed interval.
   * @returns a function that stops the timer
   */
  every: (ms: number, look: () => void) => () => void
  /** Returns a random integer below the given bound. */
  draw: (below: number) => number
  /** Returns an unguessable session token. */
  token: () => string
  /** Persistent storage for the class. */
  file: { read(): ClassNote | null; write(note: ClassNote): void }
  /** Replaces this room with a new one. */
  next: () => Promise<void>
}

export class ClassHost {
  #desk: ClassDesk | null = null
  #board: ClassBoard | null = null
  #wish: { words: SignedWords; at: number } | null = null
  #past: ClassFrame[] = []
  readonly #tokens = new Map<string, Hex>()
  /** The time of the last request from a teacher or a projector view. */
  #taughtAt = -Infinity
  #stopLooking: (() => void) | null = null
  #resting = false
  #isResumed = false

  constructor(readonly init: ClassInit) {}

  get isOpen(): boolean {
    return this.#desk !== null
  }

  /** Whether an experiment has suspended the host's node. */
  get isResting(): boolean {
    return this.#resting
  }

  /** Discards the current class, so that the next one starts empty. */
  forget(): void {
    this.#rest(false)
    this.#desk = this.#board = this.#wish = null
    this.#tokens.clear()
    this.#past = []
  }

  end(): void {
    this.#stopLooking?.()
    this.#stopLooking = null
  }

  async answer(call: ClassCall, node: HostNode): Promise<ClassReply> {
    this.#resume(node)
    if (call.ask === 'past') return reply(this.#past.filter(({ at }) => at > call.after))
    if (call.ask === 'board') {
      if (call.wall) this.#teach(node)
      return reply(this.#news(call.since))
    }
    if (call.text.length > MAX_WORDS) return TOO_LONG
    const said = parse(call.text)
    if (said === null) return refusal(400, 'malformed', 'The request body must be a JSON object.')
    if ('teacher' in said) return this.#direct(node, said as { teacher: unknown; since?: number; do?: TeacherWish })
    const desk = this.#desk
    if (desk === null) return refusal(409, 'no-class', 'No class is open in this room at the moment.')
    return 'text' in said ? this.#greet(desk, said as unknown as SignedWords) : this.#hear(desk, said as unknown as PupilWords)
  }

  /** Records a request from a teacher or a projector view, and opens the class if necessary. */
  #teach(node: HostNode): ClassDesk {
    this.#taughtAt = this.init.now()
    return this.#desk?.sight.networkId === node.networkId ? this.#desk : this.#open(node, null)
  }

  #open(node: HostNode, kept: KeptClass | null): ClassDesk {
    this.#stopLooking ??= this.init.every(LOOK_MS, () => this.#beat())
    this.#desk = new ClassDesk(sightOf(node, this.init.address()), this.init.draw, this.init.now(), kept)
    this.#renew()
    return this.#desk
  }

  /**
   * On the first request after a restart, restores the saved class if it belongs to this room and
   * has not timed out.
   */
  #resume(node: HostNode): void {
    if (this.#isResumed) return
    this.#isResumed = true
    const note = this.init.file.read()
    if (note?.class.networkId !== node.networkId || this.init.now() - note.taughtAt > OPEN_MS) return
    this.#taughtAt = note.taughtAt
    this.#open(node, note.class)
  }

  // ------------------------------------------------------------------------------ Request handlers

  #greet(desk: ClassDesk, { publicKey, signature, text }: SignedWords): ClassReply {
    const { networkId } = desk.sight
    const [key, signed] = [hexOf(publicKey, 32), hexOf(signature, 64)]
    const told = typeof text === 'string' ? parse(text) : null
    const isFresh = typeof told?.['at'] === 'number' && Math.abs(told['at'] - this.init.now()) < FRESH_MS
    if (key === null || signed === null || !isFresh || !verifyZip215({ publicKey: key, message: classBytes(networkId, text), signature: signed }))
      return refusal(403, 'bad-signature', 'The greeting has expired or is not validly signed for this room. Reload the page.')
    if (!desk.enter(publicKey, this.init.now(), told['name'])) return refusal(429, 'class-full', `The class is full. It can have at most ${MAX_PUPILS} members.`)
    const token = this.init.token()
    for (const old of this.#tokens.keys()) if (this.#tokens.size >= 4 * MAX_PUPILS) this.#tokens.delete(old)
    this.#tokens.set(token, publicKey)
    this.#renew()
    return reply({ ...this.#news(0), token })
  }

  #hear(desk: ClassDesk, words: PupilWords): ClassReply {
    const publicKey = this.#tokens.get(words.token)
    if (publicKey === undefined || !desk.enter(publicKey, this.init.now()))
      return refusal(403, 'unknown-pupil', 'The class does not recognise this page. The page will join again automatically.')
    const report = readReport(words.report)
    if (report !== null) desk.report(publicKey, report, this.init.now())
    if (typeof words.follows === 'boolean') desk.follow(publicKey, words.follows)
    if (isObject(words.answer)) desk.answer(publicKey, words.answer.question, words.answer.option)
    const named = typeof words.name === 'string' ? desk.name(publicKey, words.name) : null
    if (named?.ok === false) return refusal(400, named.code, `Choose another name: ${named.detail}.`)
    // A student's action updates the board immediately. A block report waits for the next poll.
    if (words.answer !== undefined || words.name !== undefined || words.follows !== undefined) this.#renew()
    return reply(this.#news(words.since))
  }

  async #direct(node: HostNode, { teacher, since = 0, do: wish }: { teacher: unknown; since?: number; do?: TeacherWish }): Promise<ClassReply> {
    if (!this.init.isTeacher(teacher)) return refusal(403, 'not-teacher', 'This is not the teacher’s link. Use the link that the server printed.')
    const desk = this.#teach(node)
    if (wish !== undefined && !isObject(wish)) return refusal(400, 'malformed', 'The teacher’s command must be a JSON object.')
    if (wish !== undefined) {
      const why = await this.#fulfil(desk, wish)
      if (why !== null) return { status: 409, body: why }
      this.#renew()
    }
    return reply(this.#news(since))
  }

  /** @returns the reason for the failure, or null on success */
  async #fulfil(desk: ClassDesk, wish: TeacherWish): Promise<{ code: string; message: string } | null> {
    if (wish.kind === 'next') {
      this.forget()
      await this.init.next()
      return null
    }
    if (wish.kind === 'restart') {
      // The teacher's screen may be out of date, and a forced restart of a working room can fork
      // it.
      if (this.#resting || this.init.node()!.status().paused === null) return { code: 'not-paused', message: 'The room is not paused, so it needs no restart.' }
      const done = await this.init.hands()!.submit({ kind: 'reanchor' })
      return done.ok ? null : { code: done.code, message: done.message }
    }
    if (wish.kind === 'rules') {
      const { family, mode, room } = this.init.node()!.status()
      const { blockIntervalMs = room.blockIntervalMs } = wish
      const isSame = wish.family === undefined || wish.family === family
      const parameters = isSame ? (room.families.find(({ name }) => name === family)?.parameters ?? {}) : {}
      const intent: TransactionIntent = { kind: 'configure', family: wish.family ?? family, ...(isSame ? { mode } : {}), blockIntervalMs, parameters }
      const done = await this.init.hands()!.submit(intent)
      return done.ok ? null : { code: done.code, message: done.message }
    }
    const done = desk.ask(wish, this.init.now())
    return done.ok ? null : { code: done.code, message: `${done.detail[0]!.toUpperCase()}${done.detail.slice(1)}.` }
  }

  #news(since: number): ClassNews {
    const board = this.#board
    return { now: this.init.now(), board: board !== null && board.serial === since ? null : board, wish: this.#signedWish() }
  }

  // ------------------------------------------------------------------ Polling and network commands

  #beat(): void {
    const node = this.init.node()
    const desk = this.#desk
    const now = this.init.now()
    if (node === null || desk === null) return
    if (now - this.#taughtAt > OPEN_MS) {
      this.forget()
      return this.end()
    }
    desk.look(this.#resting ? desk.sight : sightOf(node, this.init.address()), now)
    this.#renew()
  }

  #renew(): void {
    const desk = this.#desk
    if (desk === null) return
    const now = this.init.now()
    this.#rest(desk.serverRests)
    this.#board = desk.renewed(now, this.#board)
    this.init.file.write({ taughtAt: NOTED_MS * Math.floor(this.#taughtAt / NOTED_MS), class: desk.kept })
    const last = this.#past.at(-1)
    if (last?.board === this.#board || (last !== undefined && now - last.at < FRAME_MS) || this.#board.woundTo !== null) return
    this.#past.push({ at: now, board: this.#board })
    while (now - this.#past[0]!.at > PAST_MS) this.#past.shift()
  }

  #rest(on: boolean): void {
    if (this.#resting === on) return
    this.#resting = on
    this.init.hands()?.rest(on)
  }

  #signedWish(): SignedWords | null {
    const now = this.init.now()
    const wish = this.#desk?.wish(now) ?? null
    const hands = this.init.hands()
    if (wish === null || hands === null) return (this.#wish = null)
    if (this.#wish === null || now - this.#wish.at >= SIGN_EVERY_MS || !this.#wish.words.text.includes(`"serial":${wish.serial},`)) {
      const text = JSON.stringify(wish)
      const { publicKey } = hands.signer
      this.#wish = { at: now, words: { text, publicKey: toHex(publicKey), signature: toHex(hands.signer.sign(classBytes(wish.networkId, text))) } }
    }
    return this.#wish.words
  }
}

const reply = (body: unknown): ClassReply => ({ status: 200, body })
const refusal = (status: number, code: string, message: string): ClassReply => ({ status, body: { code, message } })

/** Exported for transports that reject an oversized body before they have read all of it. */
export const TOO_LONG = refusal(413, 'body-too-large', `The request is too large. A class message can have at most ${MAX_WORDS} characters.`)

function sightOf(node: HostNode, address: string): ClassSight {
  const { family, finalHeight, networkId, paused, publicKey, quorum, room } = node.status()
  const { agents, chain } = node.slices()
  return {
    networkId,
    address,
    family,
    blockIntervalMs: room.blockIntervalMs,
    needed: quorum.needed,
    agents: agents.map(({ name, publicKey, status, validator }) => ({ publicKey, name, votes: validator, isConvicted: status === 'penalised' })),
    self: publicKey,
    missing: paused?.missing ?? null,
    checkpointHeight: Math.max(0, ...chain.blocks.map(block => block.checkpointHeight ?? 0)),
    ...reportOf({ finalHeight }, chain)
  }
}

const hexOf = (text: unknown, bytes: number): Uint8Array | null => {
  const read = typeof text === 'string' ? fromHex(text) : null
  return read?.length === bytes ? read : null
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null && !Array.isArray(value)

function parse(text: string): Record<string, unknown> | null {
  try {
    const value: unknown = JSON.parse(text)
    return isObject(value) ? (value as Record<string, unknown>) : null
  } catch {
    return null
  }
}

function readReport(report: unknown): PupilReport | null {
  const { blocks, finalHeight } = (report ?? {}) as { blocks?: unknown; finalHeight?: unknown }
  return Number.isSafeInteger(finalHeight) && Array.isArray(blocks)
    ? { finalHeight: finalHeight as number, blocks: blocks.slice(-MAX_REPORTED).filter(isBlock) }
    : null
}

function isBlock(block: unknown): block is ClassBlock {
  const { final, hash, height, maker } = (block ?? {}) as Record<string, unknown>
  return Number.isSafeInteger(height) && hexOf(hash, 32) !== null && hexOf(maker, 32) !== null && typeof final === 'boolean'
}
