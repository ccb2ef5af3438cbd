import { describe, expect, it } from 'vitest'
import { toHex, u32le } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { taggedHash } from '../crypto/hash.ts'
import {
  RETAINED_FINAL_BLOCKS,
  MAX_BLOCK_TRANSACTIONS,
  MAX_PROPOSALS_PER_PROPOSER,
  MAX_PROPOSALS_PER_HEIGHT,
  MAX_EQUIVOCATING_BLOCKS
} from '../limits.ts'
import { TransactionList } from '../schema.ts'
import type { Header } from '../schema.ts'
import { blockHash, proposalBytes } from '../crypto/signing.ts'
import { addBlock, compose, createNetwork, makeBlock, TEST_TIME } from '../testing/network.ts'
import type { TestNetwork } from '../testing/network.ts'
import { alwaysWanted } from './blockTree.ts'
import type { BlockEntry, Wanted } from './blockTree.ts'
import { gridFloor, gridTimestamp } from '../families/grid.ts'
import { checkHeader } from './execute.ts'

/**
 * Adds and executes a branch of `length` blocks on `parent`. Use different ranks to create
 * different branches.
 */
function grow(network: TestNetwork, parent: BlockEntry, length: number, rank = 0): BlockEntry[] {
  const branch: BlockEntry[] = []
  for (let i = 0; i < length; i++) {
    const entry = addBlock(network.tree, makeBlock(network, branch.at(-1) ?? parent, { rank }))
    expect(network.tree.stateOf(entry)).not.toBeNull()
    branch.push(entry)
  }
  return branch
}

/** Returns a copy of the block with a modified header, signed again by its proposer. */
function altered(network: TestNetwork, block: BlockEntry, change: Partial<Header>): BlockEntry {
  const header = { ...block.header, ...change }
  const hashBytes = blockHash(network.networkId, header)
  const signer = network.signers.find(({ publicKey }) => toHex(publicKey) === toHex(header.proposer))!
  return {
    ...block,
    header,
    hashBytes,
    hash: toHex(hashBytes),
    height: header.height,
    parent: toHex(header.parent),
    signature: signer.sign(proposalBytes(network.networkId, hashBytes))
  }
}

describe('BlockTree.add', () => {
  it('accepts a block only if its parent is known, its height is the parent’s plus one, and that height is not final yet', () => {
    const network = createNetwork(4)
    const { tree } = network
    const block = makeBlock(network, tree.final)
    const add = (wrong: BlockEntry) => tree.add(wrong.hashBytes, wrong.header, wrong.signature, wrong.transactions, 0)
    expect(add(altered(network, block, { parent: new Uint8Array(32) }))).toMatchObject({ code: 'unknown-parent' })
    expect(add(altered(network, block, { height: 2 }))).toMatchObject({ code: 'bad-height' })
    expect(add(altered(network, block, { height: 0 }))).toMatchObject({ code: 'below-final' })
    const first = add(block)
    const second = add(block)
    expect(first.ok && second.ok && first.value === second.value, 'adding a block twice returns the same entry').toBe(
      true
    )
    expect(tree.size).toBe(2)
  })

  it('can execute a block that was added as a header only, once its body arrives', () => {
    const network = createNetwork(4)
    const block = makeBlock(network, network.tree.final)
    const entry = network.tree.add(block.hashBytes, block.header, block.signature, null, 0)
    expect(entry.ok && network.tree.stateOf(entry.value)).toBeNull()
    network.tree.add(block.hashBytes, block.header, block.signature, block.transactions, 0)
    expect(entry.ok && toHex(network.tree.stateOf(entry.value)!.root)).toBe(toHex(block.header.stateRoot))
  })

  it('holds several proposals per height, up to the limit (S10)', () => {
    const network = createNetwork(4)
    for (let rank = 0; rank < 4; rank++) addBlock(network.tree, makeBlock(network, network.tree.final, { rank }))
    expect(network.tree.at(1)).toHaveLength(4)
    // Leave out the parent's body, so that the tree cannot verify the ranks of the blocks built on
    // it.
    const parent = makeBlock(network, network.tree.final, { timestamp: TEST_TIME + 4000 })
    network.tree.add(parent.hashBytes, parent.header, parent.signature, null, 0)
    const block = makeBlock(network, parent)
    const add = (number: number, certified = false) => {
      const header = { ...block.header, proposer: new Uint8Array(32).fill(number & 255).fill(number >> 8, 0, 1) }
      return network.tree.add(blockHash(network.networkId, header), header, block.signature, null, 0, () => certified)
    }
    for (let i = 0; i < MAX_PROPOSALS_PER_HEIGHT; i++) expect(add(i).ok).toBe(true)
    expect(add(1000)).toMatchObject({ code: 'height-full' })
    expect(network.tree.at(2)).toHaveLength(MAX_PROPOSALS_PER_HEIGHT)
    expect(add(1000, true), 'a block certified by a quorum is always accepted').toMatchObject({ ok: true })
    // Once the parent is executed, the tree can tell which blocks have an invalid rank. It evicts
    // those one by one and keeps the valid, executed block.
    addBlock(network.tree, parent)
    expect(network.tree.stateOf(network.tree.get(parent.hash)!)).not.toBeNull()
    addBlock(network.tree, block)
    expect(network.tree.stateOf(network.tree.get(block.hash)!)).not.toBeNull()
    for (let i = 2000; i < 2000 + MAX_PROPOSALS_PER_HEIGHT; i++) expect(add(i).ok).toBe(true)
    expect(network.tree.get(block.hash)).toBeDefined()
    expect(network.tree.at(2)).toHaveLength(MAX_PROPOSALS_PER_HEIGHT + 1)
  })

  it('accepts an honest block after one proposer has sent hundreds for the same height', () => {
    const network = createNetwork(4)
    const flood = makeBlock(network, network.tree.final, { rank: 3 })
    for (let i = 1; i <= MAX_PROPOSALS_PER_HEIGHT; i++) {
      const other = altered(network, flood, { timestamp: TEST_TIME + 2000 * (i + 1) })
      network.tree.add(other.hashBytes, other.header, other.signature, null, 0)
    }
    expect(network.tree.at(1), 'two blocks suffice as evidence').toHaveLength(MAX_EQUIVOCATING_BLOCKS)
    const honest = makeBlock(network, network.tree.final, { rank: 0 })
    expect(network.tree.add(honest.hashBytes, honest.header, honest.signature, honest.transactions, 0)).toMatchObject({
      ok: true
    })
  })
})

