import type { StartOptions } from '../bridge/api'
import { messageOf } from '../bridge/failure'
import type { Missing } from '../bridge/views'

/**
 * Lists the capabilities that a node on this page lacks at start-up, each with its effect and a
 * remedy.
 */
export function whatIsMissing(options: StartOptions): Missing[] {
  const missing: Missing[] = []
  if (!options.page.secureContext) {
    missing.push({
      what: 'Secure origin',
      effect: 'No WebCrypto, Web Locks, private files or durable storage here. The node checks signatures by itself; everything works.',
      remedy: 'Open the page by https:// or as http://localhost.'
    })
  }
  if (options.page.hasWebRtc === false)
    missing.push({
      what: 'WebRTC',
      effect: 'This browser has no WebRTC, or it is switched off. Other devices are reached through the relay, and only while its server runs.',
      remedy: 'For direct links, allow WebRTC in the browser’s settings and extensions, or use another browser.'
    })
  else if (!options.transports.webrtc)
    missing.push({ what: 'WebRTC', effect: 'Switched off: everything goes through the relay.', remedy: 'Switch WebRTC on below and restart the node.' })
  if (options.relays.length === 0)
    missing.push({
      what: 'Server',
      effect: 'No relay is known, so only tabs of this browser find each other.',
      remedy: 'Open the page from a Quorumble server, or by a room link that names one.'
    })
  return missing
}

/** The limitation to report when the network to the server and other devices fails to start. */
export const closedIn = (reason: unknown): Missing => ({
  what: 'Other devices',
  effect: `Only tabs of this browser are reached: the way to others did not open (${messageOf(reason)}).`,
  remedy: 'Reload the page. If that does not help, the browser may be too old: those of 2023 and later can.'
})
