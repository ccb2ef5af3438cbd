/**
 * Tries random sets of faults until a run violates an invariant or stalls, and then shrinks that
 * set to the faults that are needed.
 */
import type { SimApi } from '#shared/api'
import type { LabAction, LabScript } from '#shared/lab/lab'
import { simulateUntil } from '../sideBySide.ts'
import type { Trace } from '../trace.ts'

/** All injected faults except Byzantine behaviour end by this time. */
const FAULTS_END_MS = 10_000
/**
 * A run counts as stalled if it finalises no block after this time. The margin is needed because
 * nodes take several seconds to reconnect after a partition.
 */
const RECOVERED_BY_MS = 26_000
const RUN_LENGTH_MS = 40_000
/** The maximum number of crashes, partitions and slowdowns in one run. */
const MAX_RANDOM_FAULTS = 7
const FAULTS_START_MS = 2500
const SLOW_MS = 600

export interface SearchResult {
  script: LabScript
  what: 'fork' | 'stall'
  /** When the failure becomes visible, in ms since the start. */
  at: number
}

/** Returns a random integer from 0 up to, but not including, `below`. */
export type RandomInt = (below: number) => number

export const secureRandomInt: RandomInt = below =>
  Math.floor((crypto.getRandomValues(new Uint32Array(1))[0]! / 2 ** 32) * below)

/** @param byzantineCount how many nodes equivocate; these are the highest-numbered nodes */
function randomFaults({ nodes }: LabScript, byzantineCount: number, randomInt: RandomInt): LabAction[] {
  const equivocations = Array.from({ length: byzantineCount }, (_, i): LabAction => ({
    do: 'lie',
    node: nodes - 1 - i,
    at: FAULTS_START_MS,
    how: 'two'
  }))
  const others = Array.from({ length: 1 + randomInt(MAX_RANDOM_FAULTS) }, (): LabAction => {
    const at = FAULTS_START_MS + randomInt(FAULTS_END_MS - FAULTS_START_MS - 500)
    const until = at + 100 + randomInt(FAULTS_END_MS - at - 100)
    const node = randomInt(nodes)
    // Data loss is left out, because a node that forgets its votes could act as one more Byzantine
    // node.
    const kinds: LabAction[] = [
      {
        do: 'split',
        left: [...new Set(Array.from({ length: 1 + randomInt(nodes - 1) }, () => randomInt(nodes)))].slice(
          0,
          nodes - 1
        ),
        at,
        until
      },
      { do: 'off', node, at, until },
      { do: 'slow', node, at, until, ms: SLOW_MS }
    ]
    return kinds[randomInt(kinds.length)]!
  })
  return [...equivocations, ...others]
}

/** Returns the failure in a completed run, or null. */
function failureIn({ broken, timelines }: Trace): Omit<SearchResult, 'script'> | null {
  if (broken !== null) return { what: broken.isFork ? 'fork' : 'stall', at: broken.at }
  return timelines.some(({ final }) => [...final.values()].some(({ at }) => at > RECOVERED_BY_MS))
    ? null
    : { what: 'stall', at: RECOVERED_BY_MS }
}

export class FaultSearch {
  readonly api: SimApi
  readonly script: LabScript
  readonly byzantineCount: number
  readonly randomInt: RandomInt
  /** Set this to false to stop the search after the current run. */
  isRunning = true

  constructor(api: SimApi, script: LabScript, byzantineCount: number, randomInt: RandomInt) {
    this.api = api
    this.script = script
    this.byzantineCount = byzantineCount
    this.randomInt = randomInt
  }

  async #failureOf(script: LabScript): Promise<Omit<SearchResult, 'script'> | null> {
    const trace = await simulateUntil(this.api, script, RUN_LENGTH_MS)
    return typeof trace === 'string' ? null : failureIn(trace)
  }

  /**
   * @param onProgress receives the number of runs tried so far
   * @returns null if the search was stopped
   */
  async run(onProgress: (tried: number) => void): Promise<SearchResult | null> {
    for (let tried = 1; this.isRunning; tried++) {
      const script = {
        ...this.script,
        seed: this.randomInt(0xffff),
        acts: randomFaults(this.script, this.byzantineCount, this.randomInt)
      }
      const failure = await this.#failureOf(script)
      onProgress(tried)
      if (failure !== null) return this.#shrink({ script, ...failure })
    }
    return null
  }

  /** Removes one fault at a time for as long as the run still fails in the same way. */
  async #shrink(found: SearchResult): Promise<SearchResult> {
    let smallest = found
    for (let i = 0; i < smallest.script.acts.length && this.isRunning;) {
      const fewer = { ...smallest.script, acts: smallest.script.acts.filter((_, other) => other !== i) }
      const failure = await this.#failureOf(fewer)
      if (failure?.what === found.what) smallest = { ...failure, script: fewer }
      else i++
    }
    return smallest
  }
}
