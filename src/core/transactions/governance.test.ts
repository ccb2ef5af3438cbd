/**
 * Tests deposits, vote evidence, invitations, configuration changes, recovery checkpoints and rule
 * upgrades.
 */
import { describe, expect, it } from 'vitest'
import { toHex } from '../encoding/bytes.ts'
import type { BlockEntry } from '../chain/blockTree.ts'
import { encode } from '../encoding/codec.ts'
import { epochOf, MEMBERSHIP_INVITED, MEMBERSHIP_STAKE, STAKE_MATURITY_BLOCKS } from '../consensus/validatorSet.ts'
import type { Signer } from '../crypto/ed25519.ts'
import { EVIDENCE_WINDOW, MAX_CONFIG_NOTICE_EPOCHS } from '../limits.ts'
import { nameToBytes } from '../names.ts'
import {
  AGENT_ACTIVE,
  AGENT_INVITED,
  AGENT_LEFT,
  AGENT_PENALISED,
  ConfigurePayload,
  DepositPayload,
  InvitePayload,
  PlotPayload,
  ProducerPayload,
  CheckpointPayload,
  UpgradePayload,
  VOTE_FINALISE,
  VOTE_NOTARISE,
  VoteEvidencePayload
} from '../schema.ts'
import type { Transaction, Vote } from '../schema.ts'
import { configBytes, signTransaction, signVote } from '../crypto/signing.ts'
import { addBlock, compose, createNetwork, makeBlock, signerAt } from '../testing/network.ts'
import {
  applyTransaction,
  checkTransaction,
  inspectTransaction,
  TX_CONFIGURE,
  TX_DEPOSIT,
  TX_INVITE,
  TX_PLOT,
  TX_PRODUCER,
  TX_CHECKPOINT,
  TX_UPGRADE,
  TX_VOTE_EVIDENCE,
  TX_WITHDRAW
} from './dispatcher.ts'
import { LEAF_FUNCTION, PAGE_FUNCTION } from '../plots/leafFunctions.ts'
import { HIGHEST_UPGRADE, STATE_VERSION } from '../state/version.ts'
import type { WorldState } from '../state/worldState.ts'
import type { TestNetwork } from '../testing/network.ts'

const authority = signerAt(0).publicKey
const network = createNetwork(4, { authority })
const { networkId, genesis } = network
const [alice, bob, carol, dave] = network.signers as [Signer, Signer, Signer, Signer]
const root = network.tree.final.state!

type Change = Partial<typeof genesis>
const contextOn = (state: WorldState, change: Change = {}, height = state.height + 1) => ({
  state: state.edit(),
  height,
  genesis: { ...genesis, ...change },
  networkId
})
const codeOf = (transaction: Transaction, state = root, change: Change = {}, height?: number) =>
  checkTransaction(contextOn(state, change, height), transaction)?.code ?? 'ok'

function stateAfter(transactions: Transaction[], state = root, change: Change = {}, height?: number): WorldState {
  const context = contextOn(state, change, height)
  for (const transaction of transactions) {
    expect(checkTransaction(context, transaction)).toBeNull()
    applyTransaction(context, transaction)
  }
  return context.state.finish()
}

const signed = (signer: Signer, nonce: number, kind: number, payload: Uint8Array, id = networkId) =>
  signTransaction(id, { kind, sender: signer.publicKey, nonce, fee: 0n, payload }, signer)
const supplyOf = (state: WorldState) =>
  state.agents().reduce((sum, agent) => sum + agent.balance + agent.deposit, state.treasury)

