import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { equalBytes, toHex, u32le } from '../../encoding/bytes.ts'
import { buildBlock, checkHeader, executeBlock } from '../../chain/execute.ts'
import type { BlockEntry } from '../../chain/blockTree.ts'
import { encode } from '../../encoding/codec.ts'
import { taggedHash } from '../../crypto/hash.ts'
import { memo } from '../../memo.ts'
import { genesisState } from '../../chain/genesis.ts'
import { merklePath, merkleTree, rootFromPath, rootOf } from '../../encoding/merkle.ts'
import { AGENT_LEFT, AGENT_PENALISED, EvidencePayload, TransactionList } from '../../schema.ts'
import type { Genesis, Header, Plot } from '../../schema.ts'
import { proposalBytes, signTransaction } from '../../crypto/signing.ts'
import { MAX_PLOT_LEAVES } from '../../transactions/plots.ts'
import { checkTransaction, TX_EVIDENCE } from '../../transactions/dispatcher.ts'
import { StateIndex } from '../../state/worldState.ts'
import type { StateEdit, WorldState } from '../../state/worldState.ts'
import { addBlock, clockOn, compose, createNetwork, makeBlock, signerAt } from '../../testing/network.ts'
import type { TestNetwork } from '../../testing/network.ts'
import { checkConfig, createFamilyResolver } from '../registry.ts'
import { decodeSpaceClaim, MAX_PATH_LENGTH, SpaceClaim } from './claim.ts'
import { EASE_AFTER_WINDOWS, RETARGET_BLOCKS, SpaceMemory } from './difficulty.ts'
import { PAGE_LEAVES } from '../../plots/leafFunctions.ts'
import { bestProof, createPlot } from './plot.ts'
import type { LeafRange } from './leafRange.ts'
import type { Challenge, FoundProof, NumberedPlot } from './proofSource.ts'
import { countedPlotsOf, spacetime, spacetimeWith, SpaceParameters, windowSlots } from './rules.ts'
import { createSpaceNetwork, grow, plotOf } from './testing/spaceNetwork.ts'
import { challengeOf, columnOf, scoreOf } from '../../plots/challenge.ts'

const SLOTS = 9
const INTERVAL_MS = 10_000
const SLOT_MS = 1200

/** The error for a proof of another challenge depends on whether the two select the same column. */
const STALE_PROOF = /^wrong-(column|score)$/

// A challenge reads one leaf of each page, so the tests give every size in pages.
const networkWithPages = (pages: readonly number[], parameters?: Partial<Genesis>) =>
  createSpaceNetwork(
    pages.map(count => count * PAGE_LEAVES),
    parameters
  )
const pagedPlot = (owner: Uint8Array, number: number, pages: number, registeredAt = 0) =>
  plotOf(owner, number, pages * PAGE_LEAVES, registeredAt)

const treeOf = memo(({ owner, seed, leaves, leafFunction }: Plot) => createPlot(owner, seed, leaves, leafFunction))
const bestOf = (plot: Plot, challenge: Uint8Array, pages?: LeafRange) =>
  bestProof(treeOf(plot), challenge, pages, columnOf(challenge, plot.root))!

const familyOn = (network: TestNetwork, parent: BlockEntry) => network.rules.familyOf(parent.state!)
const proofOf = (header: Pick<Header, 'claim'>) => decodeSpaceClaim(header.claim)!
const numberOf = (score: Uint8Array) => BigInt(`0x${toHex(score)}`)
const memoryOf = (state: WorldState) => SpaceMemory.deserialize(state.memory)

/** Returns the parent with an edited state, to stand in for a different history. */
function withEditedState(parent: BlockEntry, change: (edit: StateEdit) => void): BlockEntry {
  const edit = parent.state!.edit()
  change(edit)
  return { ...parent, state: edit.finish() }
}

function withDifficulty(parent: BlockEntry, difficulty: bigint): BlockEntry {
  return withEditedState(parent, edit => {
    edit.memory = encode(SpaceMemory, {
      difficulty,
      periodStart: BigInt(parent.state!.timestamp),
      periodStartHeight: parent.height
    })
  })
}

function addPlot(edit: StateEdit, plot: Plot): void {
  edit.setPlot(edit.plotCount, plot)
}

/**
 * Returns a copy of the header with a different proof of space or rank. The timestamp is adjusted
 * to match the rank.
 */
function altered(header: Header, claim: Partial<SpaceClaim>, rank = header.rank): Header {
  return {
    ...header,
    rank,
    timestamp: header.timestamp + (rank - header.rank) * SLOT_MS,
    claim: encode(SpaceClaim, { ...proofOf(header), ...claim })
  }
}

describe('configuration of the spacetime family', () => {
  it('by default, each challenge lasts 10 s (nine slots) and newly registered disk space counts after 32 blocks', () => {
    const config = spacetime.defaultConfig(0)
    expect(checkConfig(config)).toBeNull()
    expect(config).toMatchObject({ family: 3, blockIntervalMs: INTERVAL_MS, slotMs: SLOT_MS })
    expect(SpaceParameters.deserialize(config.parameters)).toEqual({ maturity: 32, leavesPerOwner: MAX_PLOT_LEAVES })
    expect(windowSlots(config)).toBe(SLOTS)
    expect([1, 1199, 1200, 1201].map(blockIntervalMs => windowSlots({ blockIntervalMs, slotMs: SLOT_MS }))).toEqual([
      1, 1, 1, 2
    ])
  })

  it('rejects unknown modes, out-of-range values and malformed parameter bytes', () => {
    const config = spacetime.defaultConfig(0)
    const parameters = (maturity: number, leavesPerOwner: number) => ({
      ...config,
      parameters: encode(SpaceParameters, { maturity, leavesPerOwner })
    })
    for (const bad of [
      { ...config, mode: 1 },
      { ...config, parameters: new Uint8Array(0) },
      { ...config, parameters: new Uint8Array(9) },
      parameters(2, 256),
      parameters(10_001, 256),
      parameters(32, 1)
    ])
      expect(checkConfig(bad)).toMatchObject({ code: 'bad-config' })
    expect(spacetime.check({ ...config, mode: 1 })).toMatchObject({ code: 'bad-config' })
    expect(checkConfig(parameters(3, 2))).toBeNull()
  })

  it('a header’s proof of space can hold the Merkle path of the largest allowed plot file, but no longer path', () => {
    expect(2 ** MAX_PATH_LENGTH).toBe(MAX_PLOT_LEAVES)
    const claim = (siblings: number) => ({
      plot: 0,
      leaf: 0,
      window: 0,
      score: new Uint8Array(32),
      siblings: Array.from({ length: siblings }, () => new Uint8Array(32))
    })
    expect(encode(SpaceClaim, claim(MAX_PATH_LENGTH))).toHaveLength(720)
    expect(decodeSpaceClaim(encode(SpaceClaim, claim(MAX_PATH_LENGTH)))).not.toBeNull()
    const tooLong = new Uint8Array([...encode(SpaceClaim, claim(MAX_PATH_LENGTH)), ...new Uint8Array(32)])
    expect(decodeSpaceClaim(tooLong)).toBeNull()
  })
})

