import { describe, expect, it } from 'vitest'
import { toHex } from '../encoding/bytes.ts'
import type { BlockEntry } from '../chain/blockTree.ts'
import type { Signer } from '../crypto/ed25519.ts'
import { VOTE_FINALISE, VOTE_NOTARISE } from '../schema.ts'
import type { Genesis, Header, Vote } from '../schema.ts'
import { FIRST_VERSION, RULES_VERSION } from '../state/version.ts'
import { addBlock, certificateFor, createNetwork, makeBlock, signerAt, TEST_TIME, voteFor } from '../testing/network.ts'
import type { TestNetwork } from '../testing/network.ts'
import { GOODBYE } from './abstention.ts'
import { fadedTaste } from './roundBackoff.ts'
import { RankedRounds, TENTATIVE_AFTER_SLOTS } from './rankedRounds.ts'
import type { ConsensusAction } from './rankedRounds.ts'
import { admitVote } from './voteGuard.ts'
import type { VoteRow } from './voteGuard.ts'

const INTERVAL = 2000
const SLOT = 1200
/** The start of round 1, one block interval after genesis. */
const START = TEST_TIME + INTERVAL

/**
 * A validator with its own block tree and vote store. The test controls what the validator receives
 * and when it evaluates the consensus rules.
 */
class TestNode {
  readonly number: number
  readonly network: TestNetwork
  readonly rounds: RankedRounds
  readonly signer: Signer
  readonly rows: VoteRow[] = []
  readonly votes: Vote[] = []
  readonly blocks: BlockEntry[] = []
  readonly actions: ConsensusAction[] = []
  wakeAt = Infinity

  constructor(
    number: number,
    size: number,
    {
      taste,
      proposes = false,
      ...parameters
    }: Partial<Genesis> & { taste?: (header: Header) => number; proposes?: boolean } = {}
  ) {
    this.number = number
    this.network = createNetwork(size, parameters)
    this.signer = this.network.signers[number]!
    this.rounds = new RankedRounds(
      this.network.tree,
      taste === undefined ? { self: this.signer.publicKey } : { self: this.signer.publicKey, taste },
      TEST_TIME
    )
    this.proposes = proposes
  }
  readonly proposes: boolean

  /**
   * Applies the rules until none fires, as a real node does. Writes to the store complete
   * immediately.
   */
  advance(now: number): ConsensusAction[] {
    const all: ConsensusAction[] = []
    for (;;) {
      const { actions, wakeAt } = this.rounds.advance(now)
      this.wakeAt = wakeAt
      if (actions.length === 0) break
      for (const action of actions) this.#perform(action, now)
      all.push(...actions)
    }
    this.actions.push(...all)
    return all
  }

  #perform(action: ConsensusAction, now: number): void {
    if (action.do === 'propose' && this.proposes) {
      const timestamp = this.network.rules
        .familyOf(action.parent.state!)
        .timestamp(action.parent.state!, action.turn, now)
      const block = makeBlock(this.network, action.parent, { rank: action.turn.rank, timestamp })
      this.receive(block, now)
      this.blocks.push(block)
    }
    if (action.do !== 'store') return
    expect(
      admitVote(
        this.rows.filter(row => row.height === action.row.height),
        0,
        action.row
      ),
      'the rules must not request a vote that the vote guard rejects (R6)'
    ).toEqual({ ok: true })
    this.rows.push(action.row)
    const vote = voteFor(
      this.network,
      this.signer,
      action.entry,
      action.row.kind === 'finalise' ? VOTE_FINALISE : VOTE_NOTARISE
    )
    this.votes.push(vote)
    this.rounds.addVote(vote)
  }

  receive(block: BlockEntry, now = block.header.timestamp): BlockEntry {
    if (block.height <= this.network.tree.final.height) return block
    const entry = addBlock(this.network.tree, block, now)
    this.rounds.noteBlock(entry)
    return entry
  }

  /** Returns this validator's stored votes at a height, formatted as `kind:hash`. */
  storedVotes(height = 1): string[] {
    return this.rows
      .filter(row => row.height === height && row.kind !== 'propose')
      .map(row => `${row.kind}:${row.hash}`)
  }
}

/**
 * Creates a test node that is one of four validators. Also creates one block at height 1 for each
 * proposer rank.
 */