describe('eviction under a flood of plausible blocks (R3)', () => {
  const network = () => createNetwork(4)
  /**
   * Adds a header without a body, from another proposer, on the same parent and with the given
   * rank.
   */
  const headerOnly = ({ networkId, tree }: TestNetwork, block: BlockEntry, number: number, rank: number, turn = 0) => {
    const proposer = taggedHash('liar', u32le(number))
    const header = { ...block.header, proposer, rank, timestamp: block.header.timestamp + turn }
    return tree.add(blockHash(networkId, header), header, block.signature, null, 0)
  }
  /**
   * Makes the network accept any rank from any proposer. Only the tree's capacity limits can then
   * reject a block.
   */
  const allowAllTurns = (made: TestNetwork): TestNetwork => {
    const family = { ...made.tree.rules.familyOf(made.tree.final.state!), checkTurn: () => null }
    Object.assign(made.tree.rules, { familyOf: () => family })
    return made
  }

  it("accepts a new proposer's first block even when 128 agents have used up the height's capacity with two headers each", () => {
    const made = allowAllTurns(network())
    const honest = makeBlock(made, made.tree.final, { rank: 3 })
    for (let i = 0; i < MAX_PROPOSALS_PER_HEIGHT / 2; i++)
      for (const turn of [1, 2]) expect(headerOnly(made, honest, i, 0, turn).ok).toBe(true)
    expect(made.tree.at(1)).toHaveLength(MAX_PROPOSALS_PER_HEIGHT)
    expect(made.tree.add(honest.hashBytes, honest.header, honest.signature, honest.transactions, 0)).toMatchObject({
      ok: true
    })
    expect(made.tree.at(1)).toHaveLength(MAX_PROPOSALS_PER_HEIGHT)
  })

  it('accepts a new block at a height that already holds 256 headers only if the block has a better rank than one of them', () => {
    const made = allowAllTurns(network())
    const [first, last] = [makeBlock(made, made.tree.final, { rank: 0 }), makeBlock(made, made.tree.final, { rank: 3 })]
    for (let i = 0; i < MAX_PROPOSALS_PER_HEIGHT; i++) expect(headerOnly(made, first, i, 1 + (i % 2)).ok).toBe(true)
    expect(made.tree.add(last.hashBytes, last.header, last.signature, last.transactions, 0)).toMatchObject({
      code: 'height-full'
    })
    expect(made.tree.add(first.hashBytes, first.header, first.signature, first.transactions, 0)).toMatchObject({
      ok: true
    })
    expect(
      made.tree.at(1).some(({ header }) => header.rank === 1),
      'eviction spares the better rank'
    ).toBe(true)
    expect(made.tree.at(1).filter(({ header }) => header.rank === 2)).toHaveLength(MAX_PROPOSALS_PER_HEIGHT / 2 - 1)
    expect(
      made.tree.add(last.hashBytes, last.header, last.signature, last.transactions, 0, alwaysWanted),
      'a wanted block is always accepted'
    ).toMatchObject({ ok: true })
  })

  it('accepts a child of a certified block even when executed blocks with other parents have used up the height’s capacity', () => {
    const made = allowAllTurns(network())
    const [trunk, ...branches] = [0, 1, 2].map(rank =>
      addBlock(made.tree, makeBlock(made, made.tree.final, { rank }))
    ) as [BlockEntry, ...BlockEntry[]]
    for (const each of [trunk, ...branches]) expect(made.tree.stateOf(each)).not.toBeNull()
    for (let i = 0; i < MAX_PROPOSALS_PER_HEIGHT; i++) {
      const child = makeBlock(made, branches[i % 2]!)
      expect(headerOnly(made, child, i, 0).ok).toBe(true)
      made.tree.at(2).at(-1)!.state = child.state
    }
    const honest = makeBlock(made, trunk, { rank: 3 })
    const add = (isWanted?: Wanted) =>
      made.tree.add(honest.hashBytes, honest.header, honest.signature, honest.transactions, 0, isWanted)
    expect(add()).toMatchObject({ code: 'height-full' })
    const isTrunk: Wanted = (_, hash) => hash === trunk.hash
    expect(add(isTrunk)).toMatchObject({ ok: true })
    // Blocks on other parents never evict the honest block, even if they have a better rank.
    expect(made.tree.stateOf(made.tree.get(honest.hash)!)).not.toBeNull()
    const { header, signature } = makeBlock(made, branches[0]!)
    for (const node of [1000, 1001, 1002]) {
      const proposer = taggedHash('liar', u32le(node))
      made.tree.add(
        blockHash(made.networkId, { ...header, proposer }),
        { ...header, proposer },
        signature,
        null,
        0,
        isTrunk
      )
    }
    expect(made.tree.get(honest.hash)).toBeDefined()
  })

  it('drops a stored block to make room for a better-ranked one when a height holds the maximum number of blocks', () => {
    const made = network()
    const first = makeBlock(made, made.tree.final, { rank: 0 })
    const last = makeBlock(made, made.tree.final, { rank: 3 })
    allowAllTurns(made)
    for (let i = 0; i < MAX_PROPOSALS_PER_HEIGHT; i++) {
      expect(headerOnly(made, last, i, 3).ok).toBe(true)
      made.tree.at(1).at(-1)!.state = last.state
    }
    const worse = { ...last.header, rank: 4 }
    expect(made.tree.add(blockHash(made.networkId, worse), worse, last.signature, null, 0)).toMatchObject({
      code: 'height-full'
    })
    expect(made.tree.add(first.hashBytes, first.header, first.signature, first.transactions, 0)).toMatchObject({
      ok: true
    })
  })

  it('evicts a block with an unexecuted parent to make space for a block with an executed parent', () => {
    const made = allowAllTurns(network())
    const parents = Array.from({ length: 130 }, (_, i) => {
      const added = headerOnly(made, makeBlock(made, made.tree.final, { rank: 1 }), i, 1)
      return added.ok ? added.value : (undefined as never)
    })
    const good = addBlock(made.tree, makeBlock(made, made.tree.final, { rank: 0 }))
    expect(made.tree.stateOf(good)).not.toBeNull()
    const honest = makeBlock(made, good)
    const on = (parent: BlockEntry, number: number) =>
      headerOnly(made, { ...honest, header: { ...honest.header, parent: parent.hashBytes } }, number, 0)
    for (const [i, parent] of parents.entries()) for (const adversary of [0, 1]) on(parent, 1000 + 2 * i + adversary)
    const below = on(made.tree.at(2)[0]!, 5000)
    expect(below, 'the height does not follow the parent').toMatchObject({ code: 'bad-height' })
    expect(made.tree.at(2)).toHaveLength(MAX_PROPOSALS_PER_HEIGHT)
    expect(made.tree.add(honest.hashBytes, honest.header, honest.signature, honest.transactions, 0)).toMatchObject({
      ok: true
    })
  })

  it('limits how many blocks one proposer can add at a height, even on different parents (S10)', () => {
    const made = allowAllTurns(network())
    const parents = Array.from({ length: MAX_PROPOSALS_PER_PROPOSER + 4 }, (_, i) =>
      headerOnly(made, makeBlock(made, made.tree.final, { rank: 1 }), i, 1)
    )
    const [good] = grow(made, made.tree.final, 1) as [BlockEntry]
    const child = makeBlock(made, good)
    const results = parents.map(parent =>
      headerOnly(
        made,
        { ...child, header: { ...child.header, parent: parent.ok ? parent.value.hashBytes : new Uint8Array(32) } },
        77,
        0
      )
    )
    expect(results.filter(({ ok }) => ok)).toHaveLength(MAX_PROPOSALS_PER_PROPOSER)
  })
})

