/**
 * Tests that a state survives being split and reassembled in any order, and that foreign or corrupt
 * data is rejected.
 * @module-tag slow
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { u32le } from '../encoding/bytes.ts'
import { taggedHash } from '../crypto/hash.ts'
import { genesisState } from '../chain/genesis.ts'
import { nameToBytes } from '../names.ts'
import { createNetwork } from '../testing/network.ts'
import { newAgent } from './agentRecord.ts'
import { chunkOf, joinState, manifestOf, MAX_CHUNK_BYTES, readChunk, readManifest, StateAssembly } from './chunks.ts'
import type { StateManifest } from './chunks.ts'
import { StateIndex, WorldState } from './worldState.ts'

function stateOf(agents: number, plots: number, height = 7): WorldState {
  const { genesis } = createNetwork(1)
  const edit = genesisState(genesis, new StateIndex()).edit()
  edit.view.agents.treasury = 10n ** 15n
  edit.view.blocks.chain.height = height
  edit.view.blocks.chain.seed = taggedHash('seed', u32le(height))
  for (let i = 0; i < agents; i++)
    edit.append({
      ...newAgent(taggedHash('agent', u32le(i)), nameToBytes(`Agent ${i}`), BigInt(1000 + i), i),
      nonce: i
    })
  for (let i = 0; i < plots; i++) {
    edit.setPlot(edit.plotCount, {
      owner: taggedHash('agent', u32le(i)),
      seed: taggedHash('plot', u32le(i)),
      leaves: 64,
      leafFunction: 1,
      root: taggedHash('root', u32le(i)),
      registeredAt: 1
    })
  }
  return edit.finish()
}

function split(state: WorldState): { manifest: StateManifest; chunks: Map<string, Uint8Array> } {
  const manifest = manifestOf(state)
  return { manifest, chunks: new Map(manifest.chunkRefs.map(ref => [ref.root, chunkOf(state, ref)])) }
}

/** @returns the reassembled state, or the failure code */
function join({ manifest, chunks }: ReturnType<typeof split>, stateRoot: Uint8Array): WorldState | string {
  const joined = joinState(manifest.bytes, stateRoot, chunks, new StateIndex())
  return joined.ok ? joined.value : joined.code
}

const small = stateOf(150, 70)
const parts = split(small)
const refs = [...new Map(parts.manifest.chunkRefs.map(ref => [ref.root, ref])).values()]
const multiElementRef = refs.find(({ count }) => count > 1)!

describe('state chunks', () => {
  it('reassembles a state from its chunks byte for byte, and finds the agents in the reassembled state', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 0, max: 300 }),
        fc.integer({ min: 0, max: 200 }),
        fc.nat(1000),
        (agents, plots, height) => {
          const state = stateOf(agents, plots, height)
          const joined = join(split(state), state.root)
          expect(joined).toBeInstanceOf(WorldState)
          const again = joined as WorldState
          expect(again.encode()).toEqual(state.encode())
          expect(again.root).toEqual(state.root)
          if (agents > 0) expect(again.agent(taggedHash('agent', u32le(agents - 1)))?.nonce).toBe(agents - 1)
          // The reassembled state can be edited, and the result has the same root as a decoded
          // copy.
          const edit = again.edit()
          edit.treasury = 5n
          expect(edit.finish().root).toEqual(WorldState.decode(edit.view.serialize(), new StateIndex()).root)
        }
      ),
      { numRuns: 20 }
    )
  })

  it('reassembles states whose lists end at or next to a chunk boundary', () => {
    for (const agents of [0, 1, 63, 64, 65, 127, 128, 129, 256, 1000])
      expect(join(split(stateOf(agents, 0)), stateOf(agents, 0).root)).toBeInstanceOf(WorldState)
  })

  it('accepts chunks in any order and reports progress', async () => {
    await fc.assert(
      fc.property(fc.shuffledSubarray([...parts.chunks], { minLength: parts.chunks.size }), order => {
        const assembly = new StateAssembly(parts.manifest)
        for (const [i, [root, bytes]] of order.entries()) {
          expect(assembly.missing()).toHaveLength(order.length - i)
          expect(assembly.isMissing(root)).toBe(true)
          expect(assembly.take(root, bytes)).toBeNull()
          expect(assembly.take(root, bytes)).toBeNull()
          expect(assembly.done).toBe(i + 1)
        }
        expect(assembly.finish(new StateIndex()).root).toEqual(small.root)
      }),
      { numRuns: 20 }
    )
  })

  it('changes only one chunk when one agent changes', () => {
    const before = stateOf(1000, 0)
    const edit = before.edit()
    edit.update(taggedHash('agent', u32le(500)), { balance: 1n })
    const after = manifestOf(edit.finish())
    const known = new Set(manifestOf(before).chunkRefs.map(({ root }) => root))
    expect(after.chunkRefs.length).toBeGreaterThan(10)
    expect(after.chunkRefs.filter(({ root }) => !known.has(root))).toHaveLength(1)
  })
})