function setUpRound(options: ConstructorParameters<typeof TestNode>[2] = {}) {
  const node = new TestNode(0, 4, options)
  const blocks = [0, 1, 2, 3].map(rank => makeBlock(node.network, node.network.tree.final, { rank }))
  const [r0, r1, r2, r3] = blocks as [BlockEntry, BlockEntry, BlockEntry, BlockEntry]
  return {
    node,
    r0,
    r1,
    r2,
    r3,
    certificate: (block: BlockEntry, kind = VOTE_NOTARISE) =>
      certificateFor(node.network, node.network.signers.slice(1), block, kind)
  }
}
const actionsOfKind = (actions: ConsensusAction[], kind: ConsensusAction['do']) =>
  actions.filter(action => action.do === kind)
const notarise = (block: BlockEntry) => `notarise:${block.hash}`
const finalise = (block: BlockEntry) => `finalise:${block.hash}`

describe('a finalisation that an abstention prevented (R13, R18)', () => {
  it.each([4, 40])('is cast once the abstention ends, by one of %i validators', size => {
    const node = new TestNode(0, size)
    const { network, rounds } = node
    const block = node.receive(makeBlock(network, network.tree.final, { rank: 0 }))
    node.advance(START)
    rounds.beginAbstention(GOODBYE)
    rounds.addCertificate(certificateFor(network, network.signers.slice(1), block))
    node.advance(START)
    expect([rounds.round, node.storedVotes()]).toEqual([2, [notarise(block)]])
    rounds.setAbstention(null)
    node.advance(START)
    expect(node.storedVotes()).toEqual([notarise(block), finalise(block)])
  })
})

describe('a certificate that gives a block another height', () => {
  it.each([VOTE_NOTARISE, VOTE_FINALISE])('has no effect and fails no assertion (kind %i)', kind => {
    const { node, r0, certificate } = setUpRound()
    node.rounds.addCertificate(certificateFor(node.network, node.network.signers, node.receive(r0), VOTE_FINALISE))
    node.advance(START)
    expect(node.rounds.addCertificate(certificate({ ...r0, height: 2 }, kind))).toBeNull()
    const next = node.receive(makeBlock(node.network, node.network.tree.final, { rank: 0 }))
    node.rounds.addCertificate(certificate(next))
    node.advance(START)
    expect([node.network.tree.final.height, node.storedVotes(2)]).toEqual([1, [finalise(next)]])
  })
})

describe('a sole validator (R3)', () => {
  const alone = (schemaVersion: number) => {
    const rules = { schemaVersion, minCommittee: 9 }
    const node = Array.from({ length: 8 }, (_, number) => new TestNode(number, 8, rules)).find(({ rounds }) =>
      rounds.isValidator(1)
    )!
    expect(node.rounds.setAt(1)!.weights.size).toBe(1)
    return { node, last: node.receive(makeBlock(node.network, node.network.tree.final, { rank: 7 })) }
  }

  it('a sole validator waits at most two slots for blocks from better-ranked proposers', () => {
    const { node, last } = alone(RULES_VERSION)
    node.advance(START + 2 * SLOT - 1)
    expect(node.storedVotes()).toEqual([])
    expect(node.wakeAt).toBe(START + 2 * SLOT)
    node.advance(START + 2 * SLOT)
    expect(node.storedVotes()[0]).toBe(notarise(last))
  })

  it('under older rule versions, a sole validator waits one slot for each better-ranked proposer', () => {
    const { node, last } = alone(FIRST_VERSION.shortLoneWait - 1)
    node.advance(START + 7 * SLOT - 1)
    expect(node.storedVotes()).toEqual([])
    node.advance(START + 7 * SLOT)
    expect(node.storedVotes()[0]).toBe(notarise(last))
  })
})

describe('proposing (R2)', () => {
  it('proposes exactly once per round, one block interval after the parent', () => {
    const { node } = setUpRound()
    expect(actionsOfKind(node.advance(START - 1), 'propose')).toEqual([])
    expect(node.wakeAt).toBe(START)
    expect(actionsOfKind(node.advance(START), 'propose')).toMatchObject([{ tentative: false }])
    expect(actionsOfKind(node.advance(START + 1), 'propose'), 'once per parent').toEqual([])
  })

  it('starts a round’s timing at the moment of entry when the node enters the round late', () => {
    const { node, r0, certificate } = setUpRound()
    node.receive(r0)
    node.rounds.addCertificate(certificate(r0))
    const late = START + 9000
    node.advance(late)
    expect(node.rounds.round).toBe(2)
    expect(node.rounds.startOf(node.network.tree.get(r0.hash)!)).toBe(late)
  })

  it('lets all four proposers propose at the start of the round, whatever their rank', () => {
    for (let number = 0; number < 4; number++) {
      const node = new TestNode(number, 4)
      expect(actionsOfKind(node.advance(START - 1), 'propose')).toEqual([])
      expect(actionsOfKind(node.advance(START), 'propose')).toHaveLength(1)
    }
  })

  it('neither proposes nor votes when the node is not registered', () => {
    const network = createNetwork(4)
    const rounds = new RankedRounds(network.tree, { self: signerAt(77).publicKey }, TEST_TIME)
    addBlock(network.tree, makeBlock(network, network.tree.final))
    expect(
      rounds
        .advance(START + 100 * SLOT)
        .actions.filter(action => action.do === 'store' || (action.do === 'propose' && !action.tentative))
    ).toEqual([])
    expect(rounds.isValidator(1)).toBe(false)
  })
})

