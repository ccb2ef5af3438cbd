/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareBytes, toHex } from '../encoding/bytes.ts'
import type { BlockEntry } from '../chain/blockTree.ts'
import { buildBlock, executeBlock } from '../chain/execute.ts'
import { decode, encode } from '../encoding/codec.ts'
import { MEMBERSHIP_INVITED } from '../consensus/validatorSet.ts'
import { genesisState } from '../chain/genesis.ts'
import { nameToBytes } from '../names.ts'
import { AGENT_ACTIVE, AGENT_LEFT, AGENT_PENALISED, EvidencePayload, RegisterPayload, State } from '../schema.ts'
import type { Transaction } from '../schema.ts'
import { blockHash, proposalBytes, signTransaction } from '../crypto/signing.ts'
import { addBlock, compose, createNetwork, makeBlock, signerAt } from '../testing/network.ts'
import type { TestNetwork } from '../testing/network.ts'
import { applyTransaction, checkTransaction, inspectTransaction, TX_EVIDENCE } from './dispatcher.ts'
import { StateIndex, WorldState } from '../state/worldState.ts'

const network = createNetwork(4)
const { networkId, genesis } = network
const [alice, bob, carol, dave] = network.signers as [
  (typeof network.signers)[0],
  (typeof network.signers)[0],
  (typeof network.signers)[0],
  (typeof network.signers)[0]
]
const newcomer = signerAt(50)
const root = network.tree.final
const GRANT = 100_000n

function contextOn(state: WorldState, change: Partial<typeof genesis> = {}) {
  const edit = state.edit()
  // Record the parent, here the genesis block, as a real block does before its transactions.
  edit.recordBlock(state, networkId)
  return { state: edit, height: state.height + 1, genesis: { ...genesis, ...change }, networkId }
}
const codeOf = (transaction: Transaction, state: WorldState = root.state!, change: Partial<typeof genesis> = {}) =>
  checkTransaction(contextOn(state, change), transaction)?.code ?? 'ok'

/** Returns the state after these transactions, and asserts that each of them is valid. */
function stateAfter(transactions: Transaction[], state: WorldState = root.state!): WorldState {
  const context = contextOn(state)
  for (const transaction of transactions) {
    expect(checkTransaction(context, transaction)).toBeNull()
    applyTransaction(context, transaction)
  }
  return context.state.finish()
}

/** The payload fields of an agent without a personality. */
const UNSET = { personality: 0, traitsHash: new Uint8Array(32) }
/**
 * The byte offset of the treasury in an encoded state. It follows the offsets of the four subtrees.
 */
const TREASURY_OFFSET = 16
const supplyOf = (state: WorldState) => state.agents().reduce((sum, agent) => sum + agent.balance, state.treasury)

function equivocatingBlocks(net: TestNetwork, parent: BlockEntry, rank = 0): [BlockEntry, BlockEntry] {
  const made = [
    makeBlock(net, parent, { rank }),
    makeBlock(net, parent, { rank, timestamp: parent.state!.timestamp + 2 * net.genesis.config.blockIntervalMs })
  ]
  return made.sort((a, b) => compareBytes(a.hashBytes, b.hashBytes)) as [BlockEntry, BlockEntry]
}

const signed = ({ header, signature }: BlockEntry) => ({ header, signature })
const report = (first: BlockEntry, second: BlockEntry, signer = alice, nonce = 0) =>
  signTransaction(
    networkId,
    {
      kind: TX_EVIDENCE,
      sender: signer.publicKey,
      nonce,
      fee: 0n,
      payload: encode(EvidencePayload, { first: signed(first), second: signed(second) })
    },
    signer
  )

