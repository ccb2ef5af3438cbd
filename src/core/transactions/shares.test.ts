import { describe, expect, it } from 'vitest'
import { toHex } from '../encoding/bytes.ts'
import { executeBlock } from '../chain/execute.ts'
import { encode } from '../encoding/codec.ts'
import { MEMBERSHIP_SPACE } from '../consensus/validatorSet.ts'
import { verifyZip215 } from '../crypto/ed25519.ts'
import { createPlot, findShares } from '../families/spacetime/plot.ts'
import { createSpaceNetwork } from '../families/spacetime/testing/spaceNetwork.ts'
import { MAX_PROVERS } from '../limits.ts'
import { challengeOf } from '../plots/challenge.ts'
import { PlotPayload } from '../schema.ts'
import type { Transaction } from '../schema.ts'
import { signTransaction } from '../crypto/signing.ts'
import { PAGE_FUNCTION } from '../plots/leafFunctions.ts'
import { compose, makeBlock, signerAt } from '../testing/network.ts'
import type { TestNetwork } from '../testing/network.ts'
import { sharesPayloadOf, sharesTransactionOf } from '../testing/shares.ts'
import { ledgerAfterBlock, ledgerOf, EMPTY_SPACE_LEDGER, pagesByAgent, withShares } from '../state/provedSpace.ts'
import { checkTransaction, TX_PLOT } from './dispatcher.ts'
import { FIRST_VERSION } from '../state/version.ts'
import { checkWitness, makeWitness } from '../state/witness.ts'
import type { WorldState } from '../state/worldState.ts'

const RULES = { membership: MEMBERSHIP_SPACE, minCommittee: 1, heartbeatTtl: 1000 }

/** Creates a network of three plot owners, the last of which has half of the disk space. */
const roomOf = (rules = RULES) => createSpaceNetwork([256, 256, 512], rules)

function nextBlock(network, parent, transactions) {
  const made = makeBlock(network, parent, { transactions })
  const result = executeBlock(network.rules, parent.state, parent.hashBytes, made.header, made.transactions)
  expect(result.ok, 'another node must reach the same state').toBe(true)
  return made
}

const resultCode = (network: TestNetwork, state: WorldState, transaction: Transaction) =>
  checkTransaction(
    { state: state.edit(), height: state.height + 1, genesis: network.genesis, networkId: network.networkId },
    transaction
  )?.code ?? 'ok'