describe('notarising (R3)', () => {
  it('votes for the best-ranked block at the start of the round and never for a worse-ranked one afterwards', () => {
    const { node, r0, r1, r2, r3 } = setUpRound()
    for (const block of [r3, r1, r0, r2]) node.receive(block)
    node.advance(START)
    for (let slot = 0; slot < 5; slot++) node.advance(START + slot * SLOT)
    expect(node.storedVotes()).toEqual([notarise(r0)])
  })

  it('delays its vote for a block by one slot for each proposer that ranks better than the block’s proposer', () => {
    for (const rank of [1, 2, 3] as const) {
      const made = setUpRound()
      const block = [made.r0, made.r1, made.r2, made.r3][rank]!
      made.node.receive(block)
      made.node.advance(START + rank * SLOT - 1)
      expect(made.node.storedVotes()).toEqual([])
      expect(made.node.wakeAt).toBe(START + rank * SLOT)
      made.node.advance(START + rank * SLOT)
      expect(made.node.storedVotes()).toEqual([notarise(block)])
    }
  })

  it('votes for the best-ranked block whose waiting time has passed, and votes again only if a better-ranked block arrives', () => {
    const { node, r0, r1, r2, r3 } = setUpRound()
    node.receive(r2)
    node.receive(r1)
    node.advance(START + 2 * SLOT)
    expect(node.storedVotes()).toEqual([notarise(r1)])
    node.receive(r0)
    node.receive(r3)
    node.advance(START + 3 * SLOT)
    expect(node.storedVotes()).toEqual([notarise(r1), notarise(r0)])
  })

  it('skips an invalid block and votes for the next-ranked block', () => {
    const { node, r0, r1 } = setUpRound()
    const header = { ...r0.header, stateRoot: new Uint8Array(32) }
    node.receive({ ...r0, header, hash: toHex(new Uint8Array(32).fill(9)), hashBytes: new Uint8Array(32).fill(9) })
    node.receive(r1)
    node.advance(START + SLOT)
    expect(node.storedVotes()).toEqual([notarise(r1)])
  })

  it('does not vote for a block until its body arrives', () => {
    const { node, r0 } = setUpRound()
    const added = node.network.tree.add(r0.hashBytes, r0.header, r0.signature, null, START)
    expect(added.ok).toBe(true)
    node.advance(START)
    expect(node.storedVotes()).toEqual([])
    expect(node.rounds.missingBodies()).toEqual([r0.hash])
    node.rounds.markDirty()
    node.network.tree.add(r0.hashBytes, r0.header, r0.signature, r0.transactions, START)
    node.advance(START)
    expect(node.storedVotes()).toEqual([notarise(r0)])
  })

  it('reports and disqualifies an equivocating proposer, and does not vote for its second block', () => {
    const { node, r0, r1 } = setUpRound()
    const equivocation = makeBlock(node.network, node.network.tree.final, { rank: 0, timestamp: START + INTERVAL })
    node.receive(r0)
    node.advance(START)
    node.receive(equivocation)
    node.receive(r1)
    const actions = node.advance(START + 5 * SLOT)
    expect(actionsOfKind(actions, 'evidence')).toMatchObject([
      { first: { hash: r0.hash }, second: { hash: equivocation.hash } }
    ])
    expect(node.storedVotes()).not.toContain(notarise(equivocation))
    expect(node.rounds.record(1).disqualified.size).toBe(1)
    expect(node.storedVotes(), 'the next rank gets a vote').toEqual([notarise(r0), notarise(r1)])
  })
})

