/**
 * Opens everything that belongs to one data folder: the node, the class, the applications and the API. A room knows
 * nothing of the port or the process, so several can be open at once.
 */
import type { ServerResponse } from 'node:http'
import type { Registry } from '@prometheus-io/client'
import type { Continuation, RoomListing } from '#shared/rooms/roomsApi'
import type { Transaction } from '#core/schema'
import { toHex } from '#core/encoding/bytes'
import { TX_HEARTBEAT } from '#core/transactions/dispatcher'
import type { NodeStore } from '#node/ports'
import { ClassAccess } from '../api/classAccess.ts'
import { createHttpApi } from '../api/httpApi.ts'
import { createMetrics } from '../api/metrics.ts'
import { appCommandRoute } from '../apps/appCommandRoute.ts'
import { addAppFiles } from '../apps/appOption.ts'
import { HostedApps } from '../apps/hostedApps.ts'
import { ClassFile } from '../classroom/classFile.ts'
import { ClassService } from '../classroom/classService.ts'
import { teacherSecretIn } from '../classroom/teacherSecret.ts'
import { lockDataDirectory } from '../data/dataDirectory.ts'
import { requireDataFiles } from '../data/dataFile.ts'
import { refuseDeniedFiles } from '../data/permissions.ts'
import type { ApiError } from '../http/apiTypes.ts'
import { RelayGate, sendRefusedUpgrade } from '../http/relayGate.ts'
import type { Site } from '../http/site.ts'
import { issueIceServers } from '../node/iceServers.ts'
import type { ServerNode } from '../node/serverNode.ts'
import type { RoomOptions } from '../serverOptions.ts'
import { NodeRunner } from './nodeRunner.ts'
import type { RoomHost } from './roomHost.ts'

const CHAIN_WORKS = 'This room is not paused, so it keeps its chain. For another group, start another room.'

export interface OpenedRoom extends Site {
  /** The network with which the room was opened. A new chain replaces it. */
  networkId: string
  /** The secret in the teacher's URL. */
  secret: string
  metrics: Registry
  /** Returns null while the node is being replaced. */
  node: () => ServerNode | null
  /** Lends the running node's store for reading. */
  withStore: <T>(work: (store: NodeStore) => Promise<T>) => Promise<T>
  /** Returns the number of connected devices and programs, which include simulated students. */
  connected: () => number
  halt: () => RoomListing['halt']
  /** Resolves to whether closing the room would keep someone waiting or lose a pending transaction. */
  isBusy: () => Promise<boolean>
  /** Continues a paused or restored room. It resolves to null, or to the reason why the room is unchanged. */
  continueWith: (how: Continuation) => Promise<string | null>
  /** Stops the room's growth for this reason, or lets it continue. A frozen room can be read, and has no sockets. */
  freeze: (reason: ApiError | null) => void
  /** Ends the room's threads, timers and connections, and unlocks its folder, which can then be opened again. */
  close: () => Promise<void>
}

/**
 * Locks the data folder before it touches any data. If a later step fails, the earlier ones are undone.
 * @param founding the options for a new chain, if they differ from those for this opening
 * @throws StartError if the folder is in use, or a file, the store or the node cannot be opened
 */
export async function openRoom(options: RoomOptions, host: RoomHost, founding = options): Promise<OpenedRoom> {
  const { dataDirectory } = options
  const { report } = host
  await using opening = new AsyncDisposableStack()
  refuseDeniedFiles(dataDirectory)
  if (!host.holdsLock) opening.defer(await lockDataDirectory(dataDirectory))

  // A missing or damaged file must end the start before the node changes anything.
  const apps = new HostedApps(dataDirectory, report)
  const classFile = new ClassFile(dataDirectory, report)
  apps.load()
  classFile.read()
  classFile.readPast()
  await teacherSecretIn(dataDirectory).stored()
  await addAppFiles(apps, options.appFiles ?? [], report)

  const runner = new NodeRunner(founding, host)
  const { networkId } = await runner.open(options)
  opening.defer(() => runner.close())
  const secret = await teacherSecretIn(dataDirectory).loadOrCreate()
  await requireDataFiles(dataDirectory)

  const node = () => runner.node
  const gate = new RelayGate(() => runner.acceptWebSocket, host.relayLimits)
  const classroom = new ClassService({
    node,
    controls: () => runner.controls,
    simulated: () => runner.students,
    secret,
    address: host.address,
    now: () => Date.now(),
    next: async () => (host.mayReplaceChain() ? runner.startNextNetwork() : CHAIN_WORKS),
    shownApp: network => apps.shownIn(network),
    eraseOffers: keys => apps.eraseAuthors(keys),
    file: classFile,
    report
  })
  let frozenBy: ApiError | null = null
  const metrics = createMetrics(node, gate)
  const api = createHttpApi({
    node,
    metrics,
    now: () => Date.now(),
    classroom,
    classAccess: new ClassAccess({
      hosts: host.hostNames,
      teacherHosts: host.teacherHosts,
      isFromTeacher: request => classroom.isFromTeacher(request),
      report
    }),
    apps,
    appCommands: appCommandRoute(apps, credential => classroom.identify(credential), classroom.typedNameOf),
    iceServers: () => issueIceServers(options.iceServers ?? [], Date.now()),
    bots: () => runner.bots,
    socketRefusal: () => frozenBy ?? host.socketRefusal?.() ?? null,
    frozenBy: () => frozenBy,
    report
  })
  runner.serve({ classroom, gate })

  const unanswered = new Set<ServerResponse>()
  const resources = opening.move()
  return {
    networkId,
    secret,
    answer: (request, response, path) => {
      unanswered.add(response)
      return api(request, response, path).finally(() => unanswered.delete(response))
    },
    upgrade: (request, socket, head) =>
      frozenBy === null ? gate.upgrade(request, socket, head) : sendRefusedUpgrade(socket, 507, frozenBy),
    hasClass: () => runner.node !== null && classroom.isRunning(runner.node),
    metrics,
    node,
    withStore: work => runner.withStore(work),
    // The server has dialled some of its peers itself.
    connected: () => Math.max(gate.size, runner.node?.status().peers.length ?? 0),
    halt() {
      if (runner.isRestored) return 'restored'
      // No way of continuing a paused room gives it disk space.
      if (frozenBy !== null) return null
      return runner.node?.status().paused == null || classroom.explainsStall ? null : 'paused'
    },
    isBusy: async () => gate.size > 0 || (runner.node !== null && (await hasWork(runner.node))),
    continueWith: how => (how === 'restart' ? runner.reopenByForce() : runner.startNextNetwork()),
    freeze(reason) {
      frozenBy = reason
      runner.setFrozen(reason !== null)
      if (reason !== null) gate.disconnectAll()
    },
    async close() {
      await using _unlockLast = resources
      const classSaved = classroom.end()
      await runner.settled
      await runner.close()
      gate.close()
      // A request whose body is still arriving could otherwise write to a folder that is no longer locked.
      for (const response of unanswered) response.destroy()
      await classSaved
      await apps.settled
    }
  }
}

async function hasWork(node: ServerNode): Promise<boolean> {
  const { peers, publicKey } = node.status()
  // The server sends heartbeats and shares all the time, and nobody waits for the heartbeat of a node that has left.
  const isAwaited = ({ kind, sender }: Transaction) => kind !== TX_HEARTBEAT && toHex(sender) !== publicKey
  if (peers.length > 0 || node.chain?.mempool.inArrivalOrder().some(isAwaited) === true) return true
  const space = await node.space(null)
  return space.ok && space.value.plots.some(({ state }) => state === 'making' || state === 'checking')
}
