import * as v from 'valibot'
import { describe, expect, it } from 'vitest'
import { ClassFrames } from '#shared/classroom/classReplies'
import { BoardExcerpts } from './boardExcerpts.ts'
import { MAX_LEADERS } from './campaignLog.ts'
import { ClassState } from './classState.ts'

const key = n => n.toString(16).padStart(64, '0')
const keysUpTo = last => Array.from({ length: last + 1 }, (_, n) => key(n))

/** A class whose host is member 0. The first 32 members vote and propose, and a block takes a second. */
class Room {
  now = 1_000_000
  height = 1
  /** The lent tickets of each member, by number. */
  lent: Record<number, number> = {}
  hasBacking = true

  constructor(students) {
    this.members = keysUpTo(students)
    this.weights = new Map(this.members.slice(0, 32).map(member => [member, 1]))
    this.state = new ClassState(this.snapshot({}), () => 0, this.now)
    this.run(1)
  }

  snapshot(block) {
    const { height, members, weights } = this
    const voters = [...weights.keys()]
    const lenders = Object.values(this.lent).reduce((sum, tickets) => sum + tickets, 0)
    const held = new Map(voters.map((voter, n) => [voter, 1 + (this.lent[n] ?? 0)]))
    const final = {
      height,
      hash: key(height),
      proposer: key(0),
      timestamp: this.now,
      voters,
      signers: voters,
      weights,
      ...block
    }
    return {
      networkId: key(777),
      address: '',
      family: 'midnight',
      blockIntervalMs: 1000,
      recovery: 'anchored',
      agents: members.map((publicKey, n) => ({ publicKey, name: `Member ${n}`, online: true })),
      self: key(0),
      missing: null,
      weights,
      checkpoint: null,
      convicted: [],
      alive: members,
      pending: [],
      leading: null,
      finals: [final],
      draw: this.hasBacking ? { held, lenders, tickets: held.size + lenders } : undefined
    }
  }

  run(blocks, block = {}) {
    for (let i = 0; i < blocks; i++) {
      this.now += 1000
      this.height++
      for (const student of this.members.slice(1)) this.state.checkIn(student, this.now)
      this.state.update(this.snapshot(block), this.now)
    }
  }

  teach(command) {
    return this.state.execute(command, this.now)
  }

  get board() {
    return this.state.board(this.now)
  }

  end() {
    this.teach({ kind: 'normal' })
    return this.board.outcome
  }
}

function campaigning(lent, students = 3) {
  const room = new Room(students)
  room.lent = lent
  room.run(1)
  expect(room.teach({ kind: 'begin', name: 'campaign' }).ok).toBe(true)
  return room
}

