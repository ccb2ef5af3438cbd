import type { StartOptions } from '#shared/api'
import type { Limitation } from '#shared/views/diagnostics'
import { openChannel } from '#platform/browser/openChannel'
import { StartFailure } from '../startFailure.ts'

const REMEDY = 'Allow cookies and site data for this address, then reload.'

/**
 * Returns the requested transports. The tab-to-tab transport is left out if the browser blocks
 * BroadcastChannel.
 * @param limitations receives a notice for the user if a transport is left out
 * @throws StartFailure if no transport remains
 */
export function usableTransports(
  { transports, relays }: StartOptions,
  limitations: Limitation[]
): StartOptions['transports'] {
  const channel = openChannel('quorumble/probe')
  channel?.close()
  if (channel !== null || !transports.tab) return transports
  const cause = 'The browser does not let tabs of this site talk to each other'
  if (!transports.relay || relays.length === 0)
    throw new StartFailure('no-transport', `${cause}, and there is no server to use instead. ${REMEDY}`)
  limitations.push({
    what: 'Links between tabs',
    effect: `${cause}, so they connect like separate devices.`,
    remedy: REMEDY
  })
  return { ...transports, tab: false }
}