describe('block validation', () => {
  const network = createNetwork(4)
  const parent = network.tree.final
  const block = makeBlock(network, parent, {
    transactions: [compose.transfer(network.networkId, network.signers[0]!, 0, network.signers[1]!.publicKey, 1n)]
  })

  it.each<[string, Partial<Header>]>([
    ['bad-height', { height: 2 }],
    ['bad-parent', { parent: new Uint8Array(32) }],
    ['too-early', { timestamp: TEST_TIME + 1199 }],
    ['too-early', { timestamp: TEST_TIME }],
    ['off-grid', { timestamp: TEST_TIME + 2001 }],
    ['bad-rank', { rank: 1 }],
    ['bad-rank', { rank: 4 }],
    ['bad-rank', { rank: 65535 }],
    ['bad-seed', { seed: new Uint8Array(32) }],
    ['bad-vrf', { vrf: new Uint8Array(80) }],
    ['bad-claim', { claim: Uint8Array.of(1) }]
  ])('rejects an altered header with the error code %s', (code, change) => {
    expect(checkHeader(network.rules, parent.state!, parent.hashBytes, { ...block.header, ...change })).toMatchObject({
      code
    })
  })

  it("rejects a block whose proposer has no rank or uses another proposer's rank", () => {
    const [first, second] = network.rules.familyOf(parent.state!).ranking(parent.state!)
    expect(
      checkHeader(network.rules, parent.state!, parent.hashBytes, { ...block.header, proposer: second!.publicKey })
    ).toMatchObject({ code: 'bad-rank' })
    expect(
      checkHeader(network.rules, parent.state!, parent.hashBytes, { ...block.header, proposer: new Uint8Array(32) })
    ).toMatchObject({ code: 'bad-rank' })
    expect(toHex(first!.publicKey)).toBe(toHex(block.header.proposer))
    expect(checkHeader(network.rules, parent.state!, parent.hashBytes, block.header)).toBeNull()
  })

  it('keeps an invalid block for display and treats its descendants as invalid', () => {
    const net = createNetwork(4)
    const good = makeBlock(net, net.tree.final)
    const bad = addBlock(net.tree, altered(net, good, { stateRoot: new Uint8Array(32) }))
    const child = altered(net, makeBlock(net, good), { parent: bad.hashBytes })
    const early = addBlock(net.tree, child)
    expect(net.tree.stateOf(early)).toBeNull()
    expect(bad.invalid).toMatchObject({ code: 'bad-state-root' })
    const late = addBlock(net.tree, altered(net, child, { timestamp: child.header.timestamp + 2000 }))
    expect(late.invalid).toMatchObject({ code: 'invalid-parent' })
    expect(net.tree.stateOf(early)).toBeNull()
  })

  it('invalidates a child that was added before its parent was found invalid', () => {
    const net = createNetwork(4)
    const good = makeBlock(net, net.tree.final)
    const bad = addBlock(net.tree, altered(net, good, { stateRoot: new Uint8Array(32) }))
    const early = addBlock(net.tree, altered(net, makeBlock(net, good), { parent: bad.hashBytes }))
    expect(net.tree.stateOf(early)).toBeNull()
    expect(early.invalid).toMatchObject({ code: 'invalid-parent' })
  })

  it('fits the maximum number of small transactions into a block', () => {
    const transactions = Array.from({ length: MAX_BLOCK_TRANSACTIONS }, (_, nonce) => ({
      ...compose.leave(network.networkId, { ...network.signers[0]!, sign: () => new Uint8Array(64) }, nonce),
      payload: new Uint8Array(40)
    }))
    expect(encode(TransactionList, transactions).length).toBeLessThan(256 * 1024)
  })
})