describe('a validator’s vote delay for blocks that it dislikes (taste, R8)', () => {
  const dislike = (rank: number, slots: number) => ({ taste: (header: Header) => (header.rank === rank ? slots : 0) })

  it('halves the delay before voting for a disliked block with each further round without finality, down to zero', () => {
    expect([0, 1, 2, 3, 4, 33, 65].map(lag => fadedTaste(7, lag))).toEqual([7, 7, 3, 1, 0, 0, 0])
  })

  it('delays the vote for a disliked block by the number of slots that the validator chose', () => {
    const { node, r0 } = setUpRound(dislike(0, 3))
    node.receive(r0)
    node.advance(START + 3 * SLOT - 1)
    expect(node.storedVotes()).toEqual([])
    node.advance(START + 3 * SLOT)
    expect(node.storedVotes()).toEqual([notarise(r0)])
  })

  it('prefers a better-ranked block that it dislikes to a worse-ranked block, once the extra vote delay has passed', () => {
    const { node, r0, r1 } = setUpRound(dislike(0, 2))
    node.receive(r0)
    node.receive(r1)
    node.advance(START + 2 * SLOT)
    expect(node.storedVotes()).toEqual([notarise(r0)])
  })

  it('votes for a worse-ranked block while its vote for the best block is delayed, and votes for the best block when the delay ends', () => {
    const { node, r0, r1 } = setUpRound(dislike(0, 2))
    node.receive(r0)
    node.receive(r1)
    node.advance(START + SLOT)
    node.advance(START + 2 * SLOT)
    expect(node.storedVotes()).toEqual([notarise(r1), notarise(r0)])
  })

  it('never votes for an invalid block, even with a vote delay of zero', () => {
    const { node, r0 } = setUpRound({ taste: () => 0 })
    node.receive({
      ...r0,
      header: { ...r0.header, rank: 1 },
      hash: toHex(new Uint8Array(32).fill(9)),
      hashBytes: new Uint8Array(32).fill(9)
    })
    node.advance(START + 20 * SLOT)
    expect(node.storedVotes()).toEqual([])
  })
})

describe('ending a round (R4, R5)', () => {
  it('enters the next round as soon as a quorum has notarised a block', () => {
    const { node, r0 } = setUpRound()
    node.receive(r0)
    node.advance(START)
    for (const signer of node.network.signers.slice(1, 3))
      expect(node.rounds.addVote(voteFor(node.network, signer, r0))).toBeNull()
    const actions = node.advance(START + 30)
    expect(actionsOfKind(actions, 'notarised')).toHaveLength(1)
    expect(node.rounds.round).toBe(2)
    expect(node.rounds.record(2).enteredAt).toBe(START + 30)
  })

  it('stays in the round when only two of four validators vote, even if one repeats its vote', () => {
    const { node, r0 } = setUpRound()
    node.receive(r0)
    node.advance(START)
    const vote = voteFor(node.network, node.network.signers[1]!, r0)
    expect(node.rounds.addVote(vote)).toBeNull()
    for (let i = 0; i < 10; i++) expect(node.rounds.addVote(vote)).toMatchObject({ code: 'duplicate' })
    node.advance(START + 50 * SLOT)
    expect(node.rounds.round).toBe(1)
    expect(node.rounds.weights(node.network.tree.get(r0.hash)!)).toEqual({ notarised: 2, finalised: 0, total: 4 })
  })

  it('votes to finalise the round’s winning block if the validator notarised no other block', () => {
    const { node, r0, certificate } = setUpRound()
    node.receive(r0)
    node.advance(START)
    node.rounds.addCertificate(certificate(r0))
    node.advance(START)
    expect(node.storedVotes()).toEqual([notarise(r0), finalise(r0)])
  })

  it('votes to finalise the round’s winning block if the validator notarised no block at all', () => {
    const { node, r0, certificate } = setUpRound()
    node.receive(r0)
    node.rounds.addCertificate(certificate(r0))
    node.advance(START - 500)
    expect(node.storedVotes()).toEqual([finalise(r0)])
  })

  it('does not vote to finalise the winning block after notarising another one, even across a restart', () => {
    const first = setUpRound()
    first.node.receive(first.r1)
    first.node.advance(START + SLOT)
    first.node.receive(first.r0)
    first.node.rounds.addCertificate(first.certificate(first.r0))
    first.node.advance(START + SLOT)
    expect(first.node.storedVotes()).toEqual([notarise(first.r1)])

    const restarted = setUpRound()
    restarted.node.rounds.restore({ kind: 'notarise', height: 1, hash: restarted.r1.hash, parent: restarted.r1.parent })
    restarted.node.receive(restarted.r0)
    restarted.node.rounds.addCertificate(restarted.certificate(restarted.r0))
    restarted.node.advance(START)
    expect(restarted.node.storedVotes()).toEqual([])
  })

  it('never votes to notarise a block after leaving the round or casting a commit vote in the round', () => {
    const { node, r0, r1, certificate } = setUpRound()
    node.receive(r1)
    node.rounds.addCertificate(certificate(r1))
    node.advance(START)
    node.receive(r0)
    node.advance(START + 50 * SLOT)
    expect(node.storedVotes()).toEqual([finalise(r1)])

    const restarted = setUpRound()
    restarted.node.rounds.restore({ kind: 'finalise', height: 1, hash: restarted.r1.hash, parent: restarted.r1.parent })
    restarted.node.receive(restarted.r0)
    restarted.node.advance(START + 5 * SLOT)
    expect(restarted.node.storedVotes()).toEqual([])
  })

  it('stays in the round and requests the body when a certified block is missing', () => {
    const { node, r0, certificate } = setUpRound()
    expect(node.rounds.addCertificate(certificate(r0))).toBeNull()
    node.advance(START)
    expect(node.rounds.round).toBe(1)
    expect(node.rounds.missingBodies()).toEqual([r0.hash])
    node.receive(r0)
    node.advance(START)
    expect(node.rounds.round).toBe(2)
  })

  it('finalises a block and its ancestors once a quorum has voted to finalise it', () => {
    const { node, r0, certificate } = setUpRound()
    node.receive(r0)
    node.rounds.addCertificate(certificate(r0))
    node.advance(START)
    const child = node.receive(makeBlock(node.network, node.network.tree.get(r0.hash)!))
    node.rounds.addCertificate(certificate(child, VOTE_FINALISE))
    const finals = actionsOfKind(node.advance(START + INTERVAL), 'finalised')
    expect(finals).toMatchObject([{ entry: { hash: child.hash }, finals: [{ hash: r0.hash }, { hash: child.hash }] }])
    expect(node.network.tree.final.hash).toBe(child.hash)
    expect(node.rounds.round).toBe(3)
  })
})

