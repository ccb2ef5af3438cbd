import { expect, it, vi } from 'vitest'
import { createGenesis } from '#core/chain/genesis'
import { createSigner } from '#core/crypto/ed25519'
import { encode } from '#core/encoding/codec'
import { Genesis } from '#core/schema'
import { TEST_TIME } from '#core/testing/network'
import { MemoryDatabase, MemoryStore } from '#platform/memoryStore'
import { StoreError } from '../../ports.ts'
import { openCore } from './openCore.ts'

const [AUTHORITY, VISITOR] = [1, 2].map(byte => ({ name: 'Ada', secretKey: new Uint8Array(32).fill(byte) }))

function openWithUnreadableWatermark(identity) {
  const { publicKey } = createSigner(AUTHORITY.secretKey)
  const genesis = createGenesis({
    name: 'room',
    time: TEST_TIME,
    salt: new Uint8Array(32),
    founders: [{ publicKey, name: 'Ada' }],
    authority: publicKey
  })
  const store = new MemoryStore(new MemoryDatabase())
  vi.spyOn(store, 'closedUpTo').mockRejectedValue(new StoreError('unavailable', 'The file is locked.'))
  return openCore({ store, identity, genesis: encode(Genesis, genesis), role: 'full' }, TEST_TIME, () => {})
}

it('starts a visitor, but not the authority, on an empty database whose watermark is unreadable', async () => {
  await expect(openWithUnreadableWatermark(VISITOR)).resolves.toHaveProperty('core')
  await expect(openWithUnreadableWatermark(AUTHORITY)).rejects.toThrow('The file is locked.')
})
