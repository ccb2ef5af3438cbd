import { createHash } from 'node:crypto'
import { beforeEach, describe, expect, it } from 'vitest'
import { ClassDesk, MAX_PUPILS } from './classDesk'
import { lettersOf } from './letters'

const key = n => n.toString(16).padStart(64, '0')
const SERVER = key(0)
const START = 1_000_000
/** Builds a block as a class sees it. `branch` gives competing blocks different hashes. */
const block = (height, final, maker = 1, branch = '') => ({ height, hash: `${branch}${height}`.padStart(64, 'a'), maker: key(maker), final })
const sight = (voters, finalHeight, branch = '') => ({
  networkId: key(77),
  address: '192.168.0.7:8080',
  family: 'midnight',
  blockIntervalMs: 1000,
  needed: Math.floor((2 * voters.length) / 3) + 1,
  agents: [SERVER, ...voters.slice(1)].map((publicKey, i) => ({ publicKey, name: i === 0 ? 'Lighthouse' : `Moth-${i}`, votes: true, isConvicted: false })),
  self: SERVER,
  missing: null,
  checkpointHeight: 0,
  finalHeight,
  blocks: Array.from({ length: Math.min(finalHeight, 8) }, (_, i) => block(finalHeight - Math.min(finalHeight, 8) + i + 1, true, 1, branch))
})

