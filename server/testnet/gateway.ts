/**
 * Serves the page, the HTTP API and the relay for node 0. The port stays open while that node is
 * crashed, and the API then returns 503.
 */
import { Registry } from '@prometheus-io/client'
import type { Network } from '#node/ports'
import { createRelayNetwork } from '#platform/server/relayNode'
import { localHost } from '../address/hostAddresses.ts'
import { affordableRelayLimits, FrontServer } from '../listener/frontServer.ts'
import { createHttpApi } from '../api/httpApi.ts'
import { createMetrics } from '../api/metrics.ts'
import { RelayGate } from '../http/relayGate.ts'
import type { AcceptWebSocket } from '../http/relayGate.ts'
import { loadStaticFiles } from '../listener/staticFiles.ts'
import { publicMultiaddrs } from '../address/publicMultiaddrs.ts'
import type { ServerNode } from '../node/serverNode.ts'
import { DIST } from '../packageFiles.ts'
import { consoleReporter } from '#platform/server/output'
import { processMetrics } from '../listener/processMetrics.ts'

export interface Gateway {
  url: string
  port: number
  pageIsBuilt: boolean
  /** Creates the relay for one run of node 0. New WebSockets go to the latest relay. */
  openRelay(secretKey: Uint8Array, networkId: string): Promise<Network>
  close(): Promise<void>
}

/** @throws StartError if the address cannot be bound */
export async function openGateway(host: string, wantedPort: number, node: () => ServerNode | null): Promise<Gateway> {
  let accept: AcceptWebSocket | null = null
  let metrics: Registry | undefined
  const gate = new RelayGate(() => (node() === null ? null : accept), affordableRelayLimits())
  const files = await loadStaticFiles(DIST)
  const handler = createHttpApi({
    node,
    // The health check compares this with the node's clock, which falls behind under load.
    now: () => node()?.status().at ?? Date.now(),
    // Process metrics start monitors that cannot be stopped, so they wait for the first scrape.
    get metrics() {
      return (metrics ??= Registry.merge([processMetrics(), createMetrics(node, gate)]))
    },
    report: consoleReporter
  })
  const front = new FrontServer({ files, gate, handler })
  const port = await front.listen(host, wantedPort)
  return {
    url: `http://${localHost(host)}:${port}`,
    port,
    pageIsBuilt: files.size > 0,
    openRelay: async (secretKey, networkId) => {
      const announce = publicMultiaddrs({ host, port })
      const relay = await createRelayNetwork({ secretKey, networkId, listenPort: 0, announce })
      accept = relay.accept
      return relay.network
    },
    close: () => {
      // The relay refers to node 0, which would otherwise stay in memory.
      accept = null
      return front.close()
    }
  }
}
