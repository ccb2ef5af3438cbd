import type { StartOptions } from '#shared/api'
import { messageOf } from '#shared/text/errorMessage'
import type { Limitation } from '#shared/views/diagnostics'

/**
 * Lists the capabilities that a node on this page lacks at start-up, each with its effect and a
 * remedy.
 */
export function detectLimitations(options: StartOptions): Limitation[] {
  const limitations: Limitation[] = []
  if (!options.page.secureContext) {
    limitations.push({
      what: 'Secure origin',
      effect:
        'WebCrypto, Web Locks, private files and persistent storage are not available here. The node checks signatures itself, so everything still works.',
      remedy: 'Open the page over https:// or at http://localhost.'
    })
  }
  if (options.page.hasWebRtc === false)
    limitations.push({
      what: 'WebRTC',
      effect:
        'This browser has no WebRTC, or it is switched off. Other devices are reached through the relay, and only while its server runs.',
      remedy: 'For direct links, allow WebRTC in the browser’s settings and extensions, or use another browser.'
    })
  else if (!options.transports.webrtc)
    limitations.push({
      what: 'WebRTC',
      effect: 'WebRTC is switched off, so all traffic goes through the relay.',
      remedy: 'Switch WebRTC on below and restart the node.'
    })
  if (options.relays.length === 0)
    limitations.push({
      what: 'Server',
      effect: 'No relay is known, so this tab can only reach other tabs of this browser.',
      remedy: 'Open the page from a Quorumble server, or use a room link that includes one.'
    })
  return limitations
}

/**
 * The notice that the user sees if the tab cannot start its connection to the server and to other
 * devices.
 */
export const remoteNetworkLimitation = (reason: unknown): Limitation => ({
  what: 'Other devices',
  effect: `This tab can only reach other tabs of this browser, because connecting to other devices failed (${messageOf(reason)}).`,
  remedy: 'Reload the page. If that does not help, update your browser. Versions from 2023 or later are supported.'
})
