import { describe, expect, it } from 'vitest'
import { batchesOf } from '#core/channels/batches'
import { channelId } from '#core/channels/schema'
import { utf8 } from '#core/encoding/bytes'
import { ok } from '#core/result'
import { findChannel, writeChannel } from '#core/state/channels'
import { Room } from '#core/testing/room'
import { ChannelReader } from './channelReader.ts'
import { ChannelService } from './channelService.ts'

const ID = channelId(utf8('a'))

/** A chain with one message in each of five blocks, and a node that holds only the last two in memory. */
function setUp({ storedFrom = 1, maxBytes = 1e6 } = {}) {
  const room = new Room(4)
  const blocks = ['0', '1', '2', '3', '4'].map(text => room.submit(room.post(0, 'a', text)).mine().tip)
  const tree = { final: room.tip, get: hash => blocks.slice(3).find(block => block.hash === hash) }
  const searches = []
  const service = new ChannelService(
    tree,
    (id, below, done) => {
      searches.push(below)
      const stored = blocks.filter(({ height }) => height >= storedFrom && height < below)
      done(stored.filter(({ header, transactions }) => batchesOf(header, transactions, room.state).has(id)).reverse())
    },
    maxBytes
  )
  const read = (cursor = null, { height, stateRoot } = tree.final.header) => {
    let result
    new ChannelReader({
      final: () => ({ height, stateRoot }),
      mayHaveChanged: () => true,
      peers: () => ['server'],
      ask: (_, request, take) => service.answer(request, reply => take(ok(reply))),
      reportForgery: () => expect.unreachable('an honest node was blamed')
    }).read(ID, cursor, step => (result = step))
    return result
  }
  return { room, blocks, tree, searches, read }
}

const texts = step => step.value.messages.map(({ text }) => text).join('')

describe('reading a channel from an honest node', () => {
  it('gets older messages from the store once, and then only what is new', () => {
    const { blocks, searches, read } = setUp()
    const earlier = read(null, blocks[3].header)
    expect(texts(earlier)).toBe('0123')
    expect(texts(read(earlier.value.cursor))).toBe('4')
    expect(texts(read())).toBe('01234')
    expect(searches).toEqual([4, 1])
  })

  it('says that the channel is pruned, but still serves a reader that has the start', () => {
    const whole = setUp()
    const { cursor } = whole.read(null, whole.blocks[3].header).value
    const { searches, read } = setUp({ storedFrom: 2 })
    expect([read(), read()]).toMatchObject([{ code: 'channel-pruned' }, { code: 'channel-pruned' }])
    expect(searches).toEqual([4, 2])
    expect(texts(read(cursor))).toBe('4')
  })

  it('keeps the channel that is being read, however little memory it has', () => {
    expect(texts(setUp({ maxBytes: 1 }).read())).toBe('01234')
  })

  it.each([
    ['another channel', { id: channelId(utf8('b')) }],
    ['a new one of the same name', { openedAt: 5, length: 9 }]
  ])('says that the channel has expired once %s has replaced it', (_, change) => {
    const { room, tree, read } = setUp()
    const { cursor } = read().value
    const edit = room.mine().state.edit()
    writeChannel(edit, 0, { ...findChannel(room.state, ID).head, ...change })
    const state = edit.finish()
    tree.final = { ...room.tip, state, header: { ...room.tip.header, stateRoot: state.root } }
    expect(read(cursor)).toMatchObject({ code: 'channel-expired' })
  })
})
