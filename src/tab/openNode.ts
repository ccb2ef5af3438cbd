/**
 * Starts a tab's node from the page's options. Selects the network, the store and the identity, and
 * reports progress at each step.
 */
import type { StartOptions } from '#shared/api'
import type { Limitation } from '#shared/views/diagnostics'
import { fromHex } from '#core/encoding/bytes'
import { publicKeyOf } from '#core/crypto/ed25519'
import { decodeGenesis, isZeroKey } from '#core/chain/genesis'
import type { Checkpoint } from '#core/light/stateHeader'
import { fail } from '#core/result'
import { apiFailure } from '#node/intents/rejectionMessages'
import { NewerRulesError } from '#node/storage/restoreTree'
import { loadChain } from '#node/storage/storedChain'
import type { StoredChain } from '#node/storage/storedChain'
import { startingCheckpoint } from '#node/runtime/light/startingCheckpoint'
import { TabLightRuntime } from '#node/runtime/light/tabLightRuntime'
import { peerIdOfPublicKey } from '#node/peerIds'
import type { Identity, NodeStore } from '#node/ports'
import { NodeRuntime } from '#node/runtime/nodeRuntime'
import type { ArrivalLog } from '#node/views/arrivalLog'
import { createNodeVerifier } from '#node/runtime/driver/signatureVerifier'
import { createBrowserNetwork } from '#platform/browser/createBrowserNetwork'
import { reservedSlot } from '#platform/browser/identitySlots'
import { clearPendingFounder, rememberNetwork } from '#platform/browser/originDb'
import { createWebCryptoFastVerifier } from '#platform/crypto/webCryptoFast'
import { systemClock } from '#platform/systemClock'
import { chooseNetwork } from './network/chooseNetwork.ts'
import { createTabComputeThread } from './computeThread.ts'
import { createIdentity, validateName } from './identity.ts'
import { DeferredNetwork } from './network/deferredNetwork.ts'
import { checkLocalNetworkPermission } from './network/localNetworkPermission.ts'
import { adoptNewestChain } from './storage/adoptNewestChain.ts'
import { openPlots } from './plots/openPlots.ts'
import { openScripts } from './openScripts.ts'
import { unlockKey, openStore } from './storage/openStore.ts'
import { catchUpFromAuthority } from './network/catchUpFromAuthority.ts'
import { outdatedPage, StartFailure } from './startFailure.ts'
import { lacksLargeState } from './storage/largeState.ts'
import { restoreSignedActions } from './storage/restoreSignedActions.ts'
import { StorageWait } from './storage/storageWait.ts'
import { usableTransports } from './network/usableTransports.ts'
import { remoteNetworkLimitation, detectLimitations } from './limitations.ts'

declare const __APP_VERSION__: string

/**
 * If a room's genesis has not arrived after this long, the user is told that no member is online.
 * The search continues.
 */
const GENESIS_NOTICE_DELAY_MS = 20_000

/**
 * A store with an unlocked key, and its network id. This is enough to sign messages before the node
 * is running.
 */
export interface KeyedStore {
  store: NodeStore
  networkId: string
}

/** Receives a user-facing description of the current start-up step. */
type ProgressListener = (message: string, keyedStore?: KeyedStore) => void

export interface OpenedNode {
  runtime: NodeRuntime | TabLightRuntime
  store: NodeStore
  network: DeferredNetwork
  /**
   * Records the messages that the node receives. `log` is null until recording begins after the
   * start, and stays null for a light node, which receives no votes.
   */
  arrivals: { log: ArrivalLog | null }
  /**
   * The name of the identity slot that the node holds. A slot is one of the browser's stored
   * identities. Null if the store is in memory.
   */
  slotName: string | null
  release(): Promise<void>
}

/** Forces a restart of the room's chain, which only a full node can do. */
export const forceRestartOf = async ({ runtime }: OpenedNode) =>
  'forceRestart' in runtime ? runtime.forceRestart() : apiFailure(fail('light'))

export interface StartListener {
  onProgress: ProgressListener
  /**
   * Reports that storage is delaying the start. The warning applies until the next `onProgress`
   * call.
   */
  warn: (message: string) => void
  /**
   * Called when this tab loses its exclusive hold on its stored identity. The node must then stop.
   */
  onLost: () => void
  /** Called when another node has proved that it runs this key. The network has stopped, and the node must too. */
  onKeyRunsElsewhere: () => void
}