describe('checks common to all transactions', () => {
  it('validates the kind, payload, sender, nonce and fee', () => {
    const base = compose.transfer(networkId, alice, 0, bob.publicKey, 1n)
    expect(codeOf(base)).toBe('ok')
    expect(codeOf({ ...base, kind: 99 })).toBe('unknown-transaction')
    expect(codeOf({ ...base, payload: new Uint8Array(1) })).toBe('malformed')
    expect(codeOf(compose.transfer(networkId, newcomer, 0, bob.publicKey, 1n))).toBe('unknown-sender')
    expect(codeOf({ ...base, nonce: 1 })).toBe('nonce-gap')
    expect(codeOf({ ...base, fee: GRANT + 1n })).toBe('insufficient-balance')
    expect(codeOf(base, stateAfter([base]))).toBe('nonce-used')
  })

  it('lists the signatures of a transaction that must be verified, without reading any state', () => {
    const own = inspectTransaction(networkId, compose.leave(networkId, alice, 0))
    expect(own.ok && own.value).toHaveLength(1)
    const [first, second] = equivocatingBlocks(network, root)
    const proof = inspectTransaction(networkId, report(first, second))
    expect(proof.ok && proof.value).toHaveLength(3)
    expect(
      inspectTransaction(networkId, { ...compose.leave(networkId, alice, 0), payload: Uint8Array.of(0) })
    ).toMatchObject({ code: 'malformed' })
  })
})

describe('register', () => {
  const joining = compose.register(networkId, newcomer, 'Nina')

  it('gives a new agent its starting balance from the treasury and consumes its nonce 0', () => {
    const state = stateAfter([joining])
    expect(state.agent(newcomer.publicKey)).toMatchObject({
      balance: GRANT,
      nonce: 1,
      status: AGENT_ACTIVE,
      registeredAt: 1,
      lastHeartbeat: 1
    })
    expect(state.treasury).toBe(genesis.treasury - GRANT)
  })

  it('rejects invalid registrations with the matching error code', () => {
    expect(codeOf(joining, stateAfter([joining]))).toBe('nonce-used')
    expect(codeOf({ ...joining, nonce: 1 }, stateAfter([joining]))).toBe('already-registered')
    expect(codeOf(joining, root.state!, { membership: MEMBERSHIP_INVITED })).toBe('not-invited')
    expect(
      codeOf(joining, root.state!, { membership: MEMBERSHIP_INVITED, authority: newcomer.publicKey }),
      'the authority needs no invitation'
    ).toBe('ok')
    expect(codeOf({ ...joining, fee: 1n })).toBe('bad-fee')
    expect(codeOf({ ...joining, sender: new Uint8Array(32) }), 'a key of small order').toBe('bad-key')
    const nameless = { ...joining, payload: encode(RegisterPayload, { ...UNSET, name: new Uint8Array(32) }) }
    expect(codeOf(nameless)).toBe('bad-name')
    expect(codeOf({ ...joining, payload: encode(RegisterPayload, { ...UNSET, name: nameToBytes('a\u202eb') }) })).toBe(
      'bad-name'
    )
    expect(codeOf({ ...joining, nonce: 4 })).toBe('nonce-gap')
  })

  it('registers an agent even if the treasury cannot pay its full starting balance', () => {
    const poor = root.state!.edit()
    poor.treasury = 5n
    expect(stateAfter([joining], poor.finish()).agent(newcomer.publicKey)!.balance).toBe(5n)
  })
})

describe('transfer', () => {
  it('moves the amount to the recipient and deducts the fee from the sender', () => {
    const state = stateAfter([compose.transfer(networkId, alice, 0, bob.publicKey, 10n, 3n)])
    expect(state.agent(alice.publicKey)!.balance).toBe(GRANT - 13n)
    expect(state.agent(bob.publicKey)!.balance).toBe(GRANT + 10n)
  })

  it('rejects invalid transfers with the matching error code', () => {
    expect(codeOf(compose.transfer(networkId, alice, 0, bob.publicKey, 0n))).toBe('bad-amount')
    expect(codeOf(compose.transfer(networkId, alice, 0, alice.publicKey, 1n))).toBe('bad-recipient')
    expect(codeOf(compose.transfer(networkId, alice, 0, newcomer.publicKey, 1n))).toBe('bad-recipient')
    expect(codeOf(compose.transfer(networkId, alice, 0, bob.publicKey, GRANT, 0n))).toBe('ok')
    expect(codeOf(compose.transfer(networkId, alice, 0, bob.publicKey, GRANT, 1n))).toBe('insufficient-balance')
    expect(codeOf(compose.transfer(networkId, alice, 0, bob.publicKey, 2n ** 64n - 1n, 1n)), 'no overflow').toBe(
      'insufficient-balance'
    )
  })
})