describe('proposer selection', () => {
  it('prefers the block whose proof of space has the lowest score, and derives the block’s rank from that score and the total disk space', () => {
    const network = networkWithPages([16, 32, 64])
    let parent = network.tree.final
    for (let height = 1; height <= 12; height++) {
      const lowest = (window: number) => {
        const challenge = challengeOf(parent.state!.chain.previousSeed, height, window)
        return parent
          .state!.plots()
          .map((each, plot) => ({ plot, window, owner: each.owner, ...bestOf(each, challenge) }))
          .sort((a, b) => (toHex(a.score) < toHex(b.score) ? -1 : 1))[0]!
      }
      // The initial difficulty aims for nine valid proofs among the network's 112 pages.
      // It is therefore ⌈112 / 9⌉ = 13, and one score in 13 meets the target.
      let best = lowest(0)
      while (numberOf(best.score) >= ((1n << 256n) - 1n) / 13n) best = lowest(best.window + 1)
      const blocks = [0, 1, 2].map(rank => makeBlock(network, parent, { rank }).header)
      const header = blocks.sort((a, b) => familyOn(network, parent).compare(a, b))[0]!
      const { plot, leaf, window, score } = proofOf(header)
      expect({ plot, leaf, window, score: toHex(score) }).toEqual({
        plot: best.plot,
        leaf: best.leaf,
        window: best.window,
        score: toHex(best.score)
      })
      expect(header.proposer).toEqual(best.owner)
      expect(header.rank).toBe(window * SLOTS + Number((numberOf(score) * 112n) / (3n << 256n)))
      expect(header.timestamp).toBe(parent.state!.timestamp + INTERVAL_MS + header.rank * SLOT_MS)
      parent = grow(network, 1, parent)
    }
  })

  it('proposes a block with the best proof of space from all of the owner’s plot files', () => {
    const owner = signerAt(0).publicKey
    const plots = [0, 1, 2, 3].map(number => pagedPlot(owner, number, 16))
    const network = networkWithPages([0], { plots })
    const used = new Set<number>()
    let parent = network.tree.final
    for (let height = 1; height <= 16; height++) {
      const challenge = challengeOf(
        parent.state!.chain.previousSeed,
        height,
        proofOf(makeBlock(network, parent).header).window
      )
      const scores = plots.map(plot => toHex(bestOf(plot, challenge).score))
      parent = grow(network, 1, parent)
      expect(toHex(proofOf(parent.header).score)).toBe([...scores].sort()[0])
      used.add(proofOf(parent.header).plot)
    }
    expect(used.size).toBeGreaterThan(1)
  })

  it('builds a signed, valid block that contains the pending transactions', () => {
    const network = networkWithPages([64, 64])
    const [a, b] = network.signers
    const transactions = [compose.transfer(network.networkId, a!, 0, b!.publicKey, 5n, 1n)]
    const { final } = network.tree
    const block = makeBlock(network, final, { transactions })
    expect(block.transactions).toEqual(transactions)
    expect(block.header.txRoot).toEqual(TransactionList.hashTreeRoot(transactions))
    expect(executeBlock(network.rules, final.state!, final.hashBytes, block.header, transactions)).toMatchObject({
      ok: true
    })
    const signer = network.signers.find(({ publicKey }) => toHex(publicKey) === toHex(block.header.proposer))!
    expect(block.signature).toEqual(signer.sign(proposalBytes(network.networkId, block.hashBytes)))
  })

  it('gives an agent the same rank and proof on repeated calls, even in a new instance of the consensus rules', () => {
    const network = networkWithPages([16, 16, 16])
    const parent = grow(network, 3)
    const again = createFamilyResolver(network.genesis)(parent.state!)
    const clock = clockOn(parent)
    for (const { publicKey } of network.signers) {
      const turn = familyOn(network, parent).turnOf(parent.state!, publicKey, clock)
      expect(familyOn(network, parent).turnOf(parent.state!, publicKey, { ...clock })).toEqual(turn)
      expect(again.turnOf(parent.state!, publicKey, clock)).toEqual(turn)
    }
  })

  it('when other agents have disk space, lets an agent without disk space propose only after a long wait', () => {
    const network = networkWithPages([64, 0])
    const { final } = network.tree
    const turn = familyOn(network, final).turnOf(final.state!, network.signers[1]!.publicKey, clockOn(final))
    // An agent without a proof of space may propose only after `heartbeatTtl` challenges have
    // expired.
    expect(turn!.rank).toBeGreaterThanOrEqual(network.genesis.heartbeatTtl * SLOTS)
    expect(turn!.claim).toHaveLength(0)
    expect(
      familyOn(network, final).turnOf(final.state!, signerAt(9).publicKey, clockOn(final)),
      'an unregistered agent has no turn'
    ).toBeNull()
    expect(
      familyOn(network, final).ranking(final.state!),
      'there is no public ranking, because only its owner knows a proof'
    ).toEqual([])
  })
})

