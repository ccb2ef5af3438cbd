/** Lets several nodes use one compute thread, each as if it had its own. */
import type { Thread, ThreadEvents } from '#core/crypto/computeThread'

/** The batches of one node that the thread holds. With two it never idles, and another node waits for no more. */
const BATCHES_AHEAD = 2

type Starter = (events: ThreadEvents) => Thread

interface User {
  events: ThreadEvents
  waiting: Uint8Array<ArrayBuffer>[]
}

class SharedThread {
  hasEnded = false
  readonly #thread: Thread
  readonly #users = new Set<User>()
  /** The sender of each batch that the thread holds, in the order of its answers. */
  readonly #senders: User[] = []
  #isReady = false

  constructor(start: Starter) {
    this.#thread = start({ answered: verdicts => this.#answered(verdicts), failed: () => this.#end() })
  }

  join(events: ThreadEvents): Thread {
    const user: User = { events, waiting: [] }
    this.#users.add(user)
    if (this.#isReady) events.answered(new Uint8Array())
    return {
      post: bytes => {
        user.waiting.push(bytes)
        this.#passOn(user)
      },
      end: () => {
        this.#users.delete(user)
        if (this.#users.size === 0) this.#end()
      }
    }
  }

  #passOn(user: User): void {
    const ahead = this.#senders.filter(sender => sender === user).length
    const bytes = ahead < BATCHES_AHEAD ? user.waiting.shift() : undefined
    if (bytes === undefined) return
    this.#thread.post(bytes)
    this.#senders.push(user)
  }

  #answered(verdicts: Uint8Array): void {
    if (!this.#isReady) {
      this.#isReady = true
      for (const { events } of this.#users) events.answered(verdicts)
      return
    }
    const user = this.#senders.shift()
    if (user === undefined || !this.#users.has(user)) return
    this.#passOn(user)
    user.events.answered(verdicts)
  }

  #end(): void {
    if (this.hasEnded) return
    this.hasEnded = true
    this.#thread.end()
    for (const { events } of this.#users) events.failed()
  }
}

/** The thread starts with its first user and ends with its last. A later user starts another. */
export function sharedStarter(start: Starter): Starter {
  let shared: SharedThread | undefined
  return events => {
    if (shared === undefined || shared.hasEnded) shared = new SharedThread(start)
    return shared.join(events)
  }
}