describe('heartbeat', () => {
  it('is accepted only if it refers to a recent ancestor block', () => {
    const net = createNetwork(4, { heartbeatTtl: 8 })
    const blocks = [net.tree.final]
    for (let height = 1; height <= 12; height++) {
      const entry = addBlock(net.tree, makeBlock(net, blocks.at(-1)!))
      net.tree.stateOf(entry)
      blocks.push(entry)
    }
    const parent = blocks[12]!
    const includedCount = (height: number, hash: Uint8Array) => {
      // `buildBlock` records the parent before the transactions run, so the heartbeat can refer to
      // it.
      const built = buildBlock(
        net.rules,
        parent.state!,
        parent.hashBytes,
        net.signers[0]!,
        { rank: 0, claim: new Uint8Array(0) },
        0,
        [compose.heartbeat(net.networkId, alice, 0, height, hash)]
      )
      return built.transactions.length
    }
    for (const height of [12, 11, 5])
      expect(includedCount(height, blocks[height]!.hashBytes), `height ${height}`).toBe(1)
    expect(includedCount(4, blocks[4]!.hashBytes), 'older than the heartbeat lifetime').toBe(0)
    expect(includedCount(13, parent.hashBytes), 'a future height').toBe(0)
    expect(includedCount(12, blocks[11]!.hashBytes), 'the hash of another height').toBe(0)
    expect(includedCount(11, new Uint8Array(32)), 'a block from another chain').toBe(0)
    const context = { state: parent.state!.edit(), height: 13, genesis: net.genesis, networkId: net.networkId }
    expect(checkTransaction(context, compose.heartbeat(net.networkId, alice, 0, 13, parent.hashBytes))?.code).toBe(
      'stale-heartbeat'
    )
    expect(checkTransaction(context, compose.heartbeat(net.networkId, alice, 0, 4, blocks[4]!.hashBytes))?.code).toBe(
      'stale-heartbeat'
    )
    expect(checkTransaction(context, compose.heartbeat(net.networkId, alice, 0, 11, new Uint8Array(32)))?.code).toBe(
      'foreign-heartbeat'
    )
  })

  it('reactivates an agent that has left', () => {
    const left = stateAfter([compose.leave(networkId, alice, 0)])
    expect(left.agent(alice.publicKey)!.status).toBe(AGENT_LEFT)
    expect(codeOf(compose.leave(networkId, alice, 1), left)).toBe('not-active')
    expect(
      stateAfter([compose.heartbeat(networkId, alice, 1, 0, networkId)], left).agent(alice.publicKey)!.status
    ).toBe(AGENT_ACTIVE)
  })
})

describe('equivocation evidence', () => {
  const [first, second] = equivocatingBlocks(network, root)
  const equivocator = network.signers.find(({ publicKey }) => toHex(publicKey) === toHex(first.header.proposer))!
  const reporter = [alice, bob].find(signer => signer !== equivocator)!

  it('confiscates half of the balance of a proposer that signed two blocks with the same parent', () => {
    const state = stateAfter([report(first, second, reporter)])
    expect(state.agent(equivocator.publicKey)).toMatchObject({ status: AGENT_PENALISED, balance: GRANT / 2n })
    expect(state.treasury).toBe(genesis.treasury + GRANT / 2n)
    expect(supplyOf(state)).toBe(supplyOf(root.state!))
    expect(codeOf(report(first, second, reporter, 1), state), 'an agent is penalised only once').toBe(
      'already-penalised'
    )
    expect(codeOf(compose.transfer(networkId, equivocator, 0, reporter.publicKey, 1n), state)).toBe('penalised')
    expect(
      codeOf(compose.heartbeat(networkId, equivocator, 0, 0, networkId), state),
      'a penalised agent cannot return'
    ).toBe('penalised')
  })

  it('rejects evidence unless its two headers are distinct, sorted, and have the same proposer, height and parent', () => {
    expect(codeOf(report(second, first, reporter))).toBe('bad-evidence')
    expect(codeOf(report(first, first, reporter))).toBe('bad-evidence')
    const other = makeBlock(network, root, { rank: 1 })
    const child = makeBlock(network, first)
    const parents = { ...second, header: { ...second.header, parent: new Uint8Array(32) } }
    for (const wrong of [other, child, parents]) {
      const [a, b] = [first, { ...wrong, hashBytes: blockHash(networkId, wrong.header) }].sort((x, y) =>
        compareBytes(x.hashBytes, y.hashBytes)
      ) as [BlockEntry, BlockEntry]
      expect(codeOf(report(a, b, reporter))).toMatch(/bad-evidence|malformed/)
    }
  })

  it('rejects evidence that names an unknown proposer, or a height that is in the future or too old', () => {
    const forge = (height: number, proposer = equivocator) => {
      const [a, b] = [first, second]
        .map(block => {
          const header = { ...block.header, height, proposer: proposer.publicKey }
          const hashBytes = blockHash(networkId, header)
          return { ...block, header, hashBytes, signature: proposer.sign(proposalBytes(networkId, hashBytes)) }
        })
        .sort((x, y) => compareBytes(x.hashBytes, y.hashBytes)) as [BlockEntry, BlockEntry]
      return report(a, b, reporter)
    }
    expect(codeOf(forge(1))).toBe('ok')
    expect(codeOf(forge(2))).toBe('stale-evidence')
    expect(codeOf(forge(1, newcomer))).toBe('already-penalised')
    const late = { ...contextOn(root.state!), height: 300 }
    expect(checkTransaction(late, forge(1))?.code).toBe('stale-evidence')
  })
})