describe('ClassState', () => {
  /** The server and six students are validators, so the quorum is five. */
  const voters = [SERVER, ...[1, 2, 3, 4, 5, 6].map(key)]
  let desk: ClassDesk
  let now = START
  beforeEach(() => {
    now = START
    let drawn = 0
    desk = new ClassDesk(sight(voters, 1), below => drawn++ % below, now)
    for (const student of voters.slice(1)) desk.enter(student, now)
  })
  /** Advances time while the room finalises one block per second and every student checks in. */
  const live = seconds => {
    for (let i = 0; i < seconds; i++) {
      now += 1000
      desk.look(sight(voters, desk.sight.finalHeight + 1), now)
      for (const student of voters.slice(1)) desk.enter(student, now)
    }
  }
  /**
   * Advances time while each side of a partition builds its own chain, which its members report.
   */
  const apart = (seconds: number, base: number, isFinal: (part: string | null) => boolean = () => false) => {
    for (let i = 1; i <= seconds; i++) {
      now += 1000
      const { pupils } = desk.board(now)
      for (const { publicKey, part } of pupils) {
        desk.enter(publicKey, now)
        const blocks = Array.from({ length: i }, (_, j) => block(base + 1 + j, isFinal(part), 1, part === 'left' ? 'b' : 'c'))
        desk.report(publicKey, { finalHeight: isFinal(part) ? base + i : base, blocks }, now)
      }
      desk.look(desk.sight, now)
    }
  }

  it('numbers duplicate names, and shows a silent student as asleep and later as gone', () => {
    for (const n of [1, 2]) expect(desk.name(key(n), ' Anna ').ok).toBe(true)
    expect(desk.name(key(3), '\u202e').ok, 'an invisible name is rejected').toBe(false)
    expect(
      desk
        .board(now)
        .pupils.map(({ name }) => name)
        .slice(0, 3)
    ).toEqual(['Anna', 'Anna 2', 'Moth-3'])
    desk.enter(key(1), now + 10_000)
    expect(
      desk
        .board(now + 10_000)
        .pupils.map(({ state }) => state)
        .slice(0, 2)
    ).toEqual(['here', 'asleep'])
    expect(desk.board(now + 200_000).pupils.every(({ state }) => state === 'gone')).toBe(true)
  })

  it('reports the blocks of both sides of an even partition, neither of which finalises', () => {
    live(10)
    const base = desk.sight.finalHeight
    expect(desk.ask({ kind: 'begin', name: 'split' }, now).ok).toBe(true)
    expect(desk.serverRests, 'the server belongs to neither side').toBe(true)
    const wish = desk.wish(now)
    expect(wish.groups.map(group => group.length)).toEqual([3, 3])
    expect(new Set(wish.groups.flat()).size).toBe(6)
    desk.enter(key(9), now)
    expect(
      desk
        .wish(now)
        .groups.map(group => group.length)
        .sort(),
      'a late student joins one of the sides'
    ).toEqual([3, 4])
    apart(20, base)
    const { halves } = desk.board(now).experiment
    expect(halves.map(({ voters, blocks, finals }) => [voters, blocks.length, finals])).toEqual([
      [3, 20, 0],
      [3, 20, 0]
    ])
    desk.ask({ kind: 'normal' }, now)
    expect([desk.serverRests, desk.wish(now)]).toEqual([false, null])
    // The right side's chain wins, and the server's node receives it.
    for (let i = 1; i <= 22; i++) desk.look({ ...sight(voters, base + i, 'c'), blocks: [block(base + i, true, 1, i <= 20 ? 'c' : '')] }, (now += 100))
    const { outcome } = desk.board(now)
    expect(outcome.halves.map(({ dropped }) => dropped)).toEqual([20, 0])
    expect(outcome).toMatchObject({ name: 'split', needed: 5, voters: 7 })
    expect(outcome.afterMs).toBeGreaterThan(0)
  })

  it('reports final blocks for the side that has more than two thirds of the votes', () => {
    live(10)
    const base = desk.sight.finalHeight
    desk.ask({ kind: 'begin', name: 'split', who: [1, 2, 3, 4, 5].map(key) }, now)
    apart(10, base, part => part === 'left')
    expect(desk.board(now).experiment.halves.map(({ finals }) => finals > 0)).toEqual([true, false])
  })

  it('ends every experiment after its duration without a command from the teacher', () => {
    for (const name of ['split', 'out', 'third', 'slow', 'pause', 'lie']) {
      expect(desk.ask({ kind: 'begin', name }, now).ok, name).toBe(true)
      expect(desk.ask({ kind: 'begin', name: 'out' }, now), 'only one experiment runs at a time').toMatchObject({ code: 'busy' })
      const { until } = desk.board(now).experiment
      expect(until - now).toBeLessThanOrEqual(300_000)
      desk.look(desk.sight, until - 1)
      expect(desk.wish(until - 1)).not.toBeNull()
      desk.look(desk.sight, (now = until))
      expect([desk.wish(now), desk.board(now).experiment, desk.serverRests], name).toEqual([null, null, false])
      desk.ask({ kind: 'clear' }, now)
      for (const student of voters.slice(1)) desk.enter(student, now)
    }
  })

  it('lists missing validators by their class names, but reports no pause caused by a partition', () => {
    desk.name(key(1), 'Ada')
    desk.look({ ...sight(voters, 1), missing: [1, 9].map(n => ({ publicKey: key(n), name: `Moth-${n}` })) }, now)
    expect(desk.board(now).paused).toEqual({ missing: ['Ada', 'Moth-9'] })
    desk.ask({ kind: 'begin', name: 'split', who: [] }, now)
    expect(desk.board(now).paused).toBeNull()
    desk.ask({ kind: 'normal' }, now)
    expect(desk.board(now + 2000).paused).toBeNull()
    expect(desk.board(now + 20_000).paused).not.toBeNull()
  })

  it('attributes a checkpoint only to the experiment during which it was signed', () => {
    const run = checkpointHeight => {
      desk.ask({ kind: 'begin', name: 'third', who: [] }, now)
      desk.look({ ...sight(voters, 9), checkpointHeight }, now)
      desk.ask({ kind: 'normal' }, now)
      return desk.board(now).outcome.hadCheckpoint
    }
    expect([run(5), run(5)]).toEqual([true, false])
  })

  it('disconnects a third of the validators, rounded up, except students who opt out', () => {
    desk.ask({ kind: 'begin', name: 'third' }, now)
    const { out } = desk.wish(now)
    expect(out).toHaveLength(3)
    desk.follow(out[0], false)
    expect(desk.wish(now).out).toEqual(out.slice(1))
  })

  it('makes only the first volunteer equivocate, even if the teacher names a student', () => {
    desk.ask({ kind: 'begin', name: 'lie', who: [key(3)] }, now)
    expect(desk.wish(now).liars).toEqual([])
    for (const n of [2, 5]) desk.follow(key(n), true)
    expect(desk.wish(now).liars).toEqual([key(2)])
    expect(desk.board(now).pupils.find(({ part }) => part === 'liar').publicKey).toBe(key(2))
  })

  it('accepts changed answers until the experiment begins, and shows the counts once revealed', () => {
    const ask = { kind: 'ask', about: 'out', text: 'Do blocks still become final?', options: ['Yes', 'No'] }
    expect(desk.ask({ ...ask, options: ['Yes'] }, now)).toMatchObject({ code: 'bad-question' })
    expect(desk.ask({ ...ask, text: 'x'.repeat(500) }, now)).toMatchObject({ code: 'bad-question' })
    expect(desk.ask(ask, now).ok).toBe(true)
    const { id } = desk.board(now).question
    for (const [n, option] of [
      [1, 0],
      [2, 1],
      [2, 0],
      [3, 1],
      [4, 7],
      [5, -1],
      [6, 0.5]
    ])
      desk.answer(key(n), id, option)
    expect(desk.board(now).question).toMatchObject({ answers: 3, counts: null })
    desk.ask({ kind: 'begin', name: 'out' }, now)
    desk.answer(key(3), id, 0)
    desk.ask({ kind: 'normal' }, now)
    desk.ask({ kind: 'reveal' }, now)
    expect(desk.board(now).question.counts, 'answers are frozen once the experiment begins').toEqual([2, 1])
    desk.ask({ kind: 'clear' }, now)
    expect(desk.board(now)).toMatchObject({ question: null, outcome: null })
  })

  it('disconnects a removed student until the teacher brings the student back', () => {
    desk.ask({ kind: 'remove', who: key(4), back: false }, now)
    expect(desk.wish(now).out).toEqual([key(4)])
    expect(desk.board(now)).toMatchObject({ pupils: { length: 5 }, removed: [{ publicKey: key(4) }] })
    desk.ask({ kind: 'remove', who: key(4), back: true }, now)
    expect(desk.wish(now)).toBeNull()
    expect(desk.board(now)).toMatchObject({ pupils: { length: 6 }, removed: [] })
    expect(desk.ask({ kind: 'remove', who: key(40), back: false }, now)).toMatchObject({ code: 'unknown-agent' })
    expect(desk.ask({ kind: 'dance' }, now)).toMatchObject({ code: 'unknown-wish' })
  })

  it('limits the class size and reuses the places of students who are gone', () => {
    for (let n = 7; n <= MAX_PUPILS; n++) expect(desk.enter(key(n), now)).toBe(true)
    expect(desk.enter(key(100), now)).toBe(false)
    expect(desk.enter(key(100), now + 600_000)).toBe(true)
  })

  it('increments the board\'s serial number only when the board changes', () => {
    const board = desk.renewed(now, null)
    expect(desk.renewed(now + 100, board)).toBe(board)
    desk.name(key(1), 'Ada')
    expect(desk.renewed(now + 200, board).serial).toBe(board.serial + 1)
  })
})

it('generates pronounceable six-letter codes that rarely collide', () => {
  const letters = Array.from({ length: 200 }, (_, n) => lettersOf(createHash('sha256').update(String(n)).digest('hex')))
  for (const each of letters) expect(each).toMatch(/^([BDFGKLMNPRSTVWZ][AEIOU]){3}$/)
  expect(new Set(letters).size).toBeGreaterThan(195)
})