describe('deposits', () => {
  const pay = (signer: Signer, nonce: number, amount: bigint) =>
    signed(signer, nonce, TX_DEPOSIT, encode(DepositPayload, { amount }))
  const take = (signer: Signer, nonce: number, amount: bigint) =>
    signed(signer, nonce, TX_WITHDRAW, encode(DepositPayload, { amount }))

  it("moves funds from the balance into the deposit and resets the deposit's age", () => {
    const state = stateAfter([pay(alice, 0, 10_000n)], root, {}, 30)
    expect(state.agent(alice.publicKey)).toMatchObject({ balance: 90_000n, deposit: 10_000n, depositedAt: 30 })
    expect(supplyOf(state)).toBe(supplyOf(root))
    expect(codeOf(pay(alice, 0, 0n))).toBe('bad-amount')
    expect(codeOf(pay(alice, 0, 100_001n))).toBe('insufficient-balance')
  })

  it("allows a deposit to be withdrawn only after its owner has left and the owner's votes are too old to serve as evidence", () => {
    const paid = stateAfter([pay(alice, 0, 10_000n)])
    expect(codeOf(take(alice, 1, 10_000n), paid)).toBe('still-active')
    const left = stateAfter([compose.leave(networkId, alice, 1)], paid, {}, 5)
    expect(left.agent(alice.publicKey)).toMatchObject({ status: AGENT_LEFT, lastHeartbeat: 5 })
    // Epochs have 100 heights, so height 5 is in epoch 0. The sets of epochs 0 to 3 are already
    // decided, so the agent may vote up to height 400.
    const epochs = { epochLength: 100, lookahead: 3 }
    const lockedUntil = 400 + EVIDENCE_WINDOW
    expect(codeOf(take(alice, 2, 10_000n), left, epochs, lockedUntil)).toBe('too-early')
    expect(codeOf(take(alice, 2, 10_001n), left, epochs, lockedUntil + 1)).toBe('bad-amount')
    const gone = left.edit()
    gone.decideSets(4, [[{ publicKey: bob.publicKey, weight: 1 }]])
    const others = gone.finish()
    expect(
      codeOf(take(alice, 2, 10_000n), left, epochs, lockedUntil + 1),
      'no set has replaced the one that contains the owner'
    ).toBe('too-early')
    const state = stateAfter([take(alice, 2, 10_000n)], others, epochs, lockedUntil + 1)
    expect(state.agent(alice.publicKey)).toMatchObject({ balance: 100_000n, deposit: 0n })
  })

  it('derives voting weight from the size and age of a deposit in a stake-based room', () => {
    const silver = 10_000_000n
    const rich = Array.from({ length: 4 }, (_, i) => ({
      publicKey: signerAt(i).publicKey,
      name: nameToBytes(`Agent ${i}`),
      balance: silver,
      deposit: 0n
    }))
    const net = createNetwork(4, {
      membership: MEMBERSHIP_STAKE,
      minCommittee: 1,
      epochLength: 4,
      lookahead: 1,
      heartbeatTtl: 1000,
      agents: rich
    })
    let parent = net.tree.final
    const weights: number[] = []
    for (let height = 1; height <= 2 * STAKE_MATURITY_BLOCKS; height++) {
      const transactions =
        height === 1
          ? [signed(net.signers[0]!, 0, TX_DEPOSIT, encode(DepositPayload, { amount: silver }), net.networkId)]
          : []
      parent = addBlock(net.tree, makeBlock(net, parent, { transactions }))
      expect(net.tree.stateOf(parent)).not.toBeNull()
      weights.push(parent.state!.sets.at(-1)!.weights.get(toHex(net.signers[0]!.publicKey)) ?? 0)
    }
    // A deposit made at height 1 is first old enough at height 20, the end of an epoch. It is in
    // the silver tier, which has voting weight 10.
    expect(weights[18]).toBe(0)
    expect(weights[19]).toBe(10)
    expect([...parent.state!.sets.at(-1)!.weights]).toHaveLength(1)
  })
})