describe('proof verification', () => {
  const network = networkWithPages([64, 64])
  const parent = grow(network, 2)
  const { header } = makeBlock(network, parent)
  const check = (candidate: Header, on = parent) => familyOn(network, on).checkTurn(on.state!, candidate)?.code ?? 'ok'
  const claim = proofOf(header)
  const mine = parent.state!.plots()[claim.plot]!
  const flipped = (bytes: Uint8Array) => bytes.map((byte, i) => (i === 0 ? byte ^ 1 : byte))

  it('accepts a valid proof', () => {
    expect(check(header)).toBe('ok')
    expect(checkHeader(network.rules, parent.state!, parent.hashBytes, header)).toBeNull()
  })

  it('returns a distinct error code when a proof of space has a wrong leaf, Merkle path, root, challenge or score', () => {
    expect(check(altered(header, { leaf: mine.leaves }))).toBe('wrong-leaf')
    expect(check(altered(header, { siblings: claim.siblings.slice(1) }))).toBe('wrong-path')
    expect(check(altered(header, { siblings: [...claim.siblings, new Uint8Array(32)] }))).toBe('wrong-path')
    expect(
      check(altered(header, { siblings: claim.siblings.map((sibling, i) => (i === 3 ? flipped(sibling) : sibling)) }))
    ).toBe('wrong-root')
    expect(check(altered(header, { leaf: claim.leaf ^ 1 })), 'another leaf of the page').toBe('wrong-column')
    expect(check(altered(header, { leaf: claim.leaf ^ PAGE_LEAVES })), 'a page that does not match the path').toBe(
      'wrong-root'
    )
    expect(check(altered(header, { window: claim.window + 1 })), 'a window that does not match the rank').toBe(
      'wrong-challenge'
    )
    expect(check(altered(header, { score: flipped(claim.score) }))).toBe('wrong-score')
    expect(
      check(altered(header, { window: claim.window + 1 }, header.rank + SLOTS)),
      'a score reused in the next window'
    ).toMatch(STALE_PROOF)
  })

  it('rejects a proof of space from an unregistered plot or from another owner’s plot', () => {
    expect(check(altered(header, { plot: 2 }))).toBe('unknown-plot')
    expect(check(altered(header, { plot: 1 - claim.plot }))).toBe('foreign-plot')
    const other = network.signers.find(({ publicKey }) => toHex(publicKey) !== toHex(header.proposer))!
    expect(check({ ...header, proposer: other.publicKey }), 'another agent presents the proof').toBe('foreign-plot')
  })

  it('returns a distinct error code when a header has a wrong rank, score target, challenge window, timestamp or encoding', () => {
    expect(check(altered(header, {}, header.rank + 1))).toBe('wrong-rank')
    expect(check({ ...header, timestamp: header.timestamp + 1 })).toBe('off-slot')
    expect(check({ ...header, timestamp: header.timestamp - SLOT_MS })).toBe('off-slot')
    expect(check({ ...header, claim: new Uint8Array([...header.claim, 0]) })).toBe('bad-claim')
    expect(check({ ...header, claim: header.claim.slice(1) })).toBe('bad-claim')
    expect(check({ ...header, claim: new Uint8Array(0) }), 'a proof is required but missing').toBe('no-proof')
    const { owner } = mine
    const challenge = challengeOf(parent.state!.chain.previousSeed, parent.height + 1, 0)
    const scores = Array.from({ length: 64 }, (_, start) => bestOf(mine, challenge, { start, count: 1 }))
    const rankOf = ({ score }: { score: Uint8Array }) => Number((numberOf(score) * 128n) / (3n << 256n))
    const show = (entry: (typeof scores)[0], on = parent) => {
      const proof = { plot: claim.plot, window: 0, ...entry }
      return check({ ...altered(header, proof, rankOf(entry)), proposer: owner }, on)
    }
    const late = scores.find(entry => rankOf(entry) >= SLOTS)!
    const within = scores.find(entry => rankOf(entry) >= 4 && rankOf(entry) < SLOTS)!
    // Each challenge covers nine ranks, so ranks from 9 upwards belong to the next challenge. The
    // header's rank therefore no longer matches the challenge that its proof names.
    expect(show(late)).toBe('wrong-challenge')
    const easy = withDifficulty(parent, 1n)
    expect(check(altered(header, { window: 0, ...late }, 8), easy)).toBe('outside-window')
    expect(show(within)).toBe('above-target')
    expect(show(within, easy), 'the same proof passes at a lower difficulty').toBe('ok')
  })

  it('never throws when it checks a header that has an arbitrary rank and arbitrary bytes as its proof of space', async () => {
    const family = familyOn(network, parent)
    await fc.assert(
      fc.property(
        fc.uint8Array({ minLength: 1, maxLength: 1024 }),
        fc.nat(0xffff_ffff),
        fc.nat(0xffff_ffff),
        (bytes, rank, window) => {
          for (const bad of [{ ...altered(header, {}, rank), claim: bytes }, altered(header, { window }, rank)]) {
            const isTrue = rank === header.rank && equalBytes(bad.claim, header.claim)
            expect(family.checkTurn(parent.state!, bad) === null).toBe(isTrue)
            expect(Number.isFinite(family.voteTime(parent.state!, bad, clockOn(parent)))).toBe(true)
            expect(Number.isFinite(family.compare(bad, header))).toBe(true)
          }
        }
      ),
      { numRuns: 200 }
    )
  })
})

