/**
 * The members of a class: who has a place, under which name, and who has been removed.
 *
 * Keys cost nothing and a whole class can share one IP address, so neither identifies a student.
 * When places run out, the roster therefore prefers keys that belong to a node in the room.
 *
 * A browser keeps its key for one address only, so a student who returns at another address or on
 * another device has a new key. A place can therefore pass from key to key. One key holds it at a
 * time, and no secret key ever moves.
 */
import type { ClassStudent, WebSocketBlock } from '#bridge/classroom/classroom'
import { DISTINCT_FACES, faceFinder } from '#bridge/social/faces'
import type { Hex } from '#bridge/hex'
import { AgentLookup } from '#bridge/views/agentLookup'
import { UniqueNames } from '#core/classroom/uniqueName'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { checkDisplayName, onChainName } from '#core/text/displayName'
import type { SavedClass } from './savedClass'

/**
 * The maximum number of people in a class: a lecture hall of 300, and room for those who rejoin as a
 * new node while their old entry is still listed.
 */
export const MAX_STUDENTS = 320
/**
 * The number of removed students that a class remembers. They take no place in the class. Beyond
 * this limit, one is forgotten and can join again, starting with those who have no node.
 */
export const MAX_REMOVED = 128
/** The most keys that can have held one place. A student needs one per address and browser. */
export const MAX_KEYS_PER_PLACE = 16
/**
 * How long a student's page can go without reporting before the student is shown as asleep. Visible
 * pages report every second or two, and hidden pages less often.
 */
export const ASLEEP_AFTER_MS = 6000
/** How long a student's page can go without reporting before the student is shown as gone. */
const GONE_AFTER_MS = 120_000
/**
 * How long a new student's node has to connect before the teacher sees the student as having no
 * node. A page joins the class while its node is still starting.
 */
export const NODE_START_MS = 15_000

export interface Member {
  chosen: string | null
  /** Whether the teacher set the name, which the student then cannot change. */
  isNameLocked?: boolean
  /** The full name with which the student joined. The chain may hold only its start. */
  called: string | null
  /** The part of `called` that the chain can hold. Deriving it is too slow to repeat for every board. */
  onChain?: string | null
  joinedAt: number
  seenAt: number
  /** Whether the key has ever been seen as a registered agent or as a peer of the host's node. */
  hasNode: boolean
  /** Why the student's node cannot connect, according to the page's last report. */
  blocked?: WebSocketBlock | undefined
  /** Whether the page's last report came from a phone on which it was hidden. */
  isAway?: boolean
  /** Whether the host runs this student's node. Simulated students are not saved. */
  isSimulated: boolean
  /** Whether the student takes part in the current experiment. */
  follows: boolean
  isRemoved: boolean
  /** The option that the student chose for the teacher's current question. */
  option: number | null
  /** The key that chose `option`, if the place has passed to another key since. */
  optionKey?: Hex
  /** Every key that has held this place, in order of first use. Unset if there was only one. */
  keys?: Hex[]
  /** Set if each of `keys` has proved that it followed the one before, so that none is a mere claim. */
  isSameDevice?: boolean
  /** The value of `chosen` when the newest key took the place, which `separate` restores. */
  chosenBefore?: string | null | undefined
}

type SavedRoster = Pick<SavedClass, 'members' | 'isClosed'>

export interface Newcomer {
  /** The name reported by the student's node, not yet validated. */
  called?: string
  isSimulated?: boolean
  /** The key of the absent student that this newcomer claims to be. */
  replaces?: Hex
  /** Whether the newcomer has proved to be that student, who then need not be absent. */
  isProven?: boolean
}

export type Refusal = 'class-closed' | 'class-full' | 'place-in-use' | 'place-removed'

/** The fields of a student's entry on the board that do not depend on the lesson. */
export type RosterEntry = Omit<ClassStudent, 'votes' | 'answered' | 'part'>

const UNKNOWN_STUDENT = fail('unknown-agent', 'no student in this class has that public key')

interface RoomAgent {
  publicKey: Hex
  name: string
  online?: boolean
}

