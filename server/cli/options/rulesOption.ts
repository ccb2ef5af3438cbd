/** The `--rules` option, with which an operator creates a room that nodes of earlier releases can join. */
import { featuresOf, FIRST_VERSION, HIGHEST_UPGRADE, RULES_VERSION, STATE_VERSION } from '#core/state/version'
import { StartError } from '../startError'

/** Each release that introduced rules, with the newest rules that it supports. */
const RELEASES = [
  { release: '0.1.0', rules: 3 },
  { release: '0.2.0', rules: 7 },
  { release: '0.5.0', rules: 8 },
  { release: '0.6.0', rules: 9 },
  { release: '0.9.0', rules: 10 },
  { release: '0.10.0', rules: 11 }
]

/** Which rules suit which releases, for the help and for errors. */
export const RULES_OF_RELEASES = RELEASES.map(({ release, rules }) => `${rules} from ${release} on`)
  .reverse()
  .join(', ')

export function readRules(text: string | undefined): number | null {
  if (!text) return null
  const rules = Number(text)
  if (/^\d+$/.test(text) && rules >= STATE_VERSION && rules <= RULES_VERSION) return rules
  throw new StartError(
    `--rules is "${text}". Give a rules version from ${STATE_VERSION} to ${RULES_VERSION}. Releases support rules ${RULES_OF_RELEASES}.`
  )
}

interface RulesAndOptions {
  rules: number | null
  carriesOn: boolean
  committeeSize: number | null
  recovery: string | undefined
}

/** @throws StartError if another option needs newer rules than the chosen ones */
export function rejectOptionsThatRulesLack({ rules, carriesOn, committeeSize, recovery }: RulesAndOptions): void {
  if (rules === null) return
  const needs = (option: string, first: number) =>
    new StartError(
      `${option} needs rules ${first} or newer, but --rules is ${rules}. Leave out one of the two options.`
    )
  if (!carriesOn && rules !== STATE_VERSION)
    throw new StartError(
      `--no-carry-on chooses rules ${STATE_VERSION}, but --rules is ${rules}. Leave out one of the two options.`
    )
  if (committeeSize !== null && !featuresOf(rules).committee) throw needs('--committee', FIRST_VERSION.committee)
  if (recovery === 'anchored' && !featuresOf(rules).anchor) throw needs('--recovery anchored', FIRST_VERSION.anchor)
  if ((recovery ?? 'none') !== 'none' && !featuresOf(rules).recovery)
    throw needs(`--recovery ${recovery}`, FIRST_VERSION.recovery)
}

/** Tells the operator who can join a room with these rules, and what the room lacks. */
export function rulesNotice(rules: number): string {
  const first = RELEASES.find(each => each.rules >= rules)?.release
  return [
    `The room uses rules ${rules}, which ${first === undefined ? 'no earlier release supports' : `releases from ${first} on support`}.`,
    !featuresOf(rules).committee && 'It has no committee, so members do not take turns to vote.',
    !featuresOf(rules).recovery && 'It does not continue automatically when validators leave.',
    rules < HIGHEST_UPGRADE &&
      `Give --rules ${rules} at every start, or the server upgrades it to rules ${HIGHEST_UPGRADE}.`
  ]
    .filter(Boolean)
    .join(' ')
}
