/** A node's peers and the messages that it exchanges with them. */

import type { Hex } from '../hex.ts'

/**
 * How a peer is reached. If there are several links, the best is reported, in this order of
 * preference: webrtc, tab, websocket, relayed.
 */
export type Transport = 'webrtc' | 'websocket' | 'tab' | 'relayed'

export interface PeerView {
  peerId: string
  transport: Transport
  /**
   * The peer's Ed25519 public key in hex, or null if it is not known yet. Each peer id has exactly
   * one key.
   */
  publicKey: Hex | null
  /**
   * The name under which the peer's public key is registered on the chain, or null if there is
   * none.
   */
  name: string | null
  /** The final height that the peer last reported, or null. */
  finalHeight: number | null
  /** Seconds since the link was established. */
  sinceS: number
  cut: boolean
}

/**
 * A message in flight, which the ring diagram animates once and then discards. A live node knows
 * only about the messages that it sends or receives.
 */
export interface MessagePulse {
  from: Hex
  to: Hex | '*'
  kind: 'announce' | 'vote' | 'finalise' | 'tx' | 'certificate'
  height: number
  /**
   * When the message was sent and when it is expected to arrive. Both times are in ms, by the clock
   * of the worker that reports the message.
   */
  sentAt: number
  arriveAt: number
  lost: boolean
}

/**
 * Delivery counts for the messages that this node sends. `sent` and `failed` count each message
 * once per recipient.
 */
export interface DeliveryView {
  messages: number
  sent: number
  failed: number
  /** The number of messages that were not sent to any peer. */
  unheard: number
}
