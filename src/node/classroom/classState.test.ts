import { createHash } from 'node:crypto'
import { beforeEach, describe, expect, it } from 'vitest'
import { ClassState } from './classState'
import { pronounceableCodeOf } from './pronounceableCode'
import { MAX_STUDENTS } from './roster'

const key = n => n.toString(16).padStart(64, '0')
const SERVER = key(0)
const START = 1_000_000
/**
 * Builds a block in the form that nodes report to the classroom. `branch` gives competing blocks
 * different hashes.
 */
const block = (height, final, proposer = 1, branch = '') => ({
  height,
  hash: `${branch}${height}`.padStart(64, 'a'),
  maker: key(proposer),
  final
})
const snapshot = (voters, finalHeight, branch = '') => ({
  networkId: key(77),
  address: '192.168.0.7:8080',
  family: 'midnight',
  blockIntervalMs: 1000,
  needed: Math.floor((2 * voters.length) / 3) + 1,
  agents: [SERVER, ...voters.slice(1)].map((publicKey, i) => ({
    publicKey,
    name: i === 0 ? 'Lighthouse' : `Moth-${i}`,
    votes: true,
    isConvicted: false
  })),
  self: SERVER,
  missing: null,
  checkpointHeight: 0,
  finalHeight,
  blocks: Array.from({ length: Math.min(finalHeight, 8) }, (_, i) =>
    block(finalHeight - Math.min(finalHeight, 8) + i + 1, true, 1, branch)
  )
})

