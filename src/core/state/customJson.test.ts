import { expect, it } from 'vitest'
import { decode, encode } from '../encoding/codec.ts'
import * as ssz from '../encoding/ssz.ts'
import { sampleOf } from '../testing/sample.ts'
import { fromJson, toJson } from './customJson.ts'
import { CUSTOM_KINDS } from './customRegistry.ts'

const schema = new ssz.ContainerType({
  small: new ssz.UintNumberType(1),
  amount: new ssz.UintBigintType(8),
  id: new ssz.ByteVectorType(2),
  words: new ssz.ListCompositeType(new ssz.RecordType({ text: new ssz.ByteListType(4) }), 2),
  counts: new ssz.ListBasicType(new ssz.UintNumberType(2), 2)
})
const json = { small: 255, amount: '18446744073709551615', id: '00ff', words: [{ text: 'éé' }], counts: [1, 2] }

it('preserves the largest values of every supported type through JSON and the encoding', () => {
  const decoded = decode(schema, encode(schema, fromJson(schema, json, 'values').value))
  expect(toJson(schema, decoded.value)).toEqual(json)
})

it.each([
  [{ small: 256 }, 'values.small must be a whole number from 0 to 255'],
  [{ small: -1 }, 'values.small must be'],
  [{ small: 1.5 }, 'values.small must be'],
  [{ small: undefined }, 'values.small must be'],
  [{ amount: '18446744073709551616' }, 'values.amount must be'],
  [{ amount: 2 ** 60 }, 'values.amount must be'],
  [{ id: '00' }, 'values.id must be 4 hex digits'],
  [{ words: [{ text: 'ééé' }] }, 'values.words[0].text must be a string of at most 4 bytes'],
  [{ words: [null] }, 'values.words[0] must be an object with exactly these fields: text'],
  [{ counts: [1, 2, 3] }, 'values.counts must be a list of at most 2 items'],
  [{ toString: 1 }, 'values must be an object with exactly these fields: small, amount, id, words, counts']
])('refuses %j', (change, detail) => {
  expect(fromJson(schema, { ...json, ...change }, 'values')).toMatchObject({ detail: expect.stringContaining(detail) })
})

it.each(CUSTOM_KINDS)('can convert every field of the custom kind $name', ({ action, memory }) => {
  for (const each of [action, memory]) {
    const sample = sampleOf(each, below => Math.min(1, below - 1))
    expect(fromJson(each, toJson(each, sample), 'values')).toEqual({ ok: true, value: sample })
  }
})
