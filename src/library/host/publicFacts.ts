/** An application can reach the outside through WebRTC, so the page tells it only what is public in the room. */
import type { Status } from '#shared/views/status'
import type { Member } from '../frame/messages.ts'

/**
 * Leaves out what describes the device and its connections. The name is the one on the chain, because the node's own
 * may be a typed one that was never registered.
 */
export function publicStatus(status: Status, members: readonly Member[]): Status {
  const { storage: _, conflictingPeers: __, ...others } = status
  const name = members.find(({ publicKey }) => publicKey === status.publicKey)?.name ?? ''
  return { ...others, name, peerId: '', peers: [], syncing: null }
}

/** @param mask replaces every name */
export const publicMembers = (members: readonly Member[], mask: string | null): Member[] =>
  members.map(({ publicKey, name }) => ({ publicKey, name: mask ?? name }))
