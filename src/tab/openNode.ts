/**
 * Starts a tab's node from the page's options. Selects the network, the store and the identity, and
 * reports progress at each step.
 */
import type { StartOptions } from '../bridge/api'
import type { Missing } from '../bridge/views'
import { fromHex } from '../core/bytes'
import { publicKeyOf } from '../core/crypto/ed25519'
import { decodeGenesis, isNobody } from '../core/genesis'
import type { Checkpoint } from '../core/light/stateHeader'
import { RULES_VERSION } from '../core/state/version'
import { keptChain } from '../node/disk/keptChain'
import type { KeptChain } from '../node/disk/keptChain'
import { beginning } from '../node/light/beginning'
import { LightRuntime } from '../node/light/lightRuntime'
import { peerIdOfPublicKey } from '../node/peerIds'
import type { Identity, NodeStore } from '../node/ports'
import { NodeRuntime } from '../node/runtime'
import type { PastBook } from '../node/views/pastBook'
import { signatureJudge } from '../node/views/signatures'
import { createBrowserNetwork } from '../platform/browser/createBrowserNetwork'
import { founderIsKept, rememberNetwork } from '../platform/browser/originDb'
import { createWebCryptoFast } from '../platform/crypto/webCryptoFast'
import { systemClock } from '../platform/systemClock'
import { chooseNetwork } from './chooseNetwork'
import { tabComputeThread } from './computeThread'
import { freshIdentity, usableName } from './identity'
import { LateNetwork } from './lateNetwork'
import { missingPermission } from './localNetwork'
import { takeNewestHere } from './newestHere'
import { openPlots } from './openPlots'
import { openScripts } from './openScripts'
import { openKey, openStore } from './openStore'
import { learnFrom } from './learnFrom'
import { outdated, StartFailure } from './startFailure'
import { StorageWait } from './storageWait'
import { usableTransports } from './usableTransports'
import { closedIn, whatIsMissing } from './whatIsMissing'

declare const __APP_VERSION__: string

/**
 * If a room's genesis has not arrived after this long, the user is told that no member is online.
 * The search continues.
 */
const GENESIS_PATIENCE_MS = 20_000

/**
 * A store with an unlocked key, and its network id. This is enough to sign messages before the node
 * is running.
 */
export interface Keyed {
  store: NodeStore
  networkId: string
}

/** Receives a user-facing description of the current start-up step. */
type Tell = (sentence: string, keyed?: Keyed) => void

export interface OpenedNode {
  runtime: NodeRuntime | LightRuntime
  store: NodeStore
  network: LateNetwork
  /**
   * Records the messages that the node receives. `log` is null until recording begins after the
   * start, and stays null for a light node, which receives no votes.
   */
  heard: { book: PastBook | null }
  /** The name of the identity slot that the node holds, or null if the store is in memory. */
  place: string | null
  release(): Promise<void>
}

export interface StartListener {
  tell: Tell
  /**
   * Reports that storage is delaying the start. The warning applies until the next `onProgress`
   * call.
   */
  warn: (sentence: string) => void
  /** This tab has lost its identity slot, so the node must stop. */
  onLost: () => void
}

