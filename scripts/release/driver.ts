/** Gives generated inputs to both versions, and reports the smallest example of each difference. */
import { inspect, isDeepStrictEqual } from 'node:util'
import fc from 'fast-check'
import type { Pair } from './checkouts'

/** How long one example may be shrunk. */
const SHRINK_MS = 5000

export interface Observation {
  results: Pair<unknown>
  /** The right result, where the kind knows it without asking this checkout. */
  meant?: unknown
}

export interface Comparison<Input> {
  inputs: fc.Arbitrary<Input>
  observe: (input: Input) => Promise<Observation>
  /** Returns an input as its user would see it. */
  show?: (input: Input) => string
  close?: () => Promise<void>
}

/** A value of the release's result that this checkout does not give, with the right value at the same place. */
export interface Difference {
  path: string
  before: unknown
  after: unknown
  meant: unknown
}

export interface Accepted<Input> {
  reason: string
  applies: (difference: Difference, input: Input) => boolean
}

export interface Kind<Input> {
  name: string
  /** The default number of inputs. */
  runs: number
  open: (checkouts: Pair<string>) => Promise<Comparison<Input>>
}

export interface Report {
  passed: number
  failed: number
  lines: string[]
}

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** A field that only `after` has is no difference. */
function differencesOf(whole: Difference): Difference[] {
  const { path, before, after, meant } = whole
  const areLists = Array.isArray(before) && Array.isArray(after) && before.length === after.length
  if (!areLists && !(isRecord(before) && isRecord(after))) return isDeepStrictEqual(before, after) ? [] : [whole]
  return Object.keys(before).flatMap(key => {
    const at = (value: unknown): unknown => (value as Record<string, unknown> | null | undefined)?.[key]
    return differencesOf({ path: `${path}.${key}`, before: at(before), after: at(after), meant: at(meant) })
  })
}

/** Differences at the same place of a result, whatever the position in a list, are reported once. */
const placeOf = ({ path }: Difference): string => path.replaceAll(/\.\d+\b/g, '[]')
const printed = (value: unknown): string => inspect(value, { depth: null, breakLength: 120, maxStringLength: 2000 })

export async function compare<Input>(
  { inputs, observe, show = printed }: Comparison<Input>,
  accepted: readonly Accepted<Input>[],
  { name, seed, runs }: { name: string; seed: number; runs: number }
): Promise<Report> {
  async function judge(input: Input): Promise<{ open: Difference | undefined; reasons: string[] }> {
    const { results, meant } = await observe(input)
    const all = differencesOf({ path: 'result', before: results[0], after: results[1], meant })
    const reasons = all.map(difference => accepted.find(({ applies }) => applies(difference, input))?.reason)
    return { open: all.find((_, i) => reasons[i] === undefined), reasons: reasons.flatMap(reason => reason ?? []) }
  }

  async function describe(input: Input, difference: Difference, run: number): Promise<string[]> {
    let smallest = { input, difference }
    let skipped = 0
    const staysAway = async (candidate: Input): Promise<boolean> => {
      if (skipped++ < run) return true
      const { open } = await judge(candidate)
      if (open === undefined || placeOf(open) !== placeOf(difference)) return true
      smallest = { input: candidate, difference: open }
      return false
    }
    const limits = { numRuns: run + 1, interruptAfterTimeLimit: SHRINK_MS }
    await fc.check(fc.asyncProperty(inputs, staysAway), { seed, ...limits })
    const { path, before, after, meant } = smallest.difference
    return [
      `DIFFERENT ${name}, at ${path}:`,
      show(smallest.input),
      `  the release:   ${printed(before)}`,
      `  this checkout: ${printed(after)}`,
      ...(meant === undefined ? [] : [`  meant:         ${printed(meant)}`]),
      `  Replay: npm run differences -- --only ${name} --seed ${seed} --runs ${run + 1}`
    ]
  }

  const lines: string[] = []
  const places = new Set<string>()
  const counts = new Map<string, number>()
  let failed = 0
  const samples = fc.sample(
    fc.property(inputs, () => true),
    { seed, numRuns: runs }
  ) as [Input][]
  for (const [run, [input]] of samples.entries()) {
    const { open, reasons } = await judge(input)
    for (const reason of new Set(reasons)) counts.set(reason, (counts.get(reason) ?? 0) + 1)
    if (open === undefined) continue
    failed++
    if (!places.has(placeOf(open))) lines.push(...(await describe(input, open, run)))
    places.add(placeOf(open))
  }
  lines.push(`${name}: ${failed} of ${runs} inputs have a difference that is not accepted.`)
  lines.push(...accepted.map(({ reason }) => `  Accepted for ${counts.get(reason) ?? 0}: ${reason}`))
  return { passed: runs - failed, failed, lines }
}