export async function openNode(
  options: StartOptions,
  rtcPort: MessagePort | null,
  { onProgress, warn, onLost, onKeyRunsElsewhere }: StartListener
): Promise<OpenedNode> {
  const missing = detectLimitations(options)
  if (options.name !== null) validateName(options.name)
  const usable = usableTransports(options, missing)
  const wait = new StorageWait(warn, onProgress)
  onProgress('Looking for the network…')
  const { networkId, genesis, founder } = await chooseNetwork(options, missing, wait)
  onProgress('Opening this tab’s identity and chain…')
  const { store, slot } = await wait.for(
    openStore(networkId, missing, {
      own: options.place,
      only: options.testnetWorker === undefined ? undefined : reservedSlot(options.testnetWorker),
      isBorrowed: options.isStandIn,
      temporary: options.temporary,
      onlyResumes: options.onlyResumes,
      // A bot has no user to ask, and nobody has saved its key.
      replacesLostKey: options.replacesLostKey === true || (options.isUnattended === true && !options.isStandIn),
      onLost,
      onWaiting: () => wait.warnBlockedByTab()
    })
  )
  const isFirstSlot = slot === null || slot.slot === 0
  const read = async (): Promise<StartState> => {
    await unlockKey(store, options)
    if (options.afresh) await store.forgetChain()
    // In a network that exists only in this browser, adopt a longer chain from the databases of the
    // browser's other agents. Errors are ignored, because the node can still start from its own
    // chain.
    else if (options.networkId === null && slot?.slot === 0)
      await adoptNewestChain(networkId, store, founder, onProgress).catch(() => undefined)
    // Allow signing at earlier heights again by lowering the signing watermark. This must happen on
    // the same store handle that the node will vote with. Reopening the store would compare it with
    // the watermark file and block those heights again.
    if (options.reopenHeights) await store.reopenHeights()
    const state = await loadStartState(store, networkId, options, missing, onProgress)
    if (!(await lacksLargeState(options.largeStateBytes, state.chain, store))) return state
    return loadStartState(store, networkId, { ...options, role: 'light' }, missing, onProgress)
  }
  const {
    chain: storedChain,
    checkpoint,
    role
  } = await wait.for(read()).catch(async (error: unknown) => {
    await store.close()
    await slot?.release()
    throw error
  })
  const newIdentity = (): Identity => {
    if (options.isStandIn) throw new StartFailure('unavailable', 'This browser no longer stores that agent.')
    return (isFirstSlot ? founder : null) ?? createIdentity(options.name)
  }
  const identity = await wait.for(store.identity(newIdentity))
  if (slot?.slot === 0 && founder !== null) await wait.for(clearPendingFounder()).catch(() => undefined)
  onProgress(`This tab is ${identity.name}. Connecting to peers…`, { store, networkId })
  // The host that served the page can be reached without the local network permission.
  const hasCrossHostRelay = options.relays.some(relay => relay.split('/')[2] !== new URL(options.page.origin).hostname)
  const permission = hasCrossHostRelay
    ? await checkLocalNetworkPermission(options.page.origin, options.relays, navigator.permissions)
    : null
  if (permission !== null) {
    missing.push(permission)
    onProgress(`${permission.effect} ${permission.remedy}`)
  }
  const network = new DeferredNetwork(
    await createNetwork(
      identity,
      networkId,
      { ...options, transports: usable },
      rtcPort,
      reason => void missing.push(remoteNetworkLimitation(reason))
    ),
    onKeyRunsElsewhere
  )
  // Start connecting while the chain loads. If this fails, the error surfaces again when the node
  // starts the network.
  network.open().catch(() => undefined)
  // After a rejoin, the outbox's nonces belong to the chain that the node has left.
  const chain = options.afresh
    ? storedChain
    : await restoreSignedActions(storedChain, networkId, publicKeyOf(identity.secretKey))
  const genesisBytes = genesis ?? chain.stored?.genesis ?? (await waitForGenesis(network, networkId, onProgress))
  if (slot !== null) await wait.for(rememberNetwork(networkId, genesisBytes, Date.now())).catch(() => undefined)
  const authority = options.afresh ? authorityPeerId(genesisBytes) : null
  if (authority !== null) network.restrictTo(authority)
  const computeThread = createTabComputeThread(role === 'light')
  const verification = createNodeVerifier(await createWebCryptoFastVerifier(globalThis.crypto.subtle), computeThread)
  const shared = {
    store,
    network,
    identity,
    genesis: genesisBytes,
    clock: systemClock,
    ...verification,
    version: __APP_VERSION__,
    missing
  }
  const arrivals: OpenedNode['arrivals'] = { log: null }
  const runtime =
    role === 'light'
      ? await TabLightRuntime.open({ ...shared, checkpoint, hasScreen: true, isWatcher: options.isWatcher }, chain)
      : await NodeRuntime.open(
          {
            ...shared,
            role,
            renewsRules: true,
            isTab: true,
            isUnattended: options.isUnattended === true,
            keepsStandings: options.isUnattended !== true,
            onInput: (...args) => arrivals.log?.record(...args),
            openScripts: async () => openScripts(),
            openPlots: async onlyIfStored => openPlots(publicKeyOf(identity.secretKey), onlyIfStored)
          },
          chain
        ).catch((error: unknown) => {
          throw error instanceof NewerRulesError
            ? outdatedPage('its stored chain has rules that the page lacks')
            : error
        })
  const stopCatchUp = authority === null ? null : catchUpFromAuthority(authority, network, runtime)
  const release = async (): Promise<void> => {
    stopCatchUp?.()
    computeThread?.end()
    await slot?.release()
  }
  return { runtime, store, network, arrivals, slotName: slot?.name ?? null, release }
}

