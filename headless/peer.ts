/** A node without a browser and without a server: it joins the room of a server, as a tab does. */
import '../src/platform/headless/polyfills'
import { getRandomValues } from 'node:crypto'
import { join } from 'node:path'
import { defaultName } from '../src/agent/names'
import type { AgentProgram } from '../src/agent/config/config'
import { parseConfig } from '../src/agent/config/toml'
import { publicKeyOf } from '../src/core/crypto/ed25519'
import { checkName } from '../src/core/names'
import { keptChain } from '../src/node/disk/keptChain'
import { readKeyFile, silenceOf } from '../src/node/disk/keyFile'
import { agentIdText, markName } from '../src/node/disk/markName'
import { StoreError } from '../src/node/ports'
import type { Identity, Network, NodeStore } from '../src/node/ports'
import { goodbyeHelps } from '../src/node/recovery/goodbye'
import { NodeRuntime } from '../src/node/runtime'
import { signatureJudge } from '../src/node/views/signatures'
import { createNodeFast, nodeFastSign } from '../src/platform/crypto/nodeFast'
import { openLevelStore } from '../src/platform/headless/levelStore'
import { marksInFolder } from '../src/platform/headless/markFiles'
import { createTabNetwork } from '../src/platform/libp2p/tabNode'
import { MemoryMedium, MemoryStore } from '../src/platform/memoryStore'
import { systemClock } from '../src/platform/systemClock'
import { serverComputeThread } from './computeThread'
import { MARKS_FOLDER } from './dataDirectory'
import { StartError } from './options'
import { serverPlots } from './plotThread'
import { findSharedRoom } from './rooms'
import type { Room } from './rooms'
import { version } from './version'

export interface PeerOptions {
  /** Address of the server whose room this is, or a link of an invitation; of several servers of one room, all of them. */
  join: string | readonly string[]
  /** What a new agent is called; null: it is given a name. */
  name: string | null
  /** Where key and chain are kept, each room by itself; null: in memory, so each start is a new agent. */
  dataDirectory: string | null
  /** What decides about blocks, memes and allies; null: what every new node has. */
  program: AgentProgram | null
  /** Text of a key file: who it is. Left out: whoever is in the data folder. */
  key?: string
  /** Where its plots are. Left out: in the data folder. */
  plots?: string
}

export interface Peer {
  node: NodeRuntime
  /** Says goodbye where that helps those who stay, and ends the node and its threads. */
  stop: () => Promise<void>
}

/** @throws StartError */
export async function openPeer({ join: address, name, dataDirectory, program, key, plots = dataDirectory ?? undefined }: PeerOptions): Promise<Peer> {
  const fresh = freshIdentity(name)
  const room = await findSharedRoom([address].flat())
  const store = key === undefined ? await openStore(dataDirectory, room.networkId) : await openStoreOf(key, dataDirectory, room.networkId)
  const elsewhere = serverComputeThread()
  let node: NodeRuntime | null = null
  try {
    const identity = await store.identity(() => fresh)
    const kept = await keptChain(store, text => console.error(text))
    const network = await joinNetwork(identity, room, program)
    const fast = createNodeFast()
    node = await NodeRuntime.open(
      {
        store,
        network,
        identity,
        genesis: room.genesis,
        role: 'full',
        renewsRules: true,
        clock: systemClock,
        ...signatureJudge({ verify: async check => fast.verify(check) }, elsewhere),
        fastSign: nodeFastSign,
        version,
        openScripts: async () => (await import('./openScripts')).openScripts(),
        ...(plots === undefined ? {} : { openPlots: kept => serverPlots(plots, publicKeyOf(identity.secretKey), kept) })
      },
      kept
    )
    const running = program === null ? null : await node.agent.run(program)
    if (running?.ok === false) throw new StartError(running.message)
    return { node, stop: () => leave(node!).finally(() => elsewhere?.end()) }
  } catch (error) {
    await (node ?? { stop: () => store.close() }).stop()
    elsewhere?.end()
    throw error
  }
}

/** Over the relays of the room and those that the agent's own file names, as a tab does. */
async function joinNetwork({ secretKey }: Identity, { networkId, relays }: Room, program: AgentProgram | null): Promise<Network> {
  const own = parseConfig(program?.toml ?? '').config?.peers ?? []
  try {
    return await createTabNetwork({
      secretKey,
      networkId,
      relays: [...new Set([...relays, ...own])],
      webrtc: null,
      rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
    })
  } catch (error) {
    if (own.length === 0) throw error
    throw new StartError(`A relay under "peers" has no address that can be read (${(error as Error).message}). Correct it, or leave it out.`)
  }
}

async function leave(node: NodeRuntime): Promise<void> {
  if (goodbyeHelps(node.status())) await node.submit({ kind: 'leave' })
  await node.stop()
}

/**
 * The store of whoever a key file names. What the file says that the key has promised elsewhere holds here, too: a store takes that over at its next opening.
 * @throws StartError
 */
async function openStoreOf(key: string, dataDirectory: string | null, networkId: string): Promise<NodeStore> {
  const file = readKeyFile(key)
  if (!file.ok) throw new StartError(file.detail)
  const { identity, promised } = file.value
  const store = await openStore(dataDirectory, networkId)
  const found = { nobody: false }
  const kept = await store.identity(() => {
    found.nobody = true
    return identity
  })
  const isOther = agentIdText(kept) !== agentIdText(identity)
  if (!isOther && !(found.nobody && promised?.promises !== 0)) return store
  await store.replaceIdentity(identity, silenceOf(file.value, networkId, 0))
  await store.close()
  return openStore(dataDirectory, networkId)
}

/** @throws StartError for a name that nobody can have */
function freshIdentity(name: string | null): Identity {
  const secretKey = getRandomValues(new Uint8Array(32))
  if (name === null) return { secretKey, name: defaultName(publicKeyOf(secretKey)) }
  const checked = checkName(name)
  if (!checked.ok) throw new StartError(`"${name.slice(0, 64)}" cannot be a name here: ${checked.detail}.`)
  return { secretKey, name: checked.value }
}

async function openStore(dataDirectory: string | null, networkId: string): Promise<NodeStore> {
  if (dataDirectory === null) return new MemoryStore(new MemoryMedium())
  try {
    return await openLevelStore(join(dataDirectory, networkId.slice(0, 16)), marksInFolder(join(dataDirectory, MARKS_FOLDER), markName))
  } catch (error) {
    if (error instanceof StoreError) throw new StartError(error.message)
    throw error
  }
}