describe('evidence of conflicting votes (R5)', () => {
  const hash = (byte: number) => new Uint8Array(32).fill(byte)
  const vote = (kind: number, byte: number, signer = dave, height = 1): Vote =>
    signVote(networkId, { kind, height, hash: hash(byte) }, signer)
  const accuse = (first: Vote, second: Vote, nonce = 0) =>
    signed(alice, nonce, TX_VOTE_EVIDENCE, encode(VoteEvidencePayload, { first, second }))
  const codeFor = (first: Vote, second: Vote, height = 2) => {
    const transaction = accuse(first, second)
    const inspected = inspectTransaction(networkId, transaction)
    return inspected.ok ? codeOf(transaction, root, {}, height) : inspected.code
  }

  it('penalises a validator that finalises one block and finalises or notarises another', () => {
    for (const [first, second] of [
      [vote(VOTE_FINALISE, 1), vote(VOTE_FINALISE, 2)],
      [vote(VOTE_FINALISE, 2), vote(VOTE_NOTARISE, 1)]
    ] as const) {
      const rich = stateAfter([signed(dave, 0, TX_DEPOSIT, encode(DepositPayload, { amount: 20_000n }))])
      const state = stateAfter([accuse(first, second)], rich)
      expect(state.agent(dave.publicKey)).toMatchObject({ status: AGENT_PENALISED, balance: 40_000n, deposit: 0n })
      expect(supplyOf(state)).toBe(supplyOf(root))
      expect(codeOf(accuse(first, second, 1), state)).toBe('already-penalised')
    }
    const inspected = inspectTransaction(networkId, accuse(vote(VOTE_FINALISE, 1), vote(VOTE_FINALISE, 2)))
    expect(inspected.ok && inspected.value.length, 'signatures of the accuser and of both votes').toBe(3)
  })

  it('rejects pairs of votes that do not prove a recent offence by a registered agent', () => {
    expect(codeFor(vote(VOTE_NOTARISE, 1), vote(VOTE_NOTARISE, 2)), 'notarising two blocks is allowed').toBe(
      'bad-evidence'
    )
    expect(codeFor(vote(VOTE_FINALISE, 1), vote(VOTE_NOTARISE, 1)), 'the same block').toBe('bad-evidence')
    expect(codeFor(vote(VOTE_FINALISE, 1), vote(VOTE_FINALISE, 2, carol)), 'two voters').toBe('bad-evidence')
    expect(codeFor(vote(VOTE_FINALISE, 1), vote(VOTE_FINALISE, 2, dave, 3)), 'two heights').toBe('bad-evidence')
    expect(codeFor(vote(VOTE_FINALISE, 2), vote(VOTE_FINALISE, 1)), 'non-canonical order').toBe('bad-evidence')
    expect(
      codeFor(vote(VOTE_FINALISE, 1, signerAt(77)), vote(VOTE_FINALISE, 2, signerAt(77))),
      'an unregistered voter'
    ).toBe('already-penalised')
    expect(codeFor(vote(VOTE_FINALISE, 1), vote(VOTE_FINALISE, 2), 2 + EVIDENCE_WINDOW), 'too old').toBe(
      'stale-evidence'
    )
  })
})

