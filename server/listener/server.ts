/** Puts the rooms of a data folder behind a port, beside the page's files. */
import { Registry } from '@prometheus-io/client'
import { ROOM_PATH } from '#shared/rooms/roomsApi'
import { consoleReporter } from '#platform/server/output'
import { AdvertisedAddress } from '../address/advertisedAddress.ts'
import { createHttpApi } from '../api/httpApi.ts'
import { createMetrics } from '../api/metrics.ts'
import { lockDataDirectory } from '../data/dataDirectory.ts'
import { writeListening } from '../data/listening.ts'
import { refuseDeniedFiles } from '../data/permissions.ts'
import { splitAtRoomName } from '../http/mountPath.ts'
import { RelayGate } from '../http/relayGate.ts'
import type { Site } from '../http/site.ts'
import { DIST } from '../packageFiles.ts'
import type { OpenNode } from '../room/roomHost.ts'
import { limitedSite } from '../rooms/api/limitedSites.ts'
import { Management } from '../rooms/api/management.ts'
import { hasNextServer, sendRefusal } from '../rooms/api/requests.ts'
import { mainSite, siteNamed, UNKNOWN_SITE } from '../rooms/api/sites.ts'
import { refusal } from '../rooms/refusal.ts'
import { Rooms } from '../rooms/rooms.ts'
import { applyPassphraseToRooms } from '../rooms/sleepingKeys.ts'
import { MakerLinks } from '../rooms/stored/makerLinks.ts'
import { operatorSecretIn } from '../rooms/stored/operatorSecret.ts'
import { RoomFolders } from '../rooms/stored/roomFolders.ts'
import type { ServerOptions } from '../serverOptions.ts'
import { affordableRelayLimits, FrontServer } from './frontServer.ts'
import { processMetrics } from './processMetrics.ts'
import { loadStaticFiles } from './staticFiles.ts'

export interface RunningServer {
  port: number
  address: AdvertisedAddress
  rooms: Rooms
  /** The main room's network at the start. Like `secret`, it is null if that room is damaged. */
  networkId: string | null
  /** The secret in the main room's teacher's address at the start. */
  secret: string | null
  operatorSecret: string
  /** If false, only the API works, and other paths explain how to build the page. */
  pageIsBuilt: boolean
  /** Closes the rooms and then the port. */
  stop(): Promise<void>
}

/**
 * Binds the port first, so that a second server started by mistake fails before it touches any data.
 * @throws StartError if the port, the data folder or the main room cannot be opened
 */
export async function startServer(options: ServerOptions, openNode: OpenNode, dist = DIST): Promise<RunningServer> {
  const { dataDirectory } = options
  await using starting = new AsyncDisposableStack()
  const files = await loadStaticFiles(dist)
  let main = startingSite()
  // A room that is not here may be another server's, and must not wait for this one to start.
  let siteOfRoom = (name: string): Site => (new RoomFolders(dataDirectory).has(name) ? main : UNKNOWN_SITE)
  let hasOtherRooms = (): boolean => false
  const front = new FrontServer({
    files,
    handler: (...request) => main.answer(...request),
    gate: { upgrade: (...request) => main.upgrade(...request) },
    hasClass: () => main.hasClass(),
    leadsToRooms: request => hasOtherRooms() || hasNextServer(request),
    roomAt(path) {
      const found = splitAtRoomName(path)
      return found && { site: siteOfRoom(found.name), rest: found.rest }
    }
  })
  const port = await front.listen(options.host, options.port)
  starting.defer(() => front.close())

  refuseDeniedFiles(dataDirectory)
  starting.defer(await lockDataDirectory(dataDirectory))
  const address = new AdvertisedAddress(options)
  await address.start(port)
  starting.defer(() => address.stop())

  // A damaged file must end the start before the main room changes anything.
  const links = new MakerLinks(dataDirectory)
  await operatorSecretIn(dataDirectory).stored()
  const relayLimits = affordableRelayLimits()
  const rooms = new Rooms({ options: { ...options, port }, openNode, address, relayLimits, report: consoleReporter })
  starting.defer(() => rooms.stop())
  await rooms.start()
  const keysChanged = applyPassphraseToRooms(rooms)
  // The operator may stop the server and drop the passphrase as soon as it has started.
  if (options.openKey) await keysChanged

  const operatorSecret = await operatorSecretIn(dataDirectory).loadOrCreate()
  const management = new Management(rooms, links, operatorSecret)
  starting.defer(() => management.uploads.stop())
  const { host, publicUrl } = options
  await writeListening(dataDirectory, { host, port, publicUrl, runSecret: management.runSecret })
  main = limitedSite(mainSite(management, processMetrics()), rooms.main, rooms.budget)
  siteOfRoom = name => limitedSite(siteNamed(name, management), rooms.find(name), rooms.budget)
  hasOtherRooms = () => rooms.hasOthers
  front.limitConnections(() => rooms.budget.capacity.connections)
  const running = starting.move()
  const { networkId = null, secret = null } = rooms.main.room ?? {}
  const pageIsBuilt = files.size > 0
  return { port, address, rooms, networkId, secret, operatorSecret, pageIsBuilt, stop: () => running.disposeAsync() }
}

/** Stands in for every room until the server has started. Whatever needs a node gets status 503. */
function startingSite(): Site {
  const node = () => null
  const gate = new RelayGate(() => null)
  const api = createHttpApi({
    node,
    metrics: Registry.merge([processMetrics(), createMetrics(node, gate)]),
    now: () => Date.now(),
    report: consoleReporter
  })
  return {
    async answer(request, response, path) {
      if (!path.startsWith(ROOM_PATH)) return api(request, response, path)
      sendRefusal(request, response, refusal(503, 'starting', 'The server is still starting. Try again in a moment.'))
      return true
    },
    upgrade: (...request) => gate.upgrade(...request),
    hasClass: () => false
  }
}
