/**
 * Tries random sets of faults until a run violates an invariant or stalls, and then shrinks that
 * set to the faults that are needed.
 */
import type { SimApi } from '../../bridge/api'
import type { Act, LabScript } from '../../bridge/lab'
import { playedTo } from './sideBySide'
import type { Trace } from './trace'

/** All injected faults except Byzantine behaviour end by this time. */
const CALM_FROM = 10_000
/**
 * A run counts as stalled if it finalises no block after this time. The margin is needed because
 * nodes take several seconds to reconnect after a partition.
 */
const HEALED_AT = 26_000
const UNTIL = 40_000
/**
 * The maximum number of crashes, partitions and slowdowns in one run, followed by their earliest
 * start and the extra latency of a slow node.
 */
const MOST_TRIED = 7
const FIRST_ACT = 2500
const SLOW_MS = 600

export interface Found {
  script: LabScript
  what: 'fork' | 'stall'
  /** When the failure becomes visible, in ms since the start. */
  at: number
}

/** Returns a random integer from 0 up to, but not including, `below`. */
export type Draw = (below: number) => number

export const byChance: Draw = below => Math.floor((crypto.getRandomValues(new Uint32Array(1))[0]! / 2 ** 32) * below)

/** @param byzantineCount how many nodes equivocate; these are the highest-numbered nodes */
function randomActs({ nodes }: LabScript, cheats: number, draw: Draw): Act[] {
  const lies = Array.from({ length: cheats }, (_, i): Act => ({ do: 'lie', node: nodes - 1 - i, at: FIRST_ACT, how: 'two' }))
  const others = Array.from({ length: 1 + draw(MOST_TRIED) }, (): Act => {
    const at = FIRST_ACT + draw(CALM_FROM - FIRST_ACT - 500)
    const until = at + 100 + draw(CALM_FROM - at - 100)
    const node = draw(nodes)
    // Data loss is left out, because a node that forgets its votes could act as one more Byzantine
    // node.
    const kinds: Act[] = [
      { do: 'split', left: [...new Set(Array.from({ length: 1 + draw(nodes - 1) }, () => draw(nodes)))].slice(0, nodes - 1), at, until },
      { do: 'off', node, at, until },
      { do: 'slow', node, at, until, ms: SLOW_MS }
    ]
    return kinds[draw(kinds.length)]!
  })
  return [...lies, ...others]
}

/** Returns the failure in a completed run, or null. */
function faultIn({ broken, stories }: Trace): Omit<Found, 'script'> | null {
  if (broken !== null) return { what: broken.isFork ? 'fork' : 'stall', at: broken.at }
  return stories.some(({ final }) => [...final.values()].some(({ at }) => at > HEALED_AT)) ? null : { what: 'stall', at: HEALED_AT }
}

export class Search {
  /** Set this to false to stop the search after the current run. */
  isOn = true

  constructor(
    readonly api: SimApi,
    readonly script: LabScript,
    readonly cheats: number,
    readonly draw: Draw
  ) {}

  async #fails(script: LabScript): Promise<Omit<Found, 'script'> | null> {
    const trace = await playedTo(this.api, script, UNTIL)
    return typeof trace === 'string' ? null : faultIn(trace)
  }

  /**
   * @param onProgress receives the number of runs tried so far
   * @returns null if the search was stopped
   */
  async run(tell: (tried: number) => void): Promise<Found | null> {
    for (let tried = 1; this.isOn; tried++) {
      const script = { ...this.script, seed: this.draw(0xffff), acts: randomActs(this.script, this.cheats, this.draw) }
      const fault = await this.#fails(script)
      tell(tried)
      if (fault !== null) return this.#shrink({ script, ...fault })
    }
    return null
  }

  /** Removes one fault at a time for as long as the run still fails in the same way. */
  async #shrink(found: Found): Promise<Found> {
    let small = found
    for (let i = 0; i < small.script.acts.length && this.isOn;) {
      const fewer = { ...small.script, acts: small.script.acts.filter((_, other) => other !== i) }
      const fault = await this.#fails(fewer)
      if (fault?.what === found.what) small = { ...fault, script: fewer }
      else i++
    }
    return small
  }
}
