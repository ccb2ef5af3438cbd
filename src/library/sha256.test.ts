import { createHash } from 'node:crypto'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { StateMachine } from './app/stateMachine.ts'
import { sha256 } from './sha256.ts'

const reference = data => createHash('sha256').update(data).digest('hex')

it('agrees with OpenSSL on texts and on views of bytes', async () => {
  const data = fc.oneof(
    fc.string({ unit: 'grapheme' }),
    fc.uint8Array({ size: 'medium' }).map(bytes => bytes.subarray(1))
  )
  await fc.assert(fc.property(data, each => sha256(each) === reference(each)))
  expect(() => sha256(5)).toThrow("'data' must be a string or a Uint8Array (got 5).")
})

it.each(['constructor', 'toString', '__proto__'])('works in apply() while the action is "%s"', action => {
  const apply = (state, text) => void (state.hashes = [sha256(text), sha256(state.bytes)])
  const machine = new StateMachine({ apply }, { bytes: Uint8Array.of(1), hashes: [] })
  expect(machine.take({ index: 0, name: 'Ada', text: JSON.stringify(action) })).toBeNull()
  expect(machine.state.hashes).toEqual([reference(action), reference(Uint8Array.of(1))])
})