describe('producer, plot and invitation transactions', () => {
  it('lets an agent opt out of proposing blocks, and rejects an invalid or redundant request to opt in or out', () => {
    const ask = (on: number, nonce = 0) => signed(alice, nonce, TX_PRODUCER, encode(ProducerPayload, { on }))
    expect(codeOf(ask(1)), 'founders are producers').toBe('no-change')
    expect(codeOf(ask(2))).toBe('malformed')
    expect(stateAfter([ask(0)]).agent(alice.publicKey)!.producer).toBe(0)
  })

  it('registers a proof-of-space plot only if its leaf count is a power of two and its owner has not used the seed before', () => {
    const plot = (leaves: number, nonce = 0, leafFunction = PAGE_FUNCTION, signer = alice) =>
      signed(
        signer,
        nonce,
        TX_PLOT,
        encode(PlotPayload, { seed: new Uint8Array(32), leaves, leafFunction, root: new Uint8Array(32) })
      )
    for (const leaves of [0, 1, 3, 4, 24, 2 ** 31]) expect(codeOf(plot(leaves)), `${leaves} leaves`).toBe('bad-plot')
    expect(codeOf(plot(64, 0, LEAF_FUNCTION))).toBe('bad-plot')
    const state = stateAfter([plot(64)], root, {}, 9)
    expect(state.plots()).toMatchObject([{ leaves: 64, registeredAt: 9 }])
    expect(codeOf(plot(128, 1), state)).toBe('already-registered')
    expect(
      codeOf(plot(64, 0, PAGE_FUNCTION, bob), state),
      'another owner gets different leaves from the same seed'
    ).toBe('ok')
    expect(root.plots(), 'the parent state is untouched').toEqual([])
  })

  it('accepts invitations only from the authority and only in an invitation-only network', () => {
    const guest = signerAt(60)
    const invite = (signer: Signer, publicKey = guest.publicKey) =>
      signed(signer, 0, TX_INVITE, encode(InvitePayload, { publicKey, name: nameToBytes('Guest') }))
    const invited = { membership: MEMBERSHIP_INVITED }
    expect(codeOf(invite(alice), root, invited)).toBe('ok')
    expect(codeOf(invite(bob), root, invited)).toBe('not-authority')
    expect(codeOf(invite(alice))).toBe('not-invited')
    expect(codeOf(invite(alice, bob.publicKey), root, invited)).toBe('already-registered')
    expect(codeOf(invite(alice, new Uint8Array(32)), root, invited)).toBe('bad-key')
    expect(
      codeOf(invite(alice), root, { ...invited, authority: new Uint8Array(32) }),
      'the network has no authority'
    ).toBe('not-authority')
    const state = stateAfter([invite(alice)], root, invited)
    expect(state.agent(guest.publicKey)).toMatchObject({ nonce: 0, balance: 100_000n })
    expect(codeOf(compose.heartbeat(networkId, guest, 0, 0, networkId), state, invited)).not.toBe('unknown-sender')
  })
})

describe('invited agents', () => {
  const guest = signerAt(60)
  const rules = {
    authority,
    membership: MEMBERSHIP_INVITED,
    minCommittee: 1,
    epochLength: 4,
    lookahead: 3,
    heartbeatTtl: 100
  }
  const invite = (net: TestNetwork, nonce: number, { publicKey }: Signer) =>
    signed(alice, nonce, TX_INVITE, encode(InvitePayload, { publicKey, name: nameToBytes('Guest') }), net.networkId)

  it('gives no voting weight to invited agents that never send a heartbeat', () => {
    const net = createNetwork(1, rules)
    const guests = Array.from({ length: 5 }, (_, i) => signerAt(60 + i))
    const entries = chain(net, 24, height => (height === 2 ? guests.map((key, nonce) => invite(net, nonce, key)) : []))
    expect(entries.map(({ state }) => state!.sets.at(-1)!.total)).toEqual(entries.map(() => 1))
    expect(entries.at(-1)!.state!.agent(guest.publicKey)!.status).toBe(AGENT_INVITED)
  })

  it("adds an invited agent to the next validator set that is decided after the agent's first heartbeat", () => {
    const net = createNetwork(1, rules)
    // The guest may be chosen as a proposer, so the test network needs its key.
    net.signers.push(guest)
    const entries = chain(net, 12, (height, parent) => {
      if (height === 2) return [invite(net, 0, guest)]
      return height === 11 ? [compose.heartbeat(net.networkId, guest, 0, parent.height, parent.hashBytes)] : []
    })
    expect(entries.at(-1)!.state!.agent(guest.publicKey)!.status).toBe(AGENT_ACTIVE)
    expect(entries.slice(-2).map(({ state }) => state!.sets.at(-1)!.total)).toEqual([1, 2])
  })
})

/** Builds a chain with the given transactions at each height, proposed by the network's signers. */
function chain(
  net: TestNetwork,
  heights: number,
  transactionsAt: (height: number, parent: BlockEntry) => Transaction[]
): BlockEntry[] {
  const entries: BlockEntry[] = [net.tree.final]
  for (let height = 1; height <= heights; height++) {
    const parent = entries.at(-1)!
    const entry = addBlock(net.tree, makeBlock(net, parent, { transactions: transactionsAt(height, parent) }))
    expect(net.tree.stateOf(entry), `height ${height}: ${entry.invalid?.code}`).not.toBeNull()
    entries.push(entry)
  }
  return entries
}

