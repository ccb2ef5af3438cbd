/**
 * The members of a class's group: who has a place, under which name, who is in this lesson, and who has been removed.
 *
 * Keys cost nothing and a whole class can share one IP address, so neither identifies a student.
 * When places run out, the roster therefore prefers keys that belong to a node in the room.
 *
 * A browser keeps its key for one address only, so a student who returns at another address or on
 * another device has a new key. A place can therefore pass from key to key. One key holds it at a
 * time, and no secret key ever moves.
 *
 * The list has only the names on the chain. A typed name leaves the roster through `typedNameOf` alone.
 */
import { defaultName } from '#agent/names'
import type { ClassStudent, WebSocketBlock } from '#shared/classroom/classroom'
import type { GroupStudent } from '#shared/classroom/group'
import { DISTINCT_FACES, faceFinder } from '#shared/social/faces'
import type { Hex } from '#shared/hex'
import { AgentLookup } from '#shared/views/agentLookup'
import { UniqueNames } from './uniqueName.ts'
import { fromHex } from '#core/encoding/bytes'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { checkDisplayName } from '#core/text/displayName'
import { FormerKeys } from './formerKeys.ts'
import type { MergedEntry, SavedClass } from './savedClass.ts'
import { isNamesakeOf, uniqueTypedName } from './typedName.ts'
import type { TypedName } from './typedName.ts'

/**
 * A lesson admits new students until it has this many: a lecture hall of 300, and room for those who rejoin as a
 * new node while their old entry is still listed.
 */
export const MAX_STUDENTS = 320
/**
 * The most students in a group, including the absent and the removed ones. Beyond it, one of those who has no results
 * is forgotten.
 */
export const MAX_GROUP = 1000
/** The most keys that can hold one place in one lesson. A student needs one per address and browser. */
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
  /** Null if the student has typed none. */
  name: TypedName | null
  /** Whether the teacher set the name, which the student then cannot change. */
  isNameLocked?: boolean
  /** The name under which the student's node is expected to register. */
  expectedName: string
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
  /** Whether the student has yet to join this lesson. */
  isAbsent: boolean
  /** Whether the student has ever answered a question or entered a match, so that the results need this entry. */
  hasAnswered: boolean
  /** Every key that has held this place in this lesson, in order of first use. Unset if there was only one. */
  keys?: Hex[]
  /** The entries that have been merged into this place in this lesson, oldest first. */
  merged?: MergedEntry[] | undefined
  /** Set if each of `keys` has proved that it followed the one before, so that none is a mere claim. */
  isSameDevice?: boolean
  /** The name when the newest key took the place, which `separate` restores. */
  nameBefore?: TypedName | null | undefined
}

type SavedRoster = Pick<SavedClass, 'members' | 'formerKeys' | 'isClosed'>

export interface Newcomer {
  /** The name that the student has typed, not yet validated. For a simulated student, it is the node's name. */
  called?: string | undefined
  isSimulated?: boolean
  /** The key of the student that this newcomer has proved to be. */
  continues?: Hex | undefined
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
  /** The holder of each key that has held a place in this lesson, if the place has had several. */
  readonly #holders = new Map<Hex, Hex>()
  readonly #formerKeys: FormerKeys
  #nodeKeys: Pick<ReadonlySet<Hex>, 'has'> = new Set()
  readonly #agents = new AgentLookup<RoomAgent>()
  #connectedKeys: ReadonlySet<Hex> = new Set()
  /** Whether the teacher has closed the class to new students. Members can always return. */
  isClosed: boolean
  /** Changes whenever a typed name does, or the list of members, their keys or their absence. */
  namesSerial = 0

  /** @param saved the roster before a restart. Its members are asleep until they report again. */
  constructor(now: number, saved: SavedRoster | null = null) {
    this.isClosed = saved?.isClosed === true
    this.#formerKeys = new FormerKeys(saved?.formerKeys)
    for (const [key, place] of saved?.members ?? []) {
      const { hasAnswered = false, isAbsent = false, isNameLocked, isRemoved, isSameDevice, keys, merged } = place
      const stored = { hasAnswered, isAbsent, isNameLocked, isRemoved, isSameDevice, keys, merged }
      this.#members.set(key, { ...newMember(keys?.[0] ?? key, now), ...stored, seenAt: now - ASLEEP_AFTER_MS - 1 })
      for (const each of keys ?? []) this.#holders.set(each, key)
      this.#setName(key, place.name)
    }
  }