describe('validator set of a height (R9)', () => {
  it('rejects votes and certificates that have a non-member signer, no quorum, an unknown epoch or an already final height', () => {
    const { node, r0, certificate } = setUpRound()
    const far = { height: 17, hashBytes: new Uint8Array(32) }
    expect(node.rounds.addVote(voteFor(node.network, signerAt(77), r0))).toMatchObject({ code: 'not-a-member' })
    expect(node.rounds.addVote(voteFor(node.network, node.network.signers[1]!, far))).toMatchObject({
      code: 'unknown-set'
    })
    expect(node.rounds.addCertificate(certificateFor(node.network, node.network.signers, far))).toMatchObject({
      code: 'unknown-set'
    })
    expect(
      node.rounds.addCertificate(certificateFor(node.network, node.network.signers.slice(0, 2), r0))
    ).toMatchObject({ code: 'certificate-weight' })
    node.receive(r0)
    node.rounds.addCertificate(certificate(r0, VOTE_FINALISE))
    node.advance(START)
    expect(node.rounds.addVote(voteFor(node.network, node.network.signers[1]!, r0))).toMatchObject({
      code: 'below-final'
    })
    expect(node.rounds.addCertificate(certificate(r0))).toMatchObject({ code: 'below-final' })
  })
})

describe('block timestamps (R10)', () => {
  it('votes for a block dated in the future only once its timestamp is at most one slot ahead of the clock', () => {
    const { node } = setUpRound()
    const future = makeBlock(node.network, node.network.tree.final, { rank: 0, timestamp: TEST_TIME + 20_000 })
    node.receive(future)
    node.advance(TEST_TIME + 20_000 - SLOT - 1)
    expect(node.storedVotes()).toEqual([])
    node.advance(TEST_TIME + 20_000 - SLOT)
    expect(node.storedVotes()).toEqual([notarise(future)])
  })
})

/**
 * Creates validators that exchange messages instantly. The validators listed in `mute` neither send
 * nor receive messages.
 */
