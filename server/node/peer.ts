/**
 * Runs a standalone node, without a browser or an HTTP server, that joins a server's room as a tab
 * does.
 */
import '../../src/platform/server/polyfills'
import { getRandomValues } from 'node:crypto'
import { join } from 'node:path'
import { defaultName } from '../../src/agent/names'
import type { AgentProgram } from '../../src/agent/config/config'
import type { ScriptListener } from '../../src/agent/script/message'
import { parseConfig } from '../../src/agent/config/toml'
import { publicKeyOf } from '../../src/core/crypto/ed25519'
import { checkDisplayName } from '../../src/core/text/displayName'
import { abbreviate } from '../../src/core/text/graphemes'
import type { Clock } from '../../src/node/clock'
import { loadChain } from '../../src/node/storage/storedChain'
import { readKeyFile, importWatermark } from '../../src/node/storage/keyFile'
import { agentIdText, watermarkFileName } from '../../src/node/storage/watermarkFileName'
import { StoreError } from '../../src/node/ports'
import type { Identity, Network, NodeStore } from '../../src/node/ports'
import { goodbyeHelps } from '../../src/node/recovery/goodbye'
import { NodeRuntime } from '../../src/node/runtime/nodeRuntime'
import { createNodeVerifier } from '../../src/node/runtime/driver/signatureVerifier'
import { createNodeFastVerifier, nodeFastSign } from '../../src/platform/crypto/nodeFast'
import { openLevelStore } from '../../src/platform/server/levelStore'
import { watermarksInFolder } from '../../src/platform/server/watermarkFiles'
import { createTabNetwork } from '../../src/platform/libp2p/tabNode'
import type { TabNodeInit } from '../../src/platform/libp2p/tabNode'
import { MemoryDatabase, MemoryStore } from '../../src/platform/memoryStore'
import { systemClock } from '../../src/platform/systemClock'
import { createServerComputeThread } from '../threads/computeThread'
import { loadFastVrf } from './fastVrf'
import { WATERMARKS_FOLDER } from './dataDirectory'
import { StartError } from '../cli/startError'
import { openServerPlots } from '../threads/plotThread'
import { findSharedRoom } from './roomDiscovery'
import type { Room } from './roomDiscovery'
import { checkScriptLoads, printScriptMessages } from './scriptErrors'
import { version } from '../version'
import { printError } from '../../src/platform/server/output'

export interface PeerOptions {
  /**
   * A server address or an invitation link, or a list of addresses of servers that share one room.
   */
  join: string | readonly string[]
  /** The name of a new agent. If null, a name is generated. */
  name: string | null
  /**
   * The folder for the key and the chain, with one subfolder per room. If null, both are held in
   * memory and each start creates a new agent.
   */
  dataDirectory: string | null
  /**
   * The program that makes decisions about blocks, memes and alliances. If null, the default
   * program is used.
   */
  program: AgentProgram | null
  /** The path of the program's script, which its messages name. */
  scriptFile?: string
  /** Receives the script's output and errors. By default, they are printed. */
  onScriptMessage?: ScriptListener
  /** The text of the key file to use. Defaults to the identity in the data folder. */
  key?: string
  /** Whether a second thread verifies large batches of signatures. Defaults to true. */
  hasComputeThread?: boolean
  /** The folder for plots. Defaults to the data folder. */
  plots?: string
  /** A WebRTC transport for direct links to other nodes. By default, all links are relayed. */
  webrtc?: TabNodeInit['webrtc']
  /** Defaults to the system's clock. */
  clock?: Clock
}

export interface Peer {
  node: NodeRuntime
  /**
   * Stops the node and its threads. If the other validators need to know that this node is leaving
   * in order to continue, it tells them first.
   */
  stop: () => Promise<void>
}

/**
 * Joins the room and starts the node.
 * @throws StartError if the room is unreachable, or the options, script or store are unusable
 */