interface StartState {
  role: StartOptions['role']
  chain: StoredChain
  checkpoint: Checkpoint | undefined
}

/**
 * Loads the stored chain and the trusted checkpoint, if one was given.
 * @throws StartFailure if the stored chain has a different block at the checkpoint's height
 */
async function loadStartState(
  store: NodeStore,
  networkId: string,
  options: StartOptions,
  missing: Limitation[],
  onProgress: ProgressListener
): Promise<StartState> {
  const warn = (text: string): void => {
    onProgress(text)
    missing.push({
      what: 'Chain',
      effect: text,
      remedy: 'Keep another member’s tab open until this tab has caught up.'
    })
  }
  const { role } = options
  const chain = await loadChain(store, warn, role === 'light' ? 'all' : 'newest')
  if (options.checkpoint === null) return { role, chain, checkpoint: undefined }
  const found = await startingCheckpoint(store, networkId, options.checkpoint, onProgress)
  if (!found.ok) throw new StartFailure(found.code, found.message)
  return { role, chain, checkpoint: found.value }
}

/** Returns the peer id of the room's authority, or null if the room has none. */
function authorityPeerId(genesis: Uint8Array): string | null {
  const decoded = decodeGenesis(genesis)
  return decoded.ok && !isZeroKey(decoded.value.authority) ? peerIdOfPublicKey(decoded.value.authority) : null
}

function createNetwork(
  { secretKey }: Identity,
  networkId: string,
  { relays, transports, iceServers }: StartOptions,
  rtcPort: MessagePort | null,
  onFailure: (reason: unknown) => void
) {
  return createBrowserNetwork({
    secretKey,
    publicKey: publicKeyOf(secretKey),
    networkId,
    relays,
    transports,
    iceServers,
    rtcPort,
    forwardOnly: false,
    onFailure
  })
}

/** Fetches the genesis from a peer, because a room link contains only its hash. */
async function waitForGenesis(
  network: DeferredNetwork,
  networkId: string,
  onProgress: ProgressListener
): Promise<Uint8Array> {
  const notice =
    'No member of this room is online yet. Waiting for one to connect. If you expected others to be here, check the link.'
  const noticeTimer = setTimeout(() => onProgress(notice), GENESIS_NOTICE_DELAY_MS)
  const genesis = await network.fetchGenesis(fromHex(networkId)!)
  clearTimeout(noticeTimer)
  return genesis
}
