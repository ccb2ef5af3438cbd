/**
 * Tests that nobody but the anchor can undo a final block (R23). Node 0 is the server and node 1 an
 * honest visitor. The simulator's checkers fail a test at the first conflicting final block.
 */
import { describe, expect, it } from 'vitest'
import { presenceBytes, signVote } from '#core/crypto/signing'
import { VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import { certificateFor, compose, makeBlock, signerAt } from '#core/testing/network'
import { anchoredRoom, handOver } from '../testing/anchoredRoom.ts'
import { range } from '../testing/defaultRoom.ts'

const KEYS = range(2, 6)
const byzantine = nodes => nodes.map(node => ({ kind: 'liar', node, lie: 'clone', at: 0 }))

describe('keys that run on both sides of a partition', () => {
  it.each([
    [1, 4, [0]],
    [1, 13, [0, 1, 2, 3]],
    [5, 7, [0]]
  ])('cannot fork a room, being %i of %i', (count, members, withServer) => {
    const keys = range(members - count, members - 1)
    const copies = range(members, members + count - 1)
    const changes = { nodes: members + count, byzantine: count, clones: count }
    const room = anchoredRoom(members, changes, byzantine([...keys, ...copies]))
    const visitor = keys[0] - 1
    room.join(copies)
    room.pass(3)
    const partition = room.sim.partition([...withServer, ...keys])
    room.sim.submit(keys[0], { kind: 'heartbeat' })
    room.pass(5)
    expect([room.growth(visitor, 20), room.growth(0, 20) > 0]).toEqual([0, true])
    for (const node of [...keys, ...copies]) room.sim.crash(node, null)
    room.sim.heal(partition)
    room.resume(0, 30)
    room.secondsUntil(() => room.core(visitor).tree.final.hash === room.core(0).tree.final.hash, 30)
  })
})

/**
 * Stops the person's five nodes just before a round in which one of them ranks first, and cuts the
 * honest nodes off from each other. The test then signs for the keys.
 */
function capturedRoom() {
  const room = anchoredRoom(7, { byzantine: KEYS.length }, byzantine(KEYS))
  const { sim } = room
  const leads = node => room.core(node).rounds.turnOn(room.core(node).tree.final)?.rank === 0
  do {
    const height = room.height(0) + 1
    room.secondsUntil(() => range(0, 6).every(node => room.height(node) === height), 10)
  } while (!KEYS.some(leads))
  for (const node of KEYS) sim.crash(node, null)
  sim.partition([0])
  const { genesis, networkId, rules, rounds, tree } = room.core(0)
  // A block counts from a slot before it is due.
  sim.runUntil(rounds.dueAt(tree.final) - genesis.config.slotMs + 100)
  const signers = KEYS.map(node => sim.nodes[node].signer)
  const network = { genesis, networkId, rules, signers, tree }
  const gossip = (node, kind, value) => {
    sim.give(node, { type: 'gossip', from: '2', message: { kind, value } })
    room.pass(0.05)
  }
  return {
    ...room,
    base: tree.final,
    network,
    gossip,
    /** Returns the blocks that the keys can propose on a parent, best first. */
    blocksOn(parent, options = {}) {
      const ranking = rules.familyOf(parent.state).ranking(parent.state)
      const ranks = ranking.flatMap(({ publicKey }, rank) => (KEYS.includes(sim.indexOfKey(publicKey)) ? [rank] : []))
      return ranks.map(rank => makeBlock(network, parent, { rank, ...options }))
    },
    notarise(node, block) {
      const { header, signature, transactions } = block
      gossip(node, 'announce', { header, signature, parentCertificate: [], body: [transactions] })
      gossip(node, 'certificate', certificateFor(network, signers, block, VOTE_NOTARISE))
    },
    voteToFinalise(node, { height, hashBytes: hash }, voters = signers) {
      for (const signer of voters)
        gossip(node, 'vote', signVote(networkId, { kind: VOTE_FINALISE, height, hash }, signer))
    },
    finalisation: block => certificateFor(network, signers, block, VOTE_FINALISE),
    signedByAnchor: ({ height }) => room.core(0).rounds.peek(height)?.ownFinalisation ?? null
  }
}

describe('five keys of seven', () => {
  it('cannot finalise a block without the anchor, with loose votes or with a certificate', () => {
    const room = capturedRoom()
    const [block] = room.blocksOn(room.base)
    room.notarise(1, block)
    room.voteToFinalise(1, block)
    room.gossip(1, 'certificate', room.finalisation(block))
    expect(room.height(1)).toBe(room.base.height)

    room.notarise(0, block)
    room.voteToFinalise(0, block)
    room.gossip(1, 'certificate', room.core(0).rounds.peek(block.height).finalisation)
    expect([room.core(0).tree.final.hash, room.core(1).tree.final.hash]).toEqual([block.hash, block.hash])
  })

  it('are needed for an ordinary block, which the anchor cannot finalise alone', () => {
    const room = capturedRoom()
    const [block] = room.blocksOn(room.base)
    room.notarise(0, block)
    expect([room.signedByAnchor(block), room.height(0)]).toEqual([block.hash, room.base.height])
  })

  it.each([
    ['', () => undefined],
    [', even after a restart', ({ sim }) => [sim.crash(0, null, 'lost'), sim.restart(0)]]
  ])('cannot lead the anchor away from a block whose finalisation it has signed%s', (_, interrupt) => {
    const room = capturedRoom()
    const [signed, rival] = room.blocksOn(room.base)
    room.notarise(0, signed)
    expect(room.signedByAnchor(signed)).toBe(signed.hash)
    interrupt(room)
    room.pass(2)

    const [child] = room.blocksOn(rival)
    for (const block of [rival, child]) room.notarise(0, block)
    room.voteToFinalise(0, child)
    expect(room.signedByAnchor(child)).toBeNull()
    room.resume(0, 40)
    expect(room.sim.checkers.hashAt(signed.height)).toBe(signed.hash)
  })

  it('cannot make the anchor lock on the loser of two notarised blocks', () => {
    const room = capturedRoom()
    const [, loser, winner] = room.blocksOn(room.base)
    const [child] = room.blocksOn(winner)
    for (const block of [loser, winner]) room.notarise(0, block)
    room.pass(2)
    room.notarise(0, child)
    room.voteToFinalise(0, child)
    expect([room.core(0).tree.final.hash, room.checkpoints]).toEqual([child.hash, []])
  })
})

describe('five keys of seven that have gone', () => {
  const YEAR_MS = 365 * 86_400_000
  const expectTrueTime = room => {
    room.sim.heal('all')
    room.resume(0, 20)
    room.resume(1, 20)
    for (const node of [0, 1]) expect(Math.abs(room.core(node).roomTime(0))).toBeLessThan(1000)
  }

  it('have not moved room time with their clocks', () => {
    const room = capturedRoom()
    const { height, hashBytes: finalHash } = room.base
    for (const signer of room.network.signers) {
      const unsigned = {
        sender: signer.publicKey,
        time: room.sim.now + YEAR_MS,
        height,
        finalHeight: height,
        finalHash
      }
      const signature = signer.sign(
        presenceBytes(room.network.networkId, { ...unsigned, signature: new Uint8Array(64) })
      )
      for (const node of [0, 1]) room.gossip(node, 'presence', { ...unsigned, signature })
    }
    expectTrueTime(room)
  })

  it('have not moved it with blocks, even notarised ones', () => {
    const room = capturedRoom()
    const timestamp = room.core(0).rounds.dueAt(room.base) + YEAR_MS
    for (const block of room.blocksOn(room.base, { timestamp }))
      for (const node of [0, 1]) {
        room.notarise(node, block)
        room.voteToFinalise(node, block)
      }
    expectTrueTime(room)
  })

  it('have not ranked hundreds of absent keys before the anchor', () => {
    const room = capturedRoom()
    const { networkId, signers } = room.network
    const { rounds, tree } = room.core(0)
    /** Finalises one of the keys' blocks before the honest nodes propose theirs. */
    const finalise = transactionsOf => {
      const parent = tree.final
      const nonceOf = ({ publicKey }) => parent.state.agent(publicKey).nonce
      const [block] = room.blocksOn(parent, { transactions: transactionsOf(parent, nonceOf) })
      room.sim.runUntil(Math.max(room.sim.now, rounds.dueAt(parent) - 1000))
      room.notarise(0, block)
      room.voteToFinalise(0, block)
      expect(tree.final.hash).toBe(block.hash)
    }
    const heartbeats = ({ height, hashBytes }, nonceOf) =>
      signers.map(signer => compose.heartbeat(networkId, signer, nonceOf(signer), height, hashBytes))
    const registrations = range(1000, 1199).map(number => compose.register(networkId, signerAt(number), 'Key'))
    for (let block = 0; block < 21; block++)
      finalise((...facts) => [...heartbeats(...facts), ...(block === 18 ? registrations : [])])
    finalise((_, nonceOf) => signers.map(signer => compose.leave(networkId, signer, nonceOf(signer))))
    room.resume(0, 20)
  })
})

it('votes from before a stored handover finalise nothing on the branch that it cuts off', () => {
  const room = anchoredRoom(7, { byzantine: KEYS.length, blockIntervalMs: 10_000 }, byzantine(KEYS))
  const { sim } = room
  handOver(room)
  const height = room.height(1)
  const { genesis, networkId, rules, tree } = room.core(1)
  const signers = KEYS.map(node => sim.nodes[node].signer)
  const network = { genesis, networkId, rules, signers, tree }
  const ranking = rules.familyOf(tree.final.state).ranking(tree.final.state)
  const rank = ranking.findLastIndex(({ publicKey }) => KEYS.includes(sim.indexOfKey(publicKey)))
  const cutOff = makeBlock(network, tree.final, { rank })

  const gossip = (kind, value) => sim.give(1, { type: 'gossip', from: '2', message: { kind, value } })
  gossip('announce', { header: cutOff.header, signature: cutOff.signature, parentCertificate: [], body: [[]] })
  for (const kind of [VOTE_NOTARISE, VOTE_FINALISE])
    gossip('certificate', certificateFor(network, signers, cutOff, kind))
  expect([room.height(1), room.core(1).rounds.round]).toEqual([height, height + 1])
  room.secondsUntil(() => room.height(1) > height, 30)
})
