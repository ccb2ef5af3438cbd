/** What this page can show the class in order to get in, which is a code or a cookie, and what the class has said to it. */
import { normaliseCode, problemOfTypedCode } from '#shared/classroom/classCode'
import type { ClassArrival } from '#shared/classroom/group'
import { browserStorage, loadJson, saveJson } from '#app/session/browserStorage'
import { offeredCode, setOfferedCode } from '#app/session/offeredCode.svelte.js'
import { findClass } from './findClass.ts'

const STORAGE_KEY = 'quorumble.class.code'

/** `outdated` is a link or a remembered code that the class no longer accepts, and `wrong` one that was just typed. */
export type CodeProblem = 'missing' | 'incomplete' | 'wrong' | 'outdated' | 'rationed' | 'unanswered'

function loadCode(): string {
  const stored = loadJson(browserStorage(), STORAGE_KEY)
  return typeof stored === 'string' && /^[A-Z]+$/.test(stored) ? stored : ''
}

export class Admission {
  problem = $state<CodeProblem | null>(null)
  /** The student whom this browser's cookie identifies. */
  student = $state.raw<ClassArrival['student']>()
  /**
   * Whether the page takes that student's place once it is vacant. A page that has seen the place in use waits to be
   * told, because it may be a classmate's tab on a shared computer.
   */
  wantsCookiePlace = $state(true)
  /** Whether a name has been submitted on this page, and the class has not admitted it yet. */
  isEntering = $state(false)
  /** Whether the class has given this page an earlier place, which on a shared computer may be someone else's. */
  wasRecognised = $state(false)
  /** Whether the teacher has erased this page's student, who has not asked to join again. */
  wasErased = $state(false)
  /** A class that a tab hosts has no code. */
  #isOpenToAll = $state(false)
  #remembered = $state(loadCode())
  /** The code that the class has last accepted from this page. */
  #accepted = ''
  #ignoresCookie = false

  /** The code to show to the class, or ''. */
  get code(): string {
    return offeredCode() || this.#remembered
  }

  get needsTypedCode(): boolean {
    return !this.#isOpenToAll && this.code === ''
  }

  get hasVacantPlace(): boolean {
    return this.student?.isPresent === false
  }

  /** The code for a routine request: a link's secret until it has been checked, and otherwise none. */
  get uncheckedCode(): string {
    return offeredCode() === this.#accepted ? '' : offeredCode()
  }

  /** Takes in the reply to an `arrival` call that carried `code`. */
  record(code: string, arrival: ClassArrival | undefined): void {
    if (arrival === undefined) return
    this.student = this.#ignoresCookie ? undefined : arrival.student
    if (arrival.student?.isPresent === true) this.wantsCookiePlace = false
    // Another tab may have entered a code meanwhile.
    this.#remembered = loadCode() || this.#remembered
    if (code === '') this.#isOpenToAll = arrival.code === 'accepted'
    else if (arrival.code === 'accepted') this.#keep(code)
    else if (arrival.code === 'wrong') this.discard(code)
  }

  /**
   * Asks the class about the typed code, or about the page's own if it has one.
   * @returns whether it is accepted. If not, `problem` says why.
   */
  async check(typed: string): Promise<boolean> {
    const isTyped = this.needsTypedCode
    const code = isTyped ? normaliseCode(typed) : this.code
    this.problem = isTyped ? problemOfTypedCode(code) : null
    if (this.problem !== null) return false
    if (this.#isOpenToAll || code === this.#accepted) return true
    const arrival = (await findClass(code))?.arrival
    this.record(code, arrival)
    if (arrival === undefined) this.problem = 'unanswered'
    else if (arrival.code === 'wrong') this.problem = isTyped ? 'wrong' : 'outdated'
    else if (arrival.code !== 'accepted') this.problem = arrival.code
    return this.problem === null
  }

  /** Forgets a code that the class has called wrong. */
  discard(code: string): void {
    if (code === this.#accepted) this.#accepted = ''
    if (code === offeredCode()) setOfferedCode('')
    if (code === this.#remembered) this.forgetRemembered()
    this.problem = 'outdated'
  }

  forgetRemembered(): void {
    this.#remembered = ''
    saveJson(browserStorage(), STORAGE_KEY, '')
  }

  /** Call this when the user says that they are someone else. Their own admission replaces the cookie. */
  ignoreCookie(): void {
    this.#ignoresCookie = true
    this.student = undefined
  }

  /** Call this when the class has admitted the page. */
  settle(): void {
    setOfferedCode('')
    this.#accepted = ''
    this.problem = null
    this.isEntering = this.wasErased = this.#ignoresCookie = false
  }

  #keep(code: string): void {
    this.#accepted = this.#remembered = code
    this.problem = null
    saveJson(browserStorage(), STORAGE_KEY, code)
  }
}

export const admission = new Admission()
