/**
 * Runs a proof-of-space miner: connects to its room, maintains its plots (the precomputed data on
 * disk) and logs its activity.
 */
import { randomInt } from 'node:crypto'
import { unwatchFile, watchFile } from 'node:fs'
import { mkdir, rm } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { NO_SUCH_ROOM } from '#shared/rooms/roomsApi'
import type { SpaceView } from '#shared/space'
import { defaultName } from '#agent/names'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import { readKeyFile } from '#node/storage/keyFile'
import type { MineOptions } from './mineCommand.ts'
import { readMinerSettings } from './minerSettings.ts'
import type { MinerSettings } from './minerSettings.ts'
import { CHAIN_FOLDER, checkDrives, holdsMinerData, watchPlotDrive } from './plotDrive.ts'
import { PlotListWriter, readPlotList } from './plotList.ts'
import type { MinerPaths } from './plotList.ts'
import { STOP_TIMEOUT_MS } from '../process/shutdown.ts'
import { printLog } from '../../node/nodeLog.ts'
import { printEvents } from '../terminal/nodeEvents.ts'
import { StartError } from '../../startError.ts'
import { openPeer } from '../../peer/peer.ts'
import type { Peer } from '../../peer/peer.ts'
import { ensurePlots } from '../../node/plotTotal.ts'
import { findSharedRoom } from '../../node/roomDiscovery.ts'
import { newKey } from '../../library/signTransaction.ts'
import { readOptionalTextFile, readTextFile } from '../options/textFile.ts'
import { describeWriteFailure, PRIVATE_MODE, writeNewFile } from '#platform/server/atomicFile'
import { ignoreFileInGit } from '#platform/server/gitIgnore'
import { expandHome } from '#platform/server/homePath'
import { consoleReporter, printError, printLine } from '#platform/server/output'

/** How often the miner polls its plots and settings file, and how often it logs statistics. */
const POLL_INTERVAL_MS = 2_000
const STATS_INTERVAL_MS = 60_000
/** Upper limit on the delay between connection attempts. */
const MAX_RETRY_DELAY_MS = 300_000
/**
 * Each retry delay is shortened at random by up to this percentage, so that many miners do not
 * reconnect simultaneously.
 */
const JITTER_PERCENT = 20

const loadSettings = async (file: string): Promise<MinerSettings> => readMinerSettings(await readTextFile(file), file)

/**
 * Retries `attempt` after a StartError, with exponential backoff and jitter. A room that does not exist is not waited for.
 * @throws StartError if the last attempt fails
 */
export async function retryWithBackoff<T>(
  attempt: () => Promise<T>,
  { connectionRetryIntervalSeconds, maxConnectionRetries }: MinerSettings,
  pause = sleep
): Promise<T> {
  for (let failures = 0; ; failures++) {
    try {
      return await attempt()
    } catch (error) {
      const mayPass = error instanceof StartError && (error as { code?: string }).code !== NO_SUCH_ROOM
      if (!mayPass || failures >= maxConnectionRetries) throw error
      const wait = Math.min(MAX_RETRY_DELAY_MS, connectionRetryIntervalSeconds * 1000 * 2 ** failures)
      const ms = Math.round(wait * (1 - randomInt(JITTER_PERCENT) / 100))
      printError(
        `${error.message} Trying again in ${Math.round(ms / 1000)} s (${failures + 1} of ${maxConnectionRetries}).`
      )
      await pause(ms)
    }
  }
}

const sleep = (ms: number): Promise<void> => new Promise(done => setTimeout(done, ms))

/** Returns the text of the miner's key file, and creates the file on the first start. */
async function loadOrCreateKey({ key: path, plots }: MinerPaths, networkId: string): Promise<string> {
  const existing = await readOptionalTextFile(path)
  // A first start that was killed, or that of an earlier release on a full disk, leaves an empty file.
  const isAbandoned = existing === '' && !(await holdsMinerData(plots))
  if (existing !== null && !isAbandoned) {
    const file = readKeyFile(existing)
    if (!file.ok) throw new StartError(`${path} cannot be used as the miner's key. ${file.detail}`)
    return existing
  }
  const created = newKey({ name: defaultName(new Uint8Array(32).map(() => randomInt(256))), networkId })
  if (!created.ok) throw new StartError(created.message)
  try {
    await mkdir(dirname(path), { recursive: true })
    if (isAbandoned) await rm(path)
    await writeNewFile(path, created.value, PRIVATE_MODE)
  } catch (error) {
    throw new StartError(describeWriteFailure(path, error, 'Set PrivateKeyPath to a writable location.'))
  }
  return created.value
}

