/**
 * Gives the same generated inputs to the checkout that `QUORUMBLE_RELEASE` names and to this one, and prints the
 * differences. Usage: npm run differences [-- --only KIND --seed N --runs N]
 */
import { randomInt } from 'node:crypto'
import { parseArgs } from 'node:util'
import { ACCEPTED } from './accepted'
import { agents } from './agents'
import { applications } from './applications'
import { findCheckouts } from './checkouts'
import { compare } from './driver'
import type { Accepted, Kind, Report } from './driver'
import { gradebooks } from './gradebooks'
import { http } from './http'
import { questions } from './questions'

/** A random seed is below this, so that it is short enough to type. */
const SEEDS = 1_000_000

const runnable = <Input>({ name, runs: usualRuns, open }: Kind<Input>, accepted: readonly Accepted<Input>[]) => ({
  name,
  async run(seed: number, runs = usualRuns): Promise<Report> {
    const comparison = await open(findCheckouts())
    try {
      return await compare(comparison, accepted, { name, seed, runs })
    } finally {
      await comparison.close?.()
    }
  }
})

const KINDS = [
  runnable(questions, ACCEPTED.questions),
  runnable(gradebooks, ACCEPTED.gradebooks),
  runnable(applications, ACCEPTED.applications),
  runnable(agents, ACCEPTED.agents),
  runnable(http, ACCEPTED.http)
]

function countOf(option: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  if (!/^[1-9]\d*$/.test(text)) throw new Error(`--${option} needs a whole number above 0.`)
  return Number(text)
}

async function main(): Promise<number> {
  const text = { type: 'string' } as const
  const { values } = parseArgs({ options: { only: text, seed: text, runs: text } })
  const kinds = KINDS.filter(({ name }) => name === (values.only ?? name))
  if (kinds.length === 0) throw new Error(`--only needs one of ${KINDS.map(({ name }) => name).join(', ')}.`)
  const seed = countOf('seed', values.seed) ?? randomInt(1, SEEDS)
  const runs = countOf('runs', values.runs)
  console.log(`Comparing with ${findCheckouts()[0]}, with seed ${seed}.`)
  let [passed, failed] = [0, 0]
  for (const kind of kinds) {
    const report = await kind.run(seed, runs)
    console.log(report.lines.join('\n'))
    passed += report.passed
    failed += report.failed
  }
  console.log(`${passed} passed, ${failed} failed`)
  return failed === 0 ? 0 : 1
}

process.exitCode = await main().catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error)
  return 2
})
