/**
 * Polyfills the APIs that libp2p needs and Node 20 lacks. Import this file before any libp2p
 * module. It has no effect on Node 22 and later.
 */
import { WebSocket } from 'ws'
import '../withResolvers'

const platform: { WebSocket?: unknown } = globalThis
platform.WebSocket ??= WebSocket
