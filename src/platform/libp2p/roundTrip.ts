/** Estimates how slow a connection is, so that a timeout can allow for the round trips that it covers. */
import type { Connection, Libp2p } from '@libp2p/interface'
import { MAX_ROUND_TRIP_MS } from './limits.ts'

/** The least number of round trips in which two nodes agree on encryption and exchange keys. */
const HANDSHAKE_ROUND_TRIPS = 2

const handshakeMs = new WeakMap<Connection, number>()

/** Times each handshake. Feeds and relayed links are never pinged, so it is their only measurement. */
export function timeHandshakes(libp2p: Pick<Libp2p, 'addEventListener'>): void {
  libp2p.addEventListener('connection:open', ({ detail: connection }) =>
    handshakeMs.set(connection, Date.now() - connection.timeline.open)
  )
}

/** Returns the time that `count` round trips take on this connection, in whole milliseconds. */
export function roundTripsMs(connection: Connection, count: number): number {
  const measuredMs = connection.rtt ?? (handshakeMs.get(connection) ?? 0) / HANDSHAKE_ROUND_TRIPS
  // A suspension or a change of the clock can distort a measurement in either direction.
  return Math.round(count * Math.min(MAX_ROUND_TRIP_MS, Math.max(0, measuredMs)))
}
