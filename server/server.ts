/** Starts and stops the parts of the server in the correct order. */
import { hostname } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { openLevelStore } from '#platform/server/levelStore'
import type { Unlock } from '#platform/server/levelDatabase'
import { printError, printLine } from '#platform/server/output'
import { watermarksInFolder } from '#platform/server/watermarkFiles'
import type { HostControls } from '#classHost/runtime/classInit'
import { watermarkFileName } from '#node/storage/watermarkFileName'
import { StoreError } from '#node/ports'
import type { NodeStore } from '#node/ports'
import {
  WATERMARKS_FOLDER,
  lockDataDirectory,
  reopenRoom,
  setRoomAside,
  simulatedDirectory,
  storeDirectory
} from './node/dataDirectory.ts'
import { AdvertisedAddress } from './address/advertisedAddress.ts'
import { appCommandRoute } from './apps/appCommandRoute.ts'
import { addAppFiles } from './apps/appOption.ts'
import { HostedApps } from './apps/hostedApps.ts'
import { ClassFile } from './classroom/classFile.ts'
import { ClassService } from './classroom/classService.ts'
import { ServerSimulatedNodes } from './classroom/simulated/simulatedNodes.ts'
import { ClassAccess } from './http/classAccess.ts'
import { FrontServer } from './http/frontServer.ts'
import { createHttpApi } from './http/httpApi.ts'
import { issueIceServers } from './http/iceServers.ts'
import { createMetrics } from './http/metrics.ts'
import { requireDataFiles } from './node/dataFile.ts'
import { classControls } from './node/forcedRestart.ts'
import { refuseLostDatabase } from './node/lostDatabase.ts'
import { nextRoomOptions, resumedRoomOptions } from './node/newRoom.ts'
import { refuseDeniedFiles } from './node/permissions.ts'
import { ServerBots } from './node/bots.ts'
import { localMultiaddr } from './node/publicMultiaddrs.ts'
import type { ServerNode } from './node/serverNode.ts'
import { StartError } from './cli/startError.ts'
import { explainNewerRules } from './node/newerRulesError.ts'
import type { ServerOptions } from './cli/options/options.ts'
import { stopNotice } from './notices/stopNotice.ts'
import { RelayGate } from './http/relayGate.ts'
import type { AcceptWebSocket } from './http/relayGate.ts'
import { loadStaticFiles } from './http/staticFiles.ts'
import { supervise } from './node/supervisor.ts'
import { loadOrCreateTeacherSecret, storedTeacherSecret } from './classroom/teacherSecret.ts'
import { startStudentThread } from './threads/studentThread.ts'

/**
 * The folder of the built page. The relative path must also hold in the bundled program, so this
 * file has to stay one level below the package root.
 */
export const DIST = fileURLToPath(new URL('../dist', import.meta.url))

const START_AFRESH = 'To set aside what is left and start with a new key, add --new-network.'

/** A running node and the handler for its relay's WebSockets. */
export interface OpenedNode {
  node: ServerNode
  acceptWebSocket: AcceptWebSocket
  /** Lets a class control the node. If omitted, the node cannot host a class. */
  controls?: HostControls
  /** Whether the node signs nothing until its operator has decided about a restore. */
  isRestored?: boolean
  /** Resolves if another copy of the data takes the room over while this node runs. */
  abandoned?: Promise<void> | undefined
  /** Call it once the node has stopped. It never rejects. */
  afterStop?(): Promise<void>
}

/** Starts a node on this store. The node closes the store when it stops. */
export type OpenNode = (store: NodeStore, options: ServerOptions) => Promise<OpenedNode>

export interface RunningServer {
  port: number
  address: AdvertisedAddress
  networkId: string
  /** If false, only the API works, and other paths explain how to build the page. */
  pageIsBuilt: boolean
  /** The secret in the teacher's URL. */
  secret: string
  /** Stops the node and then closes the port. */
  stop(): Promise<void>
}

/**
 * Binds the port and locks the data folder, so that a second server started by mistake fails before
 * it touches any data. It then opens the store and the node. The API returns 503 until the node is
 * running.
 * @throws StartError if the port, the store or the node cannot be opened
 */
