/** Under rules 11, an agent's new channel replaces one that it opened, although another agent has acted in it. */
import { expect, it } from 'vitest'
import { batchesOf } from '#core/channels/batches'
import { channelId } from '#core/channels/schema'
import { utf8 } from '#core/encoding/bytes'
import { CHANNEL_IDLE_MS, MAX_CHANNELS_PER_AGENT } from '#core/limits'
import { fail, ok } from '#core/result'
import { makeBlock } from '#core/testing/network'
import { Room } from '#core/testing/room'
import { ChannelQueries } from '../runtime/lookups/channelQueries.ts'
import { storedBlock } from '../storage/storedBlock.ts'
import { ChannelReader } from './channelReader.ts'
import { ChannelService } from './channelService.ts'

const room = new Room(4, { schemaVersion: 11 })
const blocks = [0, 1].map(agent => room.submit(room.post(agent, 'auction', 'bid')).mine().tip)
room.tip = makeBlock(room.network, room.tip, { timestamp: room.state.timestamp + CHANNEL_IDLE_MS + 120_000 })
for (let i = 0; i < MAX_CHANNELS_PER_AGENT; i++) room.submit(room.post(0, `other-${i}`, '')).mine()
const tree = { final: room.tip, get: () => undefined }
const postingTo = id =>
  blocks.filter(block => batchesOf(block.header, block.transactions, room.state).has(id)).reverse()

const archive = new ChannelService(tree, (id, _, done) => done(postingTo(id)), Infinity)
const pruned = new ChannelService(tree, (_id, _, done) => done([]), Infinity)
const honest = service => (request, take) => service.answer(request, reply => take(ok(reply)))

/** The reader asks the peers in the given order, and trusts the one named `server`. */
function read(name, peers) {
  let result
  new ChannelReader({
    final: () => tree.final.header,
    mayHaveChanged: () => true,
    peers: () => Object.keys(peers),
    trustedPeers: () => Object.keys(peers).filter(peer => peer === 'server'),
    ask: (peer, request, take) => peers[peer](request, take),
    reportForgery: () => expect.unreachable('an honest node was blamed')
  }).read(channelId(utf8(name)), null, step => (result = step))
  return result
}

it('tells a new reader that the channel is gone, also if the first peer has pruned it', () => {
  const peers = { tab: honest(pruned), server: honest(archive) }
  expect(read('auction', peers)).toMatchObject({ code: 'channel-expired' })
  expect(read('unused', peers)).toMatchObject({ value: { messages: [], cursor: { length: 0 } } })
})

it('does not call the channel empty while the server is too busy to answer', () => {
  const peers = { tab: honest(pruned), server: (_, take) => take(fail('refused')) }
  expect(read('auction', peers)).toMatchObject({ code: 'no-peer' })
})

it('takes no other peer’s word for it', () => {
  expect(read('auction', { tab: honest(archive), server: honest(pruned) })).toMatchObject({ ok: true })
})

it('gives the HTTP API a failure for the channel, and an empty page for an unused one', async () => {
  const store = {
    blocksOf: async id => postingTo(id).map(storedBlock),
    certificate: async (_, height) => ({ hash: blocks[height - 1].hash })
  }
  const { genesis, networkId } = room.network
  const core = { tree, genesis, networkId, peers: { all: () => [] } }
  const queries = new ChannelQueries(core, { store, role: 'archive' }, null)
  expect(await queries.page('auction', 0)).toMatchObject({ code: 'channel-expired' })
  expect(await queries.step('auction', null)).toMatchObject({ code: 'channel-expired' })
  expect(await queries.page('unused', 0)).toMatchObject({ value: { length: 0 } })
})
