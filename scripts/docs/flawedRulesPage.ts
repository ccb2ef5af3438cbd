/** Renders docs/reference/flawed-rules.md from the results of measureFlawedRules.ts. */
import type { FlawedRule, Outcome } from '#sim/flawedRules/flawedRule'
import { compareOutcomes } from '#sim/flawedRules/report'

/** The outcomes of a flawed rule and its sound replacement on the stored seed, and how often each failed on others. */
export interface RuleResults {
  entry: FlawedRule
  flawed: Outcome
  sound: Outcome
  trials: { seeds: number; flawedFailed: number; soundFailed: number }
}

/** What fails under each rule, in fewer words than the lab uses. */
const FAILURES: Readonly<Record<string, string>> = {
  'own-block-only': 'No block ever gets a quorum.',
  'lowest-block-hash': 'A node that tries many variants of its block almost always wins.',
  'leader-only': 'The chain halts when an offline node is drawn.',
  'revote-without-lock': 'Honest nodes finalise different blocks.',
  'tally-all-hashes': 'When the vote splits, each node finalises its own choice.',
  'received-votes-only': 'Both sides of a partition finalise blocks, so the chain forks.',
  'local-pool': 'Nodes that lack one link draw other winners, and fall behind.',
  'rerolls-with-replacement': 'An offline winner can be its own backup, which wastes a slot.',
  'height-tried-once': 'The chain halts when every draw picks an offline node.',
  'slot-from-notice': 'A backup proposes although the winner already has.',
  'challenge-is-block-hash': 'A miner varies its block until the next challenge favours its own plot.',
  'challenge-only-from-blocks': 'The chain halts at the first challenge that no plot meets.',
  'plot-not-bound': 'A node without a plot makes up winning leaves.',
  'votes-not-persisted': 'Honest nodes contradict themselves after a crash, and two blocks become final.',
  'personality-approves-invalid': 'A node pays itself a thousand times the block reward.',
  'veto-for-ever': 'The chain halts when half of the nodes dislike a proposer.',
  'forced-restart': 'The chain forks if the missing validators were only cut off and have a quorum.'
}

/** Renders the cells of a rule's row that need no measurement. */
export function renderRuleCells({ id, flawedRule }: FlawedRule): string {
  const failure = FAILURES[id]
  if (failure === undefined) throw new Error(`The flawed rule ${id} has no entry in FAILURES. Say there what fails.`)
  return `| \`${id}\` | ${flawedRule} | ${failure} |`
}

/** A rule's first measurement is the one that shows its failure best. */
function renderRow({ entry, flawed, sound }: RuleResults): string {
  const first = compareOutcomes(entry, flawed, sound)[0]!
  return `${renderRuleCells(entry)} ${first.label} | ${first.written} | ${first.sound} |`
}

export function renderFlawedRulesPage(measured: readonly RuleResults[]): string {
  const total = (count: keyof RuleResults['trials']) => measured.reduce((sum, { trials }) => sum + trials[count], 0)
  return `# Flawed rules

These ${measured.length} consensus rules sound reasonable, but break a chain. The lab shows each beside the sound rule that Quorumble
uses instead, at \`#/lab/rule/<id>\`. To run one both ways in the [simulator](../internals/simulator.md) and see all its
measurements:

\`\`\`sh
npm run sim -- --flawed revote-without-lock
\`\`\`

| Id | The flaw | What fails | Measurement | Flawed rule | Sound rule |
|---|---|---|---|---|---|
${measured.map(renderRow).join('\n')}

## Method

Each run uses the real nodes and checkers, with a minimal family that contains only the rule in question. Add
\`--family NAME\` to try a core rule in a real family; \`npm run sim -- --help\` lists the combinations. A live network
cannot run a flawed rule, because only the simulator may import their code.

The table shows one stored seed for each rule, which \`--seed-start N\` overrides. Every rule was also run on seeds 1 to ${measured[0]!.trials.seeds}.
Of those ${total('seeds')} runs, ${total('flawedFailed')} failed with the flawed rule and ${total('soundFailed')} with the sound rule.

\`node scripts/docs/measureFlawedRules.ts --write\` repeats the measurements and generates this page.
`
}
