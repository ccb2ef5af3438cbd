import { MAX_ENTRANTS } from '#shared/contest/contest'
import { houseAgentsOf } from '#shared/match/houseAgents'
import type { SavedMatch } from '#shared/match/matchFile'
import { agentMatchText } from '#app/i18n/agent/agentMatch'
import type { Field } from './fields.ts'

const text = agentMatchText.field

/**
 * The draft takes the place of whatever the user played with in that match.
 * @returns the field, or a sentence that says why the match cannot be one
 */
export function savedFieldOf({ entrants, settings, isRedacted }: SavedMatch, fileName: string): Field | string {
  const rivals = entrants.filter(({ kind }) => kind !== 'own' && kind !== 'hand')
  const limit = MAX_ENTRANTS + houseAgentsOf(settings.level).length + 1
  if (isRedacted) return text.redacted(fileName)
  if (rivals.length === 0) return text.empty(fileName)
  if (rivals.length > limit) return text.tooLarge(fileName, rivals.length, MAX_ENTRANTS)
  return { kind: 'saved', fileName, rivals }
}
