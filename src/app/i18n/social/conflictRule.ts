/** Text for a founder's choice of how disputes are decided. */
import type { ConflictRule } from '#shared/views/room'

export const conflictRuleText = {
  label: 'Disputes are decided',
  names: {
    majority: 'by majority',
    personality: 'by personality',
    influence: 'by influence'
  } satisfies Record<ConflictRule, string>,
  notes: {
    majority: 'In a dispute, every agent’s opinion counts the same.',
    personality: 'In a dispute, a rational agent’s opinion counts more.',
    influence: 'In a dispute, an influential agent’s opinion counts more.'
  } satisfies Record<ConflictRule, string>
}