describe('which plots of disk space count', () => {
  const network = networkWithPages([64, 0])
  const [, newcomer] = network.signers

  it('accepts proofs from newly registered disk space only once enough blocks have passed since the registration', () => {
    const parent = grow(network, 6)
    const plot = pagedPlot(newcomer!.publicKey, 7, 64, 3)
    const grown = withEditedState(parent, edit => addPlot(edit, plot))
    const at = (height: number) => withEditedState(grown, edit => (edit.chain.height = height))
    const turn = (on: BlockEntry) => familyOn(network, on).turnOf(on.state!, newcomer!.publicKey, clockOn(on))!
    // The plot was registered at height 3, so its proofs are first accepted for block 35.
    expect(turn(at(33)).claim).toHaveLength(0)
    const mature = at(34)
    const found = turn(mature)
    const header = {
      ...makeBlock(network, mature).header,
      proposer: newcomer!.publicKey,
      ...found,
      timestamp: parent.state!.timestamp + INTERVAL_MS + found.rank * SLOT_MS
    }
    expect(proofOf(header).plot).toBe(1)
    expect(familyOn(network, mature).checkTurn(mature.state!, header)).toBeNull()
    expect(familyOn(network, at(33)).checkTurn(at(33).state!, header)).toMatchObject({ code: 'immature-plot' })
  })

  it('rejects a proof of space made from forged plot data, however good the proof’s score is', () => {
    const parent = network.tree.final
    const mallory = newcomer!.publicKey
    const challenge = challengeOf(parent.state!.chain.previousSeed, 1, 0)
    // Forge a plot by trying values until one scores well, then wrapping it in a two-leaf tree.
    let lucky = taggedHash('test-forgery', u32le(0))
    for (let i = 1; numberOf(scoreOf(challenge, lucky)) >> 246n > 0n; i++) lucky = taggedHash('test-forgery', u32le(i))
    const tree = merkleTree(2, () => lucky)
    const on = withEditedState(parent, edit => addPlot(edit, { ...pagedPlot(mallory, 1, 2), root: rootOf(tree) }))
    expect(rootFromPath(lucky, 0, merklePath(tree, 0)), 'the Merkle path alone is valid').toEqual(rootOf(tree))
    const { header } = makeBlock(network, parent)
    const forged = {
      ...altered(
        header,
        {
          plot: 1,
          leaf: columnOf(challenge, rootOf(tree)),
          window: 0,
          score: scoreOf(challenge, lucky),
          siblings: merklePath(tree, 0)
        },
        0
      ),
      proposer: mallory
    }
    expect(familyOn(network, on).checkTurn(on.state!, forged)).toMatchObject({ code: 'wrong-root' })
    expect(
      familyOn(network, on).turnOf(on.state!, mallory, clockOn(on))!.claim,
      'the forger’s own node finds no proof in the plot'
    ).toHaveLength(0)
    const stolen = { ...altered(header, { plot: 1 }), proposer: mallory }
    expect(familyOn(network, on).checkTurn(on.state!, stolen), 'another owner’s proof is rejected too').toMatchObject({
      ok: false
    })
  })

  it('ignores an owner’s disk space for both proofs and ranks if the owner is penalised, has left or has an expired heartbeat', () => {
    const trio = networkWithPages([64, 64, 64])
    let parent = grow(trio, 2)
    let { header } = makeBlock(trio, parent)
    // Find a parent block on which the very first challenge yields the best proof of space.
    while (proofOf(header).window > 0) {
      parent = grow(trio, 1, parent)
      header = makeBlock(trio, parent).header
    }
    const code = (change: Parameters<StateEdit['update']>[1]) => {
      const on = withEditedState(parent, edit => edit.update(header.proposer, change))
      return familyOn(trio, on).checkTurn(on.state!, header)?.code
    }
    expect(code({ status: AGENT_PENALISED })).toBe('owner-gone')
    expect(code({ status: AGENT_LEFT })).toBe('owner-gone')
    const others = trio.signers.filter(({ publicKey }) => toHex(publicKey) !== toHex(header.proposer))
    let late = parent
    for (let nonce = 0; nonce <= trio.genesis.heartbeatTtl; nonce++) {
      const transactions = others.map(signer =>
        compose.heartbeat(trio.networkId, signer, nonce, late.height, late.hashBytes)
      )
      late = makeBlock(trio, late, { transactions })
    }
    const timestamp = late.state!.timestamp + INTERVAL_MS + header.rank * SLOT_MS
    expect(familyOn(trio, late).checkTurn(late.state!, { ...header, timestamp })).toMatchObject({ code: 'owner-gone' })
    // Two of the three owners leave, so the total disk space shrinks. The remaining owner's rank
    // number then falls to a third of its previous value.
    const alone = withEditedState(parent, edit => {
      for (const { publicKey } of trio.signers)
        if (toHex(publicKey) !== toHex(header.proposer)) edit.update(publicKey, { status: AGENT_LEFT })
    })
    const lonely = familyOn(trio, alone).turnOf(alone.state!, header.proposer, clockOn(alone))!
    const [here, before] = [lonely, header].map(({ claim }) => proofOf({ claim }))
    expect(here).toEqual(before)
    expect(lonely.rank).toBe(Number((numberOf(here!.score) * 64n) / (3n << 256n)))
  })

  it('counts the disk space of all unpenalised owners when no agent is alive, so that the chain can resume', () => {
    const trio = networkWithPages([64, 64, 0])
    const dead = withEditedState(trio.tree.final, edit => (edit.chain.height = 1000))
    const claims = trio.signers.map(
      ({ publicKey }) => familyOn(trio, dead).turnOf(dead.state!, publicKey, clockOn(dead))!.claim.length > 0
    )
    expect(claims).toEqual([true, true, false])
  })

  it('counts an owner’s plot files from the largest down, and skips any file that would exceed the per-owner disk space limit', () => {
    const owner = signerAt(0).publicKey
    const plots = [pagedPlot(owner, 0, 64), pagedPlot(owner, 1, 128), pagedPlot(owner, 2, 64)]
    const config = {
      ...spacetime.defaultConfig(0),
      parameters: encode(SpaceParameters, { maturity: 32, leavesPerOwner: 192 })
    }
    const limited = networkWithPages([0, 64], { config, plots: [...plots, pagedPlot(signerAt(1).publicKey, 3, 64)] })
    const { final } = limited.tree
    expect(countedPlotsOf(final.state!, limited.genesis.heartbeatTtl, owner)).toEqual([plots[1], plots[0]])
    const { header } = makeBlock(limited, final)
    expect(
      familyOn(limited, final).checkTurn(final.state!, { ...altered(header, { plot: 2 }), proposer: owner })
    ).toMatchObject({ code: 'uncounted-plot' })
  })
})

