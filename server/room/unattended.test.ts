import { expect, it } from 'vitest'
import { evaluateBlock, NEUTRAL_FACTS } from '#core/opinions/blockEvaluation'
import type { EvaluationFacts } from '#core/opinions/blockEvaluation'
import { UNATTENDED_SERVER } from './unattended.ts'

const seed = { judge: new Uint8Array(32).fill(1), block: new Uint8Array(32).fill(2) }
const evaluate = (facts: Partial<EvaluationFacts>) =>
  evaluateBlock(UNATTENDED_SERVER.personality, { ...NEUTRAL_FACTS, ...facts }, seed)

it.each<Partial<EvaluationFacts>>([
  { standing: 'ally', social: 1000, mood: 'excited', drama: 3 },
  { standing: 'rival', social: 0, drama: 7, slightAge: 1 },
  { offers: [{ amount: 100_000n, paid: true }] }
])('gives the server the same opinion of a block whatever its ties to the proposer (case %#)', facts => {
  expect(evaluate(facts)).toEqual(evaluate({}))
})
