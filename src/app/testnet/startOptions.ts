import type { StartOptions } from '#shared/api'

/** The options of a full node that reaches only the other workers of this browser. */
export const testnetStartOptions = (networkId: StartOptions['networkId']): StartOptions => ({
  networkId,
  role: 'full',
  transports: { tab: true, webrtc: false, relay: false },
  relays: [],
  iceServers: [],
  genesis: null,
  checkpoint: null,
  rules: null,
  name: null,
  passphrase: null,
  forget: null,
  afresh: false,
  page: { secureContext: isSecureContext, origin: location.origin }
})