describe('transactions that submit shares (small proofs of disk space)', () => {
  const network = roomOf()
  const { final } = network.tree
  const validAnswer = sharesPayloadOf(final.state, network.signers[0])
  const codeOf = (payload, who = 0) =>
    resultCode(network, final.state, sharesTransactionOf(network, final.state, network.signers[who], payload))

  it("accepts valid proofs of disk space and rejects proofs that the sender's plots cannot produce", () => {
    expect(codeOf(validAnswer)).toBe('ok')
    expect(codeOf(validAnswer, 1), 'a plot of another owner').toBe('bad-share')
    expect(codeOf({ ...validAnswer, shares: [{ plot: 9, page: 0 }] }), 'no such plot').toBe('bad-share')
    expect(codeOf({ ...validAnswer, shares: [{ plot: 0, page: 32 }] }), 'a page past the end of the plot').toBe(
      'bad-share'
    )
    expect(
      codeOf({ ...validAnswer, shares: [validAnswer.shares[0], validAnswer.shares[0]] }),
      'a duplicate share'
    ).toBe('bad-share')
    expect(codeOf({ ...validAnswer, shares: [] })).toBe('bad-share')
  })

  it('lets a block include a proof of disk space that was made for the wrong height or branch, but does not count the proof', () => {
    for (const payload of [
      { ...validAnswer, height: 9 },
      { ...validAnswer, height: 0 },
      { ...validAnswer, seed: new Uint8Array(8) }
    ]) {
      expect(codeOf(payload)).toBe('ok')
      expect(
        ledgerOf(
          nextBlock(network, final, [sharesTransactionOf(network, final.state, network.signers[0], payload)]).state
        ).provers
      ).toEqual([])
    }
  })

  it('finds fewer proofs of disk space in the same plot when the difficulty is higher', () => {
    const plot = createPlot(network.signers[0].publicKey, final.state.plots()[0].seed, 256, PAGE_FUNCTION)
    const found = [256, 512, 2560].map(
      difficulty => findShares(plot, challengeOf(final.state.chain.seed, 2, 0), difficulty).length
    )
    expect(found[0]).toBe(32)
    expect(found[1]).toBeLessThan(28)
    expect(found[2]).toBeLessThan(found[1])
  })

  it("counts an agent's proofs of disk space for one challenge only once, even though two consecutive blocks can include them", () => {
    const transaction = sharesTransactionOf(network, final.state, network.signers[0], validAnswer)
    const first = nextBlock(network, final, [transaction])
    const [{ agent, last, space }] = ledgerOf(first.state).provers
    expect([agent, last, space]).toEqual([0, 2, validAnswer.shares.length * 256])
    const again = nextBlock(network, first, [
      sharesTransactionOf(network, first.state, network.signers[0], validAnswer)
    ])
    expect(ledgerOf(again.state).provers[0].space).toBe(space)
    const inTheSecond = nextBlock(network, nextBlock(network, final, []), [transaction])
    expect(ledgerOf(inTheSecond.state).provers[0].space).toBe(space)
  })

  it('limits the number of disk space proofs in one block and accepts the remaining proofs in the next block', () => {
    const crowd = createSpaceNetwork([512, 512, 512, 512], RULES)
    const { state } = crowd.tree.final
    const all = crowd.signers.map((_, who) => sharesTransactionOf(crowd, state, crowd.signers[who]))
    const first = nextBlock(crowd, crowd.tree.final, all)
    expect(first.transactions).toEqual(all.slice(0, 3))
    const second = nextBlock(crowd, first, all.slice(3))
    expect(ledgerOf(second.state).provers.map(({ agent, last }) => [agent, last])).toEqual(
      [0, 1, 2, 3].map(agent => [agent, 2])
    )
  })

  it('uses a witness instead of the full state to verify a block that contains proofs of disk space', () => {
    let tip = final
    for (let height = 1; height <= 4; height++) {
      const parent = tip
      tip = nextBlock(
        network,
        parent,
        network.signers.map(signer => sharesTransactionOf(network, parent.state, signer))
      )
      const block = { header: tip.header, signature: tip.signature, transactions: tip.transactions }
      const made = makeWitness(network.rules, parent.state, block)
      expect(made.ok && checkWitness(network.rules, parent.header.stateRoot, block, made.value, verifyZip215)).toEqual({
        ok: true,
        value: tip.header.stateRoot
      })
    }
  })

  it("rejects proofs of disk space (shares) if the network's rules version is too old to support them", () => {
    const old = roomOf({ ...RULES, schemaVersion: FIRST_VERSION.pagedPlots })
    const state = old.tree.final.state
    expect(resultCode(old, state, sharesTransactionOf(old, state, old.signers[0]))).toBe('unknown-transaction')
  })
})