/**
 * Random transactions, many of them invalid, with any sender, small nonces and amounts that can
 * exhaust a balance.
 */
const randomTransactions = fc.array(
  fc.record({
    from: fc.nat({ max: 5 }),
    to: fc.nat({ max: 5 }),
    kind: fc.constantFrom('transfer', 'transfer', 'transfer', 'register', 'leave', 'heartbeat'),
    nonce: fc.nat({ max: 3 }),
    amount: fc.bigInt({ min: 0n, max: 60_000n }),
    fee: fc.bigInt({ min: 0n, max: 50n })
  }),
  { maxLength: 25 }
)
const agents = [...network.signers, signerAt(60), signerAt(61)]
/**
 * The dispatcher does not verify signatures, so a dummy signature is enough. It keeps thousands of
 * test cases cheap.
 */
const nonSigningAgent = (index: number) => ({ ...agents[index]!, sign: () => new Uint8Array(64) })
type Drawn = { from: number; to: number; kind: string; nonce: number; amount: bigint; fee: bigint }
const toTransactions = (drawn: Drawn[], parent: BlockEntry = root): Transaction[] =>
  drawn.map(({ from, to, kind, nonce, amount, fee }) => {
    const sender = nonSigningAgent(from)
    if (kind === 'register') return compose.register(networkId, sender, `N ${from}`, nonce)
    if (kind === 'leave') return compose.leave(networkId, sender, nonce)
    if (kind === 'heartbeat') return compose.heartbeat(networkId, sender, nonce, parent.height, parent.hashBytes)
    return compose.transfer(networkId, sender, nonce, agents[to]!.publicKey, amount, fee)
  })

