/** Tests the look-up of old transactions on LevelDB, in folders of this release and of earlier ones. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { makeBlock } from '#core/testing/network'
import { Room } from '#core/testing/room'
import { EMPTY_BATCH } from '#node/ports'
import { StoredTransactions } from '#node/runtime/lookups/storedTransactions'
import { subjectsInBytes } from '#node/storage/blockSubjects'
import { storedBlock } from '#node/storage/storedBlock'
import { idOf } from '#node/transactions/journal'
import { openLevelStore } from './levelStore.ts'

const UNKNOWN = '0'.repeat(64)
const room = new Room(4)
const genesis = room.tip
const abandoned = makeBlock(room.network, genesis, { transactions: [room.post(1, 'a', 'lost')] })
const blocks = Array.from({ length: 70 }, (_, i) => room.submit(room.post(0, 'a', `${i}`)).mine().tip)
const idIn = block => idOf(block.transactions[0])
const certificateOf = ({ height, hash }) => ({ kind: 'finalise', height, hash, bytes: Uint8Array.of(1) })

/** Releases up to 0.10.0 listed only channels, agents and memes, whose ids have at least 32 digits. */
const asReleased = row => ({ ...row, subjects: row.subjects.filter(subject => subject.length >= 32) })

function newFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-index-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return join(folder, 'chain')
}

async function open(folder) {
  const store = await openLevelStore(folder, null)
  onTestFinished(() => store.close())
  return store
}

/** Only every tenth block has a certificate of its own. */
async function storeWith(rows, folder = newFolder()) {
  const store = await open(folder)
  const { height, hash } = blocks.at(-1)
  const certificates = blocks.filter(block => block.height % 10 === 0).map(certificateOf)
  await store.commit({ ...EMPTY_BATCH, blocks: rows, certificates, final: { height, hash } })
  return store
}

it('finds a transaction of any age without reading the blocks after its certificate', async () => {
  const store = await storeWith(blocks.map(storedBlock))
  const far = 1_000_000
  await store.commit({ ...EMPTY_BATCH, final: { height: far, hash: 'ab' } })
  const range = vi.spyOn(store, 'range')
  const id = idIn(blocks[7])
  const found = await new StoredTransactions(store).find(id)
  expect(found).toEqual({ id, status: 'final', height: 8, blockHash: blocks[7].hash, index: 0 })
  expect(range.mock.calls.map(([from]) => from)).toEqual([9, 10])
})

it.each([
  ['beside the final one', blocks],
  ['below blocks that the node has skipped', blocks.slice(30)]
])('does not call a transaction final that is only in an abandoned block %s', async (_, finals) => {
  const store = await storeWith([abandoned, ...finals].map(storedBlock))
  expect(await new StoredTransactions(store).find(idIn(abandoned))).toBeNull()
})

it('indexes the blocks of an earlier release once, also across a restart', async () => {
  const folder = newFolder()
  const first = await storeWith(blocks.map(storedBlock).map(asReleased), folder)
  expect(await first.indexTransactions(subjectsInBytes)).toBe(false)
  await first.close()

  const second = await open(folder)
  const stored = new StoredTransactions(second)
  for (const block of blocks) expect(await stored.find(idIn(block))).toMatchObject({ height: block.height })
  expect(await second.range(1, 70)).toEqual(blocks.map(storedBlock))
  expect((await second.usage()).blocks).toBe(70)
  await second.close()

  const third = await open(folder)
  const steps = vi.spyOn(third, 'indexTransactions')
  const restarted = new StoredTransactions(third)
  expect([await restarted.find(UNKNOWN), await restarted.find(UNKNOWN)]).toEqual([null, null])
  expect(steps).toHaveBeenCalledTimes(1)
  expect(await restarted.reachesGenesis()).toBe(true)
})

it('admits that older blocks are missing from its search until the store can write again', async () => {
  const store = await storeWith(blocks.map(storedBlock).map(asReleased))
  vi.spyOn(store, 'indexTransactions').mockRejectedValueOnce(new Error('disk full'))
  const stored = new StoredTransactions(store)
  expect([await stored.find(idIn(blocks[0])), await stored.reachesGenesis()]).toEqual([null, false])
  expect(await stored.find(idIn(blocks[0]))).toMatchObject({ height: 1 })
})
