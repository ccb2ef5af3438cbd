/** Tests the limits of the plot registry, per owner and in total, and its index by owner. */
import { describe, expect, it } from 'vitest'
import { u32le } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { taggedHash } from '../crypto/hash.ts'
import type { Signer } from '../crypto/ed25519.ts'
import { MAX_PLOTS, MAX_PLOTS_PER_OWNER } from '../limits.ts'
import { PAGE_FUNCTION } from '../plots/leafFunctions.ts'
import { AGENT_LEFT, PlotPayload } from '../schema.ts'
import type { Plot, Transaction } from '../schema.ts'
import { signTransaction } from '../crypto/signing.ts'
import { appendBlock, createNetwork } from '../testing/network.ts'
import { applyTransaction, checkTransaction, TX_PLOT } from './dispatcher.ts'
import { StateIndex, WorldState } from '../state/worldState.ts'

const network = createNetwork(3, { heartbeatTtl: 16 })
const { networkId, genesis } = network
const [alice, bob, carol] = network.signers as [Signer, Signer, Signer]
const root = network.tree.final.state!

const seedAt = (number: number) => taggedHash('plot', u32le(number))
const plotOf = ({ publicKey }: Signer, number: number): Plot => ({
  owner: publicKey,
  seed: seedAt(number),
  leaves: 256,
  leafFunction: PAGE_FUNCTION,
  root: new Uint8Array(32),
  registeredAt: 1
})
const register = (signer: Signer, number: number, nonce = number): Transaction => {
  const payload = encode(PlotPayload, {
    seed: seedAt(number),
    leaves: 256,
    leafFunction: PAGE_FUNCTION,
    root: new Uint8Array(32)
  })
  return signTransaction(networkId, { kind: TX_PLOT, sender: signer.publicKey, nonce, fee: 0n, payload }, signer)
}
const contextOn = (state: WorldState, height: number) => ({ state: state.edit(), height, genesis, networkId })
const codeOf = (transaction: Transaction, state: WorldState, height: number) =>
  checkTransaction(contextOn(state, height), transaction)?.code ?? 'ok'

function stateAfter(transactions: Transaction[], state: WorldState, height: number): WorldState {
  const context = contextOn(state, height)
  for (const transaction of transactions) {
    expect(checkTransaction(context, transaction)).toBeNull()
    applyTransaction(context, transaction)
  }
  return context.state.finish()
}

/** Returns a state in which one owner fills the whole plot registry. */
function fullRegistryOf(owner: Signer, parent = root): WorldState {
  const edit = parent.edit()
  for (let i = 0; i < MAX_PLOTS; i++) edit.setPlot(edit.plotCount, plotOf(owner, i))
  return edit.finish()
}

describe('plot registry', () => {
  it("keeps only an owner's newest plots once it reaches the per-owner limit", () => {
    const many = Array.from({ length: MAX_PLOTS_PER_OWNER + 3 }, (_, i) => register(alice, i))
    const state = many.reduce(
      (parent, transaction, i) => stateAfter([transaction], parent, i + 1),
      stateAfter([register(bob, 0)], root, 1)
    )
    expect(state.plots()).toHaveLength(1 + MAX_PLOTS_PER_OWNER)
    expect(state.plotPositions(alice.publicKey).map(position => state.plotAt(position).seed)).toEqual(
      Array.from({ length: MAX_PLOTS_PER_OWNER }, (_, i) => seedAt(i + 3))
    )
    expect(codeOf(register(alice, 18, 19), state, 20)).toBe('already-registered')
    expect(codeOf(register(alice, 0, 19), state, 20), 'an evicted plot can be registered again').toBe('ok')
  })

  it("finds each owner's plots on every branch of the chain, and also after a restart", () => {
    const [left, right] = [
      stateAfter([register(alice, 0), register(bob, 0)], root, 1),
      stateAfter([register(bob, 0), register(bob, 1), register(alice, 0)], root, 1)
    ]
    const positionsOf = (state: WorldState) =>
      [alice, bob, carol].map(({ publicKey }) => state.plotPositions(publicKey))
    for (let i = 0; i < 2; i++) {
      expect(positionsOf(left)).toEqual([[0], [1], []])
      expect(positionsOf(right)).toEqual([[2], [0, 1], []])
      expect(positionsOf(root)).toEqual([[], [], []])
    }
    expect(positionsOf(WorldState.decode(right.encode(), new StateIndex()))).toEqual(positionsOf(right))
  })

  it('evicts the plot of an absent owner when the registry is full', { tags: 'slow' }, () => {
    const full = fullRegistryOf(bob)
    expect(codeOf(register(alice, 0), full, 10), 'the owner is still present').toBe('registry-full')
    expect(codeOf(register(alice, 0), full, 17), 'no block could hold its heartbeat (R17)').toBe('registry-full')
    let head = network.tree.final
    while (head.height < 16) head = appendBlock(network, head)
    const expired = fullRegistryOf(carol, head.state!)
    const silent = stateAfter([register(alice, 0)], expired, 17)
    expect(silent.plots()).toHaveLength(MAX_PLOTS)
    expect(silent.plotPositions(alice.publicKey)).toHaveLength(1)
    expect(expired.plotPositions(alice.publicKey), 'the parent state is untouched').toEqual([])
    const edit = full.edit()
    edit.update(bob.publicKey, { status: AGENT_LEFT })
    expect(codeOf(register(alice, 0), edit.finish(), 10)).toBe('ok')
  })
})
