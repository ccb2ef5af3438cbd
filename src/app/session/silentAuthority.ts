import type { Status } from '#shared/views/status'

/**
 * Whether this node is the authority of a paused room and its own vote is missing. A node withholds
 * its vote when its key was restored from a backup and may already have signed at the current
 * height.
 */
export const isSilentAuthority = ({ room, paused, publicKey }: Status): boolean =>
  room.authority?.mine === true &&
  paused !== null &&
  (paused.cause === 'restored' || paused.missing.some(validator => validator.publicKey === publicKey))
