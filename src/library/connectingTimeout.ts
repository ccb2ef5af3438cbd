import type { Status } from '#shared/views/status'

/** The longest time for which a call waits for its node to connect. The slowest Wi-Fi needs about 40 s. */
export const MAX_CONNECTING_MS = 60_000
/** How often a waiting call looks whether its node has connected. */
const CHECK_INTERVAL_MS = 250

export const isConnecting = ({ connection }: Pick<Status, 'connection'>): boolean => connection?.state === 'connecting'

/**
 * Starts the default timeout of a call, which on a slow link could end before its node has connected.
 * If the node is connecting, the time therefore counts from when it has. A node that has found a
 * problem with its connection gets no extra time.
 * @returns a function that cancels the timeout
 */
export function startConnectingTimeout(
  status: () => Pick<Status, 'connection'>,
  timeoutMs: number,
  onTimeout: () => void
): () => void {
  let timer: ReturnType<typeof setTimeout>
  const check = (waitedMs: number): void => {
    const current = status()
    if (isConnecting(current) && waitedMs < MAX_CONNECTING_MS)
      timer = setTimeout(check, CHECK_INTERVAL_MS, waitedMs + CHECK_INTERVAL_MS)
    // The longer connecting took, the longer the round trips that follow will take.
    else if (current.connection?.state === 'connected') timer = setTimeout(onTimeout, Math.max(timeoutMs, waitedMs))
    else timer = setTimeout(onTimeout, Math.max(0, timeoutMs - waitedMs))
  }
  check(0)
  return () => clearTimeout(timer)
}
