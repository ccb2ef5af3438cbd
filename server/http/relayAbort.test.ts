/** An aborted connection must give back its place at the relay, whichever end aborts it. */
import { webSockets } from '@libp2p/websockets'
import { multiaddr } from '@multiformats/multiaddr'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { createNode } from '#platform/libp2p/createNode'
import { withCustomSocket } from '#platform/libp2p/workarounds/customSocket'
import { openSocket } from '#platform/server/openSocket'
import { SharedPort } from '#platform/server/sharedPort'
import { FrontServer } from '../listener/frontServer.ts'
import { RelayGate } from './relayGate.ts'

const TIMEOUT_MS = scaledTimeout(10_000)

async function startNode(transport, listen: string[] = []) {
  const { libp2p } = await createNode({
    secretKey: crypto.getRandomValues(new Uint8Array(32)),
    networkId: 'abort',
    listen,
    announce: [],
    transports: [transport],
    gater: {},
    connectionManager: {},
    services: {}
  })
  await libp2p.start()
  onTestFinished(() => libp2p.stop())
  return libp2p
}

it.each([
  ['a tab', () => webSockets(), 'dialler'],
  ['a node with its own socket', () => withCustomSocket(webSockets(), openSocket), 'dialler'],
  ['a joining server', () => new SharedPort().transport, 'dialler'],
  ['the relay', () => webSockets(), 'listener']
] as const)('closes the socket of a connection that %s aborts', async (_, createTransport, side) => {
  const shared = new SharedPort()
  const gate = new RelayGate(() => upgrade => shared.accept(upgrade))
  const front = new FrontServer({ files: new Map(), gate, handler: async () => false })
  const port = await front.listen('127.0.0.1', 0)
  const nodes = {
    listener: await startNode(shared.transport, ['/ip4/127.0.0.1/tcp/0/ws']),
    dialler: await startNode(createTransport())
  }
  onTestFinished(() => front.close())
  await nodes.dialler.dial(multiaddr(`/ip4/127.0.0.1/tcp/${port}/ws`))
  await vi.waitFor(() => expect(nodes.listener.getConnections()).toHaveLength(1), TIMEOUT_MS)
  expect(gate.size).toBe(1)

  nodes[side].getConnections()[0]!.abort(new Error('no answer to a ping'))
  const remaining = () => [gate.size, ...Object.values(nodes).map(node => node.getConnections().length)]
  await vi.waitFor(() => expect(remaining()).toEqual([0, 0, 0]), TIMEOUT_MS)
})
