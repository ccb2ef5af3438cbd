/**
 * The state of a class: its students, the teacher's commands and the results of experiments.
 *
 * The class learns about the room only from node reports. It can affect nodes only through a
 * temporary `NetworkCommand`, and has no control over their votes, keys or balances.
 */
import type { ClassBoard, ClassQuestion, PortWish, Pupil, PupilReport, TeacherWish } from '../../bridge/classroom'
import type { Hex } from '../../bridge/hex'
import { lettersOfAddress } from '../../core/classLetters'
import { checkName } from '../../core/names'
import { fail, ok } from '../../core/result'
import type { Result } from '../../core/result'
import { FinalBook } from './finalBook'
import { lettersOf } from './letters'
import { Trial } from './trial'
import type { Sides } from './trial'

/**
 * The maximum number of members, enough for two classes and their teachers. A server can handle
 * more tabs than the projector view can list.
 */
export const MAX_PUPILS = 64
/**
 * How long a student can be silent before being shown as asleep, and then as gone. Visible pages
 * report every second, and hidden pages less often.
 */
const ASLEEP_MS = 6000
const GONE_MS = 120_000
/** The delay added to a slow node's messages. It is long enough to miss two turns. */
const SLOW_MS = 2500
/**
 * After a split or a pause, devices need this long to reconnect and vote, ms. Until then a stall is
 * not reported as a pause.
 */
const RECONNECT_MS = 12_000
/** The number of blocks in the projector view. The constants below limit the size of a question. */
const SHOWN_BLOCKS = 6
const MAX_QUESTION = 200
const MAX_OPTION = 60
const MAX_OPTIONS = 6
/** The maximum number of memes that a teacher can hide in one lesson. */
const MAX_HIDDEN = 256

/** The room as seen by the server's own node. */
export interface ClassSight extends PupilReport {
  networkId: Hex
  address: string
  family: string
  blockIntervalMs: number
  needed: number
  /** All registered agents, in order of registration. */
  agents: readonly { publicKey: Hex; name: string; votes: boolean; isConvicted: boolean }[]
  /** The server's own public key. Its node belongs to no student and is left out of experiments. */
  self: Hex
  /** The missing validators while the room is paused, otherwise null. */
  missing: readonly { publicKey: Hex; name: string }[] | null
  /** Height of the newest checkpoint among the recent blocks, or 0. */
  checkpointHeight: number
}

interface Member {
  chosen: string | null
  /** The name reported by the student's node, used until the node is registered on the chain. */
  called: string | null
  seenAt: number
  /** Whether the student takes part in the current experiment. */
  follows: boolean
  isRemoved: boolean
  /** The student's answer to the open question. */
  option: number | null
}

/**
 * The part of a class that survives a server restart. Experiments are not saved, because their
 * network commands expire on their own.
 */
export interface KeptClass {
  networkId: Hex
  members: [Hex, Pick<Member, 'chosen' | 'called' | 'isRemoved' | 'option'>][]
  question: AskedQuestion | null
  hidden: Hex[]
  order: { studioLocked: boolean; namesHidden: boolean }
  isOver: boolean
}

type AskedQuestion = Pick<ClassQuestion, 'id' | 'about' | 'text' | 'options'> & { isRevealed: boolean }

const isText = (value: unknown, most: number): value is string => typeof value === 'string' && value.trim().length > 0 && value.length <= most

export class ClassDesk {
  readonly #members = new Map<Hex, Member>()
  readonly #finals = new FinalBook()
  #trial: Trial | null = null
  #question: AskedQuestion | null = null
  readonly #hidden = new Set<Hex>()
  #order = { studioLocked: false, namesHidden: false }
  #isOver = false
  #woundTo: number | null = null
  /** The three counters start at the current time, so a restarted server never reuses a number. */
  #serial: number
  #wishes: number
  #questions: number
  /** The number of agents convicted before the current experiment began. */
  #convictedBefore = 0
  #reconnectedAt = 0

  /**
   * @param randomInt returns a random integer below its argument, for choosing students
   * @param saved the class of the same room before a server restart. Its members are shown as
   *   asleep until they report again.
   */
  constructor(
    public sight: ClassSight,
    readonly draw: (below: number) => number,
    now: number,
    kept: KeptClass | null = null
  ) {
    this.#serial = this.#wishes = this.#questions = now
    if (kept === null) return
    for (const [key, member] of kept.members) this.#members.set(key, { ...member, seenAt: now - ASLEEP_MS - 1, follows: true })
    for (const meme of kept.hidden) this.#hidden.add(meme)
    this.#question = kept.question
    this.#order = kept.order
    this.#isOver = kept.isOver
  }

