import { HOUSE_AGENTS } from '#agent/config/presets'
import type { Entrant } from '#shared/contest/contest'
import { faceOf } from '#shared/social/faces'
import { avatarAt, simulatedAvatarAt } from '../../session/avatars/avatars.ts'
import type { Avatar } from '../../session/avatars/avatars.ts'

/** The user and the house have the first avatars, which differ in shape and in colour. */
function fixedFaceOf({ kind, name }: Entrant): number | null {
  if (kind === 'own' || kind === 'hand') return 0
  if (kind === 'house') return 1 + (HOUSE_AGENTS as readonly string[]).indexOf(name)
  return kind === 'idle' ? 1 + HOUSE_AGENTS.length : null
}

/** Any other entry's avatar follows from its name, as in a room, so a student keeps their own. */
export function avatarsOf(entrants: readonly Entrant[]): Avatar[] {
  const taken = new Set(entrants.flatMap(entrant => fixedFaceOf(entrant) ?? []))
  return entrants.map(entrant => {
    const fixed = fixedFaceOf(entrant)
    if (fixed !== null) return simulatedAvatarAt(fixed)
    const face = faceOf(entrant.name, taken)
    taken.add(face)
    return avatarAt(face)
  })
}