describe('timestamp grid (R10)', () => {
  const network = createNetwork(1)
  const state = network.tree.final.state!

  it('sets a block’s timestamp one block interval after its parent’s, or to the latest interval boundary after a long pause', () => {
    expect(gridTimestamp(TEST_TIME, 2000, state, TEST_TIME)).toBe(TEST_TIME + 2000)
    expect(gridTimestamp(TEST_TIME, 2000, state, TEST_TIME + 2000)).toBe(TEST_TIME + 2000)
    expect(gridTimestamp(TEST_TIME, 2000, state, TEST_TIME + 9999)).toBe(TEST_TIME + 8000)
    expect(gridTimestamp(TEST_TIME, 2000, state, TEST_TIME - 50_000), 'the local clock is behind').toBe(
      TEST_TIME + 2000
    )
  })

  it('gives the same timestamp to all blocks that are proposed within one block interval', () => {
    for (const offset of [0, 1, 1000, 1999])
      expect(gridFloor(TEST_TIME, 2000, TEST_TIME + 10_000 + offset)).toBe(TEST_TIME + 10_000)
  })
})

describe('BlockTree.isAncestor and BlockTree.path', () => {
  it('both methods follow only the given block’s own branch and ignore other forks', () => {
    const network = createNetwork(4)
    const trunk = grow(network, network.tree.final, 3)
    const fork = grow(network, trunk[0]!, 3, 1)
    const { tree } = network
    expect(tree.isAncestor(trunk[0]!, fork[2]!)).toBe(true)
    expect(tree.isAncestor(trunk[1]!, fork[2]!)).toBe(false)
    expect(tree.isAncestor(fork[2]!, fork[2]!)).toBe(true)
    expect(tree.isAncestor(fork[2]!, trunk[0]!)).toBe(false)
    expect(tree.path(trunk[0]!, fork[2]!)).toEqual(fork)
    expect(tree.path(trunk[1]!, fork[2]!)).toEqual([])
    expect(tree.path(trunk[2]!, trunk[2]!)).toEqual([])
  })
})

