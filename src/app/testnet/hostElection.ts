/**
 * Chooses the one tab that runs a testnet's worker nodes, and a successor when that tab closes.
 * Safety does not depend on it: each node also holds its database exclusively (identitySlots.ts).
 */

/** How often a tab without Web Locks checks whether another tab runs the nodes. */
const CHECK_MS = 1500
/** The number of checks in a row that must find no such tab. */
const SILENT_CHECKS = 3

interface Election {
  name: string
  /** Aborted when this tab withdraws, whether or not it has been chosen. */
  signal: AbortSignal
  /** Asks the other tabs for reports, and returns whether their earlier ones include the nodes. */
  probeHost: () => boolean
  onElected: () => void
}

export function standForHost(election: Election): void {
  const { name, signal, onElected } = election
  // Insecure origins have no Web Locks.
  if (!('locks' in navigator)) return watchForVacancy(election)
  navigator.locks
    .request(name, { signal }, async () => {
      if (signal.aborted) return
      onElected()
      await new Promise(resolve => signal.addEventListener('abort', resolve))
    })
    .catch(() => signal.aborted || watchForVacancy(election))
}

function watchForVacancy({ signal, probeHost, onElected }: Election): void {
  let silentChecks = 0
  const check = (): void => {
    if (signal.aborted) return
    silentChecks = probeHost() ? 0 : silentChecks + 1
    if (silentChecks >= SILENT_CHECKS) onElected()
    // The random delay keeps tabs that were opened together from electing themselves together.
    else setTimeout(check, CHECK_MS * (0.5 + Math.random()))
  }
  check()
}
