/** The durations of R20, in blocks. A room with a committee never upgrades, so its genesis decides them. */
import { AWAY_LIFETIMES, ROTATION_BLOCKS, WAITING_LIFETIMES } from '../limits.ts'
import type { Genesis } from '../schema.ts'
import { featuresOf } from '../state/version.ts'

/** Returns the number of blocks between two changes of a seat, which is a whole number of epochs. */
export const rotationPeriod = ({ epochLength }: Pick<Genesis, 'epochLength'>): number =>
  epochLength * Math.ceil(ROTATION_BLOCKS / epochLength)

/** The time that a member has to answer its call. */
export const answerBlocks = ({ heartbeatTtl }: Genesis): number => Math.ceil(heartbeatTtl / 2)

/**
 * The greatest age of a heartbeat with which a member on standby gets a seat. It covers one
 * rotation, so only the next two members can be seated after losing touch with the room.
 */
export function readyBlocks(genesis: Genesis): number {
  if (!featuresOf(genesis.schemaVersion).fairQueue) return answerBlocks(genesis)
  return Math.min(answerBlocks(genesis), rotationPeriod(genesis))
}

/** The heartbeat lifetime of a member that waits in the queue. */
export const waitingLifetime = ({ heartbeatTtl }: Genesis): number => WAITING_LIFETIMES * heartbeatTtl

/** How long after its last heartbeat or leave an agent keeps its place in the queue. */
export const awayLifetime = ({ heartbeatTtl }: Genesis): number => AWAY_LIFETIMES * heartbeatTtl