export async function openNode(options: StartOptions, rtcPort: MessagePort | null, { tell, warn, onLost }: StartListener): Promise<OpenedNode> {
  if (options.rules !== null && options.rules > RULES_VERSION) throw outdated()
  const missing = whatIsMissing(options)
  if (options.name !== null) usableName(options.name)
  const usable = usableTransports(options, missing)
  const wait = new StorageWait(warn, tell)
  tell('Looking for the network…')
  const { networkId, genesis, founder } = await chooseNetwork(options, missing, wait)
  tell('Opening this tab’s identity and chain…')
  const { store, slot } = await wait.for(
    openStore(networkId, missing, { own: options.place, temporary: options.temporary, onLost, onWaiting: () => wait.blameTab() })
  )
  const isFirst = slot === null || slot.slot === 0
  const read = async (): Promise<Disk> => {
    await openKey(store, options)
    if (options.afresh) await store.forgetChain()
    // Errors are ignored, because the node can still start from its own chain.
    else if (options.networkId === null && slot?.slot === 0) await takeNewestHere(networkId, store, founder, tell).catch(() => undefined)
    // This must use the same store handle that will vote. Opening the store again would compare it
    // with the watermark file and close the heights again.
    if (options.reopenHeights) await store.reopenHeights()
    return readDisk(store, networkId, options, missing, tell)
  }
  const { kept, checkpoint } = await wait.for(read()).catch(async (error: unknown) => {
    await store.close()
    await slot?.release()
    throw error
  })
  const identity = await wait.for(store.identity(() => (isFirst ? founder : null) ?? freshIdentity(options.name)))
  if (slot?.slot === 0 && founder !== null) await wait.for(founderIsKept()).catch(() => undefined)
  tell(`This tab is ${identity.name}. Connecting to peers…`, { store, networkId })
  // The host that served the page can be reached without the local network permission.
  const isElsewhere = options.relays.some(relay => relay.split('/')[2] !== new URL(options.page.origin).hostname)
  const permission = isElsewhere ? await missingPermission(options.page.origin, options.relays, navigator.permissions) : null
  if (permission !== null) {
    missing.push(permission)
    tell(`${permission.effect} ${permission.remedy}`)
  }
  const network = new LateNetwork(
    await networkOf(identity, networkId, { ...options, transports: usable }, rtcPort, reason => void missing.push(closedIn(reason)))
  )
  // Start connecting while the chain loads. If this fails, the error surfaces again when the node
  // starts the network.
  network.open().catch(() => undefined)
  const body = genesis ?? kept.stored?.genesis ?? (await genesisFrom(network, networkId, tell))
  if (slot !== null) await wait.for(rememberNetwork(networkId, body, Date.now())).catch(() => undefined)
  const teacher = options.afresh ? authorityOf(body) : null
  if (teacher !== null) network.hearOnly(teacher)
  const elsewhere = tabComputeThread(options.role === 'light')
  const judge = signatureJudge(await createWebCryptoFast(globalThis.crypto.subtle), elsewhere)
  const shared = { store, network, identity, genesis: body, clock: systemClock, ...judge, version: __APP_VERSION__, missing }
  const heard: OpenedNode['heard'] = { book: null }
  const runtime =
    options.role === 'light'
      ? await LightRuntime.open({ ...shared, checkpoint }, kept)
      : await NodeRuntime.open(
          {
            ...shared,
            role: options.role,
            renewsRules: true,
            onInput: (...told) => heard.book?.hear(...told),
            openScripts: async () => openScripts(),
            openPlots: async kept => openPlots(publicKeyOf(identity.secretKey), kept)
          },
          kept
        )
  const stopLearning = teacher === null ? null : learnFrom(teacher, network, runtime)
  const release = async (): Promise<void> => {
    stopLearning?.()
    elsewhere?.end()
    await slot?.release()
  }
  return { runtime, store, network, heard, place: slot?.name ?? null, release }
}

interface Disk {
  kept: KeptChain
  checkpoint: Checkpoint | undefined
}

/**
 * Loads the stored chain and the trusted checkpoint, if one was given.
 * @throws StartFailure if the stored chain has a different block at the checkpoint's height
 */
async function readDisk(store: NodeStore, networkId: string, options: StartOptions, missing: Missing[], tell: Tell): Promise<Disk> {
  const kept = await keptChain(store, text => {
    tell(text)
    missing.push({ what: 'Chain', effect: text, remedy: 'Keep another member’s tab open until this tab has caught up.' })
  })
  if (options.checkpoint === null) return { kept, checkpoint: undefined }
  const found = await beginning(store, networkId, options.checkpoint, tell)
  if (!found.ok) throw new StartFailure(found.code, found.message)
  return { kept, checkpoint: found.value }
}

/** Returns the peer id of the room's authority, or null if the room has none. */
function authorityOf(genesis: Uint8Array): string | null {
  const decoded = decodeGenesis(genesis)
  return decoded.ok && !isNobody(decoded.value.authority) ? peerIdOfPublicKey(decoded.value.authority) : null
}

function networkOf(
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
async function genesisFrom(network: LateNetwork, networkId: string, tell: Tell): Promise<Uint8Array> {
  const nobody = 'No member of this room is online yet. Waiting for one to connect. If you expected others to be here, check the link.'
  const patience = setTimeout(() => tell(nobody), GENESIS_PATIENCE_MS)
  const genesis = await network.fetchGenesis(fromHex(networkId)!)
  clearTimeout(patience)
  return genesis
}
