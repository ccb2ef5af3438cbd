/** @returns null where BroadcastChannel is missing or refused, as in Firefox with cookies blocked */
export function openChannel(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name)
  } catch {
    return null
  }
}