describe('voting weight by proved disk space', () => {
  it(
    'gives founders equal voting weight at first, and later weights them only by the disk space that they have proved',
    { tags: 'slow' },
    () => {
      const network = roomOf()
      const adversary = signerAt(40)
      let tip = network.tree.final
      const weights = () =>
        network.signers.map(({ publicKey }) => tip.state.sets.at(-1).weights.get(toHex(publicKey)) ?? 0)
      const claim = { seed: new Uint8Array(32), leaves: 1 << 21, leafFunction: PAGE_FUNCTION, root: new Uint8Array(32) }
      const plotting = encode(PlotPayload, claim)
      for (let height = 1; height <= 200; height++) {
        const { state } = tip
        const shown = network.signers
          .map(signer => [signer, sharesPayloadOf(state, signer)])
          .map(([signer, payload]) =>
            payload.shares.length > 0 ? sharesTransactionOf(network, state, signer, payload) : null
          )
        const falseClaims =
          height === 1
            ? [
                compose.register(network.networkId, adversary, 'Liar'),
                signTransaction(
                  network.networkId,
                  { kind: TX_PLOT, sender: adversary.publicKey, nonce: 1, fee: 0n, payload: plotting },
                  adversary
                )
              ]
            : []
        tip = nextBlock(network, tip, [...shown.filter(each => each !== null), ...falseClaims])
        if (height === 40) expect(weights()).toEqual([1, 1, 1])
      }
      const [first, second, third] = weights()
      // The plots have 32, 32 and 64 pages.
      expect(third / (first + second + third)).toBeCloseTo(1 / 2, 1)
      expect(first / (first + second + third)).toBeCloseTo(1 / 4, 1)
      expect(tip.state.sets.at(-1).weights.has(toHex(adversary.publicKey))).toBe(false)
    }
  )

  /**
   * Simulates the ledger of proved disk space for `blocks` blocks, with a Poisson-distributed
   * number of shares per owner.
   * @returns the largest fraction of the votes that the first owner ever had
   */
  function maxVoteFraction(parts: number[], blocks: number, random: () => number): number {
    const pages = 1 << 18
    const sum = parts.reduce((a, b) => a + b)
    let [ledger, greatest] = [EMPTY_SPACE_LEDGER, 0]
    for (let height = 1; height <= blocks; height++) {
      const { difficulty } = ledger
      parts.forEach((part, agent) => {
        const expected = (((pages * part) / sum) * 256) / difficulty
        const found = Math.min(40, expected > 60 ? 40 : poisson(expected, random))
        if (found > 0 && ledger.counted + found <= 128) ledger = withShares(ledger, agent, height, found, difficulty)
      })
      ledger = ledgerAfterBlock(ledger, height)
      const shown = pagesByAgent(ledger)
      if (ledger.decides === 1)
        greatest = Math.max(greatest, (shown.get(0) ?? 0) / [...shown.values()].reduce((a, b) => a + b))
    }
    return greatest
  }
  function poisson(mean: number, random: () => number): number {
    let count = -1
    for (let left = 1, end = Math.exp(-mean); left > end; left *= random()) count++
    return count
  }
  /** Returns a deterministic random number generator. */
  const seededRandom = (seed: number) => {
    let state = seed
    return () => {
      state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
      return (state + 1) / 2 ** 32
    }
  }

  it('keeps an owner with a quarter of the disk space below a third of the voting weight in 100 simulated runs', () => {
    const parts = Array.from({ length: 100 }, (_, seed) => maxVoteFraction([1, 1, 1, 1], 300, seededRandom(seed)))
    expect(Math.max(...parts)).toBeLessThan(1 / 3)
    expect(Math.min(...parts)).toBeGreaterThan(0.24)
  })

  it('tracks at most MAX_PROVERS owners and evicts the one with the least proved disk space', () => {
    let ledger = EMPTY_SPACE_LEDGER
    for (let agent = 0; agent < MAX_PROVERS; agent++) ledger = withShares(ledger, agent, 5, 1 + agent, 256)
    const full = withShares(ledger, 999, 5, 2, 256)
    expect(full.provers).toHaveLength(MAX_PROVERS)
    expect(full.provers.map(({ agent }) => agent)).toContain(999)
    expect(full.provers.map(({ agent }) => agent)).not.toContain(0)
    expect(withShares(full, 1000, 5, 1, 256).provers.map(({ agent }) => agent)).not.toContain(1000)
  })

  it("halves an owner's proved disk space about every ninety blocks when it submits no new proofs", () => {
    let ledger = { ...EMPTY_SPACE_LEDGER, decides: 1, provers: [{ agent: 1, last: 1, space: 1e9 }] }
    for (let height = 1; height <= 88; height++) ledger = ledgerAfterBlock(ledger, height)
    expect(ledger.provers[0].space / 1e9).toBeCloseTo(0.49, 2)
    for (let height = 89; height <= 4000; height++) ledger = ledgerAfterBlock(ledger, height)
    expect(ledger.provers[0]?.space ?? 0).toBeLessThan(20)
  })
})