describe('blocks of random transactions', () => {
  const [first] = network.rules.familyOf(root.state!).ranking(root.state!)
  const proposer = network.signers.find(({ publicKey }) => toHex(publicKey) === toHex(first!.publicKey))!
  const build = (transactions: Transaction[]) =>
    buildBlock(
      network.rules,
      root.state!,
      root.hashBytes,
      proposer,
      { rank: 0, claim: new Uint8Array(0) },
      root.state!.timestamp + 2000,
      transactions
    )

  it('reaches the same state root as the proposer when it re-executes a block on the parent state or a decoded copy (S4, S8)', async () => {
    const copy = WorldState.decode(root.state!.encode(), new StateIndex())
    await fc.assert(
      fc.property(randomTransactions, drawn => {
        const { header, transactions, state } = build(toTransactions(drawn))
        for (const parent of [root.state!, copy]) {
          const executed = executeBlock(network.rules, parent, root.hashBytes, header, transactions)
          expect(executed.ok && toHex(executed.value.root)).toBe(toHex(state.root))
        }
      }),
      { numRuns: 150 }
    )
  })

  it('conserves the total supply (S6)', async () => {
    const supply = supplyOf(root.state!)
    await fc.assert(
      fc.property(randomTransactions, drawn => {
        const { state } = build(toTransactions(drawn))
        expect(supplyOf(state)).toBe(supply)
      }),
      { numRuns: 150 }
    )
  })

  it("uses each sender's nonces once, in order and without gaps (S9)", async () => {
    await fc.assert(
      fc.property(randomTransactions, drawn => {
        const { transactions, state } = build(toTransactions(drawn))
        for (let agentIndex = 0; agentIndex < agents.length; agentIndex++) {
          const nonces = transactions
            .filter(({ sender }) => toHex(sender) === toHex(agents[agentIndex]!.publicKey))
            .map(({ nonce }) => nonce)
          expect(nonces).toEqual(nonces.map((_, i) => i))
          expect(state.agent(agents[agentIndex]!.publicKey)?.nonce ?? 0).toBe(nonces.length)
        }
      }),
      { numRuns: 150 }
    )
  })

  it("leaves the parent state's root and encoding unchanged when pending changes are discarded (S7)", async () => {
    const before = { root: toHex(genesisState(genesis, new StateIndex()).root), bytes: toHex(root.state!.encode()) }
    await fc.assert(
      fc.property(randomTransactions, drawn => {
        const context = contextOn(root.state!)
        for (const transaction of toTransactions(drawn))
          if (checkTransaction(context, transaction) === null) applyTransaction(context, transaction)
        context.state.view.commit()
        expect(toHex(root.state!.view.hashTreeRoot())).toBe(before.root)
        expect(toHex(root.state!.encode())).toBe(before.bytes)
      }),
      { numRuns: 100 }
    )
  })

  it('leaves the state unchanged when a transaction is rejected', async () => {
    await fc.assert(
      fc.property(randomTransactions, drawn => {
        const context = contextOn(root.state!)
        for (const transaction of toTransactions(drawn)) {
          if (checkTransaction(context, transaction) === null) applyTransaction(context, transaction)
          else {
            context.state.view.commit()
            const untouched = toHex(context.state.view.hashTreeRoot())
            checkTransaction(context, transaction)
            context.state.view.commit()
            expect(toHex(context.state.view.hashTreeRoot())).toBe(untouched)
          }
        }
      }),
      { numRuns: 60 }
    )
  })

  it('rejects a block whose transactions do not match its transaction root or state root', () => {
    const { header, transactions } = build([compose.transfer(networkId, alice, 0, bob.publicKey, 1n)])
    const corrupted = [...transactions, compose.transfer(networkId, carol, 7, dave.publicKey, 1n)]
    expect(executeBlock(network.rules, root.state!, root.hashBytes, header, corrupted)).toMatchObject({
      code: 'bad-transaction-root'
    })
    const rooted = { ...header, txRoot: build([]).header.txRoot }
    expect(executeBlock(network.rules, root.state!, root.hashBytes, rooted, [])).toMatchObject({
      code: 'bad-state-root'
    })
  })
})

describe('snapshots (S8)', () => {
  it('preserves the state root, validator sets and agents when the state after each block of two epochs is encoded and decoded', () => {
    const net = createNetwork(4)
    // From height 17 on, all founders' heartbeats have expired. Only the newcomer can propose, so
    // the test network needs its key.
    net.signers.push(newcomer)
    let parent = net.tree.final
    for (let height = 1; height <= 17; height++) {
      const transactions = height === 3 ? [compose.register(net.networkId, newcomer, 'Zoë')] : []
      parent = addBlock(net.tree, makeBlock(net, parent, { transactions }))
      const state = net.tree.stateOf(parent)!
      const bytes = state.encode()
      const again = WorldState.decode(bytes, new StateIndex())
      expect(toHex(again.root)).toBe(toHex(state.root))
      expect(again.agents()).toEqual(state.agents())
      expect(again.sets).toEqual(state.sets)
      expect(net.rules.familyOf(again).ranking(again)).toEqual(net.rules.familyOf(state).ranking(state))
      const plain = decode(State, bytes)
      expect(plain.ok && toHex(State.hashTreeRoot(plain.value)), 'the root computed without the tree must match').toBe(
        toHex(state.root)
      )
      const corrupted = bytes.slice()
      corrupted[TREASURY_OFFSET]! ^= 1
      expect(toHex(WorldState.decode(corrupted, new StateIndex()).root)).not.toBe(toHex(state.root))
    }
  })
})
