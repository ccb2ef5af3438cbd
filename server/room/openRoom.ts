/**
 * Opens everything that belongs to one data folder: the node, the class, the applications and the API. A room knows
 * nothing of the port or the process, so several can be open at once.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import { Registry } from '@prometheus-io/client'
import { ClassAccess } from '../api/classAccess.ts'
import { createHttpApi } from '../api/httpApi.ts'
import type { Handler } from '../api/httpApi.ts'
import { createMetrics } from '../api/metrics.ts'
import { appCommandRoute } from '../apps/appCommandRoute.ts'
import { addAppFiles } from '../apps/appOption.ts'
import { HostedApps } from '../apps/hostedApps.ts'
import { ClassFile } from '../classroom/classFile.ts'
import { ClassService } from '../classroom/classService.ts'
import { loadOrCreateTeacherSecret, storedTeacherSecret } from '../classroom/teacherSecret.ts'
import { lockDataDirectory } from '../data/dataDirectory.ts'
import { requireDataFiles } from '../data/dataFile.ts'
import { refuseDeniedFiles } from '../data/permissions.ts'
import { RelayGate } from '../http/relayGate.ts'
import { issueIceServers } from '../node/iceServers.ts'
import { stopNotice } from '../notices/stopNotice.ts'
import type { RoomOptions } from '../serverOptions.ts'
import { NodeRunner } from './nodeRunner.ts'
import type { RoomHost } from './roomHost.ts'

export interface OpenedRoom {
  /** The network with which the room was opened. *Next class* replaces it. */
  networkId: string
  /** The secret in the teacher's URL. */
  secret: string
  /** Answers a request for the API, the metrics or the health check. */
  answer: Handler
  /** Passes a WebSocket to the relay, or refuses it. */
  upgrade: (request: IncomingMessage, socket: Duplex, head: Buffer) => void
  hasClass: () => boolean
  /** Ends the room's threads, timers and connections, and unlocks its folder, which can then be opened again. */
  close: () => Promise<void>
}

/**
 * Locks the data folder before it touches any data. If a later step fails, the earlier ones are undone.
 * @throws StartError if the folder is in use, or a file, the store or the node cannot be opened
 */
export async function openRoom(options: RoomOptions, host: RoomHost): Promise<OpenedRoom> {
  const { dataDirectory } = options
  const { report } = host
  await using opening = new AsyncDisposableStack()
  refuseDeniedFiles(dataDirectory)
  opening.defer(await lockDataDirectory(dataDirectory))

  // A missing or damaged file must end the start before the node changes anything.
  const apps = new HostedApps(dataDirectory, report)
  const classFile = new ClassFile(dataDirectory, report)
  apps.load()
  classFile.read()
  classFile.readPast()
  await storedTeacherSecret(dataDirectory)
  await addAppFiles(apps, options.appFiles ?? [], report)

  const runner = new NodeRunner(options, host)
  const { networkId } = await runner.open()
  opening.defer(() => runner.close())
  const secret = await loadOrCreateTeacherSecret(dataDirectory)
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
    next: () => runner.startNextNetwork(),
    shownApp: network => apps.shownIn(network),
    eraseOffers: keys => apps.eraseAuthors(keys),
    file: classFile,
    report
  })
  const api = createHttpApi({
    node,
    metrics: Registry.merge([host.metrics, createMetrics(node, gate)]),
    now: () => Date.now(),
    classroom,
    classAccess: new ClassAccess({
      hosts: host.hostNames,
      isFromTeacher: request => classroom.isFromTeacher(request),
      report
    }),
    apps,
    appCommands: appCommandRoute(apps, credential => classroom.identify(credential), classroom.typedNameOf),
    iceServers: () => issueIceServers(options.iceServers ?? [], Date.now()),
    bots: () => runner.bots,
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
    upgrade: (request, socket, head) => gate.upgrade(request, socket, head),
    hasClass: () => runner.node !== null && classroom.isRunning(runner.node),
    async close() {
      await using _unlockLast = resources
      const classSaved = classroom.end()
      await runner.settled
      const notice = runner.node && stopNotice(runner.node.status())
      await runner.close()
      if (notice !== null) report.info(notice)
      gate.close()
      // A request whose body is still arriving could otherwise write to a folder that is no longer locked.
      for (const response of unanswered) response.destroy()
      await classSaved
      await apps.settled
    }
  }
}
