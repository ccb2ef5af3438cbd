import { expect, it } from 'vitest'
import { fail, ok } from '#core/result'
import { PeerBook } from '../../base/peerBook.ts'
import { CROWDED_RETRY_BLOCKS, LIGHT_LIST_BLOCKS, LightListReader } from './lightListReader.ts'

const SERVER = { peerId: 'server', transport: 'websocket' } as const
const TAB = { peerId: 'tab', transport: 'tab' } as const

function readerOf(reply: { count: number; keys: Uint8Array[] } | null) {
  const asked: string[] = []
  const peers = new PeerBook()
  const ask = async (to: string) => {
    asked.push(to)
    return (reply === null ? fail('refused') : ok({ kind: 'lightListReply', value: reply })) as never
  }
  return { asked, peers, reader: new LightListReader(peers, { ask }) }
}

it('asks only servers, and only every few blocks', async () => {
  const { asked, peers, reader } = readerOf({ count: 1, keys: [Uint8Array.of(0xab)] })
  for (let height = 0; height <= LIGHT_LIST_BLOCKS; height++) await reader.follow([TAB, SERVER], height)
  expect(asked).toEqual(['server', 'server'])
  expect(peers.lightList).toEqual({ keys: ['ab'], height: LIGHT_LIST_BLOCKS })
})

it('has no list in a crowd, and then asks seldom', async () => {
  const { asked, peers, reader } = readerOf({ count: 1000, keys: [] })
  for (let height = 0; height <= CROWDED_RETRY_BLOCKS; height++) await reader.follow([SERVER], height)
  expect([asked.length, peers.lightList]).toEqual([2, null])
})

it('knows that there are no others without a server, but not if a server gives no answer', async () => {
  const { peers, reader } = readerOf(null)
  await reader.follow([TAB], 5)
  expect(peers.lightList).toEqual({ keys: [], height: Infinity })
  await reader.follow([TAB, SERVER], 5)
  expect(peers.lightList).toBeNull()
})
