import { expect, it } from 'vitest'
import { genesisState } from '#core/chain/genesis'
import { chunkOf, manifestOf } from '#core/state/chunks'
import { StateIndex } from '#core/state/worldState'
import { memoiseJoinState } from './memoisedJoin.ts'
import { createScenario } from '../engine/scenario.ts'
import { Simulation } from '../engine/simulation.ts'

const state = genesisState(
  new Simulation(createScenario('standard', { seed: 1, nodes: 4, byzantine: 0 }), { fastVerify: null }).genesis,
  new StateIndex()
)
const manifest = manifestOf(state)
const copy = () => [
  manifest.bytes.slice(),
  state.root.slice(),
  new Map(manifest.chunkRefs.map(place => [place.root, chunkOf(state, place)])),
  new StateIndex()
]

it('the cache of assembled snapshots reuses its result for identical bytes, but rejects a snapshot with a changed manifest, root or chunk (S8)', () => {
  const [{ root }] = manifest.chunkRefs
  const corruptions = [
    ([bytes]) => (bytes[0] ^= 1),
    ([, bytes]) => (bytes[0] ^= 1),
    ([, , chunks]) => (chunks.get(root)[0] ^= 1),
    ([, , chunks]) => chunks.delete(root)
  ]
  for (const corrupt of corruptions) {
    const join = memoiseJoinState()
    const first = join(...copy())
    expect(first.ok).toBe(true)
    expect(join(...copy())).toBe(first)
    const corrupted = copy()
    corrupt(corrupted)
    expect(join(...corrupted).ok).toBe(false)
    expect(join(...copy()).ok).toBe(true)
  }
})