describe('verification of manifests and chunks', () => {
  it('rejects a manifest that belongs to another state, is truncated or is too large', () => {
    expect(readManifest(parts.manifest.bytes, stateOf(151, 70).root)).toMatchObject({ ok: false, code: 'other-state' })
    expect(readManifest(parts.manifest.bytes.subarray(0, -1), small.root).ok).toBe(false)
    expect(readManifest(new Uint8Array(0), small.root)).toMatchObject({ ok: false, code: 'malformed' })
    expect(readManifest(new Uint8Array(2 * 1024 * 1024), small.root)).toMatchObject({ ok: false, code: 'too-large' })
  })

  it('rejects a chunk that is oversized, unknown or missing, or that has the wrong element count or Merkle root', () => {
    const ref = multiElementRef
    const good = parts.chunks.get(ref.root)!
    expect(readChunk(ref, good).ok).toBe(true)
    expect(readChunk({ ...ref, count: 1 }, good)).toMatchObject({ ok: false, code: 'bad-chunk' })
    expect(
      readChunk(ref, parts.chunks.get(refs.find(({ list, root }) => list === ref.list && root !== ref.root)!.root)!)
    ).toMatchObject({
      ok: false,
      code: 'other-chunk'
    })
    expect(readChunk(ref, new Uint8Array(MAX_CHUNK_BYTES + 1))).toMatchObject({ ok: false, code: 'too-large' })
    expect(new StateAssembly(parts.manifest).take('00'.repeat(32), good)).toMatchObject({ code: 'unknown-chunk' })
    const incomplete = new Map([...parts.chunks].slice(1))
    expect(joinState(parts.manifest.bytes, small.root, incomplete, new StateIndex())).toMatchObject({
      ok: false,
      code: 'missing-chunk'
    })
  })

  it('rejects 10,000 mutated manifests and chunks', async () => {
    const encodings = [parts.manifest.bytes, ...refs.map(({ root }) => parts.chunks.get(root)!)]
    const accepted: string[] = []
    await fc.assert(
      fc.property(
        fc.nat(encodings.length - 1),
        fc.nat(),
        fc.integer({ min: 1, max: 255 }),
        fc.integer({ min: 0, max: 2 }),
        (which, at, flip, how) => {
          const bytes = encodings[which]!
          const offset = at % bytes.length
          const mutated =
            how === 0
              ? bytes.slice()
              : how === 1
                ? bytes.slice(0, offset)
                : new Uint8Array([...bytes.subarray(0, offset), flip, ...bytes.subarray(offset)])
          if (how === 0) mutated[offset]! ^= flip
          const result = which === 0 ? readManifest(mutated, small.root) : readChunk(refs[which - 1]!, mutated)
          if (result.ok) accepted.push(`${which} ${offset} ${how}`)
        }
      ),
      { numRuns: 10_000 }
    )
    expect(accepted).toEqual([])
  })

  it('rejects random bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 400 }), bytes => {
        expect(readManifest(bytes, small.root).ok).toBe(false)
        expect(readChunk(parts.manifest.chunkRefs[0]!, bytes).ok).toBe(false)
      }),
      { numRuns: 2000 }
    )
  })
})
