/** @module-tag slow */
/** Tests a room with more full nodes than seats, over real libp2p. */
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readOptions } from '../cli/options/options.ts'
import { startServer } from '../listener/server.ts'
import { scratchFolder } from '../testing/released.ts'
import { openNode } from './openNode.ts'
import { openPeer } from '../peer/peer.ts'
import type { Peer } from '../peer/peer.ts'

const eventually = () => ({ timeout: scaledTimeout(60_000), interval: 250 })

it(
  'gives eight nodes a turn on four seats, and finalises a follower’s transfer',
  { timeout: scaledTimeout(150_000) },
  async () => {
    const folder = scratchFolder()
    const flags = ['--data', folder, '--committee', '4', '--block-interval', '1000']
    const server = await startServer({ ...readOptions(flags, {}), port: 0 }, openNode, join(folder, 'no page'))
    const peers: Peer[] = []
    onTestFinished(async () => {
      await Promise.all(peers.map(peer => peer.stop()))
      await server.stop()
    })
    const options = { join: `http://127.0.0.1:${server.port}`, name: null, dataDirectory: null, program: null }
    await Promise.all(Array.from({ length: 8 }, async () => peers.push(await openPeer(options))))
    const nodes = peers.map(({ node }) => node)
    const followers = () => nodes.filter(node => node.status().isFollowing === true)

    await vi.waitFor(
      () => expect(nodes.filter(node => node.counters.votesCast === undefined)).toHaveLength(0),
      eventually()
    )

    // While a block is overdue, a follower counts nobody as present.
    const payer = await vi.waitFor(() => {
      expect(followers().length).toBeGreaterThanOrEqual(2)
      const follower = followers()[0]!
      const { peers: links, quorum } = follower.status()
      expect(links.map(({ transport }) => transport)).toEqual(['websocket'])
      expect(quorum.present).toBeGreaterThanOrEqual(quorum.needed)
      return follower
    }, eventually())
    const to = nodes.find(node => node !== payer)!.status().publicKey
    const sent = await payer.submit({ kind: 'transfer', to, amount: '1' })
    if (!sent.ok) throw new Error(sent.message)
    await vi.waitFor(
      async () => expect(await payer.transaction(sent.value.id)).toMatchObject({ value: { status: 'final' } }),
      eventually()
    )
    // No validator missed so many votes that the authority had to recover the room.
    expect(nodes.map(node => node.counters.anchored ?? 0)).toEqual(nodes.map(() => 0))
  }
)
