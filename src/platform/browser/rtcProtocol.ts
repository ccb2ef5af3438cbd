/**
 * Defines the messages that the two halves of the WebRTC bridge exchange over a MessagePort. The
 * page (rtcBroker.ts) owns the RTCPeerConnections, because workers have no such API, and the worker
 * (rtcFacade.ts) imitates them.
 *
 * The worker names every connection. A channel is named by the worker if the worker creates it, and
 * by the page if the remote peer does.
 */
export type ConnectionName = number
export type ChannelName = string

/** The methods that the facade forwards to the page unchanged. */
export type ConnectionMethod =
  | 'createOffer'
  | 'createAnswer'
  | 'setLocalDescription'
  | 'setRemoteDescription'
  | 'addIceCandidate'

export type ToPage =
  | { op: 'hello'; transfer: boolean }
  | { op: 'create'; connection: ConnectionName; configuration: RTCConfiguration }
  | { op: 'call'; connection: ConnectionName; call: number; method: ConnectionMethod; argument: unknown }
  | { op: 'channel'; connection: ConnectionName; channel: ChannelName; label: string; options: RTCDataChannelInit }
  | { op: 'close'; connection: ConnectionName }
  | { op: 'send'; channel: ChannelName; data: ArrayBuffer }
  | { op: 'closeChannel'; channel: ChannelName }

export interface ConnectionStates {
  connectionState: RTCPeerConnectionState
  iceConnectionState: RTCIceConnectionState
  iceGatheringState: RTCIceGatheringState
  signalingState: RTCSignalingState
}

/** `real` is the transferred channel, or null if the channel's data is forwarded over the port. */
export interface ChannelDescription {
  channel: ChannelName
  label: string
  id: number | null
  protocol: string
  readyState: RTCDataChannelState
  real: RTCDataChannel | null
}

export type ToWorker =
  | { op: 'ready'; supported: boolean }
  | { op: 'result'; call: number; value: unknown }
  | { op: 'failure'; call: number; name: string; message: string }
  | { op: 'states'; connection: ConnectionName; states: ConnectionStates; event: keyof ConnectionStates }
  | { op: 'candidate'; connection: ConnectionName; candidate: RTCIceCandidateInit | null }
  | { op: 'attach'; description: ChannelDescription }
  | { op: 'incoming'; connection: ConnectionName; description: ChannelDescription }
  | { op: 'message'; channel: ChannelName; data: ArrayBuffer }
  /** Acknowledges bytes from a 'send' message that no longer count as buffered. */
  | { op: 'drained'; channel: ChannelName; bytes: number }
  | { op: 'channelState'; channel: ChannelName; readyState: RTCDataChannelState; id: number | null }
