/**
 * Finds the steps at which runs did something rare, so that the search can continue from there. A bug
 * that needs several unlikely steps is then reached one step at a time.
 */
import type { Attack } from '#shared/workbench/workbench'
import type { Random } from '#sim/engine/random'
import type { RunResult } from '../run.ts'
import { Features } from './features.ts'
import { prefixAt, type Prefix } from './prefix.ts'

/** The most features of each kind. More would mean that the protocol puts data into its message types. */
const MAX_FEATURES = 3000
/** The prefixes kept for one feature. */
const PREFIXES_KEPT = 6
/** A feature that this many runs have shown is common, and gets a new prefix only now and then. */
const RARE_COUNT = 3

interface Feature {
  /** The runs that showed it, apart from those that repeated an earlier run up to it. */
  count: number
  /** The runs that continued from it. */
  tries: number
  prefixes: Prefix[]
}

/** What the features of one kind describe; see features.ts. */
type Kind = 'steps' | 'decisions' | 'newRounds' | 'races'

export class Novelty {
  readonly random: Random
  /** A kind that appears twice gets twice the runs. */
  readonly #kinds: Kind[] = ['steps', 'steps', 'decisions', 'decisions']
  readonly #features: Map<Kind, Map<string, Feature>>

  constructor(random: Random, attacks: readonly Attack[]) {
    this.random = random
    if (attacks.includes('delay')) this.#kinds.push('newRounds')
    if (attacks.includes('restart')) this.#kinds.push('races')
    this.#features = new Map(this.#kinds.map(kind => [kind, new Map<string, Feature>()]))
  }

  /** @param period the times of the steps to consider */
  add(run: RunResult, period: { from: number; to: number }, style: Prefix['style']): void {
    const seen = new Features(run, step => run.steps[step]!.at >= period.from && run.steps[step]!.at < period.to)
    for (const [kind, features] of this.#features)
      for (const [name, { step, ...more }] of seen[kind](this.random)) {
        if (!features.has(name) && features.size < MAX_FEATURES)
          features.set(name, { count: 0, tries: 0, prefixes: [] })
        const feature = features.get(name)
        if (feature === undefined) continue
        if (this.random.below(++feature.count) >= RARE_COUNT && feature.prefixes.length >= PREFIXES_KEPT) continue
        // A rare step often does its harm through the decision that follows it.
        const decision =
          kind === 'steps' ? run.steps.findIndex((each, index) => index > step && each.decisions.length > 0) : -1
        const prefixes = [step, ...(decision !== -1 && seen.isEligible(decision) ? [decision] : [])]
        feature.prefixes = [
          ...feature.prefixes,
          ...prefixes.map(each => ({ ...prefixAt(each, run), ...more, style }))
        ].slice(-PREFIXES_KEPT)
      }
  }

  /** Prefers features that few runs have shown, and that few have continued from. */
  choose(): Prefix | null {
    const kind = this.random.pick(this.#kinds)
    const features = [...this.#features.get(kind)!.values()]
    // A race is common, but it shows nothing until a run continues from it.
    const weights = features.map(({ count, tries }) => Math.ceil(1e6 / ((kind === 'races' ? 1 : count) + tries) ** 2))
    let left = this.random.below(weights.reduce((sum, weight) => sum + weight, 0))
    const feature = features.find((_, index) => (left -= weights[index]!) < 0)
    if (feature === undefined) return null
    feature.tries++
    const prefix = this.random.pick(feature.prefixes)
    // A common feature soon brings a fresh one.
    if (feature.count > PREFIXES_KEPT && feature.prefixes.length > 1)
      feature.prefixes = feature.prefixes.filter(each => each !== prefix)
    return prefix
  }
}
