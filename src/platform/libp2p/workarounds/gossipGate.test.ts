import type { Connection, Stream } from '@libp2p/interface'
import type { GossipSub, GossipSubComponents } from '@libp2p/gossipsub'
import { expect, it, vi } from 'vitest'
import { GossipGate } from './gossipGate.ts'

type Registrar = GossipSubComponents['registrar']

/** A fake gossipsub that opens its streams sequentially, as the real one does. */
function sequentialGossip() {
  const attached: string[] = []
  let queue = Promise.resolve()
  const create = ({ registrar }: GossipSubComponents): GossipSub => {
    void registrar.register('/meshsub/1.2.0', {
      onConnect: (peer, connection) => {
        queue = queue.then(async () => {
          const stream = await connection.newStream('/meshsub/1.2.0').catch(() => null)
          if (stream !== null) attached.push(peer.toString())
        })
      }
    })
    return { protocols: ['/meshsub/1.2.0'] } as GossipSub
  }
  return { attached, create }
}

const opened = () => ({ status: 'open', send: () => true, close: async () => undefined }) as unknown as Stream
const connectionTo = (peer: string, newStream: () => Promise<Stream>): Connection =>
  ({ remotePeer: { toString: () => peer }, newStream }) as unknown as Connection

it('opens gossip streams to the other peers while one peer is unresponsive', async () => {
  const gate = new GossipGate()
  const { attached, create } = sequentialGossip()
  gate.wrapFactory(create)({
    registrar: { register: async () => 'topology' } as unknown as Registrar
  } as GossipSubComponents)
  void gate.attach(connectionTo('asleep', () => new Promise(() => undefined)))
  await gate.attach(connectionTo('awake', async () => opened()))
  await vi.waitFor(() => expect(attached).toEqual(['awake']))
})

it('does not give gossipsub a stream that has already closed', async () => {
  const gate = new GossipGate()
  const { attached, create } = sequentialGossip()
  gate.wrapFactory(create)({
    registrar: { register: async () => 'topology' } as unknown as Registrar
  } as GossipSubComponents)
  const ending = opened()
  await Promise.all([
    gate.attach(connectionTo('first', async () => opened())),
    gate
      .attach(connectionTo('cut off', async () => ending))
      .then(() => ((ending as { status: string }).status = 'aborted')),
    gate.attach(connectionTo('last', async () => opened()))
  ])
  await vi.waitFor(() => expect(attached).toContain('last'))
  expect(attached).toEqual(['first', 'last'])
})
