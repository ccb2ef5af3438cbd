/** Keeps a new tab from joining a room under the name of another tab of this browser. */
import { databaseName } from '#platform/browser/databaseName'
import { SlotPresence } from '#platform/browser/slotPresence'
import type { Session } from './session.svelte.ts'

/**
 * A new tab starts with the browser's last name, and expects to run that agent. If another tab runs
 * it, this tab will be another agent, so it drops the name. The stored name stays for the next visit.
 */
export async function dropNameIfInUse({ settings, tab }: Session, networkId: string): Promise<void> {
  const presence = new SlotPresence()
  const isInUse = await presence.probe(settings.place ?? databaseName(networkId, 0))
  presence.close()
  if (isInUse && tab.phase === 'simulation') settings.name = null
}
