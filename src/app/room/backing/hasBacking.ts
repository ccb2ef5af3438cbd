import type { FamilyRules } from '#shared/views/room'

/** Whether members lend tickets under these rules (R22), so that memes and allies win blocks. */
export const hasBacking = (rules: FamilyRules | null): boolean =>
  rules?.family === 'midnight' && rules.mode === 'backed'