function createCluster(size: number, { mute = [] as number[], parameters = {} } = {}) {
  const nodes = Array.from(
    { length: size },
    (_, number) => new TestNode(number, size, { ...parameters, proposes: true })
  )
  const online = nodes.filter(node => !mute.includes(node.number))
  const sent = new Map(online.map(node => [node, { blocks: 0, votes: 0 }]))
  const exchange = (now: number) => {
    for (let quiet = false; !quiet;) {
      quiet = true
      for (const node of online) node.advance(now)
      for (const node of online) {
        const at = sent.get(node)!
        for (const block of node.blocks.slice(at.blocks))
          for (const other of online) if (other !== node) other.receive(block, now)
        for (const vote of node.votes.slice(at.votes))
          for (const other of online) if (other !== node) other.rounds.addVote(vote)
        if (at.blocks < node.blocks.length || at.votes < node.votes.length) quiet = false
        sent.set(node, { blocks: node.blocks.length, votes: node.votes.length })
      }
    }
  }
  /** @param until The duration in virtual milliseconds. */
  const run = (until: number) => {
    for (let now = TEST_TIME; now <= TEST_TIME + until; now += 100) exchange(now)
  }
  return { nodes, clearSleep: online, run }
}

/**
 * Returns a node's final block hashes by height, and fails if it finalised two blocks at one height
 * (S1).
 */
function finalsOf(node: TestNode): string[] {
  const finals: string[] = []
  for (const action of node.actions) {
    if (action.do !== 'finalised') continue
    for (const entry of action.finals) {
      expect(finals[entry.height - 1]).toBeUndefined()
      finals[entry.height - 1] = entry.hash
    }
  }
  return finals
}

describe('a cluster of validators', () => {
  it('a single validator finalises one block per block interval (R11)', () => {
    const { nodes, run } = createCluster(1)
    run(20_000)
    expect(finalsOf(nodes[0]!)).toHaveLength(10)
    expect(nodes[0]!.network.tree.final.height).toBe(10)
  })

  it.each([
    ['two validators', 2],
    ['three validators', 3],
    ['five validators', 5]
  ])('finalises the top-ranked block at each height when all %s propose a block', (_, size) => {
    const { nodes, run } = createCluster(size, { parameters: { minCommittee: 1, heartbeatTtl: 1000 } })
    run(20_000)
    const finals = finalsOf(nodes[0]!)
    expect(finals.length).toBeGreaterThanOrEqual(9)
    for (const node of nodes) {
      expect(finalsOf(node), 'all nodes finalise the same blocks').toEqual(finals)
      expect(actionsOfKind(node.actions, 'propose').length, 'every node proposes').toBeGreaterThanOrEqual(9)
    }
    for (const [i, hash] of finals.entries())
      expect(nodes[0]!.network.tree.get(hash)!.header, `height ${i + 1}`).toMatchObject({ rank: 0 })
  })

  it('lets only the earlier-registered member vote in a room of two members, which is below the minimum committee size', () => {
    const { nodes, run } = createCluster(2, { parameters: { heartbeatTtl: 1000 } })
    run(12_000)
    expect(finalsOf(nodes[0]!).length).toBeGreaterThanOrEqual(5)
    expect(finalsOf(nodes[1]!)).toEqual(finalsOf(nodes[0]!))
    expect(nodes.map(node => node.votes.length > 0).filter(Boolean)).toHaveLength(1)
  })

  it.each([0, 1, 2, 3])('keeps finalising blocks when validator number %i of four is offline', silent => {
    const { clearSleep: online, run } = createCluster(4, { mute: [silent], parameters: { heartbeatTtl: 1000 } })
    run(40_000)
    const finals = finalsOf(online[0]!)
    expect(finals.length).toBeGreaterThanOrEqual(8)
    for (const node of online) expect(finalsOf(node)).toEqual(finals)
  })

  it('builds only provisional blocks and notarises none when two of four validators are offline', () => {
    const { clearSleep: online, run } = createCluster(4, { mute: [2, 3], parameters: { heartbeatTtl: 1000 } })
    run(40_000)
    for (const node of online) {
      expect(actionsOfKind(node.actions, 'notarised')).toEqual([])
      expect(node.network.tree.final.height).toBe(0)
      const tentative = node.actions.filter(action => action.do === 'propose' && action.tentative)
      expect(tentative.length).toBeGreaterThan(3)
      expect(node.rounds.head(TEST_TIME + 40_000).height).toBeGreaterThan(3)
      expect(node.rounds.stalledSince(TEST_TIME + 40_000)).toBe(START + TENTATIVE_AFTER_SLOTS * SLOT)
    }
    expect(online[0]!.rounds.head(TEST_TIME + 40_000).hash, 'both nodes choose the same head').toBe(
      online[1]!.rounds.head(TEST_TIME + 40_000).hash
    )
  })
})