  get kept(): KeptClass {
    return {
      networkId: this.sight.networkId,
      members: [...this.#members].map(([key, { called, chosen, isRemoved, option }]) => [key, { called, chosen, isRemoved, option }]),
      question: this.#question,
      hidden: [...this.#hidden],
      order: this.#order,
      isOver: this.#isOver
    }
  }

  // ----------------------------------------------------------------- Input from nodes and students

  /**
   * Records the latest snapshot from the server's node, and ends the experiment if its time is up.
   */
  look(sight: ClassSight, now: number): void {
    if (this.#trial?.isOver === false && sight.checkpointHeight > this.sight.checkpointHeight) this.#trial.hadCheckpoint = true
    this.sight = sight
    this.#finals.take(sight, now, true)
    if (this.#trial !== null && !this.#trial.isOver && now >= this.#trial.until) this.#end(now)
  }

  /**
   * Adds a student, or records that a known student is still present.
   * @param called the name reported by the student's node, not yet validated
   * @returns false if the class is full
   */
  enter(publicKey: Hex, now: number, called: unknown = null): boolean {
    const known = this.#members.get(publicKey)
    if (known !== undefined) known.seenAt = now
    else {
      for (const [key, { seenAt }] of this.#members) if (this.#members.size >= MAX_PUPILS && now - seenAt > GONE_MS) this.#members.delete(key)
      if (this.#members.size >= MAX_PUPILS) return false
      this.#members.set(publicKey, { chosen: null, called: nameOf(called), seenAt: now, follows: true, isRemoved: false, option: null })
    }
    this.#trial?.admit(publicKey)
    return true
  }

  report(publicKey: Hex, report: PupilReport, now: number): void {
    // At most one side of a partition can finalise blocks. If a page reports false final blocks,
    // the server's node overrides them later.
    this.#trial?.take(publicKey, report, now)
    this.#finals.take(report, now)
  }

  name(publicKey: Hex, name: string): Result<null> {
    const checked = checkName(name)
    if (!checked.ok) return checked
    this.#members.get(publicKey)!.chosen = checked.value
    return ok(null)
  }

  answer(publicKey: Hex, question: number, option: number): void {
    const open = this.#question
    // Answers are predictions, so they cannot change once the experiment has begun.
    if (
      open === null ||
      open.id !== question ||
      open.isRevealed ||
      this.#trial !== null ||
      !Number.isInteger(option) ||
      option < 0 ||
      option >= open.options.length
    )
      return
    this.#members.get(publicKey)!.option = option
  }

  /**
   * Lets a student opt out of an experiment or volunteer for it. Only a volunteer's node ever
   * equivocates.
   */
  follow(publicKey: Hex, follows: boolean): void {
    this.#members.get(publicKey)!.follows = follows
    if (follows && this.#trial?.name === 'lie' && !this.#trial.isOver) this.#trial.volunteer(publicKey)
    this.#wishes++
  }

  // ------------------------------------------------------------------------------ Teacher commands

  /**
   * Executes a teacher's command. `ClassHost` handles the commands that concern the server itself
   * (`rules`, `next` and `restart`).
   * @param command untrusted input, exactly as it was received
   */
  ask(wish: TeacherWish, now: number): Result<null> {
    switch (wish.kind) {
      case 'begin':
        return this.#begin(wish, now)
      case 'normal':
        if (this.#trial?.isOver === false) this.#end(now)
        return ok(null)
      case 'ask':
        return this.#askAll(wish)
      case 'reveal':
        if (this.#question !== null) this.#question.isRevealed = true
        return ok(null)
      case 'clear':
        this.#question = null
        if (this.#trial?.isOver === true) this.#trial = null
        return ok(null)
      case 'rename': {
        const member = this.#members.get(wish.who)
        return member === undefined ? fail('unknown-agent', 'no student in this class has that public key') : this.name(wish.who, wish.name)
      }
      case 'remove': {
        const member = this.#members.get(wish.who)
        if (member === undefined) return fail('unknown-agent', 'no student in this class has that public key')
        member.isRemoved = !wish.back
        this.#wishes++
        return ok(null)
      }
      case 'hide':
        if (wish.back) this.#hidden.delete(wish.meme)
        else if (this.#hidden.size < MAX_HIDDEN && /^[0-9a-f]{64}$/.test(wish.meme)) this.#hidden.add(wish.meme)
        return ok(null)
      case 'order':
        this.#order = { studioLocked: wish.studioLocked ?? this.#order.studioLocked, namesHidden: wish.namesHidden ?? this.#order.namesHidden }
        return ok(null)
      case 'wind':
        this.#woundTo = typeof wish.to === 'number' ? wish.to : null
        return ok(null)
      case 'end':
        this.#isOver = !wish.back
        return ok(null)
      default:
        return fail('unknown-wish', 'this class command is not supported')
    }
  }

  #askAll({ about, text, options }: Extract<TeacherWish, { kind: 'ask' }>): Result<null> {
    if (this.#trial?.isOver === false) return fail('busy', 'an experiment is still running, so end it first')
    const isFit = isText(text, MAX_QUESTION) && Array.isArray(options) && options.length > 1 && options.length <= MAX_OPTIONS
    if (!isFit || !options.every(option => isText(option, MAX_OPTION)))
      return fail('bad-question', `a question must have at most ${MAX_QUESTION} characters, and 2 to ${MAX_OPTIONS} answers of at most ${MAX_OPTION} characters each`)
    this.#question = { id: ++this.#questions, about, text: text.trim(), options: options.map(option => option.trim()), isRevealed: false }
    this.#trial = null
    for (const member of this.#members.values()) member.option = null
    return ok(null)
  }

  #begin({ name, who }: Extract<TeacherWish, { kind: 'begin' }>, now: number): Result<null> {
    if (!Object.hasOwn(PARTS, name)) return fail('unknown-wish', 'there is no experiment with that name')
    if (this.#trial?.isOver === false) return fail('busy', 'another experiment is still running, so end it first')
    const here = this.#here(now)
    const chosen = here.filter(key => Array.isArray(who) && who.includes(key))
    let [hit, sides]: [Hex[], Sides | null] = [chosen, null]
    if (name === 'split') {
      if (here.length < 2) return fail('too-few', 'this experiment needs at least two students to be present')
      const left = chosen.length > 0 && chosen.length < here.length ? chosen : this.#some(here, Math.floor(here.length / 2))
      sides = { left: new Set(left), right: new Set(here.filter(key => !left.includes(key))) }
      hit = []
    } else if (name === 'pause' || name === 'lie') hit = []
    else if (chosen.length === 0) {
      const voting = here.filter(key => this.#votes.has(key))
      const from = voting.length > 0 ? voting : here
      if (from.length === 0) return fail('too-few', 'this experiment needs at least one student to be present')
      hit = this.#some(from, name === 'third' ? Math.ceil(this.sight.agents.filter(({ votes }) => votes).length / 3) : 1)
    }
    this.#convictedBefore = this.#convicted
    this.#trial = new Trial(name, new Set(hit), sides, now, this.#finals)
    for (const member of this.#members.values()) member.follows = true
    this.#wishes++
    return ok(null)
  }

  #end(now: number): void {
    if (this.serverRests) this.#reconnectedAt = now + RECONNECT_MS
    this.#trial!.end(now)
    this.#wishes++
  }

  #some(keys: readonly Hex[], count: number): Hex[] {
    const left = [...keys]
    return Array.from({ length: Math.min(count, keys.length) }, () => left.splice(this.draw(left.length), 1)[0]!)
  }

  // --------------------------------------------------------------------------------- Derived state

  get #votes(): ReadonlySet<Hex> {
    return new Set(this.sight.agents.flatMap(({ publicKey, votes }) => (votes ? [publicKey] : [])))
  }

  get #convicted(): number {
    return this.sight.agents.filter(({ isConvicted }) => isConvicted).length
  }

  #here(now: number): Hex[] {
    return [...this.#members].flatMap(([key, { seenAt, isRemoved }]) => (now - seenAt <= ASLEEP_MS && !isRemoved ? [key] : []))
  }

  /**
   * Whether the server's own node must be suspended. During a partition or a pause it belongs to
   * neither side, and must not conclude that the other nodes have left.
   */
  get serverRests(): boolean {
    return this.#trial?.isOver === false && (this.#trial.name === 'split' || this.#trial.name === 'pause')
  }

  /**
   * Returns the faults that nodes should apply at their network ports, or null if there are none.
   */
  wish(now: number): PortWish | null {
    const trial = this.#trial?.isOver === false ? this.#trial : null
    const removed = [...this.#members].flatMap(([key, { isRemoved }]) => (isRemoved ? [key] : []))
    if (trial === null && removed.length === 0) return null
    const isFree = (key: Hex): boolean => this.#members.get(key)?.follows === false
    const hit = (...names: string[]): Hex[] => (trial !== null && names.includes(trial.name) ? [...trial.who].filter(key => !isFree(key)) : [])
    return {
      networkId: this.sight.networkId,
      serial: this.#wishes,
      forMs: trial === null ? ASLEEP_MS : Math.max(0, trial.until - now),
      groups: trial?.sides == null ? [] : [[...trial.sides.left], [...trial.sides.right]],
      out: [...removed, ...hit('out', 'third')],
      slow: hit('slow'),
      slowMs: SLOW_MS,
      liars: hit('lie'),
      pause: trial?.name === 'pause'
    }
  }

  /**
   * Lists all students, including removed ones, so that removing one student never changes
   * another's name.
   */
  #pupils(now: number): Pupil[] {
    const places = new Map(this.sight.agents.map(({ publicKey }, place) => [publicKey, place]))
    const names = new Map(this.sight.agents.map(({ publicKey, name }) => [publicKey, name]))
    const votes = this.#votes
    const trial = this.#trial?.isOver === false ? this.#trial : null
    // Students who are not registered yet get the indexes after the last registered agent.
    let next = places.size
    const members = [...this.#members].map(([publicKey, member]) => ({ publicKey, member, place: places.get(publicKey) ?? next++ }))
    const taken = new Set<string>()
    return members
      .sort((a, b) => a.place - b.place)
      .map(({ publicKey, member, place }): Pupil => {
        const silent = now - member.seenAt
        const name = unlike(member.chosen ?? names.get(publicKey) ?? member.called ?? 'Student', taken)
        const isHit = trial?.who.has(publicKey) === true && member.follows
        const part = trial === null ? null : isHit ? PARTS[trial.name] : trial.sideOf(publicKey)
        const state = silent > GONE_MS ? 'gone' : silent > ASLEEP_MS ? 'asleep' : 'here'
        return { publicKey, name, place, state, votes: votes.has(publicKey), answered: member.option !== null, part }
      })
  }

  #server(): ClassBoard['server'] {
    const place = this.sight.agents.findIndex(({ publicKey }) => publicKey === this.sight.self)
    return { publicKey: this.sight.self, place: Math.max(0, place), name: this.sight.agents[place]?.name ?? '' }
  }

  /** A server that takes no part in the experiment knows nothing about the room. */
  #paused(pupils: readonly Pupil[], now: number): { missing: string[] } | null {
    const { missing } = this.sight
    if (missing === null || this.serverRests || now < this.#reconnectedAt) return null
    return { missing: missing.map(({ publicKey, name }) => pupils.find(pupil => pupil.publicKey === publicKey)?.name ?? name) }
  }

  board(now: number): ClassBoard {
    const { address, blockIntervalMs, family, needed, networkId } = this.sight
    const votes = this.#votes
    const trial = this.#trial
    const options = [...this.#members.values()].flatMap(({ option }) => (option === null ? [] : [option]))
    const open = this.#question
    const everybody = this.#pupils(now)
    const isRemoved = ({ publicKey }: Pupil): boolean => this.#members.get(publicKey)!.isRemoved
    return {
      networkId,
      serial: this.#serial,
      at: now,
      letters: lettersOfAddress(address) ?? lettersOf(networkId),
      address,
      pupils: everybody.filter(pupil => !isRemoved(pupil)),
      removed: everybody.filter(isRemoved).map(({ publicKey, name }) => ({ publicKey, name })),
      server: this.#server(),
      voters: votes.size,
      needed,
      blockIntervalMs,
      family,
      blocks: this.#finals.newest(SHOWN_BLOCKS),
      paused: this.#paused(everybody, now),
      experiment: trial === null || trial.isOver ? null : trial.view(votes),
      outcome: trial?.outcome(votes, votes.size, needed, Math.max(0, this.#convicted - this.#convictedBefore)) ?? null,
      question:
        open === null
          ? null
          : {
              ...shown(open),
              answers: options.length,
              counts: open.isRevealed ? open.options.map((_, i) => options.filter(option => option === i).length) : null
            },
      hidden: [...this.#hidden],
      ...this.#order,
      isOver: this.#isOver,
      woundTo: this.#woundTo
    }
  }

  /** Returns `before` if nothing has changed, otherwise a new board with a higher serial number. */
  renewed(now: number, before: ClassBoard | null): ClassBoard {
    const board = this.board(now)
    if (before !== null && sameBoard(before, board)) return before
    return { ...board, serial: ++this.#serial }
  }
}

function nameOf(called: unknown): string | null {
  const checked = typeof called === 'string' ? checkName(called) : null
  return checked?.ok === true ? checked.value : null
}

const PARTS = { split: null, pause: null, out: 'out', third: 'out', slow: 'slow', lie: 'liar' } as const

const shown = ({ id, about, text, options }: AskedQuestion): Pick<ClassQuestion, 'id' | 'about' | 'text' | 'options'> => ({ id, about, text, options })

const sameBoard = (a: ClassBoard, b: ClassBoard): boolean => JSON.stringify({ ...a, serial: 0, at: 0 }) === JSON.stringify({ ...b, serial: 0, at: 0 })

/** Appends a number to a name that is already taken, so two Annas become "Anna" and "Anna 2". */
function unlike(name: string, taken: Set<string>): string {
  let found = name
  for (let number = 2; taken.has(found); number++) found = `${name} ${number}`
  taken.add(found)
  return found
}
