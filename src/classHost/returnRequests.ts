/**
 * The pages with a new key that ask for the place of a student on the list. A name proves nothing, so
 * each waits until the teacher or the place's own device approves it.
 */
import type { ClassUpdate, ReturnRequest } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { fail } from '#core/result'
import type { Result } from '#core/result'
import { MAX_STUDENTS } from './roster.ts'
import type { Roster } from './roster.ts'
import type { SavedClass } from './savedClass.ts'
import { isNamesakeOf } from './typedName.ts'

/** Every member can have one, and as many pages again that the class has not admitted. */
const MAX_REQUESTS = 2 * MAX_STUDENTS

const NO_REQUEST = fail('no-request', 'this device no longer asks for a place')

interface Request {
  name: string
  isNamesake: ReturnType<typeof isNamesakeOf>
  state: NonNullable<ClassUpdate['ownReturn']>
  /** The members who have said that this is not their device. */
  deniedBy: Set<Hex>
}

export class ReturnRequests {
  private readonly roster: Roster
  readonly #byKey = new Map<Hex, Request>()

  constructor(roster: Roster, saved: SavedClass['requests'] = []) {
    this.roster = roster
    for (const { deniedBy, name, publicKey, state } of saved)
      this.#byKey.set(publicKey, { name, isNamesake: isNamesakeOf(name), state, deniedBy: new Set(deniedBy) })
  }

  get saved(): SavedClass['requests'] {
    return [...this.#byKey].map(([publicKey, { deniedBy, name, state }]) => ({
      publicKey,
      name,
      state,
      deniedBy: [...deniedBy]
    }))
  }

  stateOf(publicKey: Hex): Request['state'] | undefined {
    return this.#byKey.get(publicKey)?.state
  }

  /** Offers a member who has just typed another student's name to ask for that student's place. */
  offer(publicKey: Hex, name: string): void {
    this.drop(publicKey)
    if (this.roster.keysOf(publicKey).length === 1 && this.#placesFor(publicKey, name).length > 0)
      this.#add(publicKey, name, 'offered')
  }

  /** Records a member's reply to the offer. */
  decide(publicKey: Hex, isReturning: boolean): void {
    const request = this.#byKey.get(publicKey)
    if (!isReturning) this.drop(publicKey)
    else if (request?.state === 'offered') request.state = 'waiting'
  }

  /** Records a request whether or not the name is on the list, so that the reply tells an outsider nothing. */
  ask(publicKey: Hex, name: string): void {
    const known = this.#byKey.get(publicKey)
    if (known?.state === 'refused') return
    if (known?.name !== name || known.state === 'offered') this.#add(publicKey, name, 'waiting')
  }

  drop(publicKey: Hex): void {
    this.#byKey.delete(publicKey)
  }

  /**
   * Drops the requests of a member who is about to be erased, and those for their place, which hold the name too.
   * @returns the keys that made them
   */
  erase(member: Hex): Hex[] {
    const asking = [...this.#byKey].flatMap(([publicKey, { name }]) => {
      const places = this.#placesFor(publicKey, name)
      return publicKey === member || (places.length === 1 && places[0] === member) ? publicKey : []
    })
    for (const publicKey of asking) this.drop(publicKey)
    return asking
  }

  approve(publicKey: Hex, into: Hex): Result<null> {
    if (this.stateOf(publicKey) !== 'waiting') return NO_REQUEST
    const result = this.roster.merge(publicKey, into, true)
    if (result.ok) this.drop(publicKey)
    return result
  }

  /** The name is dropped at once, because the page may never come back for the answer. */
  refuse(publicKey: Hex): void {
    if (this.#byKey.has(publicKey)) this.#add(publicKey, '', 'refused')
  }

  /** Records a member's answer to whether a waiting page is theirs. */
  vouch(member: Hex, publicKey: Hex, isOwn: boolean): void {
    if (this.askingFor(member)?.publicKey !== publicKey) return
    if (isOwn) this.approve(publicKey, member)
    else this.#byKey.get(publicKey)!.deniedBy.add(member)
  }

  /** Returns the oldest page that asks for this member's place, and that the member has not denied. */
  askingFor(member: Hex): ClassUpdate['otherDevice'] {
    const name = this.roster.members.get(member)?.name ?? null
    for (const [publicKey, { deniedBy, isNamesake, state }] of this.#byKey)
      if (state === 'waiting' && publicKey !== member && isNamesake(name) && !deniedBy.has(member))
        return { publicKey, device: this.roster.publicNameOf(publicKey) }
    return undefined
  }

  /** The requests that wait for the teacher, oldest first. */
  get waiting(): ReturnRequest[] {
    return [...this.#byKey]
      .filter(([, { state }]) => state === 'waiting')
      .map(([publicKey, { deniedBy, name }]) => ({
        publicKey,
        name,
        device: this.roster.publicNameOf(publicKey),
        places: this.#placesFor(publicKey, name).filter(place => !deniedBy.has(place))
      }))
  }

  #placesFor(publicKey: Hex, name: string): Hex[] {
    return this.roster.namesakesOf(name).filter(key => key !== publicKey)
  }

  #add(publicKey: Hex, name: string, state: Request['state']): void {
    this.#byKey.set(publicKey, { name, isNamesake: isNamesakeOf(name), state, deniedBy: new Set() })
    if (this.#byKey.size <= MAX_REQUESTS) return
    const outsiders = [...this.#byKey.keys()].filter(key => !this.roster.members.has(key))
    this.drop(outsiders[0] ?? publicKey)
  }
}