describe('finalisation (S2)', () => {
  it('finalises a block and its ancestors, and removes competing blocks only if they are above the final height', () => {
    const network = createNetwork(4)
    const { tree } = network
    const trunk = grow(network, tree.final, 3)
    const fork = grow(network, trunk[0]!, 4, 1)
    const rootHash = tree.final.hash
    const { finals, stale } = tree.finalise(trunk[2]!)
    expect(finals).toEqual(trunk)
    expect(new Set(stale)).toEqual(new Set(fork))
    expect(tree.final).toBe(trunk[2])
    expect(tree.get(fork[1]!.hash), 'at a final height').toBeDefined()
    expect(tree.get(fork[2]!.hash), 'above the final block').toBeUndefined()
    expect(tree.get(fork[3]!.hash)).toBeUndefined()
    expect(tree.at(5)).toEqual([])
    expect(tree.get(rootHash)).toBeDefined()
    const late = makeBlock(network, trunk[1]!, { rank: 2 })
    expect(tree.add(late.hashBytes, late.header, late.signature, late.transactions, 0)).toMatchObject({
      code: 'below-final'
    })
  })

  it('throws when asked to move finality backwards or to another branch', () => {
    const network = createNetwork(4)
    const trunk = grow(network, network.tree.final, 2)
    const fork = grow(network, trunk[0]!, 1, 1)
    network.tree.finalise(trunk[1]!)
    for (const other of [trunk[0]!, trunk[1]!, fork[0]!])
      expect(() => network.tree.finalise(other)).toThrow('forward along one branch')
    expect(network.tree.final).toBe(trunk[1])
  })

  it('restarts the tree from a snapshot’s block and reports all other unfinalised blocks as dropped', () => {
    const network = createNetwork(4)
    const { tree } = network
    const [first, second, third] = grow(network, tree.final, 3) as [BlockEntry, BlockEntry, BlockEntry]
    const sibling = grow(network, tree.final, 1, 1)[0]!
    const dropped = tree.reroot({ ...second, children: [] })
    expect(new Set(dropped)).toEqual(new Set([first, third, sibling]))
    expect([tree.final.hash, tree.size]).toEqual([second.hash, 1])
  })

  it('prunes final blocks that are older than the retention window (S10)', () => {
    const network = createNetwork(1)
    for (let i = 0; i < RETAINED_FINAL_BLOCKS + 20; i++) network.tree.finalise(grow(network, network.tree.final, 1)[0]!)
    expect(network.tree.size).toBe(RETAINED_FINAL_BLOCKS + 1)
    expect(network.tree.at(19)).toEqual([])
    expect(network.tree.at(20)).toHaveLength(1)
  })
})
