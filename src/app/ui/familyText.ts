/**
 * Looks up the UI text for a consensus family and its mode. Unknown names get generic text instead
 * of causing an error.
 */
import type { Candidate } from '#shared/views/chain'
import type { FamilyRules } from '#shared/views/room'
import type { Status } from '#shared/views/status'
import { commonText } from '../i18n/index.ts'
import type { FamilyText } from '../i18n/room/families.ts'
import { isKnownInAdvance } from '../session/proposerRanking.ts'

/** Turns `firstToQuorum` into `first to quorum`, for names that have no UI text. */
const splitCamelCase = (name: string) => name.replace(/([a-z])([A-Z])/g, '$1 $2').toLowerCase()
const capitalise = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)
/**
 * Names come from a worker or a URL, so inherited properties such as `constructor` must not match.
 */
const getOwn = <Value>(record: Record<string, Value> | undefined, key: string): Value | undefined =>
  record && Object.hasOwn(record, key) ? record[key] : undefined

/**
 * @param ranking the proposer ranking that the text describes, if any. A family that ranks by
 *   proofs of disk space falls back to a lottery while no disk space is registered, and the lottery
 *   needs different text.
 */
export function familyText({ family, mode }: FamilyRules, ranking: readonly Candidate[] = []): FamilyText {
  const known = getOwn(commonText.families, family)
  return {
    name: capitalise(splitCamelCase(family)),
    ...commonText.anyFamily,
    ...known,
    ...getOwn(known?.modes, mode),
    ...(isKnownInAdvance(ranking) ? known?.drawn : {})
  }
}

export const familyName = (family: string): string => familyText({ family, mode: '' }).name

export function modeName({ family, mode }: FamilyRules): string {
  return getOwn(getOwn(commonText.families, family)?.modes, mode)?.mode ?? splitCamelCase(mode)
}

/**
 * Returns a label such as `Midnight, leader first`. The mode is omitted if the family has only one.
 */
export function rulesName(
  rules: FamilyRules,
  families: readonly Pick<Status['room']['families'][number], 'name' | 'modes'>[]
): string {
  const modes = families.find(each => each.name === rules.family)?.modes ?? []
  return modes.length > 1 && rules.mode !== ''
    ? `${familyName(rules.family)}, ${modeName(rules)}`
    : familyName(rules.family)
}

/** Returns a label such as `A lottery (Midnight)`. */
export function describeRules(rules: FamilyRules): string {
  const { summary, name } = familyText(rules)
  return `${summary} (${name})`
}

/** Announces a change of the rules. It names the family only if that is what changes. */
export const scheduledChangeText = (
  current: string,
  { family, fromHeight }: NonNullable<Status['room']['scheduled']>
): string =>
  family === current
    ? commonText.statusBar.adjustment(fromHeight)
    : commonText.statusBar.change(familyName(family), fromHeight)

export const sameRules = (a: FamilyRules, b: FamilyRules): boolean => a.family === b.family && a.mode === b.mode
