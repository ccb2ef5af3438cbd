/** Puts a room behind a port, beside the page's files. */
import { hostname } from 'node:os'
import { Registry } from '@prometheus-io/client'
import { consoleReporter } from '#platform/server/output'
import { AdvertisedAddress } from '../address/advertisedAddress.ts'
import { localMultiaddr, publicMultiaddrs } from '../address/publicMultiaddrs.ts'
import { createHttpApi } from '../api/httpApi.ts'
import { createMetrics } from '../api/metrics.ts'
import { RelayGate } from '../http/relayGate.ts'
import { DIST } from '../packageFiles.ts'
import { openRoom } from '../room/openRoom.ts'
import type { OpenedRoom } from '../room/openRoom.ts'
import type { OpenNode } from '../room/roomHost.ts'
import type { ServerOptions } from '../serverOptions.ts'
import { affordableRelayLimits, FrontServer } from './frontServer.ts'
import { processMetrics } from './processMetrics.ts'
import { loadStaticFiles } from './staticFiles.ts'

export interface RunningServer extends Pick<OpenedRoom, 'networkId' | 'secret'> {
  port: number
  address: AdvertisedAddress
  /** If false, only the API works, and other paths explain how to build the page. */
  pageIsBuilt: boolean
  /** Closes the room and then the port. */
  stop(): Promise<void>
}

/**
 * Binds the port first, so that a second server started by mistake fails before it touches any data.
 * @throws StartError if the port or the room cannot be opened
 */
export async function startServer(options: ServerOptions, openNode: OpenNode, dist = DIST): Promise<RunningServer> {
  await using starting = new AsyncDisposableStack()
  const files = await loadStaticFiles(dist)
  let room = startingRoom()
  const front = new FrontServer({
    files,
    handler: (...request) => room.answer(...request),
    gate: { upgrade: (...request) => room.upgrade(...request) },
    hasClass: () => room.hasClass()
  })
  const port = await front.listen(options.host, options.port)
  starting.defer(() => front.close())
  const address = new AdvertisedAddress(options)
  await address.start(port)
  starting.defer(() => address.stop())

  const publicHosts = options.publicUrl === undefined ? [] : [new URL(options.publicUrl).hostname]
  const opened = await openRoom(options, {
    openNode,
    report: consoleReporter,
    address,
    hostNames: [hostname(), options.host, ...publicHosts, ...(options.allowedHosts ?? [])],
    publicRelays: () => publicMultiaddrs({ ...options, port }),
    localRelay: localMultiaddr(options.host, port),
    relayLimits: affordableRelayLimits(),
    metrics: processMetrics()
  })
  room = opened
  starting.defer(async () => {
    // The teacher's choice of address is stored in the room's folder, which must still be locked.
    await address.stop()
    await opened.close()
  })
  const running = starting.move()
  const { networkId, secret } = opened
  return { port, address, networkId, secret, pageIsBuilt: files.size > 0, stop: () => running.disposeAsync() }
}

/** Stands in for the room until it is open. Whatever needs the node gets status 503. */
function startingRoom(): Pick<OpenedRoom, 'answer' | 'upgrade' | 'hasClass'> {
  const node = () => null
  const gate = new RelayGate(() => null)
  const metrics = Registry.merge([processMetrics(), createMetrics(node, gate)])
  return {
    answer: createHttpApi({ node, metrics, now: () => Date.now(), report: consoleReporter }),
    upgrade: (...request) => gate.upgrade(...request),
    hasClass: () => false
  }
}
