/**
 * Opens the server's identity, network and node. On the first start, unless it joins another
 * server, it creates a room with itself as the first validator.
 */
import { withoutPassword } from '#shared/proxyPassword'
import type { TransactionIntent } from '#shared/api'
import type { RoomRules } from '#shared/views/room'
import { toHex } from '#core/encoding/bytes'
import { createSigner, publicKeyOf } from '#core/crypto/ed25519'
import { decodeGenesis } from '#core/chain/genesis'
import { networkIdOf } from '#core/crypto/signing'
import { isAuthority } from '#core/transactions/rule'
import { watermarkFileName } from '#node/storage/watermarkFileName'
import { loadChain } from '#node/storage/storedChain'
import { createSplitSwitch } from '#classHost/runtime/splitSwitch'
import { createSuspendSwitch } from '#node/runtime/driver/suspendNode'
import type { Network, NodeStore } from '#node/ports'
import { NodeRuntime } from '#node/runtime/nodeRuntime'
import type { RuntimeOptions } from '#node/runtime/nodeRuntime'
import { createNodeVerifier } from '#node/runtime/driver/signatureVerifier'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { createServerProbe } from '#platform/libp2p/serverProbe'
import { systemClock } from '#platform/systemClock'
import { createRelayNetwork } from '#platform/server/relayNode'
import { createServerComputeThread } from '../threads/computeThread.ts'
import { loadFastVrf } from '../node/fastVrf.ts'
import { storeFirstGenesis } from './founding.ts'
import { reopenClosedHeights } from './forcedRestart.ts'
import { scheduleGovernance } from './governance.ts'
import { openServerPlots } from '../threads/plotThread.ts'
import { ensurePlots } from '../node/plotTotal.ts'
import { identityFactory, openServerKey } from '../data/serverKey.ts'
import { issueIceServers } from '../node/iceServers.ts'
import { deleteStoredBots } from '../classroom/simulated/storedBots.ts'
import { simulatedDirectory } from '../data/dataDirectory.ts'
import { DamageError, StartError } from '../startError.ts'
import { checkRecovery, missingAnchorNotice, recoveryWarnings } from './recoveryOptions.ts'
import { readOriginMark } from '../data/restore/originMark.ts'
import { RestoreGuard } from '../data/restore/restoreGuard.ts'
import { UNATTENDED_SERVER } from './unattended.ts'
import { refuseUnfinishedImport } from '../data/unfinishedImport.ts'
import { findRoom } from '../node/roomDiscovery.ts'
import type { Reporter } from '../reporter.ts'
import type { RoomOptions } from '../serverOptions.ts'
import type { OpenedNode, RoomHost } from './roomHost.ts'
import { ignoredOptionsWarning } from './ignoredOptions.ts'
import { printLog } from '../node/nodeLog.ts'
import { warnOfClockStep } from '../notices/clockReporter.ts'
import { version } from '../packageFiles.ts'
import { recordToFile } from './recordingFile.ts'

/**
 * @param wrapNetwork optionally wraps the node's network, for example to inject faults
 * @throws StartError if the stored room is unreadable or differs from the one to join, or if the
 *   recording file cannot be created
 */
