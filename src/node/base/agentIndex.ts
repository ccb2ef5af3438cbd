/**
 * Assigns a dense integer to each agent that a node has heard from.
 *
 * Data that is updated on every message can then be stored in flat number arrays, which avoids a
 * cache miss per agent record. The numbers have no meaning, so nodes in one process may share an
 * index.
 */
export class AgentIndex {
  /** The agents' numbers, keyed by hex public key. */
  readonly numbers = new Map<string, number>()
  readonly #released: number[] = []

  /** Returns an agent's number, assigning the next free one on first use. */
  numberOf(agent: string): number {
    let number = this.numbers.get(agent)
    if (number === undefined) this.numbers.set(agent, (number = this.#released.pop() ?? this.numbers.size))
    return number
  }

  /** Frees an agent's number for another agent. The caller must first reset the data stored under it. */
  release(agent: string): void {
    const number = this.numbers.get(agent)
    if (number === undefined) return
    this.numbers.delete(agent)
    this.#released.push(number)
  }
}

/** Stores one timestamp in milliseconds per agent. The default is -Infinity. */
export class AgentTimes {
  readonly agentIndex: AgentIndex
  readonly #times: number[] = []

  constructor(agentIndex: AgentIndex) {
    this.agentIndex = agentIndex
  }

  get(agent: string): number {
    return this.#times[this.agentIndex.numbers.get(agent) ?? -1] ?? -Infinity
  }

  set(agent: string, time: number): void {
    this.#times[this.agentIndex.numberOf(agent)] = time
  }

  /** Adds `ms` to every timestamp, which preserves their ages when the clock steps by as much. */
  shift(ms: number): void {
    this.#times.forEach((time, number) => (this.#times[number] = time + ms))
  }
}
