/**
 * Opens a BroadcastChannel.
 * @returns null if the API is missing or blocked, as in Firefox with cookies disabled
 */
export function openChannel(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name)
  } catch {
    return null
  }
}