describe('a campaign', () => {
  it('compares the most popular student’s votes with those that made that student’s block final', () => {
    const room = campaigning({ 1: 1, 2: 3 })
    room.run(6, { proposer: key(2), lender: key(3), signers: keysUpTo(2) })
    const height = room.height
    expect(room.board.experiment.hasResult).toBe(false)
    room.run(4, { proposer: key(1) })
    expect(room.board.experiment.hasResult).toBe(true)
    expect(room.board.pupils.map(({ campaignBlocks }) => campaignBlocks)).toEqual([4, 6, undefined])
    expect(room.state.networkCommand(room.now), 'it causes no fault').toBeNull()

    const outcome = room.end()
    expect(outcome).toMatchObject({ verdict: { finding: 'needed-quorum' }, hitVotes: 1, voters: 4, needed: 3 })
    expect(outcome.campaign).toMatchObject({ blocks: 10, lentBlocks: 6, tickets: 8, candidates: 4 })
    const example = { height, isOwn: true, votes: 3 }
    expect(outcome.campaign.favourite).toEqual({ name: 'Member 2', peakChance: 500, blocks: 6, example })

    room.lent = { 3: 4 }
    room.run(20, { proposer: key(3) })
    expect(room.board.outcome.campaign, 'later blocks do not count').toEqual(outcome.campaign)
    const [frame] = v.parse(ClassFrames, JSON.parse(JSON.stringify([{ at: room.now, board: room.board }])))
    expect(frame.board.outcome.campaign).toEqual(outcome.campaign)
  })

  it.each([
    ['nobody lends', {}, 20, {}, 'no-favourite'],
    ['only the server holds lent tickets', { 0: 2 }, 20, {}, 'no-favourite'],
    ['no block has a quorum of its own', { 1: 2 }, 20, { signers: null }, 'no-favourite'],
    ['it ends after a few draws', { 1: 2 }, 9, {}, 'too-short'],
    ['the favourite’s deposit is a quorum', { 1: 2 }, 20, { weights: new Map([[key(1), 9]]) }, 'own-quorum']
  ])('is inconclusive if %s', (_, lent, blocks, block, reason) => {
    const room = campaigning(lent)
    room.run(blocks, block)
    expect(room.end()).toMatchObject({ verdict: { state: 'inconclusive', reason }, campaign: { blocks } })
  })

  it('does not claim a block for a favourite who won none', () => {
    const room = campaigning({ 1: 1 })
    room.run(10)
    expect(room.end().campaign.favourite).toMatchObject({ blocks: 0, example: { isOwn: false } })
  })

  it('adds up the tickets that a student has held on two devices', () => {
    const room = campaigning({ 1: 3, 2: 2 }, 4)
    room.run(5, { proposer: key(1) })
    room.lent = { 4: 3, 2: 2 }
    room.run(6)
    room.teach({ kind: 'merge', who: key(4), into: key(1) })
    room.members = room.members.filter(member => member !== key(1))
    room.run(1)
    expect(room.end()).toMatchObject({
      verdict: { finding: 'needed-quorum' },
      hitVotes: 1,
      campaign: { favourite: { blocks: 5, example: { isOwn: true } } }
    })
  })

  it('stops naming a student whom the teacher removes', () => {
    const room = campaigning({ 1: 2 })
    room.run(10, { proposer: key(1) })
    room.end()
    room.teach({ kind: 'remove', who: key(1) })
    const { campaign } = room.board.outcome
    expect(JSON.stringify(campaign)).not.toContain('Member 1')
    expect(campaign).toMatchObject({ candidates: 4, favourite: { blocks: 10 } })
  })

  it('ends within five minutes on the slowest network', () => {
    const room = campaigning({})
    room.state.update({ ...room.state.snapshot, patience: 3 }, room.now)
    room.run(300)
    expect(room.board.outcome.name).toBe('campaign')
  })

  it('ends when the room loses backing, and then cannot begin', () => {
    const room = campaigning({})
    room.hasBacking = false
    room.run(1)
    expect(room.board.experiment).toBeNull()
    expect(room.teach({ kind: 'begin', name: 'campaign' })).toMatchObject({ code: 'no-backing' })
  })

  it('lists only the leaders of 300 students, and sends their phones no standings', () => {
    const room = campaigning({ 20: 9 }, 300)
    room.run(2, { proposer: key(20) })
    const { campaign } = room.board.experiment
    expect([campaign.leaders.length, campaign.leaders[0].name, campaign.candidates]).toEqual([
      MAX_LEADERS,
      'Member 20',
      32
    ])
    const excerpts = new BoardExcerpts()
    excerpts.update(room.board)
    const excerpt = excerpts.forStudent(key(20), 0)
    expect([excerpt.experiment.campaign, excerpt.pupils[0].campaignBlocks]).toEqual([undefined, 2])
  })

  it('leaves no trace in a class that does not run it', () => {
    const [withBacking, without] = [true, false].map(hasBacking => {
      const room = new Room(3)
      room.hasBacking = hasBacking
      room.teach({ kind: 'begin', name: 'out' })
      room.run(5)
      return JSON.stringify([room.board, room.end(), room.state.saved])
    })
    expect(withBacking).toBe(without)
    expect(withBacking).not.toMatch(/campaign|backing/i)
  })
})
