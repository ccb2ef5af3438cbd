import { createHash } from 'node:crypto'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toHex, utf8 } from './bytes.ts'
import { taggedHash } from '../crypto/hash.ts'
import { merklePath, merkleRoot, merkleTree, rootFromPath, rootOf } from './merkle.ts'

const valuesOf = (count: number, salt = 0) => Array.from({ length: count }, (_, i) => utf8(`value ${salt} ${i}`))
const treeOf = (values: Uint8Array[]) => merkleTree(values.length, index => values[index]!)

/** An independent reference implementation that uses Node's SHA-256 and recursion. */
function sha(tag: string, ...parts: Uint8Array[]): Buffer {
  const hash = createHash('sha256').update(Buffer.of(tag.length)).update(tag)
  for (const part of parts) hash.update(part)
  return hash.digest()
}
function referenceRoot(values: Uint8Array[]): Buffer {
  if (values.length === 1) return sha('merkle-leaf', values[0]!)
  const half = values.length / 2
  return sha('merkle-node', referenceRoot(values.slice(0, half)), referenceRoot(values.slice(half)))
}

describe('Merkle trees', () => {
  it('matches recorded Merkle roots that an independent program computed', () => {
    expect([1, 2, 8].map(count => toHex(rootOf(treeOf(valuesOf(count)))))).toEqual([
      'f66f522505d2f58f48c5614eac0db48f0e7c639af060ff615e1808f12b04a9e0',
      '2959e446f7a9a12a6002b6133fcebc7d994ea11008b3c19badd7cc631d557a25',
      '54cf3bf45a1512742e2580bb04532aef916d9f6b15defb5195e5024870acb4cb'
    ])
  })

  it.each([1, 2, 4, 8, 64, 512])(
    'computes the same Merkle root for %i values with the full tree, the streaming method and naive recursion',
    count => {
      const values = valuesOf(count)
      expect(toHex(rootOf(treeOf(values)))).toBe(referenceRoot(values).toString('hex'))
      expect(merkleRoot(count, index => values[index]!)).toEqual(rootOf(treeOf(values)))
    }
  )

  it('accepts a Merkle path only for the value and index that the path was made for', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 8 }), fc.nat(), fc.nat(), (height, a, b) => {
        const values = valuesOf(2 ** height)
        const tree = treeOf(values)
        const index = a % values.length
        const other = b % values.length
        const path = merklePath(tree, index)
        expect(path).toHaveLength(height)
        expect(rootFromPath(values[index]!, index, path)).toEqual(rootOf(tree))
        if (other === index) return
        expect(rootFromPath(values[other]!, index, path)).not.toEqual(rootOf(tree))
        expect(rootFromPath(values[index]!, other, path)).not.toEqual(rootOf(tree))
      })
    )
  })

  it('computes a different root when a bit of the path is flipped', () => {
    const tree = treeOf(valuesOf(16))
    const path = merklePath(tree, 5)
    for (let level = 0; level < path.length; level++) {
      for (const bit of [0, 7, 100, 255]) {
        const changed = path.map(sibling => sibling.slice())
        changed[level]![bit >> 3]! ^= 1 << (bit & 7)
        expect(rootFromPath(valuesOf(16)[5]!, 5, changed)).not.toEqual(rootOf(tree))
      }
    }
  })

  it('does not let an inner node pass as a leaf value of a shallower tree', () => {
    const values = valuesOf(4)
    const tree = treeOf(values)
    const [sibling, uncle] = merklePath(tree, 0) as [Uint8Array, Uint8Array]
    const inner = new Uint8Array([...taggedHash('merkle-leaf', values[0]!), ...sibling])
    expect(rootFromPath(inner, 0, [uncle]), 'the two children presented as one value').not.toEqual(rootOf(tree))
    expect(
      rootFromPath(taggedHash('merkle-node', inner), 0, [uncle]),
      'the node hash presented as a value'
    ).not.toEqual(rootOf(tree))
    expect(toHex(taggedHash('merkle-node', inner)), 'the forged input matches a real inner node').toBe(
      toHex(tree.nodes.slice(2 * 32, 3 * 32))
    )
  })

  it('throws if the number of values is not a power of two or an index is out of range', () => {
    for (const count of [0, 3, 6, -2, 1.5])
      expect(() => merkleTree(count, () => new Uint8Array(1))).toThrow('power of two')
    expect(() => merkleRoot(3, () => new Uint8Array(1))).toThrow('power of two')
    expect(() => merklePath(treeOf(valuesOf(4)), 4)).toThrow('must be within the Merkle tree')
  })

  it('returns copies of roots and paths, so modifying them does not change the tree', () => {
    const tree = treeOf(valuesOf(4))
    const before = toHex(rootOf(tree))
    rootOf(tree).fill(0)
    merklePath(tree, 1)[0]!.fill(0)
    expect(toHex(rootOf(tree))).toBe(before)
    expect(rootFromPath(valuesOf(4)[1]!, 1, merklePath(tree, 1))).toEqual(rootOf(tree))
  })
})
