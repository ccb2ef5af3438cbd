import { expect, it } from 'vitest'
import { encodeAction } from './actionText.ts'

class Secretive {
  readonly #points = 3
  get points() {
    return this.#points
  }
}

it.each([
  [NaN, 'NaN. Send a finite number'],
  [-Infinity, '-Infinity. Send a finite number'],
  [new Set([1]), 'a set. Send an array'],
  [new Map([[1, 2]]), 'a map. Send an array'],
  [new Float32Array(1), 'a typed array. Send an array'],
  [new ArrayBuffer(1), 'an instance of ArrayBuffer. Send'],
  [/a/, 'an instance of RegExp. Send'],
  [new Error('No.'), 'an instance of Error. Send'],
  [new Secretive(), 'an instance of Secretive. Send'],
  [new Date(NaN), 'an invalid Date'],
  [Object.assign([1], { total: 1 }), 'an array with the property "total". Send'],
  [() => 1, 'a function. Leave it out'],
  [Symbol('a'), 'a symbol. Leave it out'],
  [{ toJSON: () => new Set() }, 'a set. Send an array']
])('refuses %o, and names its place and the remedy', (value, text) => {
  const refusal = (place: string) => ({
    ok: false,
    code: 'bad-option',
    message: expect.stringContaining(`${place}, which is ${text}`)
  })
  expect(encodeAction(value)).toEqual(refusal('it'))
  expect(encodeAction({ moves: [{ to: value }] })).toEqual(refusal('"to"'))
})

it('refuses a bigint, and an action that holds itself', () => {
  const ring: unknown[] = []
  ring.push(ring)
  expect([encodeAction(1n), encodeAction(ring)]).toMatchObject([{ code: 'bad-option' }, { code: 'bad-option' }])
})

it('takes plain data, undefined, and what has chosen its own JSON', () => {
  const action = { bare: Object.create(null), none: undefined, list: [null, undefined], at: new Date(0) }
  expect(encodeAction(action)).toEqual({
    ok: true,
    value: '{"bare":{},"list":[null,null],"at":"1970-01-01T00:00:00.000Z"}'
  })
})
