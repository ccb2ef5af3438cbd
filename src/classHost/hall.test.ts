/**
 * Tests a class of 300 on a chain that the production code builds, with a committee of 32.
 * @module-tag slow
 */
import { beforeAll, beforeEach, expect, it } from 'vitest'
import { unpackFrames } from '#shared/classroom/classFrames'
import type { ClassBoard, TeacherCommand } from '#shared/classroom/classroom'
import { headcountOf } from '#shared/classroom/hall'
import { readinessOf } from '#shared/classroom/readiness'
import { committeeTurns } from '#core/consensus/committeeTurns'
import { cachedHex } from '#core/encoding/bytes'
import { Hall } from '#core/testing/hall'
import { BoardExcerpts } from './boardExcerpts.ts'
import { ClassState } from './classState.ts'
import { FrameLog } from './frameLog.ts'
import type { RoomSnapshot } from './roomSnapshot.ts'

const STUDENTS = 300
const BLOCK_MS = 2000
const START = 1_000_000

/** The host's view after each block. */
const snapshots: RoomSnapshot[] = []
let keys: string[]

beforeAll(() => {
  const hall = new Hall().admit(100).mine().admit(100).mine().admit(100).mine(20)
  const all = hall.network.signers.map(({ publicKey }) => cachedHex(publicKey))
  const self = all[0]!
  keys = all.slice(1)
  for (let i = 0; i < 30; i++) {
    const { weights } = hall.state.currentSet
    const { height, hash } = hall.mine().tip
    const voters = [...weights.keys()]
    const timestamp = START + i * BLOCK_MS
    snapshots.push({
      networkId: 'ab'.repeat(32),
      address: '',
      family: 'midnight',
      blockIntervalMs: BLOCK_MS,
      roomAheadMs: 0,
      hasEqualVotes: true,
      everyoneVotes: false,
      recovery: 'anchored',
      hasLeak: false,
      hasTurns: true,
      agents: all.map((publicKey, n) => ({ publicKey, name: `Student ${n}`, online: weights.has(publicKey) })),
      self,
      missing: null,
      weights: hall.state.currentSet.weights,
      decidedSets: [],
      checkpoint: null,
      convicted: [],
      alive: voters,
      pending: [],
      leading: null,
      committee: {
        seats: 32,
        members: all.length,
        rotationBlocks: 4,
        height,
        turns: committeeTurns(hall.state, hall.network.genesis)!
      },
      finals: [
        {
          height,
          hash,
          proposer: self,
          leader: self,
          rank: 0,
          timestamp,
          voters,
          signers: voters,
          weights,
          isRecovery: false
        }
      ]
    })
  }
})

let state: ClassState, board: ClassBoard, excerpts: BoardExcerpts, log: FrameLog, now: number, blocks: number

function refresh(): void {
  board = state.refreshBoard(now, board)
  excerpts.update(board)
  log.record(board, now)
}
function mine(count: number, present = keys): void {
  for (let i = 0; i < count; i++) {
    now += BLOCK_MS
    for (const key of present) state.checkIn(key, now)
    state.update(snapshots[++blocks]!, now)
    refresh()
  }
}
function teach(command: TeacherCommand): void {
  expect(state.execute(command, now)).toMatchObject({ ok: true })
  refresh()
}
const waitingLast = (): string => board.pupils.findLast(({ isWaiting, seatFrom }) => isWaiting && !seatFrom)!.publicKey

beforeEach(() => {
  let drawn = 0
  ;[now, blocks, excerpts, log] = [START, 0, new BoardExcerpts(), new FrameLog()]
  state = new ClassState(snapshots[0]!, below => (drawn += 7) % below, now)
  for (const key of keys) state.checkIn(key, now)
  board = state.board(now)
  refresh()
})

it('lists everyone as voting or waiting, and hands each seat to the announced student in its place', () => {
  expect(board.pupils.filter(({ votes }) => votes)).toHaveLength(31)
  expect(board.pupils.filter(({ isWaiting }) => isWaiting)).toHaveLength(STUDENTS - 31)
  for (let round = 0; round < 5; round++) {
    const { holders } = board.committee!
    const [next] = board.pupils.filter(({ seatFrom }) => seatFrom).sort((a, b) => a.seatFrom! - b.seatFrom!)
    const [leaving] = board.pupils.filter(({ votes }) => votes).sort((a, b) => a.seatUntil! - b.seatUntil!)
    mine(4)
    expect(board.committee!.change).toEqual({ from: leaving!.publicKey, to: next!.publicKey })
    expect(board.committee!.holders).toEqual(holders.map(key => (key === leaving!.publicKey ? next!.publicKey : key)))
  }
})

