import { describe, expect, it } from 'vitest'
import { readKeyFile, importWatermark, writeKeyFile } from './keyFile.ts'

const identity = { secretKey: new Uint8Array(32).fill(7), name: 'Fern' }
const NETWORK = 'ab'.repeat(32)

describe('key files', () => {
  it("stop an imported key from voting at or below its highest signed height or the importing node's head (R6)", () => {
    const file = readKeyFile(writeKeyFile(identity, NETWORK, { height: 40, promises: 90 }))
    if (!file.ok) throw new Error(file.detail)
    expect(file.value).toEqual({ identity, promised: { networkId: NETWORK, height: 40, promises: 90 } })
    expect(importWatermark(file.value, NETWORK, 12)).toEqual({ height: 40, promises: 90 })
    expect(importWatermark(file.value, NETWORK, 55)).toEqual({ height: 55, promises: 90 })
    // The highest signed height in another network says nothing about this network.
    expect(importWatermark(file.value, 'cd'.repeat(32), 12)).toEqual({ height: 28, promises: 0 })
  })

  it('are still accepted in format version 1, but the imported key then skips voting for some heights above the head', () => {
    const old = {
      ...(JSON.parse(writeKeyFile(identity, NETWORK, { height: 1, promises: 1 })) as object),
      format: 'quorumble-key-1',
      promised: undefined
    }
    const file = readKeyFile(JSON.stringify(old))
    if (!file.ok) throw new Error(file.detail)
    expect(file.value).toEqual({ identity, promised: null })
    expect(importWatermark(file.value, NETWORK, 100).height).toBeGreaterThan(100)
  })

  it.each([
    ['text that is not JSON', 'x', /not JSON/],
    ['text that is too long', ' '.repeat(3000), /too long/],
    ['an unknown format', '{"format":"x"}', /format/],
    ['null', 'null', /format/]
  ])('are rejected with a reason when the whole file is invalid: %s', (_, text, reason) => {
    expect(readKeyFile(text)).toMatchObject({ ok: false, code: 'bad-key', detail: expect.stringMatching(reason) })
  })

  it.each([
    ['a secret key that is too short', { secretKey: 'abcd' }, /64 hex digits/],
    ['a secret key that does not match the agent id', { secretKey: '08'.repeat(32) }, /does not belong/],
    ['an empty name', { name: '' }, /name/],
    ['an invalid signing watermark', { promised: { networkId: NETWORK, height: -1, promises: 2 } }, /promised/]
  ])('are rejected with a reason when a field is invalid: %s', (_, change, reason) => {
    const raw = { ...(JSON.parse(writeKeyFile(identity, NETWORK, { height: 1, promises: 1 })) as object), ...change }
    expect(readKeyFile(JSON.stringify(raw))).toMatchObject({
      ok: false,
      code: 'bad-key',
      detail: expect.stringMatching(reason)
    })
  })
})