describe('ClassState', () => {
  /** The server and six students are validators, so the quorum is five. */
  const voters = [SERVER, ...[1, 2, 3, 4, 5, 6].map(key)]
  let classState: ClassState
  let now = START
  beforeEach(() => {
    now = START
    let drawn = 0
    classState = new ClassState(snapshot(voters, 1), below => drawn++ % below, now)
    for (const student of voters.slice(1)) classState.checkIn(student, now)
  })
  /** Advances time while the room finalises one block per second and every student checks in. */
  const runHealthy = seconds => {
    for (let i = 0; i < seconds; i++) {
      now += 1000
      classState.update(snapshot(voters, classState.snapshot.finalHeight + 1), now)
      for (const student of voters.slice(1)) classState.checkIn(student, now)
    }
  }
  /**
   * Advances time while each side of a partition builds its own chain. The students on each side
   * report that side's blocks.
   */
  const runPartitioned = (seconds: number, base: number, isFinal: (part: string | null) => boolean = () => false) => {
    for (let i = 1; i <= seconds; i++) {
      now += 1000
      const { pupils: students } = classState.board(now)
      for (const { publicKey, part } of students) {
        classState.checkIn(publicKey, now)
        const blocks = Array.from({ length: i }, (_, j) =>
          block(base + 1 + j, isFinal(part), 1, part === 'left' ? 'b' : 'c')
        )
        classState.report(publicKey, { finalHeight: isFinal(part) ? base + i : base, blocks }, now)
      }
      classState.update(classState.snapshot, now)
    }
  }

  it('numbers duplicate student names, and shows a silent student first as asleep and later as gone', () => {
    for (const n of [1, 2]) expect(classState.roster.rename(key(n), ' Anna ').ok).toBe(true)
    expect(classState.roster.rename(key(3), '\u202e').ok, 'an invisible name is rejected').toBe(false)
    expect(
      classState
        .board(now)
        .pupils.map(({ name }) => name)
        .slice(0, 3)
    ).toEqual(['Anna', 'Anna 2', 'Moth-3'])
    classState.checkIn(key(1), now + 10_000)
    expect(
      classState
        .board(now + 10_000)
        .pupils.map(({ state }) => state)
        .slice(0, 2)
    ).toEqual(['here', 'asleep'])
    expect(classState.board(now + 200_000).pupils.every(({ state }) => state === 'gone')).toBe(true)
  })

  it('reports the blocks of both halves of an evenly partitioned network, and shows none of them as final', () => {
    runHealthy(10)
    const base = classState.snapshot.finalHeight
    expect(classState.execute({ kind: 'begin', name: 'split' }, now).ok).toBe(true)
    expect(classState.shouldSuspendHost, 'the server belongs to neither side').toBe(true)
    const command = classState.networkCommand(now)
    expect(command.groups.map(group => group.length)).toEqual([3, 3])
    expect(new Set(command.groups.flat()).size).toBe(6)
    classState.checkIn(key(9), now)
    expect(
      classState
        .networkCommand(now)
        .groups.map(group => group.length)
        .sort(),
      'a late student joins one of the sides'
    ).toEqual([3, 4])
    runPartitioned(20, base)
    const { halves } = classState.board(now).experiment
    expect(halves.map(({ voters, blocks, finals }) => [voters, blocks.length, finals])).toEqual([
      [3, 20, 0],
      [3, 20, 0]
    ])
    classState.execute({ kind: 'normal' }, now)
    expect([classState.shouldSuspendHost, classState.networkCommand(now)]).toEqual([false, null])
    // The chain of the partition's right-hand side wins, and the server's node receives that chain.
    for (let i = 1; i <= 22; i++)
      classState.update(
        { ...snapshot(voters, base + i, 'c'), blocks: [block(base + i, true, 1, i <= 20 ? 'c' : '')] },
        (now += 100)
      )
    const { outcome } = classState.board(now)
    expect(outcome.halves.map(({ dropped }) => dropped)).toEqual([20, 0])
    expect(outcome).toMatchObject({ name: 'split', needed: 5, voters: 7 })
    expect(outcome.afterMs).toBeGreaterThan(0)
  })

  it('reports final blocks for the side of a partition that has more than two thirds of the votes', () => {
    runHealthy(10)
    const base = classState.snapshot.finalHeight
    classState.execute({ kind: 'begin', name: 'split', who: [1, 2, 3, 4, 5].map(key) }, now)
    runPartitioned(10, base, part => part === 'left')
    expect(classState.board(now).experiment.halves.map(({ finals }) => finals > 0)).toEqual([true, false])
  })

  it('ends every experiment automatically when its time is up', () => {
    for (const name of ['split', 'out', 'third', 'slow', 'pause', 'lie']) {
      expect(classState.execute({ kind: 'begin', name }, now).ok, name).toBe(true)
      expect(
        classState.execute({ kind: 'begin', name: 'out' }, now),
        'only one experiment runs at a time'
      ).toMatchObject({ code: 'busy' })
      const { until } = classState.board(now).experiment
      expect(until - now).toBeLessThanOrEqual(300_000)
      classState.update(classState.snapshot, until - 1)
      expect(classState.networkCommand(until - 1)).not.toBeNull()
      classState.update(classState.snapshot, (now = until))
      expect(
        [classState.networkCommand(now), classState.board(now).experiment, classState.shouldSuspendHost],
        name
      ).toEqual([null, null, false])
      classState.execute({ kind: 'clear' }, now)
      for (const student of voters.slice(1)) classState.checkIn(student, now)
    }
  })

  it('names the missing validators while the chain is stalled, unless a partition experiment caused the stall', () => {
    classState.roster.rename(key(1), 'Ada')
    classState.update(
      { ...snapshot(voters, 1), missing: [1, 9].map(n => ({ publicKey: key(n), name: `Moth-${n}` })) },
      now
    )
    expect(classState.board(now).paused).toEqual({ missing: ['Ada', 'Moth-9'] })
    classState.execute({ kind: 'begin', name: 'split', who: [] }, now)
    expect(classState.board(now).paused).toBeNull()
    classState.execute({ kind: 'normal' }, now)
    expect(classState.board(now + 2000).paused).toBeNull()
    expect(classState.board(now + 20_000).paused).not.toBeNull()
  })

  it("reports a recovery checkpoint in an experiment's outcome only if the checkpoint was signed during that experiment", () => {
    const run = checkpointHeight => {
      classState.execute({ kind: 'begin', name: 'third', who: [] }, now)
      classState.update({ ...snapshot(voters, 9), checkpointHeight }, now)
      classState.execute({ kind: 'normal' }, now)
      return classState.board(now).outcome.hadCheckpoint
    }
    expect([run(5), run(5)]).toEqual([true, false])
  })

  it('disconnects a third of the validators (rounded up) for an experiment, and exempts a student who opts out', () => {
    classState.execute({ kind: 'begin', name: 'third' }, now)
    const { out } = classState.networkCommand(now)
    expect(out).toHaveLength(3)
    classState.setParticipation(out[0], false)
    expect(classState.networkCommand(now).out).toEqual(out.slice(1))
  })

  it('chooses the first volunteer as the equivocating student, even if the teacher picks someone else', () => {
    classState.execute({ kind: 'begin', name: 'lie', who: [key(3)] }, now)
    expect(classState.networkCommand(now).liars).toEqual([])
    for (const n of [2, 5]) classState.setParticipation(key(n), true)
    expect(classState.networkCommand(now).liars).toEqual([key(2)])
    expect(classState.board(now).pupils.find(({ part }) => part === 'liar').publicKey).toBe(key(2))
  })

  it('lets students change their predictions until the experiment begins, and hides the totals until the teacher reveals them', () => {
    const ask = { kind: 'ask', about: 'out', text: 'Do blocks still become final?', options: ['Yes', 'No'] }
    expect(classState.execute({ ...ask, options: ['Yes'] }, now)).toMatchObject({ code: 'bad-question' })
    expect(classState.execute({ ...ask, text: 'x'.repeat(500) }, now)).toMatchObject({ code: 'bad-question' })
    expect(classState.execute(ask, now).ok).toBe(true)
    const { id } = classState.board(now).question
    for (const [n, option] of [
      [1, 0],
      [2, 1],
      [2, 0],
      [3, 1],
      [4, 7],
      [5, -1],
      [6, 0.5]
    ])
      classState.answer(key(n), id, option)
    expect(classState.board(now).question).toMatchObject({ answers: 3, counts: null })
    classState.execute({ kind: 'begin', name: 'out' }, now)
    classState.answer(key(3), id, 0)
    classState.execute({ kind: 'normal' }, now)
    classState.execute({ kind: 'reveal' }, now)
    expect(classState.board(now).question.counts, 'answers are frozen once the experiment begins').toEqual([2, 1])
    classState.execute({ kind: 'clear' }, now)
    expect(classState.board(now)).toMatchObject({ question: null, outcome: null })
  })

  it('disconnects a removed student until the teacher brings the student back', () => {
    classState.execute({ kind: 'remove', who: key(4), back: false }, now)
    expect(classState.networkCommand(now).out).toEqual([key(4)])
    expect(classState.board(now)).toMatchObject({ pupils: { length: 5 }, removed: [{ publicKey: key(4) }] })
    classState.execute({ kind: 'remove', who: key(4), back: true }, now)
    expect(classState.networkCommand(now)).toBeNull()
    expect(classState.board(now)).toMatchObject({ pupils: { length: 6 }, removed: [] })
    expect(classState.execute({ kind: 'remove', who: key(40), back: false }, now)).toMatchObject({
      code: 'unknown-agent'
    })
    expect(classState.execute({ kind: 'dance' }, now)).toMatchObject({ code: 'unknown-wish' })
  })

  it('limits the class size and lets new students take the places of students who have left', () => {
    for (let n = 7; n <= MAX_STUDENTS; n++) expect(classState.checkIn(key(n), now)).toBe(true)
    expect(classState.checkIn(key(100), now)).toBe(false)
    expect(classState.checkIn(key(100), now + 600_000)).toBe(true)
  })

  it('increments the version number of the class overview only when its contents change', () => {
    const board = classState.refreshBoard(now, null)
    expect(classState.refreshBoard(now + 100, board)).toBe(board)
    classState.roster.rename(key(1), 'Ada')
    expect(classState.refreshBoard(now + 200, board).serial).toBe(board.serial + 1)
  })
})

it('generates pronounceable six-letter room codes that rarely collide', () => {
  const letters = Array.from({ length: 200 }, (_, n) =>
    pronounceableCodeOf(createHash('sha256').update(String(n)).digest('hex'))
  )
  for (const each of letters) expect(each).toMatch(/^([BDFGKLMNPRSTVWZ][AEIOU]){3}$/)
  expect(new Set(letters).size).toBeGreaterThan(195)
})