export async function openPeer({
  join: address,
  name,
  dataDirectory,
  program,
  scriptFile = 'Agent script',
  onScriptMessage = printScriptMessages(scriptFile),
  hasComputeThread = true,
  key,
  webrtc = null,
  clock = systemClock,
  plots = dataDirectory ?? undefined
}: PeerOptions): Promise<Peer> {
  const fresh = freshIdentity(name)
  if (program?.script != null) await checkScriptLoads(program.script, scriptFile)
  const room = await findSharedRoom([address].flat())
  const store =
    key === undefined
      ? await openStore(dataDirectory, room.networkId)
      : await openStoreWithKey(key, dataDirectory, room.networkId)
  const computeThread = hasComputeThread ? createServerComputeThread() : null
  let node: NodeRuntime | null = null
  try {
    const identity = await store.identity(() => fresh)
    const chain = await loadChain(store, text => printError(text))
    const network = await joinNetwork(identity, room, program, webrtc)
    const fast = createNodeFastVerifier()
    node = await NodeRuntime.open(
      {
        store,
        network,
        identity,
        genesis: room.genesis,
        role: 'full',
        renewsRules: true,
        clock,
        ...createNodeVerifier({ verify: async check => fast.verify(check) }, computeThread),
        fastSign: nodeFastSign,
        fastVrf: await loadFastVrf(),
        version,
        openScripts: async () => (await import('../threads/scriptThread')).openScripts(),
        ...(plots === undefined
          ? {}
          : { openPlots: onlyIfExisting => openServerPlots(plots, publicKeyOf(identity.secretKey), onlyIfExisting) })
      },
      chain
    )
    const running = program === null ? null : await node.agent.run(program, onScriptMessage)
    if (running?.ok === false) throw new StartError(running.message)
    return { node, stop: () => leave(node!).finally(() => computeThread?.end()) }
  } catch (error) {
    await (node ?? { stop: () => store.close() }).stop()
    computeThread?.end()
    throw error
  }
}

/** Connects through the room's relays and those listed in the agent's TOML file, as a tab does. */
async function joinNetwork(
  { secretKey }: Identity,
  { networkId, relays }: Room,
  program: AgentProgram | null,
  webrtc: TabNodeInit['webrtc']
): Promise<Network> {
  const configuredRelays = parseConfig(program?.toml ?? '').config?.peers ?? []
  try {
    return await createTabNetwork({
      secretKey,
      networkId,
      relays: [...new Set([...relays, ...configuredRelays])],
      webrtc,
      rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
    })
  } catch (error) {
    if (configuredRelays.length === 0) throw error
    throw new StartError(
      `A relay address under "peers" is invalid (${(error as Error).message}). Correct or remove it.`
    )
  }
}

async function leave(node: NodeRuntime): Promise<void> {
  if (goodbyeHelps(node.status())) await node.submit({ kind: 'leave' }, 'agent')
  await node.stop()
}

/**
 * Opens the store with the identity from a key file. The file also gives the height up to which the
 * key has signed, and the node must not sign there again. A store reads that limit only when it
 * opens, so it is reopened after the key is installed.
 * @throws StartError if the key file is invalid or the store cannot be opened
 */
async function openStoreWithKey(key: string, dataDirectory: string | null, networkId: string): Promise<NodeStore> {
  const file = readKeyFile(key)
  if (!file.ok) throw new StartError(file.detail)
  const { identity, promised: watermark } = file.value
  const store = await openStore(dataDirectory, networkId)
  const lookup = { wasEmpty: false }
  const storedIdentity = await store.identity(() => {
    lookup.wasEmpty = true
    return identity
  })
  const isDifferentKey = agentIdText(storedIdentity) !== agentIdText(identity)
  if (!isDifferentKey && !(lookup.wasEmpty && watermark?.promises !== 0)) return store
  await store.replaceIdentity(identity, importWatermark(file.value, networkId, 0))
  await store.close()
  return openStore(dataDirectory, networkId)
}

/** @throws StartError if the name is invalid */
function freshIdentity(name: string | null): Identity {
  const secretKey = getRandomValues(new Uint8Array(32))
  if (name === null) return { secretKey, name: defaultName(publicKeyOf(secretKey)) }
  const checked = checkDisplayName(name)
  if (!checked.ok) throw new StartError(`"${abbreviate(name, 64)}" is not a valid name: ${checked.detail}.`)
  return { secretKey, name: checked.onChain }
}

async function openStore(dataDirectory: string | null, networkId: string): Promise<NodeStore> {
  if (dataDirectory === null) return new MemoryStore(new MemoryDatabase())
  try {
    return await openLevelStore(
      join(dataDirectory, networkId.slice(0, 16)),
      watermarksInFolder(join(dataDirectory, WATERMARKS_FOLDER), watermarkFileName)
    )
  } catch (error) {
    if (error instanceof StoreError) throw new StartError(error.message)
    throw error
  }
}
