/**
 * Warns the operator about options that have no effect. Some options apply only to a new room, and
 * the server ignores them when it reopens a stored room or joins another server's room.
 */
import { withoutPassword } from '#shared/proxyPassword'
import type { RoomRules } from '#shared/views/room'
import type { GenesisOptions } from './firstGenesis.ts'
import type { RoomOptions } from '../serverOptions.ts'

type RequestedOptions = GenesisOptions & Pick<RoomOptions, 'join'>
type CurrentRules = Pick<RoomRules, 'membership' | 'leakAfter' | 'blockIntervalMs'> & {
  authority: { publicKey: string } | null
  terms: Pick<RoomRules['terms'], 'committeeSize' | 'conflicts'>
}

/**
 * Ignored options are not an error, because a server is often restarted with the options of its
 * first start.
 * @returns a warning about the options that differ from the room's rules, or null if there are none
 */
export function ignoredOptionsWarning(
  room: CurrentRules,
  { membership, authority, leakAfter, committeeSize, conflicts, blockIntervalMs, family, join }: RequestedOptions
): string | null {
  const options: [name: string, asked: string | number | null, ruling: string | number | null][] = [
    ['membership', membership, room.membership],
    ['authority', authority, room.authority?.publicKey ?? 'none'],
    ['leak', leakAfter, room.leakAfter ?? 'none'],
    ['committee', committeeSize, room.terms.committeeSize ?? 'none'],
    ['conflicts', conflicts ?? null, room.terms.conflicts],
    // --block-interval is not ignored if --family is also given, because the server then submits
    // the interval to the chain as a rule change.
    ['block-interval', family === null ? blockIntervalMs : null, room.blockIntervalMs]
  ]
  const ignored = options.filter(([, requested, current]) => requested !== null && requested !== current)
  const descriptions = ignored.map(([name, requested, current]) => `--${name} ${requested} (current: ${current})`)
  if (descriptions.length === 0) return null
  if (join !== null)
    return `The room at ${withoutPassword(join)} keeps its rules, so the server ignores ${descriptions.join(' and ')}.`
  const intervalHint = ignored.some(([name]) => name === 'block-interval')
    ? ' To change only the block interval, also give --family with the current family.'
    : ''
  return `The room in the data folder keeps its rules, so the server ignores ${descriptions.join(' and ')}. Add --new-network to set it aside and create a room with these options.${intervalHint}`
}
