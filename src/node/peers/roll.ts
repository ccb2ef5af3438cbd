/**
 * What a node notes of every agent with every message lies in rows of plain numbers, by the agent's number on a roll: a record for each would cost a way to memory each time. Only
 * registered agents get a number. It tells nothing, so the nodes of one process may share a roll.
 */
export class Roll {
  /** By public key, hex. */
  readonly numbers = new Map<string, number>()

  /** Gives the next one to who has none yet. */
  numberOf(agent: string): number {
    let number = this.numbers.get(agent)
    if (number === undefined) this.numbers.set(agent, (number = this.numbers.size))
    return number
  }
}

/** A time for each agent, ms; -Infinity for those who have none. */
export class Times {
  readonly #times: number[] = []

  constructor(readonly roll: Roll) {}

  get(agent: string): number {
    return this.#times[this.roll.numbers.get(agent) ?? -1] ?? -Infinity
  }

  set(agent: string, time: number): void {
    this.#times[this.roll.numberOf(agent)] = time
  }
}