export async function startServer(
  options: ServerOptions,
  openNode: OpenNode,
  dist: string = DIST
): Promise<RunningServer> {
  let opened: OpenedNode | null = null
  const node = (): ServerNode | null => opened?.node ?? null
  const gate = new RelayGate(() => opened?.acceptWebSocket ?? null)
  const openOnPort: OpenNode = (store, roomOptions) => openNode(store, { ...roomOptions, port })
  const files = await loadStaticFiles(dist)
  const metrics = createMetrics(
    node,
    () => gate.size,
    () => gate.traffic()
  )
  let secret: string | null = null
  let students: ServerSimulatedNodes | null = null
  let practice: ServerBots | null = null
  let endSupervision: (() => void) | null = null
  let servedOptions = options
  /**
   * Resolves when the latest switch to another room has finished. `stop` must wait for this
   * promise, which never rejects.
   */
  let changing: Promise<unknown> = Promise.resolve()
  const serve = (room: OpenedNode, roomOptions: ServerOptions): void => {
    opened = room
    servedOptions = roomOptions
    // The keys of the simulated students were restored too, and may be a quorum.
    if (room.isRestored !== true) startStudents(room)
    endSupervision = supervise(room, roomOptions, { isStallDeliberate: () => classroom.explainsStall })
    // A room that is opened again finds the evidence, and signs nothing.
    room.abandoned
      ?.then(() => (opened === room ? changeRoom(resumedRoomOptions(roomOptions, null), async () => null) : null))
      .catch((error: unknown) => printError((error as Error).message))
  }
  const startStudents = (room: OpenedNode): void => {
    students = new ServerSimulatedNodes({
      node: room.node,
      folder: simulatedDirectory(options.dataDirectory, room.node.networkId),
      relay: localMultiaddr(options.host, port),
      ask: (student, message) => classroom.answerSimulated(student, message, room.node),
      isSuspended: () => classroom.isSuspended,
      keepsBots: options.practiceNodes,
      startThread: startStudentThread
    })
    const isClassRunning = (): boolean => classroom.isRunning(room.node)
    const hasBrowser = (): boolean => gate.hasBrowser
    if (options.practiceNodes)
      practice = new ServerBots({ node: room.node, pool: students, isClassRunning, hasBrowser })
  }
  const closeRoom = async (): Promise<void> => {
    const previous = opened
    const leaving = students
    practice?.close()
    opened = students = practice = null
    endSupervision?.()
    await leaving?.close()
    await previous?.node.stop()
    await previous?.afterStop?.()
  }
  const openRoom = async (roomOptions: ServerOptions): Promise<void> =>
    serve(await openNodeOrCloseStore(await openStore(roomOptions), roomOptions, openOnPort), roomOptions)
  /**
   * Archives the current room's data, with its keys, and opens another room. If either step fails, the
   * current room is opened again.
   * @param archive moves the closed room's data, and returns its new folder name
   * @returns null, or a message that says why the room is unchanged. It rejects if no room can be opened.
   */
  const changeRoom = (roomOptions: ServerOptions, archive: () => Promise<string | null>): Promise<string | null> => {
    const change = changing.then(async () => {
      await closeRoom()
      let archivedAs: string | null = null
      try {
        archivedAs = await archive()
        await openRoom(roomOptions)
        return null
      } catch (error) {
        const cause = (error as Error).message
        printError(`The new room could not be started. ${cause}`)
        await openRoom(resumedRoomOptions(servedOptions, archivedAs))
        return `The new room could not be started, so this one continues. ${cause}`
      }
    })
    changing = change.catch(() => undefined)
    return change
  }
  const reopenByForce = (): Promise<string | null> =>
    changeRoom({ ...resumedRoomOptions(servedOptions, null), forcesRestart: true }, async () => null)
  const address = new AdvertisedAddress(options)
  const publicHosts = options.publicUrl === undefined ? [] : [new URL(options.publicUrl).hostname]
  const classFile = new ClassFile(options.dataDirectory)
  const apps = new HostedApps(options.dataDirectory)
  const classroom = new ClassService({
    node,
    controls: () => opened && classControls(opened, reopenByForce),
    simulated: () => students,
    secret: () => secret,
    address,
    now: () => Date.now(),
    next: () => changeRoom(nextRoomOptions(options), () => setRoomAside(options.dataDirectory, new Date())),
    shownApp: networkId => apps.shownIn(networkId),
    eraseOffers: keys => apps.eraseAuthors(keys),
    file: classFile
  })
  const classAccess = new ClassAccess({
    hosts: [hostname(), options.host, ...publicHosts, ...(options.allowedHosts ?? [])],
    isFromTeacher: request => classroom.isFromTeacher(request)
  })
  const iceServers = () => issueIceServers(options.iceServers ?? [], Date.now())
  const front = new FrontServer({
    files,
    gate,
    hasClass: () => opened !== null && classroom.isRunning(opened.node),
    handler: createHttpApi({
      node,
      metrics,
      now: () => Date.now(),
      classroom,
      classAccess,
      apps,
      appCommands: appCommandRoute(apps, credential => classroom.identify(credential), classroom.typedNameOf),
      iceServers,
      practice: () => practice
    })
  })
  const port = await front.listen(options.host, options.port)
  let started: OpenedNode
  let unlock: Unlock | undefined
  try {
    refuseDeniedFiles(options.dataDirectory)
    unlock = await lockDataDirectory(options.dataDirectory)
    // A missing or damaged file must end the start before the node changes anything.
    apps.load()
    classFile.read()
    classFile.readPast()
    await storedTeacherSecret(options.dataDirectory)
    await addAppFiles(apps, options.appFiles ?? [])
    await address.start(port)
    started = await openNodeOrCloseStore(await openStore(options), options, openOnPort)
    secret = await loadOrCreateTeacherSecret(options.dataDirectory).catch(async (error: unknown) => {
      await started.node.stop()
      await started.afterStop?.()
      throw error
    })
    await requireDataFiles(options.dataDirectory)
    // Start serving only after the teacher's secret has been read. Until then the API returns 503,
    // so no request is checked against a missing secret.
    serve(started, options)
  } catch (error) {
    await address.stop()
    await front.close()
    await unlock?.()
    throw error
  }
  return {
    port,
    address,
    networkId: started.node.networkId,
    pageIsBuilt: files.size > 0,
    secret,
    stop: async () => {
      await address.stop()
      const classSaved = classroom.end()
      await changing
      const notice = opened && stopNotice(opened.node.status())
      await closeRoom()
      if (notice !== null) printLine(notice)
      await front.close()
      await classSaved
      await apps.settled
      await unlock()
    }
  }
}