describe('configuration changes', () => {
  const config = { ...genesis.config, slotMs: 900, blockIntervalMs: 1000 }
  const change = (
    signer: Signer,
    epoch: number,
    approvals: { voter: Uint8Array; signature: Uint8Array }[] = [],
    nonce = 0,
    wanted = config
  ) => signed(signer, nonce, TX_CONFIGURE, encode(ConfigurePayload, { epoch, config: wanted, approvals }))
  const earliest = epochOf(1, genesis.epochLength) + genesis.lookahead + 1
  const approve = (signers: Signer[], epoch = earliest) =>
    signers
      .map(signer => ({ voter: signer.publicKey, signature: signer.sign(configBytes(networkId, { epoch, config })) }))
      .sort((a, b) => (toHex(a.voter) < toHex(b.voter) ? -1 : 1))

  it('accepts a configuration change only if the authority or a validator quorum approves it and its start epoch is in range', () => {
    expect(codeOf(change(alice, earliest))).toBe('ok')
    expect(codeOf(change(alice, earliest - 1))).toBe('too-early')
    expect(
      codeOf(change(alice, earliest + MAX_CONFIG_NOTICE_EPOCHS)),
      'the latest allowed epoch, since a pending change blocks all others'
    ).toBe('ok')
    expect(codeOf(change(alice, earliest + MAX_CONFIG_NOTICE_EPOCHS + 1))).toBe('bad-config')
    expect(codeOf(change(alice, 4_000_000_000))).toBe('bad-config')
    expect(codeOf(change(bob, earliest))).toBe('not-authority')
    expect(codeOf(change(bob, earliest, approve([bob, carol])))).toBe('not-authority')
    expect(codeOf(change(bob, earliest, approve([bob, carol, dave])))).toBe('ok')
    expect(
      codeOf(change(bob, earliest, approve([bob, signerAt(70), signerAt(71), signerAt(72)]))),
      'approvals from non-validators do not count'
    ).toBe('not-authority')
    const inspected = inspectTransaction(networkId, change(bob, earliest, approve([bob, carol, dave])))
    expect(inspected.ok && inspected.value.length).toBe(4)
    expect(
      codeOf(change(bob, earliest, approve([bob, carol, dave]).reverse())),
      'approvals must be sorted by voter'
    ).toBe('bad-config')
    expect(codeOf(change(alice, earliest, [], 0, { ...config, family: 99 }))).toBe('bad-config')
    expect(codeOf(change(alice, earliest, [], 1), stateAfter([change(alice, earliest)]))).toBe('already-scheduled')
  })

  it('applies a configuration change at exactly the first height of its epoch and conserves the total supply', () => {
    const net = createNetwork(4, { authority, heartbeatTtl: 1000 })
    const first = earliest * net.genesis.epochLength + 1
    const entries = chain(net, first + 2, height =>
      height === 1
        ? [
            signed(
              alice,
              0,
              TX_CONFIGURE,
              encode(ConfigurePayload, { epoch: earliest, config, approvals: [] }),
              net.networkId
            )
          ]
        : []
    )
    for (const [height, entry] of entries.entries()) {
      const expected = height + 1 < first ? 2000 : 1000
      expect(entry.state!.config.blockIntervalMs, `after height ${height}`).toBe(expected)
    }
    expect(entries[first]!.header.timestamp - entries[first - 1]!.header.timestamp).toBe(1000)
    expect(entries.at(-1)!.state!.scheduled).toBeNull()
    expect(supplyOf(entries.at(-1)!.state!)).toBe(supplyOf(root))
  })
})