  get saved(): SavedRoster {
    // The order of the list must outlast the room, for the results.
    const placeOf = (key: Hex): number => this.#agents.positionOf(this.keysOf(key)[0]!) ?? Number.MAX_SAFE_INTEGER
    return {
      members: [...this.#members]
        .filter(([, { isSimulated }]) => !isSimulated)
        .sort(([a], [b]) => placeOf(a) - placeOf(b))
        .map(([key, { name, isNameLocked, isRemoved, isAbsent, hasAnswered, keys, merged, isSameDevice }]) => [
          key,
          { name: name?.text ?? null, isNameLocked, isRemoved, isAbsent, hasAnswered, keys, merged, isSameDevice }
        ]),
      formerKeys: this.#formerKeys.saved,
      isClosed: this.isClosed
    }
  }

  /** All members in order of joining, including absent and removed ones. */
  get members(): ReadonlyMap<Hex, Member> {
    return this.#members
  }

  /** The members who have joined this lesson and have not been removed. */
  get attending(): Hex[] {
    return this.#keysWhere(isAttending)
  }

  isAttending(publicKey: Hex): boolean {
    const member = this.#members.get(publicKey)
    return member !== undefined && isAttending(member)
  }

  /** The group, apart from removed and simulated students, under their typed names. It is for the teacher alone. */
  get group(): GroupStudent[] {
    return this.#keysWhere(({ isRemoved, isSimulated }) => !isRemoved && !isSimulated).map(publicKey => ({
      publicKey,
      name: this.typedNameOf(publicKey) ?? this.publicNameOf(publicKey),
      isAbsent: this.#members.get(publicKey)!.isAbsent,
      formerKeys: this.#formerKeys.of(this.keysOf(publicKey)).length
    }))
  }

  /** The keys of the removed students whose nodes can be in the room now. */
  get cutOffKeys(): Hex[] {
    const holders = this.#keysWhere(({ hasNode, isAbsent, isRemoved }) => isRemoved && hasNode && !isAbsent)
    return holders.flatMap(key => this.keysOf(key))
  }

  get removedKeys(): Hex[] {
    return this.#keysWhere(({ isRemoved }) => isRemoved)
  }

  /** Returns every key that has held the place of this member in this lesson, in order of first use. */
  keysOf(publicKey: Hex): Hex[] {
    return this.#members.get(publicKey)?.keys ?? [publicKey]
  }

  /** Returns the same as `keysOf`, and the member's keys from earlier lessons. */
  allKeysOf(publicKey: Hex): Hex[] {
    const keys = this.keysOf(publicKey)
    return [...this.#formerKeys.of(keys), ...keys]
  }

  /** Returns the key that now holds the place that `publicKey` holds or once held. */
  holderOf(publicKey: Hex): Hex | undefined {
    const key = this.#formerKeys.placeOf(publicKey) ?? publicKey
    return this.#members.has(key) ? key : this.#holders.get(key)
  }

  /** Returns the typed name of the student who holds or once held this key. */
  typedNameOf(publicKey: Hex): string | undefined {
    return this.#members.get(this.holderOf(publicKey) ?? publicKey)?.name?.text
  }

  /** Returns the name that this key has on the chain, or will have if it is a student's page that registers it. */
  publicNameOf(publicKey: Hex): string {
    return this.#agents.get(publicKey)?.name ?? generatedNameOf(publicKey)
  }

  /** Returns the members whom someone who types this name may mean. A removed student's name is free for others. */
  namesakesOf(typed: string): Hex[] {
    const isNamesake = isNamesakeOf(typed)
    return this.#keysWhere(({ isRemoved, name }) => !isRemoved && isNamesake(name))
  }

  /** Whether the student's page and node are in contact with the class, even if the page is hidden. */
  isPresent(publicKey: Hex, now: number): boolean {
    const member = this.#members.get(publicKey)
    return member !== undefined && !member.isRemoved && isInContact(member, now)
  }

  /** Returns the number of students who have joined since this time. */
  joinedSince(time: number): number {
    return this.#keysWhere(({ isAbsent, joinedAt }) => !isAbsent && joinedAt >= time).length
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

  /** Keeps a full class from giving away the place of the student who holds or once held this key. */
  keepForResults(publicKey: Hex): void {
    const member = this.#members.get(this.holderOf(publicKey) ?? publicKey)
    if (member !== undefined) member.hasAnswered = true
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
    if (this.hasPlace(publicKey, now, newcomer)) return null
    const holder = this.holderOf(publicKey)
    if (holder !== undefined) return this.isRemoved(holder) ? 'place-removed' : 'place-in-use'
    if (this.isClosed) return 'class-closed'
    return this.#makingRoom(this.#nodeKeys.has(publicKey), now) === null ? 'class-full' : null
  }

  /** Whether this key holds a place, or one would pass to it. */
  hasPlace(publicKey: Hex, now: number, newcomer: Newcomer = {}): boolean {
    return this.#members.has(publicKey) || this.#placeToResume(publicKey, newcomer, now) !== undefined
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
    else if (resumed !== undefined) this.#handOver(resumed, publicKey, [...this.keysOf(resumed), publicKey], true)
    const known = this.#members.get(publicKey)
    if (known !== undefined) {
      known.seenAt = now
      if (known.isAbsent) this.#arrive(known, now)
      return true
    }
    if (this.holderOf(publicKey) !== undefined) return false
    const hasNode = isSimulated || this.#nodeKeys.has(publicKey)
    if ((this.isClosed && !isSimulated) || !this.#makeRoom(hasNode, now)) return false
    const member = { ...newMember(publicKey, now), hasNode, isSimulated }
    this.#members.set(publicKey, member)
    this.namesSerial++
    if (isSimulated) member.expectedName = called ?? member.expectedName
    else if (called !== undefined) this.rename(publicKey, called)
    return true
  }

  #arrive(member: Member, now: number): void {
    Object.assign(member, { isAbsent: false, joinedAt: now })
    this.namesSerial++
  }

  /**
   * Gives the place of `into` to `publicKey`, for a student who has a new key.
   * @param mayBeUnlisted whether the class may have refused that key so far
   */
  merge(publicKey: Hex, into: Hex, mayBeUnlisted = false): Result<null> {
    const newer = this.#members.get(publicKey)
    const older = this.#members.get(into)
    const isUnlisted = mayBeUnlisted && this.holderOf(publicKey) === undefined
    if ((newer === undefined && !isUnlisted) || older === undefined) return UNKNOWN_STUDENT
    if (newer === older || [newer, older].some(member => member?.isRemoved === true || member?.isSimulated === true))
      return fail('cannot-merge', 'choose two different students who are neither removed nor simulated')
    const keys = [...this.keysOf(into), ...this.keysOf(publicKey)]
    if (keys.length > MAX_KEYS_PER_PLACE)
      return fail('cannot-merge', `one student can use at most ${MAX_KEYS_PER_PLACE} keys in a lesson`)
    const entry = {
      keys: this.keysOf(publicKey),
      into,
      name: newer?.name?.text ?? null,
      isNameLocked: newer?.isNameLocked
    }
    older.merged = [...(older.merged ?? []), entry]
    this.#handOver(into, publicKey, keys)
    if (newer === undefined) return ok(null)
    Object.assign(older, { seenAt: newer.seenAt, follows: newer.follows })
    older.hasNode ||= newer.hasNode
    older.hasAnswered ||= newer.hasAnswered
    older.isAbsent &&= newer.isAbsent
    return ok(null)
  }

  /**
   * Undoes a place's latest change of this lesson. The entry that was merged into it, or else its newest key, becomes an
   * entry of its own, with the answers that it gave.
   */
  separate(publicKey: Hex, now: number): Result<null> {
    const member = this.#members.get(publicKey)
    if (member === undefined) return UNKNOWN_STUDENT
    if (member.keys === undefined || member.isRemoved)
      return fail('cannot-separate', 'only an entry that is marked as being on a new device can be separated')
    const newest = member.keys.at(-1)!
    const entry = member.merged?.at(-1)?.keys.includes(newest) === true ? member.merged.pop() : undefined
    const leaving = entry?.keys ?? [newest]
    const kept = member.keys.filter(key => !leaving.includes(key))
    const isHolderLeaving = leaving.includes(publicKey)
    const leaver = isHolderLeaving ? publicKey : newest
    const { hasAnswered, isAbsent, name, nameBefore = name } = member
    const absentSince = now - ASLEEP_AFTER_MS - 1
    const split = { ...newMember(leaving[0]!, now), hasAnswered, isAbsent, seenAt: absentSince }
    Object.assign(split, { hasNode: this.#nodeKeys.has(leaver), isNameLocked: entry?.isNameLocked })
    if (isHolderLeaving) [split.seenAt, member.seenAt] = [member.seenAt, absentSince]
    Object.assign(member, { name: nameBefore, nameBefore: undefined })
    this.#handOver(publicKey, isHolderLeaving ? (entry?.into ?? kept.at(-1)!) : publicKey, kept)
    this.#members.set(leaver, { ...split, keys: leaving.length > 1 ? leaving : undefined })
    for (const key of leaving) this.#holders.set(key, leaver)
    // A name that was typed since the change is the leaver's.
    this.#setName(leaver, (name === nameBefore ? entry?.name : null) ?? name?.text ?? null)
    return ok(null)
  }

  /** Deletes a member's entry. Unlike a removed student, a forgotten one can join again. */
  forget(publicKey: Hex): void {
    this.forgetFormerKeys(publicKey)
    for (const key of this.keysOf(publicKey)) this.#holders.delete(key)
    this.#members.delete(publicKey)
  }

  /** Takes the right to this member's place from the keys that held it only in earlier lessons. */
  forgetFormerKeys(publicKey: Hex): void {
    for (const key of this.#formerKeys.of(this.keysOf(publicKey))) this.#formerKeys.delete(key)
    this.namesSerial++
  }

  /** Adds `ms` to every recorded time, which preserves their ages when the clock steps by as much. */
  shiftTimes(ms: number): void {
    for (const member of this.#members.values()) {
      member.joinedAt += ms
      member.seenAt += ms
    }
  }

  /** Removes every student of this lesson who is listed as having no node. */
  removeWithoutNode(now: number): void {
    for (const key of this.#keysWhere(member => isAttending(member) && lacksNode(member, now))) this.remove(key)
  }

  /** Frees the student's place and name. Their answers stay, but do not count. */
  remove(publicKey: Hex): Result<null> {
    const member = this.#members.get(publicKey)
    if (member === undefined) return UNKNOWN_STUDENT
    member.isRemoved = true
    this.namesSerial++
    return ok(null)
  }

  bringBack(publicKey: Hex): Result<null> {
    const member = this.#members.get(publicKey)
    if (member === undefined) return UNKNOWN_STUDENT
    member.isRemoved = false
    // Someone else may have typed the name meanwhile.
    this.#setName(publicKey, member.name?.text ?? null)
    return ok(null)
  }

  rename(publicKey: Hex, name: string, isFromTeacher = false): Result<null> {
    const member = this.#members.get(publicKey)
    if (member === undefined) return UNKNOWN_STUDENT
    if (member.isNameLocked === true && !isFromTeacher)
      return fail('name-locked', 'the teacher has set your name, so ask the teacher to change it')
    const checked = checkDisplayName(name)
    if (!checked.ok) return checked
    this.#setName(publicKey, checked.value)
    if (isFromTeacher) Object.assign(member, { isNameLocked: true, nameBefore: undefined })
    return ok(null)
  }

  /** An invalid name counts as none. */
  #setName(publicKey: Hex, wanted: string | null): void {
    const member = this.#members.get(publicKey)!
    const checked = checkDisplayName(wanted ?? '')
    member.name = null
    this.namesSerial++
    if (!checked.ok) return
    const namesakes = member.isRemoved ? [] : this.namesakesOf(checked.value).map(key => this.#members.get(key)!.name!)
    member.name = uniqueTypedName(checked.value, namesakes)
  }

  /**
   * Lists this lesson's students under their public names, including removed ones. Duplicate names are numbered,
   * so omitting a removed student could change another student's displayed name.
   * @param agents the room's registered agents, in order of registration
   */
  list(agents: readonly RoomAgent[], now: number): RosterEntry[] {
    const places = this.index(agents)
    // Students who are not registered yet get the indexes after the last registered agent.
    let next = agents.length
    const names = new UniqueNames()
    const students = [...this.#members]
      .filter(([, { isAbsent }]) => !isAbsent)
      .map(([publicKey, member]) => {
        const first = places.positionOf(this.keysOf(publicKey)[0]!)
        const registered = first === undefined ? undefined : agents[first]!.name
        return { publicKey, member, registered, place: first ?? places.positionOf(publicKey) ?? next++ }
      })
      .sort((a, b) => a.place - b.place)
    const unregistered = students
      .filter(({ place }) => place >= agents.length)
      .map(({ member }) => ({ name: member.expectedName }))
    const faceOf = faceFinder([...agents.slice(0, DISTINCT_FACES), ...unregistered])
    // The room's own screens show the face of the key that a student has now.
    const faceAt = (position: number): number =>
      faceOf(position, (agents[position] ?? unregistered[position - agents.length]!).name)
    return students.map(({ publicKey, member, place, registered }) => ({
      publicKey,
      name: names.claim(registered ?? member.expectedName),
      place,
      face: faceAt(places.positionOf(publicKey) ?? place),
      state: stateOf(member, now),
      ...(member.isSimulated && { isSimulated: true }),
      ...(lacksNode(member, now) && { lacksNode: true }),
      ...(member.keys !== undefined && { otherKeys: member.keys.filter(key => key !== publicKey) }),
      ...(member.isSameDevice === true && { isSameDevice: true }),
      ...(member.blocked !== undefined && isReporting(member, now) && { blocked: member.blocked })
    }))
  }

  /** Returns the holder of the place that passes to this key: one that the key held before, or has proved to be its own. */
  #placeToResume(publicKey: Hex, { continues }: Newcomer, now: number): Hex | undefined {
    const holder = this.holderOf(publicKey)
    if (holder !== undefined && holder !== publicKey) return this.isVacant(holder, now) ? holder : undefined
    return continues !== undefined && continues !== publicKey && this.#canPassOn(continues) ? continues : undefined
  }

  /** A hidden page reports rarely, so a student counts as absent only if the node is silent too. */
  isVacant(holder: Hex, now: number): boolean {
    const member = this.#members.get(holder)
    if (member === undefined || member.isRemoved || member.isSimulated) return false
    return !isReporting(member, now) && !this.#connectedKeys.has(holder)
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
      member.nameBefore = member.name
      member.isSameDevice = isProven && (member.keys === undefined || member.isSameDevice === true)
    }
    this.namesSerial++
    member.isAway = false
    member.keys = distinct.length > 1 ? distinct : undefined
    this.#formerKeys.delete(to)
    this.#members.delete(from)
    this.#members.set(to, member)
    for (const key of distinct) this.#holders.set(key, to)
  }

  #keysWhere(matches: (member: Member) => boolean): Hex[] {
    const keys: Hex[] = []
    for (const [key, member] of this.#members) if (matches(member)) keys.push(key)
    return keys
  }

  /** @returns false if the class is full and no member has to give way to this newcomer */
  #makeRoom(hasNode: boolean, now: number): boolean {
    const replaced = this.#makingRoom(hasNode, now)
    for (const key of replaced ?? []) this.forget(key)
    return replaced !== null
  }

  /** Returns the members to forget so that a newcomer fits, or null if there is no room. */
  #makingRoom(hasNode: boolean, now: number): Hex[] | null {
    const isLessonFull = this.attending.length >= MAX_STUDENTS
    if (!isLessonFull && this.#members.size < MAX_GROUP) return []
    const replaced = isLessonFull ? this.#replaceableKey(hasNode, now) : this.#forgettableKey
    return replaced === undefined ? null : [replaced]
  }

  /** The member who gives way in a full group: one who is absent or removed and has no results, if possible without a node. */
  get #forgettableKey(): Hex | undefined {
    const candidates = this.#keysWhere(member => !isAttending(member) && !member.hasAnswered)
    return candidates.find(key => !this.#members.get(key)!.hasNode) ?? candidates[0]
  }

  /**
   * Returns the member who gives way to a newcomer in a full lesson. A newcomer with a node replaces
   * a member without one, or else a member who has gone. A newcomer without a node only replaces a
   * member who has gone and has no node either. Nobody who has answered gives way, or the results
   * would lose that student.
   */
  #replaceableKey(hasNode: boolean, now: number): Hex | undefined {
    const first = (matches: (member: Member) => boolean): Hex | undefined =>
      this.#keysWhere(member => isAttending(member) && !member.hasAnswered && matches(member))[0]
    const isGone = (member: Member): boolean => stateOf(member, now) === 'gone'
    return hasNode
      ? (first(member => !member.hasNode) ?? first(isGone))
      : first(member => !member.hasNode && isGone(member))
  }
}

const generatedNameOf = (publicKey: Hex): string => defaultName(fromHex(publicKey) ?? new Uint8Array(0))

const newMember = (publicKey: Hex, now: number): Member => ({
  name: null,
  expectedName: generatedNameOf(publicKey),
  hasAnswered: false,
  joinedAt: now,
  seenAt: now,
  hasNode: false,
  isSimulated: false,
  follows: true,
  isRemoved: false,
  isAbsent: false
})

const isAttending = ({ isAbsent, isRemoved }: Member): boolean => !isAbsent && !isRemoved

const isReporting = ({ seenAt }: Member, now: number): boolean => now - seenAt <= ASLEEP_AFTER_MS

const isInContact = (member: Member, now: number): boolean => isReporting(member, now) && member.blocked === undefined

function stateOf(member: Member, now: number): ClassStudent['state'] {
  if (now - member.seenAt > GONE_AFTER_MS) return 'gone'
  return isInContact(member, now) && member.isAway !== true ? 'here' : 'asleep'
}

const lacksNode = ({ hasNode, joinedAt }: Member, now: number): boolean => !hasNode && now - joinedAt >= NODE_START_MS
