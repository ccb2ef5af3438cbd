/**
 * Runs a standalone full node, without a browser or an HTTP server, that joins a server's room as a tab
 * does.
 */
import type { AgentProgram } from '#agent/config/config'
import type { ScriptListener } from '#agent/script/message'
import { parseConfig } from '#agent/config/toml'
import { publicKeyOf } from '#core/crypto/ed25519'
import type { Clock } from '#node/clock'
import { loadChain } from '#node/storage/storedChain'
import type { Identity, Network } from '#node/ports'
import { goodbyeHelps } from '#node/recovery/goodbye'
import { NodeRuntime } from '#node/runtime/nodeRuntime'
import { createNodeVerifier } from '#node/runtime/driver/signatureVerifier'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import type { TabNodeInit } from '#platform/libp2p/tabNode'
import { createServerProbe } from '#platform/libp2p/serverProbe'
import { systemClock } from '#platform/systemClock'
import { createServerComputeThread } from '../threads/computeThread.ts'
import { loadFastVrf } from '../node/fastVrf.ts'
import { StartError } from '../startError.ts'
import { openServerPlots } from '../threads/plotThread.ts'
import { explainNewerRules } from '../node/newerRulesError.ts'
import { createPeerNetwork, freshIdentity, openPeerStore } from './peerSetup.ts'
import { findSharedRoom } from '../node/roomDiscovery.ts'
import type { Room } from '../node/roomDiscovery.ts'
import { checkScriptLoads, printScriptMessages } from './scriptErrors.ts'
import { version } from '../packageFiles.ts'
import { consoleReporter, printError } from '#platform/server/output'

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
  key,
  webrtc = null,
  clock = systemClock,
  plots = dataDirectory ?? undefined
}: PeerOptions): Promise<Peer> {
  const fresh = freshIdentity(name)
  if (program?.script != null) await checkScriptLoads(program.script, scriptFile)
  const room = await findSharedRoom([address].flat())
  const store = await openPeerStore({ dataDirectory, networkId: room.networkId, key, otherKey: 'replace' })
  const computeThread = createServerComputeThread()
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
        serverProbe: createServerProbe(room.relays, room.networkId),
        role: 'full',
        renewsRules: true,
        clock,
        ...createNodeVerifier({ verify: async check => fast.verify(check) }, computeThread),
        fastSign: nodeFastSign,
        fastVrf: await loadFastVrf(),
        version,
        openScripts: async () => (await import('../threads/scriptThread.ts')).openScripts(),
        ...(plots === undefined
          ? {}
          : {
              openPlots: onlyIfExisting =>
                openServerPlots(plots, publicKeyOf(identity.secretKey), onlyIfExisting, consoleReporter)
            })
      },
      chain
    )
    const running = program === null ? null : await node.agent.run(program, onScriptMessage)
    if (running?.ok === false) throw new StartError(running.message)
    return { node, stop: () => leave(node!).finally(() => computeThread?.end()) }
  } catch (error) {
    await (node ?? { stop: () => store.close() }).stop()
    computeThread?.end()
    throw explainNewerRules(error)
  }
}

/** Connects through the room's relays and those listed in the agent's TOML file, as a tab does. */
async function joinNetwork(
  identity: Identity,
  { networkId, relays }: Room,
  program: AgentProgram | null,
  webrtc: TabNodeInit['webrtc']
): Promise<Network> {
  const configuredRelays = parseConfig(program?.toml ?? '').config?.peers ?? []
  try {
    return await createPeerNetwork(
      identity,
      { networkId, relays: [...new Set([...relays, ...configuredRelays])] },
      webrtc
    )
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