describe('proof reuse', () => {
  const network = networkWithPages([128])
  const parent = grow(network, 1)
  const { header } = makeBlock(network, parent)
  const codeOn = (on: BlockEntry, candidate: Header) =>
    familyOn(network, on).checkTurn(on.state!, candidate)?.code ?? 'ok'

  it('rejects a proof of space that is reused for a different height, challenge window or beacon value', () => {
    expect(codeOn(parent, header)).toBe('ok')
    const next = addBlock(network.tree, makeBlock(network, parent))
    network.tree.stateOf(next)
    expect(
      codeOn(next, {
        ...header,
        height: header.height + 1,
        timestamp: next.state!.timestamp + INTERVAL_MS + header.rank * SLOT_MS
      })
    ).toMatch(STALE_PROOF)
    for (const window of [1, 2, 50])
      expect(codeOn(parent, altered(header, { window }, header.rank + window * SLOTS))).toMatch(STALE_PROOF)
    const elsewhere = withEditedState(
      parent,
      edit => (edit.chain.previousSeed = taggedHash('seed', new Uint8Array(32)))
    )
    expect(codeOn(elsewhere, header)).toMatch(STALE_PROOF)
    expect(
      codeOn(
        withEditedState(parent, edit => (edit.chain.height = 40)),
        { ...header, height: 41 }
      )
    ).toMatch(STALE_PROOF)
  })

  it('treats two blocks with the same parent and the same proof of space as evidence of equivocation', () => {
    const [a] = network.signers
    const one = makeBlock(network, parent)
    const two = makeBlock(network, parent, {
      transactions: [compose.heartbeat(network.networkId, a!, 0, parent.height, parent.hashBytes)]
    })
    expect(two.header.claim).toEqual(one.header.claim)
    expect(two.hash).not.toBe(one.hash)
    const [first, second] = [one, two]
      .sort((x, y) => (x.hash < y.hash ? -1 : 1))
      .map(({ header: of, signature }) => ({ header: of, signature }))
    const evidence = signTransaction(
      network.networkId,
      {
        kind: TX_EVIDENCE,
        sender: a!.publicKey,
        nonce: 0,
        fee: 0n,
        payload: encode(EvidencePayload, { first: first!, second: second! })
      },
      a!
    )
    const context = {
      state: parent.state!.edit(),
      height: parent.height + 1,
      genesis: network.genesis,
      networkId: network.networkId
    }
    expect(checkTransaction(context, evidence)).toBeNull()
  })
})

describe('challenge windows', () => {
  const network = networkWithPages([16, 16, 32])
  const parent = grow(network, 1)
  const turns = (on: BlockEntry, clock = clockOn(on)) =>
    network.signers.slice(0, 2).map(({ publicKey }) => familyOn(network, on).turnOf(on.state!, publicKey, clock)!)

  it(
    'issues a new challenge when the previous one expires without a valid proof, and gives its proofs later ranks',
    { tags: 'slow' },
    () => {
      // The difficulty is capped so that the 64 pages yield about six valid proofs,
      // which gives ⌈64 / 6⌉ = 11. The test reads only half of the pages, so about one challenge in
      // twenty has no valid proof.
      const target = ((1n << 256n) - 1n) / 11n
      let empty = 0
      let on = parent
      for (let height = 0; height < 160; height++) {
        const hard = withDifficulty(on, 1n << 63n)
        const read = hard.state!.plots().slice(0, 2)
        const [best] = turns(hard).sort((a, b) => a.rank - b.rank)
        const { window, score } = proofOf(best!)
        expect(Math.floor(best!.rank / SLOTS)).toBe(window)
        for (let earlier = 0; earlier < window; earlier++) {
          const challenge = challengeOf(hard.state!.chain.previousSeed, hard.height + 1, earlier)
          const scores = read.map(plot => numberOf(bestOf(plot, challenge).score))
          expect(
            scores.every(other => other >= target),
            'the earlier window had no proof'
          ).toBe(true)
        }
        expect(numberOf(score) < target || window >= EASE_AFTER_WINDOWS).toBe(true)
        if (window > 0) empty++
        on = grow(network, 1, on)
      }
      expect(empty).toBeGreaterThan(2)
    }
  )

  it('finds a valid proof of space within a bounded number of challenges, for any difficulty and beacon value', async () => {
    const lonely = networkWithPages([2, 0], { heartbeatTtl: 2000 })
    const { final } = lonely.tree
    // Register a plot of half a million pages whose owner is offline. Only two pages
    // belong to online owners.
    const withOfflinePlot = withEditedState(final, edit =>
      addPlot(edit, { ...pagedPlot(signerAt(1).publicKey, 5, 2), leaves: 1 << 22 })
    )
    const last = EASE_AFTER_WINDOWS * 20
    await fc.assert(
      fc.property(
        fc.bigInt({ min: 0n, max: (1n << 64n) - 1n }),
        fc.nat(5000),
        fc.uint8Array({ minLength: 32, maxLength: 32 }),
        (difficulty, window, seed) => {
          const on = withEditedState(
            withDifficulty(withOfflinePlot, difficulty),
            edit => (edit.chain.previousSeed = seed)
          )
          const dueAt = clockOn(on).dueAt
          const lateClock = { dueAt, start: dueAt + (last + window) * SLOTS * SLOT_MS, slotMs: SLOT_MS }
          const turn = familyOn(lonely, on).turnOf(on.state!, lonely.signers[0]!.publicKey, lateClock)
          expect(turn!.claim.length).toBeGreaterThan(0)
          expect(proofOf(turn!).window).toBe(last + window)
        }
      ),
      { numRuns: 50 }
    )
  })

  it('after a long idle period, proposes a block that uses the current challenge and has a timestamp close to the current time', () => {
    const family = familyOn(network, parent)
    const hours = 8 * 3_600_000
    const dueAt = parent.state!.timestamp + INTERVAL_MS
    const clock = { dueAt, start: dueAt + hours, slotMs: SLOT_MS }
    for (const turn of turns(parent, clock)) {
      expect(Math.floor(turn.rank / SLOTS)).toBe(Math.floor(hours / SLOT_MS / SLOTS))
      const proposesAt = family.proposalTime(parent.state!, turn, network.signers[0]!.publicKey, clock)
      expect(proposesAt - clock.start).toBeLessThan(SLOTS * SLOT_MS)
      expect(Math.abs(family.timestamp(parent.state!, turn, clock.start) - clock.start)).toBeLessThanOrEqual(
        SLOTS * SLOT_MS
      )
    }
  })

  it('gives a proposer a rank that fits in a u32 even after centuries without a block', () => {
    const dueAt = parent.state!.timestamp + INTERVAL_MS
    const clock = { dueAt, start: dueAt + 0xffff_ffff * SLOT_MS * 10, slotMs: SLOT_MS }
    for (const turn of turns(parent, clock)) {
      expect(turn.rank).toBeLessThanOrEqual(0xffff_ffff)
      expect(turn.rank).toBeGreaterThan(0xffff_ff00)
    }
  })
})