export class Roster {
  readonly #members = new Map<Hex, Member>()
  #nodeKeys: Pick<ReadonlySet<Hex>, 'has'> = new Set()
  readonly #agents = new AgentLookup<RoomAgent>()
  #connectedKeys: ReadonlySet<Hex> = new Set()
  /** Whether the teacher has closed the class to new students. Members can always return. */
  isClosed: boolean

  /** @param saved the roster before a restart. Its members are asleep until they report again. */
  constructor(now: number, saved: SavedRoster | null = null) {
    this.isClosed = saved?.isClosed === true
    for (const [key, member] of saved?.members ?? [])
      this.#members.set(key, { ...newMember(now), ...member, seenAt: now - ASLEEP_AFTER_MS - 1 })
  }

  get saved(): SavedRoster {
    return {
      members: [...this.#members]
        .filter(([, { isSimulated }]) => !isSimulated)
        .map(([key, { called, chosen, isNameLocked, isRemoved, option, optionKey, keys, isSameDevice }]) => [
          key,
          { called, chosen, isNameLocked, isRemoved, option, optionKey, keys, isSameDevice }
        ]),
      isClosed: this.isClosed
    }
  }

  /** All members in order of joining, including removed ones. */
  get members(): ReadonlyMap<Hex, Member> {
    return this.#members
  }

  get removedKeys(): Hex[] {
    return this.#keysWhere(({ isRemoved }) => isRemoved)
  }

  /** Returns every key that has held the place of this member, in order of first use. */
  keysOf(publicKey: Hex): Hex[] {
    return this.#members.get(publicKey)?.keys ?? [publicKey]
  }

  /** Returns the key that now holds the place that `publicKey` holds or once held. */
  holderOf(publicKey: Hex): Hex | undefined {
    return this.#members.has(publicKey)
      ? publicKey
      : this.#keysWhere(({ keys }) => keys?.includes(publicKey) === true)[0]
  }

  /** Whether the student's page and node are in contact with the class, even if the page is hidden. */
  isPresent(publicKey: Hex, now: number): boolean {
    const member = this.#members.get(publicKey)
    return member !== undefined && !member.isRemoved && isInContact(member, now)
  }

  /** Returns the number of students who have joined since this time. */
  joinedSince(time: number): number {
    return this.#keysWhere(({ joinedAt }) => joinedAt >= time).length
  }

  isRemoved(publicKey: Hex): boolean {
    return this.#members.get(publicKey)?.isRemoved === true
  }

  /** Returns an index of the room's registered agents. Later calls of `recordNodes` count them as nodes. */
  index(agents: readonly RoomAgent[]): AgentLookup<RoomAgent> {
    this.#agents.update(agents)
    return this.#agents
  }

  /**
   * @param peers the keys of the peers of the host's node
   * @param connected the keys of the nodes that the host's node is in contact with now
   */
  recordNodes(peers: Iterable<Hex>, connected: Iterable<Hex> = []): void {
    const peerKeys = new Set(peers)
    this.#nodeKeys = { has: key => peerKeys.has(key) || this.#agents.positionOf(key) !== undefined }
    this.#connectedKeys = new Set(connected)
    for (const [key, member] of this.#members)
      member.hasNode ||= this.keysOf(key).some(each => this.#nodeKeys.has(each))
  }

  /** Records the block that a student's page reports, or that there is none. */
  recordBlock(publicKey: Hex, blocked: WebSocketBlock | undefined): void {
    const member = this.#members.get(publicKey)
    if (member !== undefined) member.blocked = blocked
  }

  /** Records whether a phone's page is hidden. The student is then listed as asleep, although the page reports. */
  recordAway(publicKey: Hex, isAway: boolean): void {
    const member = this.#members.get(publicKey)
    if (member !== undefined) member.isAway = isAway
  }

  /** Returns why `checkIn` would refuse this student, or null if it would not. */
  refusalOf(publicKey: Hex, now: number, newcomer: Newcomer = {}): Refusal | null {
    if (this.#members.has(publicKey) || this.#placeToResume(publicKey, newcomer, now) !== undefined) return null
    const holder = this.holderOf(publicKey)
    if (holder !== undefined) return this.isRemoved(holder) ? 'place-removed' : 'place-in-use'
    if (this.isClosed) return 'class-closed'
    return this.#isFull && this.#replaceableKey(this.#nodeKeys.has(publicKey), now) === undefined ? 'class-full' : null
  }

  /**
   * Adds a student, gives a returning one their place back, or records that a known student is
   * still present. A simulated student can join a closed class, because the teacher adds it.
   * @returns false if the student is refused
   */
  checkIn(publicKey: Hex, now: number, newcomer: Newcomer = {}): boolean {
    const { called, isSimulated = false } = newcomer
    const resumed = this.#placeToResume(publicKey, newcomer, now)
    if (resumed !== undefined && this.#members.has(publicKey)) this.merge(publicKey, resumed)
    else if (resumed !== undefined)
      this.#handOver(resumed, publicKey, [...this.keysOf(resumed), publicKey], newcomer.isProven)
    const known = this.#members.get(publicKey)
    if (known !== undefined) {
      known.seenAt = now
      return true
    }
    if (this.holderOf(publicKey) !== undefined) return false
    const hasNode = isSimulated || this.#nodeKeys.has(publicKey)
    if ((this.isClosed && !isSimulated) || !this.#makeRoom(hasNode, now)) return false
    this.#members.set(publicKey, { ...newMember(now), called: validNameOf(called), hasNode, isSimulated })
    return true
  }

  /** Gives the place of `into` to `publicKey`, for a student who is on the list twice. */
  merge(publicKey: Hex, into: Hex): Result<null> {
    const newer = this.#members.get(publicKey)
    const older = this.#members.get(into)
    if (newer === undefined || older === undefined) return UNKNOWN_STUDENT
    if (newer === older || [newer, older].some(({ isRemoved, isSimulated }) => isRemoved || isSimulated))
      return fail('cannot-merge', 'choose two different students who are neither removed nor simulated')
    const keys = [...this.keysOf(into), ...this.keysOf(publicKey)]
    if (keys.length > MAX_KEYS_PER_PLACE)
      return fail('cannot-merge', `one student can use at most ${MAX_KEYS_PER_PLACE} keys in a class`)
    this.#handOver(into, publicKey, keys)
    Object.assign(older, { seenAt: newer.seenAt, follows: newer.follows, hasNode: older.hasNode || newer.hasNode })
    if (newer.option !== null) Object.assign(older, { option: newer.option, optionKey: newer.optionKey })
    return ok(null)
  }

  /**
   * Takes the newest key out of a place, with the answers that it gave. That key gets an entry of
   * its own unless the class is full.
   */
  separate(publicKey: Hex, now: number): Result<null> {
    const member = this.#members.get(publicKey)
    if (member === undefined) return UNKNOWN_STUDENT
    if (member.keys === undefined || member.isRemoved)
      return fail('cannot-separate', 'only an entry that is marked as being on a new device can be separated')
    const kept = member.keys.slice(0, -1)
    const newest = member.keys.at(-1)!
    const absentSince = now - ASLEEP_AFTER_MS - 1
    const called = member.chosen ?? member.called
    const split = { ...newMember(now), called, seenAt: absentSince, hasNode: this.#nodeKeys.has(newest) }
    if ((member.optionKey ?? publicKey) === newest) [split.option, member.option] = [member.option, null]
    if (publicKey === newest) [split.seenAt, member.seenAt] = [member.seenAt, absentSince]
    if (member.isNameLocked !== true && member.chosenBefore !== undefined) member.chosen = member.chosenBefore
    member.chosenBefore = undefined
    this.#handOver(publicKey, publicKey === newest ? kept.at(-1)! : publicKey, kept)
    if (!this.#isFull) this.#members.set(newest, split)
    return ok(null)
  }

  /** Records a member's answer to the current question. */
  choose(publicKey: Hex, option: number): void {
    Object.assign(this.#members.get(publicKey)!, { option, optionKey: undefined })
  }

  /** Deletes a member's entry. Unlike a removed student, a forgotten one can join again. */
  forget(publicKey: Hex): void {
    this.#members.delete(publicKey)
  }

  /** Adds `ms` to every recorded time, which preserves their ages when the clock steps by as much. */
  shiftTimes(ms: number): void {
    for (const member of this.#members.values()) {
      member.joinedAt += ms
      member.seenAt += ms
    }
  }

  /** Forgets every student who is listed as having no node. */
  forgetWithoutNode(now: number): void {
    for (const key of this.#keysWhere(member => !member.isRemoved && lacksNode(member, now))) this.forget(key)
  }

  /** Frees the student's place and discards their answer. The student cannot join again. */
  remove(publicKey: Hex): Result<null> {
    const member = this.#members.get(publicKey)
    if (member === undefined) return UNKNOWN_STUDENT
    const others = this.removedKeys.filter(key => key !== publicKey)
    if (others.length >= MAX_REMOVED) this.forget(others.find(key => !this.#members.get(key)!.hasNode) ?? others[0]!)
    member.isRemoved = true
    member.option = null
    return ok(null)
  }

  bringBack(publicKey: Hex, now: number): Result<null> {
    const member = this.#members.get(publicKey)
    if (member === undefined) return UNKNOWN_STUDENT
    if (member.isRemoved && !this.#makeRoom(member.hasNode, now))
      return fail('class-full', `the class already has ${MAX_STUDENTS} members, so remove one first`)
    member.isRemoved = false
    return ok(null)
  }

  rename(publicKey: Hex, name: string, isFromTeacher = false): Result<null> {
    const member = this.#members.get(publicKey)
    if (member === undefined) return UNKNOWN_STUDENT
    if (member.isNameLocked === true && !isFromTeacher)
      return fail('name-locked', 'the teacher has set your name, so ask the teacher to change it')
    const checked = checkDisplayName(name)
    if (!checked.ok) return checked
    member.chosen = checked.value
    if (isFromTeacher) member.isNameLocked = true
    return ok(null)
  }

  /**
   * Lists all students, including removed ones. Duplicate names are numbered, so omitting a removed
   * student could change another student's displayed name.
   * @param agents the room's registered agents, in order of registration
   */
  list(agents: readonly RoomAgent[], now: number): RosterEntry[] {
    const places = this.index(agents)
    // Students who are not registered yet get the indexes after the last registered agent.
    let next = agents.length
    const names = new UniqueNames()
    const students = [...this.#members]
      .map(([publicKey, member]) => {
        const first = places.positionOf(this.keysOf(publicKey)[0]!)
        const registered = first === undefined ? undefined : agents[first]!.name
        return { publicKey, member, registered, place: first ?? places.positionOf(publicKey) ?? next++ }
      })
      .sort((a, b) => a.place - b.place)
    const unregistered = students
      .filter(({ place }) => place >= agents.length)
      .map(({ member }) => ({ name: onChainNameOf(member) ?? '' }))
    const faceOf = faceFinder([...agents.slice(0, DISTINCT_FACES), ...unregistered])
    return students.map(({ publicKey, member, place, registered }) => ({
      publicKey,
      name: names.claim(member.chosen ?? joinedNameOf(member, registered) ?? 'Student'),
      place,
      face: faceOf(place, (agents[place] ?? unregistered[place - agents.length]!).name),
      state: stateOf(member, now),
      ...(member.isSimulated && { isSimulated: true }),
      ...(lacksNode(member, now) && { lacksNode: true }),
      ...(this.#canBeClaimed(publicKey, now) && { canReturn: true }),
      ...(member.keys !== undefined && { otherKeys: member.keys.filter(key => key !== publicKey) }),
      ...(member.isSameDevice === true && { isSameDevice: true }),
      ...(member.blocked !== undefined && isReporting(member, now) && { blocked: member.blocked })
    }))
  }

  /**
   * Returns the holder of the place that passes to this key: a place that the key held before, or
   * else the one that it claims. A page that joined automatically has an entry already, and can
   * claim a place until that entry has been given a name.
   */
  #placeToResume(publicKey: Hex, { isProven = false, replaces }: Newcomer, now: number): Hex | undefined {
    const holder = this.holderOf(publicKey)
    if (holder !== undefined && holder !== publicKey) return this.#isVacant(holder, now) ? holder : undefined
    const own = this.#members.get(publicKey)
    if (own !== undefined && (own.chosen !== null || own.keys !== undefined)) return undefined
    if (replaces === undefined || replaces === publicKey) return undefined
    return (isProven ? this.#canPassOn(replaces) : this.#canBeClaimed(replaces, now)) ? replaces : undefined
  }

  /** A hidden page reports rarely, so a student counts as absent only if the node is silent too. */
  #isVacant(holder: Hex, now: number): boolean {
    const member = this.#members.get(holder)
    if (member === undefined || member.isRemoved || member.isSimulated) return false
    return !isReporting(member, now) && !this.#connectedKeys.has(holder)
  }

  #canBeClaimed(holder: Hex, now: number): boolean {
    return this.#isVacant(holder, now) && this.#canPassOn(holder)
  }

  #canPassOn(holder: Hex): boolean {
    const member = this.#members.get(holder)
    return member?.isRemoved === false && !member.isSimulated && this.keysOf(holder).length < MAX_KEYS_PER_PLACE
  }

  /** @param keys every key of the place from now on, which may contain duplicates */
  #handOver(from: Hex, to: Hex, keys: readonly Hex[], isProven = false): void {
    const member = this.#members.get(from)!
    const distinct = [...new Set(keys)]
    if (distinct.length > this.keysOf(from).length) {
      member.chosenBefore = member.chosen
      member.isSameDevice = isProven && (member.keys === undefined || member.isSameDevice === true)
    }
    member.isAway = false
    member.keys = distinct.length > 1 ? distinct : undefined
    if (member.option !== null) member.optionKey ??= from
    this.#members.delete(from)
    this.#members.set(to, member)
  }

  #keysWhere(matches: (member: Member) => boolean): Hex[] {
    const keys: Hex[] = []
    for (const [key, member] of this.#members) if (matches(member)) keys.push(key)
    return keys
  }

  get #isFull(): boolean {
    return this.#members.size - this.removedKeys.length >= MAX_STUDENTS
  }

  /** @returns false if the class is full and no member has to give way to this newcomer */
  #makeRoom(hasNode: boolean, now: number): boolean {
    if (!this.#isFull) return true
    const replaced = this.#replaceableKey(hasNode, now)
    return replaced !== undefined && this.#members.delete(replaced)
  }

  /**
   * Returns the member who gives way to a newcomer in a full class. A newcomer with a node replaces
   * a member without one, or else a member who has gone. A newcomer without a node only replaces a
   * member who has gone and has no node either.
   */
  #replaceableKey(hasNode: boolean, now: number): Hex | undefined {
    const first = (matches: (member: Member) => boolean): Hex | undefined =>
      this.#keysWhere(member => !member.isRemoved && matches(member))[0]
    const isGone = (member: Member): boolean => stateOf(member, now) === 'gone'
    return hasNode
      ? (first(member => !member.hasNode) ?? first(isGone))
      : first(member => !member.hasNode && isGone(member))
  }
}

const newMember = (now: number): Member => ({
  chosen: null,
  called: null,
  joinedAt: now,
  seenAt: now,
  hasNode: false,
  isSimulated: false,
  follows: true,
  isRemoved: false,
  option: null
})

const isReporting = ({ seenAt }: Member, now: number): boolean => now - seenAt <= ASLEEP_AFTER_MS

const isInContact = (member: Member, now: number): boolean => isReporting(member, now) && member.blocked === undefined

function stateOf(member: Member, now: number): ClassStudent['state'] {
  if (now - member.seenAt > GONE_AFTER_MS) return 'gone'
  return isInContact(member, now) && member.isAway !== true ? 'here' : 'asleep'
}

const lacksNode = ({ hasNode, joinedAt }: Member, now: number): boolean => !hasNode && now - joinedAt >= NODE_START_MS

function onChainNameOf(member: Member): string | null {
  if (member.onChain === undefined) member.onChain = onChainName(member.called ?? '')
  return member.onChain
}

/** The full name counts only while it agrees with the name that the student has registered. */
function joinedNameOf(member: Member, registered: string | undefined): string | null {
  const { called } = member
  if (registered === undefined || registered === called) return called
  return onChainNameOf(member) === registered ? called : validNameOf(registered)
}

function validNameOf(called: string | undefined): string | null {
  const checked = called === undefined ? null : checkDisplayName(called)
  return checked?.ok === true ? checked.value : null
}
