/** Carries out each of the teacher's commands once, although the page repeats one whose reply it has not got. */

/** A page repeats only its latest few commands. */
const MAX_REMEMBERED = 64

export class HandledRequests<Outcome> {
  readonly #outcomes = new Map<string, Promise<Outcome>>()

  /** @param requestId undefined for a page of release 0.7.0 or earlier, which repeats nothing by itself */
  once(requestId: string | undefined, execute: () => Promise<Outcome>): Promise<Outcome> {
    if (requestId === undefined) return execute()
    const outcome = this.#outcomes.get(requestId) ?? execute()
    this.#outcomes.set(requestId, outcome)
    for (const old of [...this.#outcomes.keys()].slice(0, -MAX_REMEMBERED)) this.#outcomes.delete(old)
    return outcome
  }
}