describe('slot timing in the spacetime family', () => {
  const network = networkWithPages([32, 32, 32, 32])
  const parent = grow(network, 1)
  const family = familyOn(network, parent)
  const clock = clockOn(parent)
  const blocks = network.signers
    .map(({ publicKey }) => ({ publicKey, turn: family.turnOf(parent.state!, publicKey, clock)! }))
    .map(({ publicKey, turn }) => ({
      ...makeBlock(network, parent).header,
      proposer: publicKey,
      rank: turn.rank,
      claim: turn.claim
    }))

  it('of two proposers with the same rank, the one with the better proof of space proposes earlier', () => {
    const ordered = [...blocks].sort((a, b) => family.compare(a, b))
    const times = ordered.map(header => family.proposalTime(parent.state!, header, header.proposer, clock))
    expect(times).toEqual([...times].sort((a, b) => a - b))
    expect(new Set(times).size).toBe(times.length)
  })

  it.each([
    ['on time', 0],
    ['late', 5000]
  ])('a node that enters the round %s proposes its block before the voting on that block starts', (_when, late) => {
    const entered = { ...clock, start: clock.start + late }
    for (const header of blocks) {
      const votes = family.voteTime(parent.state!, header, entered)
      const proposesAt = family.proposalTime(parent.state!, header, header.proposer, entered)
      expect(votes - proposesAt).toBeGreaterThanOrEqual(0.15 * SLOT_MS)
      expect(votes - proposesAt).toBeLessThanOrEqual(0.75 * SLOT_MS)
      if (late > 0)
        expect(proposesAt, 'the node does not propose before it enters the round').toBeGreaterThanOrEqual(entered.start)
      else expect(votes, 'voting starts with the slot').toBe(clock.start + header.rank * SLOT_MS)
    }
  })

  it('among blocks of equal rank, prefers the lower proof score, and prefers any proof of space to none', () => {
    const score = (first: number) => Uint8Array.from({ length: 32 }, (_, i) => (i === 0 ? first : 0))
    const at = (rank: number, first: number) => ({
      ...blocks[0]!,
      rank,
      claim: encode(SpaceClaim, { ...proofOf(blocks[0]!), score: score(first) })
    })
    const ticket = (rank: number) => ({ ...blocks[0]!, rank, claim: new Uint8Array(0) })
    expect(family.compare(at(0, 200), at(1, 0))).toBeLessThan(0)
    expect(family.compare(at(1, 127), at(1, 128))).toBeLessThan(0)
    expect(family.compare(at(1, 255), at(1, 128))).toBeGreaterThan(0)
    expect(family.compare(at(1, 128), at(1, 128))).toBe(0)
    expect(family.compare(at(1, 255), ticket(1))).toBeLessThan(0)
    expect(family.compare(ticket(1), at(1, 255))).toBeGreaterThan(0)
    expect(family.compare(ticket(1), ticket(1))).toBe(0)
    expect(family.compare(ticket(0), at(1, 0))).toBeLessThan(0)
  })

  it('lengthens the wait before voting, but leaves block timestamps unchanged, when the slot length grows', () => {
    const wide = { ...clock, slotMs: 3 * SLOT_MS }
    for (const header of blocks) {
      const narrow = family.voteTime(parent.state!, header, clock) - clock.start
      expect(Math.abs(family.voteTime(parent.state!, header, wide) - wide.start - 3 * narrow)).toBeLessThanOrEqual(3)
      expect(family.timestamp(parent.state!, header, 0)).toBe(
        parent.state!.timestamp + INTERVAL_MS + header.rank * SLOT_MS
      )
    }
  })
})

