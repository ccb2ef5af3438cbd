/** Runs a standalone light node that joins a server's room. It needs no thread of its own. */
import type { Checkpoint as NamedCheckpoint } from '#shared/views/light'
import type { Checkpoint } from '#core/light/stateHeader'
import type { JoinOptions } from '#library/joinOptions'
import type { NodeStore } from '#node/ports'
import { createNodeVerifier } from '#node/runtime/driver/signatureVerifier'
import { LightRuntime } from '#node/runtime/light/lightRuntime'
import { startingCheckpoint } from '#node/runtime/light/startingCheckpoint'
import { loadChain } from '#node/storage/storedChain'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { printError } from '#platform/server/output'
import { createServerProbe } from '#platform/libp2p/serverProbe'
import { systemClock } from '#platform/systemClock'
import { startErrorOf } from '../startError.ts'
import { version } from '../packageFiles.ts'
import { createPeerNetwork, freshIdentity, openPeerStore } from './peerSetup.ts'
import { loadFastVrf } from '../node/fastVrf.ts'
import { findLightRoom } from '../node/roomDiscovery.ts'
import type { Room } from '../node/roomDiscovery.ts'

export interface LightPeerOptions extends Omit<JoinOptions, 'join'> {
  /** As in `JoinOptions`, or a room that has been found already. */
  join: JoinOptions['join'] | Room
  /** The name of a new agent. If null, a name is generated. */
  name: string | null
  /** The folder for the key and the verified headers. If null, both are held in memory. */
  dataDirectory: string | null
  /** The text of the key file to use. Defaults to the identity in the data folder. */
  key?: string | undefined
}

export interface LightPeer {
  node: LightRuntime
  stop: () => Promise<void>
}

/** The light nodes of a process receive the same certificates, so each signature is verified once. */
let sharedVerification: ReturnType<typeof createNodeVerifier> | undefined

function verification(): ReturnType<typeof createNodeVerifier> {
  if (sharedVerification !== undefined) return sharedVerification
  const fast = createNodeFastVerifier()
  return (sharedVerification = createNodeVerifier({ verify: async check => fast.verify(check) }, null))
}

/** @throws StartError if the room is unreachable, or the options or the store are unusable */
export async function openLightPeer({ join, name, dataDirectory, key, ...pins }: LightPeerOptions): Promise<LightPeer> {
  const fresh = freshIdentity(name)
  const fastVrf = loadFastVrf()
  const { checkpoint: named, ...room } = isRoom(join)
    ? { ...join, checkpoint: null }
    : await findLightRoom({ ...pins, join })
  const store = await openPeerStore({ dataDirectory, networkId: room.networkId, key, otherKey: 'refuse' })
  try {
    const identity = await store.identity(() => fresh)
    const chain = await loadChain(store, text => printError(text), 'all')
    // This creates the key's watermark file, by which a later start notices that the database has gone.
    await store.init(room.genesis)
    await store.closedUpTo()
    const checkpoint = named === null ? undefined : await compareCheckpoint(store, room, named)
    const node = await LightRuntime.open(
      {
        store,
        network: await createPeerNetwork(identity, room),
        identity,
        genesis: room.genesis,
        serverProbe: createServerProbe(room.relays, room.networkId),
        checkpoint,
        clock: systemClock,
        ...verification(),
        fastSign: nodeFastSign,
        fastVrf: await fastVrf,
        version
      },
      chain
    )
    return { node, stop: () => node.stop() }
  } catch (error) {
    await store.close()
    throw error
  }
}

const isRoom = (join: unknown): join is Room => 'genesis' in Object(join)

async function compareCheckpoint(
  store: NodeStore,
  room: Room,
  named: NamedCheckpoint
): Promise<Checkpoint | undefined> {
  const found = await startingCheckpoint(store, room.networkId, named)
  if (!found.ok) throw startErrorOf(found)
  return found.value
}