describe('recovery checkpoints', () => {
  const checkpointOn = (net: TestNetwork, entry: BlockEntry, signer = alice, validators = [alice, bob]) => {
    const nonce = entry.state!.agent(signer.publicKey)!.nonce
    const payload = encode(CheckpointPayload, {
      height: entry.height,
      hash: entry.hashBytes,
      validators: validators.map(({ publicKey }) => ({ publicKey, weight: 1 }))
    })
    return signed(signer, nonce, TX_CHECKPOINT, payload, net.networkId)
  }
  const net = createNetwork(4, { authority, heartbeatTtl: 1000 })
  const [, one, two] = chain(net, 2, () => []) as [BlockEntry, BlockEntry, BlockEntry]

  it('replaces the current and all future validator sets once a block includes the checkpoint', () => {
    const block = addBlock(net.tree, makeBlock(net, two, { transactions: [checkpointOn(net, two)] }))
    const state = net.tree.stateOf(block)!
    expect(block.transactions).toHaveLength(1)
    expect(state.sets).toHaveLength(net.genesis.lookahead + 1)
    for (const set of state.sets)
      expect([...set.weights.keys()].sort()).toEqual([alice, bob].map(({ publicKey }) => toHex(publicKey)).sort())
  })

  it('marks agents that the checkpoint omits as having left, and reactivates them at their next heartbeat', () => {
    let entry = addBlock(net.tree, makeBlock(net, two, { transactions: [checkpointOn(net, two)] }))
    const statusOf = (signer: Signer) => net.tree.stateOf(entry)!.agent(signer.publicKey)!.status
    expect([alice, bob, carol, dave].map(statusOf)).toEqual([AGENT_ACTIVE, AGENT_ACTIVE, AGENT_LEFT, AGENT_LEFT])
    const back = compose.heartbeat(net.networkId, carol, 0, two.height, two.hashBytes)
    entry = addBlock(net.tree, makeBlock(net, entry, { transactions: [back] }))
    expect([carol, dave].map(statusOf)).toEqual([AGENT_ACTIVE, AGENT_LEFT])
  })

  it('accepts a checkpoint only from the authority and only with a valid validator list', () => {
    const included = (transaction: Transaction, parent: BlockEntry) =>
      makeBlock(net, parent, { transactions: [transaction] }).transactions!.length
    expect(included(checkpointOn(net, one), two), 'still valid one block later').toBe(1)
    expect(included(checkpointOn(net, two, bob), two), 'signed by a key other than the authority').toBe(0)
    expect(included(checkpointOn(net, two, alice, [alice, signerAt(90)]), two), 'an unregistered validator').toBe(0)
    expect(included(checkpointOn(net, two, alice, [alice, alice]), two), 'a duplicate validator').toBe(0)
    expect(included(checkpointOn(net, two, alice, []), two), 'no validators').toBe(0)
  })
})

describe('rule upgrades', () => {
  const upgrade = (signer: Signer, version: number, nonce = 0) =>
    signTransaction(
      networkId,
      { kind: TX_UPGRADE, sender: signer.publicKey, nonce, fee: 0n, payload: encode(UpgradePayload, { version }) },
      signer
    )

  it('accepts a rules upgrade only if it comes from the authority and moves to the next known version', () => {
    const oldest = createNetwork(4, { authority, schemaVersion: STATE_VERSION }).tree.final.state!
    const steps = Array.from({ length: HIGHEST_UPGRADE - STATE_VERSION }, (_, i) =>
      upgrade(alice, STATE_VERSION + 1 + i, i)
    )
    expect(codeOf(upgrade(bob, STATE_VERSION + 1), oldest)).toBe('not-authority')
    expect(codeOf(upgrade(alice, STATE_VERSION + 2), oldest)).toBe('no-change')
    const upgraded = stateAfter(steps, oldest)
    expect(codeOf(upgrade(alice, HIGHEST_UPGRADE, steps.length), upgraded)).toBe('no-change')
    expect(codeOf(upgrade(alice, HIGHEST_UPGRADE + 1, steps.length), upgraded)).toBe('newer-rules')
    // An upgrade to an unknown version is still well formed, so a peer that relays it is not at
    // fault.
    expect(inspectTransaction(networkId, upgrade(alice, HIGHEST_UPGRADE + 1)).ok).toBe(true)
  })
})
