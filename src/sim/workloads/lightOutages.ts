/** Plans the ways in which a phone's connection to its server fails. */
import type { Random } from '../engine/random.ts'

/** A link that is `half-open` loses every message, while the node believes that it is connected. */
export type LinkState = 'up' | 'down' | 'half-open'

/** The shortest and longest outage. The longest outlasts a light node's wait for a transaction. */
const OUTAGE_MS = [2000, 60_000] as const
/** How long a link lasts, and then stays down, behind a proxy that keeps cutting it. */
const FLAP_MS = [50, 3000] as const

/** Returns the changes of a link's state, by their delay. The last one brings it up, at most `maxMs` from now. */
export function planOutage(random: Random, maxMs: number): { afterMs: number; state: LinkState }[] {
  const endMs = Math.min(maxMs, random.between(...OUTAGE_MS))
  const kind = random.pick(['down', 'half-open', 'flapping'] as const)
  const changes: { afterMs: number; state: LinkState }[] = [{ afterMs: 0, state: kind === 'flapping' ? 'down' : kind }]
  if (kind === 'flapping')
    for (let afterMs = random.between(...FLAP_MS); afterMs < endMs; afterMs += random.between(...FLAP_MS))
      changes.push({ afterMs, state: changes.length % 2 === 1 ? 'up' : 'down' })
  return [...changes, { afterMs: endMs, state: 'up' }]
}