/**
 * Converts the comma-separated `nodeAddress` into URLs. An entry with neither a scheme nor a port
 * uses `nodePort`.
 */
export function serverUrls({ nodeAddress, nodePort }: Pick<MinerSettings, 'nodeAddress' | 'nodePort'>): string[] {
  return nodeAddress.split(',').map(text => {
    if (/^\s*https?:\/\//i.test(text)) return text.trim()
    const [, host = '', path = ''] = /^([^/]*)(.*)/.exec(text.trim())!
    // An IPv6 address without brackets also contains colons, which must not be mistaken for a port.
    const isBare = host.split(':').length > 2 && !host.startsWith('[')
    return `http://${isBare ? `[${host}]:${nodePort}` : /:\d+$/.test(host) ? host : `${host}:${nodePort}`}${path}`
  })
}

export interface Miner {
  readonly node: Pick<NodeRuntime, 'status' | 'space' | 'mining' | 'log'>
  /** Stops the miner. It is safe to call this more than once. */
  stop(): Promise<void>
}

/**
 * Starts a miner, which runs until `stop` is called.
 * @param onDriveLost called after the miner has stopped because its plot folder has gone
 */
export async function mine(
  { file, plotBytes, scan, log }: MineOptions,
  onDriveLost: () => void = () => process.exit(1)
): Promise<Miner> {
  let settings = await loadSettings(file)
  const resolvePath = (path: string): string => resolve(dirname(file), expandHome(path))
  const paths: MinerPaths = {
    settings: file,
    plots: resolvePath(settings.plotDirectory),
    list: resolvePath(settings.plotMetadataPath),
    key: resolvePath(settings.privateKeyPath)
  }
  const addresses = serverUrls(settings)
  const room = await retryWithBackoff(() => findSharedRoom(addresses), settings)
  if (!room.networkId.startsWith(settings.networkId))
    throw new StartError(
      `The room at ${addresses[0]} has the id ${room.networkId.slice(0, 16)}, but NetworkId in ${file} is ${settings.networkId.slice(0, 16)}. Correct the address or NetworkId.`
    )
  // Reaching the room can take half an hour, so look at the drives only now.
  await checkDrives(paths)
  const { plots } = paths
  const key = await loadOrCreateKey(paths, room.networkId)
  await ignoreFileInGit(paths.key)
  const peer = await openPeer({
    join: addresses,
    name: null,
    dataDirectory: join(plots, CHAIN_FOLDER),
    program: null,
    key,
    plots
  })
  const { node } = peer
  printLog(node.log, consoleReporter, log)
  for (const warning of await missingPlotWarnings(paths.list, await readSpaceView(peer), plotBytes !== null))
    printError(warning)
  await applySettings(peer, settings)
  await node.space({ kind: 'scan', how: scan })
  if (plotBytes !== null) await ensurePlots(node, plotBytes, plots, consoleReporter)
  const list = new PlotListWriter(paths)
  await list.write(await readSpaceView(peer))
  const { name, networkId } = node.status()
  printLine(`${name} is mining in room ${networkId.slice(0, 16)} with the plots in ${plots}. Press Ctrl-C to stop.`)
  node.subscribe(({ events }) => printEvents(events, node.log, log))
  let lastUse: string | null = null
  const metadataTimer = setInterval(() => {
    void node.space(null).then(async found => {
      // The node refuses once it has stopped.
      if (!found.ok) return
      const view = found.value
      // A node that is catching up passes through the families that the room used earlier.
      const { reasonCode, family } = node.status()
      const use = reasonCode === 'syncing' ? lastUse : unusedPlotsWarning(view, family)
      if (use !== lastUse) printError(use ?? 'The room has switched to the spacetime family, so plots now win blocks.')
      lastUse = use
      await list.write(view)
    })
  }, POLL_INTERVAL_MS)
  const statsTimer = setInterval(() => {
    void node.space(null).then(found => {
      const line = found.ok ? formatStats(settings, found.value, node.mining().blocks_produced) : null
      if (line !== null) printLine(line)
    })
  }, STATS_INTERVAL_MS)
  watchFile(file, { interval: POLL_INTERVAL_MS, persistent: false }, () => {
    loadSettings(file)
      .then(async changed => {
        settings = { ...settings, ...changed }
        await applySettings(peer, settings)
        printLine('Settings reloaded. Changes to paths, the address and the network take effect after a restart.')
      })
      .catch((error: unknown) => printError(`The settings were not reloaded. ${(error as Error).message}`))
  })
  let stopping: Promise<void> | null = null
  const stop = (): Promise<void> =>
    (stopping ??= (async () => {
      clearInterval(metadataTimer)
      clearInterval(statsTimer)
      unwatchFile(file)
      stopWatchingDrive()
      await list.close()
      await peer.stop()
    })())
  const stopWatchingDrive = watchPlotDrive(plots, message => {
    printError(message)
    // Files on a drive that has gone may fail to close, or never do so.
    void Promise.race([stop().catch(() => undefined), sleep(STOP_TIMEOUT_MS)]).then(onDriveLost)
  })
  return { node, stop }
}

/** Returns null if plots win blocks in the room's current family. */
export function unusedPlotsWarning(
  { counts, votes }: Pick<SpaceView, 'counts' | 'votes'>,
  family: string
): string | null {
  if (counts) return null
  const effect = votes ? 'only add voting weight' : 'do not count'
  return `Plots ${effect} in this room, because its ${family} family does not choose proposers by space. To win blocks with them, switch the room to spacetime, or join a server started with --family spacetime.`
}

/**
 * Formats the periodic statistics line.
 * @returns null if performance monitoring is off
 */
export function formatStats(
  { enablePerformanceMonitoring }: Pick<MinerSettings, 'enablePerformanceMonitoring'>,
  { challenges, answers, late, share }: Pick<SpaceView, 'challenges' | 'answers' | 'late' | 'share'>,
  sent: number
): string | null {
  if (!enablePerformanceMonitoring) return null
  const space = share === null ? 'no plot counts' : `${(share * 100).toFixed(1)} % of the space`
  return `${challenges} challenges, ${answers} answered, ${late} too late, ${sent} blocks sent; ${space}.`
}

async function readSpaceView({ node }: Peer): Promise<SpaceView> {
  const found = await node.space(null)
  if (!found.ok) throw new StartError(found.message)
  return found.value
}

async function applySettings(
  { node }: Peer,
  { maxConcurrentProofs, proofGenerationTimeoutSeconds }: MinerSettings
): Promise<void> {
  for (const command of [
    { kind: 'threads', count: maxConcurrentProofs },
    { kind: 'patience', answerMs: 1000 * proofGenerationTimeoutSeconds }
  ] as const) {
    const done = await node.space(command)
    if (!done.ok) printError(done.message)
  }
}

/**
 * Returns a warning if plots listed in the metadata file at `path` no longer exist. Also warns if
 * the miner has no plot at all.
 */
export async function missingPlotWarnings(
  path: string,
  { plots }: Pick<SpaceView, 'plots'>,
  willCreatePlot: boolean
): Promise<string[]> {
  const known = (await readPlotList(path))?.plots.map(({ name }) => name) ?? []
  const missing = known.filter(name => !plots.some(plot => plot.name === name))
  return [
    ...(missing.length > 0
      ? [`Plots missing since the last start: ${missing.join(', ')}. Restore them, or create new ones with --plot.`]
      : []),
    ...(plots.length === 0 && !willCreatePlot
      ? ['No plot was found, so the miner uses the small default plot that every agent has. Create one with --plot 64.']
      : [])
  ]
}