it('keeps the QR code large only while students are arriving', () => {
  expect(board.isFilling).toBe(true)
  mine(8)
  expect(board.isFilling).toBeUndefined()
})

it('sends a waiting student a small board, and none for a block that changes nothing for that student', () => {
  mine(8)
  const key = waitingLast()
  const own = excerpts.forStudent(key, 0)!
  expect([own.pupils.map(({ publicKey }) => publicKey), headcountOf(own).here]).toEqual([[key], STUDENTS])
  expect(JSON.stringify(own).length).toBeLessThan(1500)
  mine(4)
  expect(excerpts.forStudent(key, own.serial)).toBeNull()
  teach({ kind: 'rename', who: key, name: 'Anna' })
  expect(excerpts.forStudent(key, own.serial)!.pupils, 'the new name must reach the page').toMatchObject([
    { publicKey: key }
  ])
  const { serial } = board
  teach({ kind: 'remove', who: key, back: false })
  expect(excerpts.forStudent(key, serial)!.pupils).toEqual([])
})

it('lists only the latest arrivals for a visitor', () => {
  expect(excerpts.forVisitor()!.pupils.map(({ publicKey }) => publicKey)).toEqual(keys.slice(-11))
})

it('counts everyone’s answer, and shows everyone the result', () => {
  teach({ kind: 'ask', about: null, text: 'Which?', options: ['A', 'B', 'C'] })
  for (const [i, key] of keys.entries()) state.answer(key, board.question!.id, i % 2)
  teach({ kind: 'reveal' })
  for (const key of keys) expect(excerpts.forStudent(key, 0)!.question!.counts).toEqual([150, 150, 0])
  expect(state.results(now).questions[0]!.answers).toHaveLength(STUDENTS)
})

it('packs its history to a fraction, from which every frame is restored', () => {
  mine(25)
  for (const after of [0, START + 9 * BLOCK_MS]) {
    const [whole, packed] = [log.after(after, false), log.after(after, true)]
    expect(unpackFrames(packed)).toEqual(whole)
    expect(JSON.stringify(packed).length).toBeLessThan(JSON.stringify(whole).length / 5)
  }
})

it.each([
  ['out', 30_000, 1],
  ['third', 45_000, 12],
  ['slow', 180_000, 1]
] as const)('draws the targets of “%s” among those whose seats outlast it', (name, ms, count) => {
  for (let draw = 0; draw < 20; draw++) {
    teach({ kind: 'begin', name })
    const targets = board.pupils.filter(({ part }) => part !== null)
    expect([targets.length, board.experiment!.obstacle]).toEqual([count, undefined])
    for (const { seatUntil } of targets) expect(seatUntil).toBeGreaterThanOrEqual(state.finalHeight + ms / BLOCK_MS)
    teach({ kind: 'normal' })
  }
})

it('concludes nothing from the blocks after a disconnected student’s seat has ended', () => {
  const leaving = () => board.pupils.find(({ seatUntil }) => seatUntil === state.finalHeight + 1)
  while (leaving() === undefined) mine(1)
  teach({ kind: 'begin', name: 'out', who: [leaving()!.publicKey] })
  mine(8)
  teach({ kind: 'normal' })
  expect(board.outcome!.verdict).toEqual({ state: 'inconclusive', reason: 'seat-ended' })
})

it('splits only the seated and the elected, each of whom joins the half of the seat that it takes', () => {
  teach({ kind: 'begin', name: 'split' })
  for (const key of keys) state.checkIn(key, now)
  const onCommittee = board.pupils.filter(({ votes, votesSoon }) => votes || votesSoon)
  expect(state.networkCommand(now)!.groups.flat().sort()).toEqual(onCommittee.map(({ publicKey }) => publicKey).sort())
  expect(headcountOf(excerpts.forStudent(waitingLast(), 0)!).awakeVotes).toEqual([15, 16])
  const elected = onCommittee.find(({ votesSoon }) => votesSoon)!
  expect(elected.part).toBe(onCommittee.find(({ seatUntil }) => seatUntil === elected.seatFrom! - 1)!.part)
})

it('does not ask for more students when too many on the committee are asleep', () => {
  mine(
    4,
    board.pupils.flatMap(({ publicKey, votes }) => (votes ? [] : publicKey))
  )
  expect(readinessOf('out', board)).toEqual({ obstacle: 'seats-absent', missingVoters: 0 })
})
