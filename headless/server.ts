/** The order in which the parts of the server come up and go down. */
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Status } from '../src/bridge/views'
import { openLevelStore } from '../src/platform/headless/levelStore'
import { marksInFolder } from '../src/platform/headless/markFiles'
import type { RelayNodeInit } from '../src/platform/headless/relayNode'
import type { ClassHands } from '../src/node/classroom/classHost'
import { markName } from '../src/node/disk/markName'
import { StoreError } from '../src/node/ports'
import type { NodeStore } from '../src/node/ports'
import { MARKS_FOLDER, reopenRoom, setRoomAside, storeDirectory } from './dataDirectory'
import { ClassFile } from './classFile'
import { ClassService } from './classService'
import { FrontServer } from './frontServer'
import { createHttpApi } from './httpApi'
import { createMetrics } from './metrics'
import { nextRoomOptions, retireRoom, sameRulesOptions } from './newRoom'
import type { HeadlessNode } from './node'
import { StartError } from './options'
import type { ServerOptions } from './options'
import { RelayGate } from './relayGate'
import { loadStaticFiles } from './staticFiles'
import { supervise } from './supervisor'
import { teacherKey } from './teacherKey'
import { pageUrls } from './terminal'

/** The built page. */
export const DIST = fileURLToPath(new URL('../dist', import.meta.url))

/** A node that runs, and where its WebSocket listener is on loopback. */
export interface OpenedNode {
  node: HeadlessNode
  relayPort: number
  /** Left out: this node teaches no class. */
  hands?: ClassHands
}

export type OpenOptions = ServerOptions & Pick<RelayNodeInit, 'isLocalPort'>

/** Starts a node on this store; the node closes the store when it stops. */
export type OpenNode = (store: NodeStore, options: OpenOptions) => Promise<OpenedNode>

export interface RunningServer {
  port: number
  networkId: string
  /** False: only the API answers, with a page that says how to build. */
  pageIsBuilt: boolean
  /** Of the teacher's address. */
  secret: string
  /** The node signs off, then the port closes. */
  stop(): Promise<void>
}

/**
 * Takes the port first: whoever starts a second server by mistake learns so before anything is touched. Then the store, then the node;
 * until it is up the API answers 503.
 * @throws StartError
 */
export async function startServer(options: ServerOptions, openNode: OpenNode, dist: string = DIST): Promise<RunningServer> {
  let opened: OpenedNode | null = null
  const node = (): HeadlessNode | null => opened?.node ?? null
  const gate = new RelayGate(() => opened?.relayPort ?? null)
  const openBehindGate: OpenNode = (store, roomOptions) => openNode(store, { ...roomOptions, isLocalPort: port => gate.isLocalPort(port) })
  const files = await loadStaticFiles(dist)
  const metrics = createMetrics(node, () => gate.size)
  let secret: string | null = null
  let endSupervision: (() => void) | null = null
  /** The latest change of room, which a stop must wait for. Never rejects. */
  let changing: Promise<void> = Promise.resolve()
  const serve = (room: OpenedNode, roomOptions: ServerOptions): void => {
    opened = room
    endSupervision = supervise(room, roomOptions, { isClassRunning: () => classroom.isRunning(room.node), replaceRoom })
  }
  const closeRoom = async (): Promise<void> => {
    const before = opened
    opened = null
    endSupervision?.()
    await before?.node.stop()
  }
  /** Sets the room aside, with its keys, and opens another one. */
  const changeRoom = (roomOptions: ServerOptions, afterClosing?: () => Promise<void>): Promise<void> => {
    const change = changing.then(async () => {
      await closeRoom()
      await afterClosing?.()
      serve(await openOn(await openStore(roomOptions), roomOptions, openBehindGate), roomOptions)
    })
    changing = change.catch(() => undefined)
    return change
  }
  const replaceRoom = (status: Status): void => {
    changeRoom(sameRulesOptions(options, status), () => retireRoom(options, status)).catch((error: unknown) => {
      // Without a node /healthz answers 503, so a supervisor can restart the server.
      console.error(`The new room could not be started: ${(error as Error).message} Fix the cause and restart the server.`)
    })
  }
  const address = (): string => pageUrls(options.host, port)[0]!.replace(/^http:\/\/|\/$/g, '')
  const classroom = new ClassService({
    node,
    hands: () => opened?.hands ?? null,
    secret: () => secret,
    address,
    now: () => Date.now(),
    next: () => changeRoom(nextRoomOptions(options)),
    file: new ClassFile(options.dataDirectory)
  })
  const front = new FrontServer({ files, gate, handler: createHttpApi({ node, metrics, now: () => Date.now(), classroom }) })
  const port = await front.listen(options.host, options.port)
  let started: OpenedNode
  try {
    started = await openOn(await openStore(options), options, openBehindGate)
    secret = await teacherKey(options.dataDirectory).catch(async (error: unknown) => {
      await started.node.stop()
      throw error
    })
    // The API answers 503 until this point, so no request is checked against a missing secret.
    serve(started, options)
  } catch (error) {
    await front.close()
    throw error
  }
  return {
    port,
    networkId: started.node.networkId,
    pageIsBuilt: files.size > 0,
    secret,
    stop: async () => {
      classroom.end()
      await changing
      await closeRoom()
      await front.close()
    }
  }
}

/** A node that does not start must not keep its store from the next attempt. */
async function openOn(store: NodeStore, options: ServerOptions, openNode: OpenNode): Promise<OpenedNode> {
  try {
    return await openNode(store, options)
  } catch (error) {
    await store.close()
    throw error
  }
}

export async function openStore(options: ServerOptions): Promise<NodeStore> {
  if (options.newNetwork) await setRoomAside(options.dataDirectory, new Date())
  else if (options.reopen != null) await reopenRoom(options.dataDirectory, options.reopen, new Date())
  const directory = storeDirectory(options.dataDirectory)
  try {
    return await openLevelStore(directory, marksInFolder(join(options.dataDirectory, MARKS_FOLDER), markName))
  } catch (error) {
    if (error instanceof StoreError) throw new StartError(error.message)
    throw error
  }
}
