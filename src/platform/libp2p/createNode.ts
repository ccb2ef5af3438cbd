import { identify } from '@libp2p/identify'
import type { Identify } from '@libp2p/identify'
import type { GossipSub } from '@libp2p/gossipsub'
import type { Libp2p, PrivateKey } from '@libp2p/interface'
import { ping } from '@libp2p/ping'
import { createLibp2p } from 'libp2p'
import type { Libp2pOptions } from 'libp2p'
import { connectionOptions } from './connectionOptions.ts'
import type { ConnectionInit } from './connectionOptions.ts'
import { createGossipsub } from './gossip.ts'
import { GossipGate } from './workarounds/gossipGate.ts'
import { EXCHANGE_TIMEOUT_MS } from './limits.ts'
import { Penalties } from './penalties.ts'
import { timeHandshakes } from './roundTrip.ts'

/** The libp2p services that `Libp2pNetwork` accesses by name. */
type NodeServices = { identify: Identify; ping: unknown; pubsub: GossipSub }

/**
 * A libp2p node that has not been started, with the components that `Libp2pNetwork` needs to
 * control it.
 */
export interface NodeParts {
  libp2p: Libp2p<NodeServices>
  privateKey: PrivateKey
  gate: GossipGate
  penalties: Penalties
}

export interface NodeInit extends ConnectionInit {
  networkId: string
  /** Additional services by name, such as the relay server. */
  services: NonNullable<Libp2pOptions['services']>
}

/**
 * Creates a libp2p node with the configuration that tabs and servers share.
 * @throws if the secret key is not 32 bytes long
 */
export async function createNode(init: NodeInit): Promise<NodeParts> {
  const gate = new GossipGate()
  const penalties = new Penalties()
  const pubsub = createGossipsub(init.networkId, peer => penalties.score(peer, Date.now()))
  const options = await connectionOptions(init)
  const libp2p = await createLibp2p({
    ...options,
    services: {
      ...init.services,
      // `Libp2pNetwork` identifies only its peers in gossip, because a feed does not need it.
      identify: identify({ runOnConnectionOpen: false, timeout: EXCHANGE_TIMEOUT_MS }),
      ping: ping({ runOnLimitedConnection: true }),
      pubsub: gate.wrapFactory(pubsub)
    }
  })
  timeHandshakes(libp2p)
  return { libp2p: libp2p as unknown as Libp2p<NodeServices>, privateKey: options.privateKey!, gate, penalties }
}