/** Closes the store if the node fails to start, so that the next attempt can open it. */
async function openNodeOrCloseStore(store: NodeStore, options: ServerOptions, openNode: OpenNode): Promise<OpenedNode> {
  try {
    return await openNode(store, options)
  } catch (error) {
    await store.close()
    throw explainNewerRules(error)
  }
}

/**
 * Gives a one-off command the store, and keeps servers out of the data folder until it has finished.
 * @throws StartError if the folder is in use or the store cannot be opened
 */
export async function withStore<T>(options: ServerOptions, work: (store: NodeStore) => Promise<T>): Promise<T> {
  refuseDeniedFiles(options.dataDirectory)
  const unlock = await lockDataDirectory(options.dataDirectory)
  let store: NodeStore | undefined
  try {
    return await work((store = await openStore(options)))
  } finally {
    await store?.close()
    await unlock()
  }
}

/** The caller must have locked the data folder. */
export async function openStore(options: ServerOptions): Promise<NodeStore> {
  if (options.newNetwork) {
    const name = await setRoomAside(options.dataDirectory, new Date())
    if (name !== null) printError(`The old room is set aside. To bring it back, start with --reopen ${name}`)
  } else if (options.reopen != null) await reopenRoom(options.dataDirectory, options.reopen, new Date())
  const directory = storeDirectory(options.dataDirectory)
  try {
    const mayCreate = options.newNetwork || options.transfer?.kind === 'import'
    if (!mayCreate) await refuseLostDatabase(options.dataDirectory, directory, 'mark-')
    return await openLevelStore(
      directory,
      watermarksInFolder(join(options.dataDirectory, WATERMARKS_FOLDER), watermarkFileName)
    )
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    throw new StartError(error.code === 'damaged' ? `${error.message} ${START_AFRESH}` : error.message)
  }
}