export async function openNode(
  store: NodeStore,
  options: RoomOptions,
  { report, publicRelays }: RoomHost,
  wrapNetwork: (network: Network) => Network = network => network
): Promise<OpenedNode> {
  refuseUnfinishedImport(options.dataDirectory)
  await using opening = new AsyncDisposableStack()
  const recording = opening.use(options.record === null ? null : recordToFile(options.record, report))
  await openServerKey(store, options, report)
  const identity = await store.identity(identityFactory(options))
  // A damaged database is moved aside with its mark.
  const originMark = await readOriginMark(options.dataDirectory)
  const chain = await loadChain(store, report.warn)
  const room = options.join === null ? null : await findRoom(options.join)
  const genesisBytes = chain.stored?.genesis ?? room?.genesis ?? (await storeFirstGenesis(store, identity, options))
  const genesis = decodeGenesis(genesisBytes)
  if (!genesis.ok && genesis.code === 'newer-rules')
    throw new StartError(
      `${options.dataDirectory} cannot be opened: ${genesis.detail}. Upgrade to a newer version, or choose another folder with --data.`
    )
  if (!genesis.ok)
    throw new DamageError(
      `The room stored in ${options.dataDirectory} cannot be read. Start with --new-network to set it aside and create a new one.`
    )
  const networkId = toHex(networkIdOf(genesis.value))
  if (room !== null && room.networkId !== networkId)
    throw new StartError(
      `${options.dataDirectory} holds a different room from the one at ${withoutPassword(options.join ?? '')}. Add --new-network to set it aside, or choose another folder with --data.`
    )
  checkRecovery(genesis.value, options)
  if (options.hasSlept !== true) await warnOfClockStep(chain.stored, Date.now(), report)
  if (options.forcesRestart) await deleteStoredBots(simulatedDirectory(options.dataDirectory, networkId))
  const guard = isAuthority(genesis.value, publicKeyOf(identity.secretKey))
    ? await RestoreGuard.open(options, watermarkFileName(genesisBytes, identity), originMark, report)
    : null
  if (options.forcesRestart) await reopenClosedHeights(store, report)
  const { network, accept } = await createRelayNetwork({
    secretKey: identity.secretKey,
    networkId,
    listenPort: 0,
    announce: publicRelays(),
    iceServers: () => issueIceServers(options.iceServers ?? [], Date.now()),
    relays: room?.relays
  })
  const fast = createNodeFastVerifier()
  const computeThread = createServerComputeThread()
  opening.defer(() => computeThread?.end())
  // Suspending a node changes its clock, so each needs its own.
  const clock = { ...systemClock }
  const runtime: RuntimeOptions = {
    store,
    network: wrapNetwork(network),
    identity,
    genesis: genesisBytes,
    ...(room && { serverProbe: createServerProbe(room.relays, networkId) }),
    role: options.role,
    isRelay: true,
    isRestored: guard?.isRestored === true,
    ...UNATTENDED_SERVER,
    anchorAfterMs: options.anchorAfterMs,
    recovery: options.recovery,
    renewsRules: true,
    clock,
    ...createNodeVerifier({ verify: async check => fast.verify(check) }, computeThread),
    fastSign: nodeFastSign,
    fastVrf: await loadFastVrf(),
    openPlots: onlyIfExisting =>
      openServerPlots(options.dataDirectory, publicKeyOf(identity.secretKey), onlyIfExisting, report),
    version,
    ...(recording && { onInput: recording.record })
  }
  const node = await NodeRuntime.open(runtime, chain)
  guard?.follow()
  opening.defer(() => guard?.close())
  printLog(node.log, report, options.log)
  const isNew = chain.stored === null && room === null
  if (options.isWaking !== true) reportOnOptions(node.status().room, options, isNew, report)
  opening.use(scheduleGovernance(node, options, report))
  if (options.plotBytes !== null) void ensurePlots(node, options.plotBytes, options.dataDirectory, report)
  const suspend = createSuspendSwitch({ network, runtime: node }, clock)
  const reasons = { experiment: false, frozen: false }
  const suspendFor = (reason: keyof typeof reasons) => (on: boolean) => {
    reasons[reason] = on
    suspend(reasons.experiment || reasons.frozen)
  }
  const controls = {
    signer: createSigner(identity.secretKey, nodeFastSign),
    setSuspended: suspendFor('experiment'),
    setSplit: createSplitSwitch({ network, runtime: node }),
    submit: (intent: TransactionIntent) => node.submit(intent),
    forceRestart: () => node.forceRestart()
  }
  const resources = opening.move()
  return {
    node,
    acceptWebSocket: accept,
    controls,
    setFrozen: suspendFor('frozen'),
    isRestored: runtime.isRestored,
    abandoned: guard?.abandoned,
    afterStop: () => resources.disposeAsync()
  }
}

function reportOnOptions(rules: RoomRules, options: RoomOptions, isNew: boolean, report: Reporter): void {
  const ignoredWarning = isNew ? null : ignoredOptionsWarning(rules, options)
  if (ignoredWarning !== null) report.warn(ignoredWarning)
  for (const warning of recoveryWarnings(rules, options)) report.warn(warning)
  const anchorNotice = missingAnchorNotice(rules, options)
  if (anchorNotice !== null) report.info(anchorNotice)
}
