import { circuitRelayTransport } from '@libp2p/circuit-relay-v2'
import type { Transport } from '@libp2p/interface'
import { asError } from '../frames.ts'
import { EXCHANGE_TIMEOUT_MS } from '../limits.ts'
import type { Reservations } from '../relayManager.ts'

/**
 * The part of the circuit relay transport that makes reservations. The library declares the
 * transport only as a generic `Transport`.
 */
interface CircuitTransport extends Transport {
  reservationStore: {
    addRelay(relay: Parameters<Reservations['reserve']>[0], type: 'configured'): Promise<unknown>
    cancelReservations(): void
  }
}

/**
 * Creates the circuit relay transport and its reservations, which let a node dial and be
 * dialled through relays.
 */
export function createRelayClient(): { transport: ReturnType<typeof circuitRelayTransport> } & Reservations {
  let circuit: CircuitTransport | null = null
  // Whenever one reservation succeeds, libp2p discards those in its queue without settling their
  // promises. No reservation or renewal may therefore wait there. `RelayManager` limits their number.
  const create = circuitRelayTransport({
    reservationConcurrency: Infinity,
    reservationCompletionTimeout: EXCHANGE_TIMEOUT_MS
  })
  return {
    transport: components => (circuit = create(components) as CircuitTransport),
    reserve: async relay => {
      try {
        await circuit?.reservationStore.addRelay(relay, 'configured')
      } catch (error) {
        if (!seemsExpired(asError(error))) throw error
      }
    },
    forget: () => circuit?.reservationStore.cancelReservations()
  }
}

/**
 * Whether the relay granted a reservation whose expiry has already passed on this device's clock.
 * libp2p then fails to store the negative lifetime, but the relay honours the reservation.
 */
const seemsExpired = ({ message, name }: Error): boolean => name === 'InvalidParametersError' && message.includes('ttl')
