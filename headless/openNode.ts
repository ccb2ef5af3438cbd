/**
 * Opens the server's identity, network and node. On the first start, unless it joins another
 * server, it creates a room with itself as the first validator.
 */
import { getRandomValues } from 'node:crypto'
import { isIP } from 'node:net'
import type { TransactionIntent } from '../src/bridge/api'
import { toHex } from '../src/core/bytes'
import { encode } from '../src/core/codec'
import { createSigner, publicKeyOf } from '../src/core/crypto/ed25519'
import { decodeGenesis } from '../src/core/genesis'
import { Genesis } from '../src/core/schema'
import { networkIdOf } from '../src/core/signing'
import { keptChain } from '../src/node/disk/keptChain'
import { resting } from '../src/node/live/resting'
import type { Identity, Network, NodeStore } from '../src/node/ports'
import { NodeRuntime } from '../src/node/runtime'
import type { RuntimeOptions } from '../src/node/runtime'
import { signatureJudge } from '../src/node/views/signatures'
import { createNodeFast, nodeFastSign } from '../src/platform/crypto/nodeFast'
import { systemClock } from '../src/platform/systemClock'
import { createRelayNetwork } from '../src/platform/headless/relayNode'
import { serverComputeThread } from './computeThread'
import { firstGenesis } from './firstGenesis'
import { reopenClosedHeights } from './forcedRestart'
import { governLater } from './govern'
import { keepPlot, serverPlots } from './plotThread'
import { freshServerIdentity, openServerKey } from './serverKey'
import { StartError } from './options'
import { checkRecovery, recoveryWarnings } from './recoveryOptions'
import { findRoom } from './rooms'
import type { ServerOptions } from './options'
import type { OpenedNode, OpenOptions } from './server'
import { unheeded } from './unheeded'
import { version } from './version'
import { writeDown } from './writeDown'

/** Length of the random salt that makes each genesis unique. */
const SALT_BYTES = 32

/**
 * @param wrapNetwork optionally wraps the node's network, for example to inject faults
 * @throws StartError if the stored room is unreadable or differs from the one to join, or if the
 *   recording file cannot be created
 */
export async function openNode(store: NodeStore, options: OpenOptions, around: (network: Network) => Network = network => network): Promise<OpenedNode> {
  const onInput = options.record === null ? undefined : writeDown(options.record)
  await openServerKey(store, options)
  const identity = await store.identity(freshServerIdentity)
  const kept = await keptChain(store, text => console.error(text))
  const room = options.join === null ? null : await findRoom(options.join)
  const genesisBytes = kept.stored?.genesis ?? room?.genesis ?? (await foundNetwork(store, identity, options))
  const genesis = decodeGenesis(genesisBytes)
  if (!genesis.ok) throw new StartError(`The room stored in ${options.dataDirectory} cannot be read. Start with --new-network to set it aside and create a new one.`)
  const networkId = toHex(networkIdOf(genesis.value))
  if (room !== null && room.networkId !== networkId)
    throw new StartError(
      `${options.dataDirectory} holds a different room from the one at ${options.join}. Add --new-network to set it aside, or choose another folder with --data.`
    )
  checkRecovery(genesis.value, options)
  if (options.reanchor) await reopenClosedHeights(store)
  const { network, listenPort } = await createRelayNetwork({
    secretKey: identity.secretKey,
    networkId,
    listenPort: 0,
    announce: announced(options),
    relays: room?.relays,
    isLocalPort: options.isLocalPort
  })
  const fast = createNodeFast()
  const runtime: RuntimeOptions = {
    store,
    network: around(network),
    identity,
    genesis: genesisBytes,
    role: options.role,
    anchorAfterMs: options.anchorAfterMs,
    recovery: options.recovery,
    renewsRules: options.carriesOn,
    clock: systemClock,
    ...signatureJudge({ verify: async check => fast.verify(check) }, serverComputeThread()),
    fastSign: nodeFastSign,
    openPlots: kept => serverPlots(options.dataDirectory, publicKeyOf(identity.secretKey), kept),
    version,
    ...(onInput && { onInput })
  }
  const node = await NodeRuntime.open(runtime, kept)
  const left = kept.stored === null && room === null ? null : unheeded(node.status().room, options)
  if (left !== null) console.error(left)
  for (const warning of recoveryWarnings(node.status().room, options)) console.error(warning)
  governLater(node, options)
  if (options.plotBytes !== null) void keepPlot(node, options.plotBytes)
  const hands = {
    signer: createSigner(identity.secretKey, nodeFastSign),
    rest: resting({ network, runtime: node }, systemClock),
    submit: (intent: TransactionIntent) => node.submit(intent)
  }
  return { node, relayPort: listenPort, hands }
}

async function foundNetwork(store: NodeStore, identity: Identity, options: ServerOptions): Promise<Uint8Array> {
  const founder = { publicKey: publicKeyOf(identity.secretKey), name: identity.name }
  const bytes = encode(Genesis, firstGenesis(founder, options, { time: Date.now(), salt: getRandomValues(new Uint8Array(SALT_BYTES)) }))
  await store.init(bytes)
  return bytes
}

/**
 * Returns the addresses of the front server that the node announces to peers, based on HOST. Tabs
 * get theirs from /api/bootstrap instead, based on the address they used.
 */
function announced({ host, port }: ServerOptions): string[] {
  const kind = { 4: 'ip4', 6: 'ip6', 0: 'dns4' }[isIP(host)] ?? 'dns4'
  const reachable = host === '0.0.0.0' || host === '::' ? ['ip4', '127.0.0.1'] : [kind, host]
  return [`/${reachable.join('/')}/tcp/${port}/ws`]
}