describe('fallback to a lottery without proofs of space', () => {
  it('ranks all live agents in a repeating lottery order while no agent has usable disk space', () => {
    const network = networkWithPages([0, 0, 0, 0])
    const { final } = network.tree
    const family = familyOn(network, final)
    const order = family.ranking(final.state!).map(({ publicKey }) => toHex(publicKey))
    expect(order).toHaveLength(4)
    const dueAt = clockOn(final).dueAt
    for (const slot of [0, 1, 2, 3, 4, 7, 1001]) {
      const clock = { dueAt, start: dueAt + slot * SLOT_MS, slotMs: SLOT_MS }
      const ranks = network.signers.map(({ publicKey }) => family.turnOf(final.state!, publicKey, clock)!.rank)
      // Each pass through the four is followed by four ranks for fallback proposers, which nobody holds here.
      const nextHeld = Array.from({ length: 8 }, (_, i) => slot + i).filter(rank => rank % 8 < 4)
      expect([...ranks].sort((a, b) => a - b)).toEqual(nextHeld)
      network.signers.forEach(({ publicKey }, i) => expect(order[ranks[i]! % 8]).toBe(toHex(publicKey)))
    }
    expect(makeBlock(network, final).header).toMatchObject({ rank: 0, claim: new Uint8Array(0) })
    const { header } = makeBlock(network, final, { rank: 1 })
    expect(family.checkTurn(final.state!, header)).toBeNull()
    expect(family.checkTurn(final.state!, { ...header, rank: 9, timestamp: header.timestamp + 8 * SLOT_MS })).toBeNull()
    expect(family.checkTurn(final.state!, { ...header, rank: 2, timestamp: header.timestamp + SLOT_MS })).toMatchObject(
      { code: 'bad-rank' }
    )
  })

  it('starts to require proofs of space, and sets the initial difficulty, once the first registered disk space is old enough to count', () => {
    const network = networkWithPages([0, 0])
    const parent = grow(network, 2)
    expect(parent.header.claim).toHaveLength(0)
    expect(memoryOf(parent.state!).difficulty).toBe(0n)
    const mature = withEditedState(parent, edit => addPlot(edit, pagedPlot(signerAt(0).publicKey, 0, 64)))
    const family = familyOn(network, mature)
    expect(family.ranking(mature.state!)).toEqual([])
    const late = makeBlock(network, parent).header
    expect(family.checkTurn(mature.state!, late)).toMatchObject({ code: 'no-proof' })
    const block = makeBlock(network, mature)
    expect(proofOf(block.header).plot).toBe(0)
    expect(memoryOf(block.state!)).toEqual({
      difficulty: 8n,
      periodStart: BigInt(block.header.timestamp),
      periodStartHeight: 3
    })
  })

  it('if all owners of disk space are offline, lets agents without disk space propose after heartbeatTtl challenges have expired', () => {
    const network = networkWithPages([64, 0, 0])
    const { final } = network.tree
    const family = familyOn(network, final)
    const from = network.genesis.heartbeatTtl * SLOTS
    const plotless = network.signers.slice(1)
    const ranks = plotless.map(({ publicKey }) => family.turnOf(final.state!, publicKey, clockOn(final))!.rank)
    for (const rank of ranks) {
      expect(rank).toBeGreaterThanOrEqual(from)
      expect(rank).toBeLessThan(from + 3)
    }
    const timestamp = final.state!.timestamp + INTERVAL_MS + ranks[0]! * SLOT_MS
    const turn = { rank: ranks[0]!, claim: new Uint8Array(0) }
    const built = buildBlock(network.rules, final.state!, final.hashBytes, plotless[0]!, turn, timestamp, [])
    expect(executeBlock(network.rules, final.state!, final.hashBytes, built.header, [])).toMatchObject({ ok: true })
    const early = { ...built.header, rank: turn.rank - 3, timestamp: timestamp - 3 * SLOT_MS }
    expect(family.checkTurn(final.state!, early)).toMatchObject({ code: 'no-proof' })
  })

  it('ranks proposers by lottery and has no difficulty yet just after a room switches to proof of space', () => {
    const network = createNetwork(3)
    const { final } = network.tree
    const edit = final.state!.edit()
    edit.config = spacetime.defaultConfig(0)
    const preview = edit.preview()
    edit.memory = network.rules.familyOf(preview).initialMemory(preview)
    const on = { ...final, state: edit.finish() }
    expect(memoryOf(on.state)).toEqual({
      difficulty: 0n,
      periodStart: BigInt(final.state!.timestamp),
      periodStartHeight: 0
    })
    expect(makeBlock(network, on).header.claim).toHaveLength(0)
  })
})

describe('external proof source', () => {
  const network = networkWithPages([64])
  const { final } = network.tree
  const [signer] = network.signers
  const turnWith = (source: (plots: readonly NumberedPlot[], challenge: Challenge) => FoundProof | null) => {
    const familyWith = createFamilyResolver(network.genesis, [spacetimeWith(() => source)])(final.state!)
    return familyWith.turnOf(final.state!, signer!.publicKey, clockOn(final))
  }
  const answer = (plots: readonly NumberedPlot[], { bytes: challenge }: Challenge): FoundProof => {
    const [{ number, plot }] = plots as [NumberedPlot]
    const { leaf, siblings } = bestOf(plot, challenge)
    return { plot: number, leaf, siblings }
  }

  it('gives an agent the same rank and proof whether an external miner or the node itself finds the proof of space', () => {
    expect(turnWith(answer)).toEqual(familyOn(network, final).turnOf(final.state!, signer!.publicKey, clockOn(final)))
  })

  it('lets an agent propose only by lottery, without a proof of space, if its miner returns an invalid proof or none', () => {
    const wrong: ((found: FoundProof) => FoundProof | null)[] = [
      () => null,
      found => ({ ...found, plot: 1 }),
      found => ({ ...found, leaf: 64 * PAGE_LEAVES }),
      found => ({ ...found, siblings: found.siblings.slice(1) }),
      found => ({ ...found, siblings: found.siblings.map(() => new Uint8Array(32)) })
    ]
    for (const corrupt of wrong)
      expect(turnWith((plots, challenge) => corrupt(answer(plots, challenge)))!.claim).toHaveLength(0)
  })

  it('asks the miner once for each challenge, and stops asking when the agent becomes allowed to propose without a proof', () => {
    const asked: number[] = []
    turnWith((_plots, _challenge) => (asked.push(1), null))
    // The agent may propose without a proof in time window 16. The miner is asked about one
    // challenge for each of the windows 0 to 16.
    expect(asked).toHaveLength(network.genesis.heartbeatTtl + 1)
  })
})

