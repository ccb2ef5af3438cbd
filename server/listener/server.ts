/** Starts and stops the parts of the server in the correct order. */
import { hostname } from 'node:os'
import type { Unlock } from '#platform/server/levelDatabase'
import { printError, printLine } from '#platform/server/output'
import type { NodeStore } from '#node/ports'
import { lockDataDirectory, setRoomAside, simulatedDirectory } from '../data/dataDirectory.ts'
import { AdvertisedAddress } from '../address/advertisedAddress.ts'
import { appCommandRoute } from '../apps/appCommandRoute.ts'
import { addAppFiles } from '../apps/appOption.ts'
import { HostedApps } from '../apps/hostedApps.ts'
import { ClassFile } from '../classroom/classFile.ts'
import { ClassService } from '../classroom/classService.ts'
import { ServerSimulatedNodes } from '../classroom/simulated/simulatedNodes.ts'
import { ClassAccess } from '../api/classAccess.ts'
import { FrontServer } from './frontServer.ts'
import { createHttpApi } from '../api/httpApi.ts'
import { issueIceServers } from '../address/iceServers.ts'
import { createMetrics } from '../api/metrics.ts'
import { requireDataFiles } from '../data/dataFile.ts'
import { classControls } from '../room/forcedRestart.ts'
import { nextRoomOptions, resumedRoomOptions } from '../room/newRoom.ts'
import { refuseDeniedFiles } from '../data/permissions.ts'
import { ServerBots } from '../classroom/simulated/bots.ts'
import { localMultiaddr } from '../address/publicMultiaddrs.ts'
import type { ServerNode } from '../node/serverNode.ts'
import { explainNewerRules } from '../node/newerRulesError.ts'
import type { ServerOptions } from '../serverOptions.ts'
import { stopNotice } from '../notices/stopNotice.ts'
import { RelayGate } from '../http/relayGate.ts'
import { loadStaticFiles } from './staticFiles.ts'
import { supervise } from '../room/supervisor.ts'
import { loadOrCreateTeacherSecret, storedTeacherSecret } from '../classroom/teacherSecret.ts'
import { startStudentThread } from '../threads/studentThread.ts'
import { DIST } from '../packageFiles.ts'
import { openStore } from '../data/openStore.ts'
import type { OpenedNode, OpenNode } from '../room/openedNode.ts'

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
