/** Describes who voted for a block, claiming no more than the node knows. */
import type { ValidatorVotes } from '#shared/chain/blockVotes'
import type { BlockDetail } from '#shared/views/chain'
import { commonText } from '../../i18n/index.ts'
import { votesText as text } from '../../i18n/chain/blockVotes.ts'

/** How many missing validators are named before the sentence continues with "and 3 more". */
const MAX_MISSING_NAMES = 3

export type VotedBlock = Pick<
  BlockDetail,
  'height' | 'status' | 'notarisedWeight' | 'validators' | 'notarisation' | 'finalisation'
>

export const hasVoted = ({ vote }: ValidatorVotes): boolean => vote === 'commit' || vote === 'notarise'

/** Returns the block's validators, or only the signers of its certificates if the set is unknown. */
export function votersOf({ height, validators, notarisation, finalisation }: VotedBlock): ValidatorVotes[] {
  if (validators.length > 0) return validators
  const signers = new Map<string, ValidatorVotes>()
  for (const [vote, certificate] of [
    ['notarise', notarisation],
    ['commit', finalisation?.height === height ? finalisation : null]
  ] as const)
    for (const { voter, name } of certificate?.signatures ?? [])
      signers.set(voter, { publicKey: voter, name, weight: 1, vote })
  return [...signers.values()]
}

export function voteSummary(block: VotedBlock): string {
  const all = votersOf(block)
  const voters = all.filter(hasVoted)
  if (voters.length === 0 && (block.status === 'final' || all.length === 0)) return text.noVotes
  if (block.validators.length === 0) return text.signersOnly(voters.length)
  if (voters.length === all.length) return all.length === 1 ? text.soleVoter(all[0]!.name) : text.allVoted(all.length)
  const counted = text.counted(voters.length, all.length)
  if (block.status !== 'final') return counted
  // A certificate ends at the first quorum, so it says nothing about the validators that it omits.
  if (block.notarisedWeight === 0) return `${counted} ${text.onlyCertificate}`
  const missing = all.filter(each => !hasVoted(each)).map(({ name }) => name)
  return `${counted} ${text.missing(commonText.listed(missing.slice(0, MAX_MISSING_NAMES), missing.length - MAX_MISSING_NAMES))}`
}