describe('fairness and grinding', () => {
  const owners = [0, 1, 2].map(number => signerAt(number).publicKey)
  const trees = owners.map((owner, i) => createPlot(owner, taggedHash('test-plot', u32le(i)), 16 << i))
  const winnerOf = (challenge: Uint8Array) => {
    const scores = trees.map(tree => toHex(bestProof(tree, challenge)!.score))
    return scores.indexOf([...scores].sort()[0]!)
  }

  it(
    'three owners whose disk space is in the ratio 1 : 2 : 4 win in about that ratio over 10,000 challenges',
    { tags: 'slow' },
    () => {
      const wins = [0, 0, 0]
      for (let height = 1; height <= 10_000; height++)
        wins[winnerOf(challengeOf(taggedHash('test-seed', u32le(height)), height, 0))]!++
      const expected = [1, 2, 4].map(share => (10_000 * share) / 7)
      const chi = wins.reduce((sum, count, i) => sum + (count - expected[i]!) ** 2 / expected[i]!, 0)
      // The bound is the critical value of χ² for two degrees of freedom at p = 0.001.
      expect(chi).toBeLessThan(13.82)
      const even = wins.reduce((sum, count) => sum + (count - 10_000 / 3) ** 2 / (10_000 / 3), 0)
      expect(even, 'the same test rejects an even distribution').toBeGreaterThan(1000)
    }
  )

  it(
    'does not let a proposer change the next two challenges by trying a thousand variants of its block',
    { tags: 'slow' },
    () => {
      const network = networkWithPages([16, 32, 64])
      const { final } = network.tree
      const [a, b] = network.signers
      const winner = makeBlock(network, final).header
      const author = network.signers.find(({ publicKey }) => toHex(publicKey) === toHex(winner.proposer))!
      const turn = { rank: winner.rank, claim: winner.claim }
      let proof: Uint8Array | null = null
      const cachingAuthor = {
        publicKey: author.publicKey,
        prove: (alpha: Uint8Array) => (proof ??= author.prove(alpha))
      }
      const roots = new Set<string>()
      const challenges = new Set<string>()
      for (let variant = 0; variant < 1000; variant++) {
        const bribe = compose.transfer(network.networkId, a!, 0, b!.publicKey, BigInt(variant + 1))
        const { header, state } = buildBlock(
          network.rules,
          final.state!,
          final.hashBytes,
          cachingAuthor,
          turn,
          winner.timestamp,
          [bribe]
        )
        roots.add(toHex(header.stateRoot))
        for (const [seed, height] of [
          [state.chain.previousSeed, 2],
          [state.chain.seed, 3]
        ] as const)
          challenges.add(`${height}: ${toHex(challengeOf(seed, height, 0))}`)
      }
      expect(roots.size, 'the blocks are distinct').toBe(1000)
      expect(challenges.size, 'there is one challenge for each of the next two heights').toBe(2)
    }
  )

  it('under a flawed rule that uses the block hash as the next challenge, a proposer that tries a thousand block variants wins nearly every block', () => {
    const rounds = 60
    let won = 0
    // The owner with the least disk space varies its block until the block's hash gives a challenge
    // that this owner wins.
    for (let round = 0; round < rounds; round++) {
      let variant = 0
      const hashOf = () => taggedHash('test-block', u32le(round), u32le(variant))
      while (variant < 1000 && winnerOf(hashOf()) !== 0) variant++
      if (variant < 1000) won++
    }
    expect(won / rounds).toBeGreaterThan(0.99)
    let honest = 0
    for (let round = 0; round < rounds; round++)
      if (winnerOf(taggedHash('test-block', u32le(round), u32le(0))) === 0) honest++
    expect(honest / rounds, 'without grinding, the owner wins only about its share').toBeLessThan(0.4)
  })
})

describe('difficulty in the chain state', () => {
  it('adjusts the difficulty every hundred blocks, based on the blocks’ timestamps', () => {
    const network = networkWithPages([128, 128])
    const first = grow(network, 1)
    expect(memoryOf(first.state!)).toEqual({
      difficulty: 29n,
      periodStart: BigInt(first.header.timestamp),
      periodStartHeight: 1
    })
    const family = familyOn(network, first)
    const after = (height: number, elapsedMs: number) => {
      const header = { ...first.header, height, timestamp: first.header.timestamp + elapsedMs }
      const memory = family.advance(first.state!, header)
      return memory === null ? null : SpaceMemory.deserialize(memory)
    }
    const onTime = RETARGET_BLOCKS * (INTERVAL_MS + SLOT_MS / 16)
    expect(after(100, onTime)).toBeNull()
    expect(after(101, onTime)).toEqual({
      difficulty: 29n,
      periodStart: BigInt(first.header.timestamp + onTime),
      periodStartHeight: 101
    })
    expect(after(101, 2 * onTime)!.difficulty).toBe(25n)
    expect(after(101, onTime / 2)!.difficulty).toBe(36n)
    expect(after(101, 1000 * onTime)!.difficulty).toBe(22n)
  })

  it('a node that replays the blocks computes the same difficulty and state roots', () => {
    const make = () => networkWithPages([64, 64])
    const [network, replay] = [make(), make()]
    let parent = network.tree.final
    let copy = replay.tree.final
    for (let height = 1; height <= 4; height++) {
      const block = makeBlock(network, parent)
      parent = addBlock(network.tree, block)
      network.tree.adoptState(parent, block.state!)
      copy = addBlock(replay.tree, block)
      expect(replay.tree.stateOf(copy)?.root).toEqual(parent.state!.root)
    }
    expect(memoryOf(copy.state!)).toEqual(memoryOf(parent.state!))
  })

  it('sets the difficulty to zero in the genesis state', () => {
    const genesis: Genesis = networkWithPages([4]).genesis
    const state = genesisState(genesis, new StateIndex())
    expect(memoryOf(state)).toEqual({ difficulty: 0n, periodStart: BigInt(genesis.time), periodStartHeight: 0 })
  })
})
