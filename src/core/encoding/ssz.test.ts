import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toHex } from './bytes.ts'
import { encode } from './codec.ts'
import * as schemas from '../schema.ts'
import { ContainerType, RecordType } from './ssz.ts'
import { sampleOf } from '../testing/sample.ts'

type Fields = RecordType<Record<never, never>>['fields'] & Record<string, typeof schemas.Bytes32>
const records = Object.entries(schemas).flatMap(([name, schema]) =>
  schema instanceof RecordType ? [{ name, schema: schema as RecordType<Fields> }] : []
)

describe('RecordType', () => {
  it('uses RecordType for the agent, block, alliance and meme records of the state', () => {
    expect(records.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['AgentRecord', 'BlockRecord', 'AllianceRecord', 'MemeRecord'])
    )
  })

  it.each(records)(
    'gives the $name record the same root, bytes and child nodes as a plain SSZ container',
    async ({ schema }) => {
      const plain = new ContainerType(schema.fields)
      await fc.assert(
        fc.property(fc.iterator(fc.nat(2 ** 31), { minLength: Infinity }), numbers => {
          const value = sampleOf(schema, below => (numbers.next().value as number) % below) as ReturnType<
            typeof plain.defaultValue
          >
          const { node } = schema.toViewDU(value)
          expect(toHex(node.root)).toBe(toHex(plain.hashTreeRoot(value)))
          expect(toHex(schema.hashTreeRoot(value))).toBe(toHex(plain.hashTreeRoot(value)))
          expect(toHex(encode(schema, value))).toBe(toHex(plain.serialize(value)))
          // Proofs descend into the subtree, so the child nodes must match too.
          expect([node.left.root, node.right.root].map(toHex)).toEqual(
            [plain.toViewDU(value).node.left.root, plain.toViewDU(value).node.right.root].map(toHex)
          )
        }),
        { numRuns: 50 }
      )
    }
  )
})
