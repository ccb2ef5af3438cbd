/**
 * Takes 30 students through a term, in which the server is killed between any two writes and students change devices.
 * @module-tag slow
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { toCsv } from '#shared/text/csv'
import { ASLEEP_AFTER_MS } from '#classHost/roster'
import { termTable } from '#app/class/teacher/termTable'
import { HostedClass, keyOf } from '../testing/hostedClass.ts'

const WEEK_MS = 7 * 24 * 3_600_000
const [STUDENTS, LESSONS, QUESTIONS] = [30, 10, 3]
const OPTIONS = ['red', 'green', 'blue']

class Term {
  private readonly numbers: number[]
  readonly room = new HostedClass()
  /** `keys` has a key for each of a student's devices, and the first is in use. */
  readonly students = Array.from({ length: STUDENTS }, (_, i) => ({ name: `Pupil${i}x`, keys: [], taps: [] }))
  readonly happened = { kills: 0, cookies: 0, approvals: 0, returns: 0, withdrawals: 0, removals: 0 }
  #lastKey = 1

  constructor(numbers: number[]) {
    this.numbers = numbers
  }

  draw = (below: number): number => this.numbers.pop() % below

  /** Starts some requests, and may kill the server during their writes. Returns those that it has not acknowledged. */
  async attempt(requests: (() => Promise<{ status: number }>)[]) {
    const { room } = this
    const killsAt = this.draw(3) === 0 ? room.file.writes + this.draw(3) : Infinity
    const killed = Promise.withResolvers()
    room.file.beforeWrite = async () => {
      await nextTurn()
      if (room.file.writes < killsAt) return
      killed.resolve(true)
      await new Promise(() => undefined)
    }
    const open = new Set(requests)
    const replies = requests.map(async (request, i) => {
      for (let turn = 0; turn < i % 4; turn++) await nextTurn()
      if ((await request()).status === 200) open.delete(request)
    })
    if ((await Promise.race([killed.promise, Promise.all(replies)])) === true) {
      // The requests that have yet to start must meet the old server.
      for (let turn = 0; turn < 4; turn++) await nextTurn()
      this.happened.kills++
      room.restart()
    }
    room.file.beforeWrite = async () => undefined
    return [...open]
  }

  /** Pages repeat a request until it is acknowledged, and never afterwards. */
  async complete(...requests) {
    for (let open = requests, tries = 0; open.length > 0; open = await this.attempt(open))
      expect(++tries).toBeLessThan(30)
  }

  teach = (command?: object) => this.complete(() => this.room.teach(command))

  /** A page whose token a restart has made invalid greets again, without the code. */
  async send(key: number, command: object) {
    const reply = await this.room.send(key, command)
    if (reply.code !== 'unknown-pupil') return reply
    await this.room.greet(key, undefined, { code: '' })
    return { status: 0 }
  }

  async arrive(student) {
    const { happened, room } = this
    const { keys, name } = student
    const change = keys.length === 0 ? 'first' : ['wiped', 'new device', 'other device', 'same', 'same'][this.draw(5)]
    const [former] = keys
    if (change === 'other device' && keys.length > 1) {
      keys.push(keys.shift())
      happened.returns++
    } else if (change === 'wiped') keys[0] = ++this.#lastKey
    else if (change === 'first' || change === 'new device') keys.unshift(++this.#lastKey)
    const greeting = {
      first: {},
      wiped: { code: '', usesCookie: true, cookieKey: former && keyOf(former) },
      'new device': { isReturning: true }
    }[change] ?? { code: '' }
    await this.complete(() => room.greet(keys[0], name, greeting))
    if (change === 'wiped') happened.cookies++
    if (change !== 'new device') return
    happened.approvals++
    await this.complete(async () => {
      const request = (await room.teach()).returns?.find(({ publicKey }) => publicKey === keyOf(keys[0]))
      // The teacher sees no request if the approval was stored just before a kill.
      if (request === undefined) return { status: 200 }
      return room.teach({ kind: 'approve', returns: [{ who: request.publicKey, into: request.places[0] }] })
    })
  }

  /** Returns each student's last tap. */
  async ask(text: string, present) {
    await this.teach({ kind: 'ask', text, options: OPTIONS, correct: 0, keepsAnswers: true })
    const question = (await this.room.teach()).board.question.id
    const taps = new Map()
    for (const share of [5, 1]) {
      const tapping = present.filter(() => this.draw(6) < share)
      for (const student of tapping) taps.set(student, this.draw(OPTIONS.length))
      await this.complete(
        ...tapping.map(each => () => this.send(each.keys[0], { kind: 'answer', question, option: taps.get(each) }))
      )
    }
    await this.teach({ kind: 'reveal' })
    return { question, taps }
  }

  async holdLesson(number: number) {
    const { happened, room } = this
    await this.teach()
    const present = this.students.filter(() => number === 0 || this.draw(8) > 0)
    for (const student of present) await this.arrive(student)
    for (let i = 0; i < QUESTIONS; i++) {
      if (this.draw(5) === 0) {
        await this.teach({ kind: 'withdraw-question', question: (await this.ask('A slip?', present)).question })
        happened.withdrawals++
      }
      const { taps } = await this.ask(`Lesson ${number} question ${i}?`, present)
      for (const student of this.students) student.taps.push(OPTIONS[taps.get(student)] ?? '')
    }
    const slip = { kind: 'remove', who: keyOf(present[0].keys[0]) }
    await this.teach(slip)
    happened.removals++
    // Some teachers close the laptop instead, and some teach two lessons in a row.
    const ending = ['laptop', 'end', 'next lesson'][number % 3]
    if (ending !== 'laptop') await this.teach({ kind: 'end' })
    if (ending === 'next lesson')
      await this.complete(async () =>
        (await room.teach()).board.isOver ? room.teach({ kind: 'lesson' }) : { status: 200 }
      )
    room.now += ending === 'next lesson' ? ASLEEP_AFTER_MS + 1 : WEEK_MS
    room.restart()
    await this.teach({ ...slip, back: true })
  }
}

it.each([1, 2, 3])('has a CSV of the term that equals what the students tapped, with seed %i', async seed => {
  const term = new Term(await fc.sample(fc.nat(), { seed, numRuns: 30_000, unbiased: true }))
  for (let lesson = 0; lesson < LESSONS; lesson++) await term.holdLesson(lesson)

  const csv = toCsv(termTable((await term.room.teach({ kind: 'term' })).term))
  const [header, ...rows] = csv
    .trim()
    .split('\r\n')
    .map(line => line.replaceAll('"', '').split(','))
  const answerColumns = header.flatMap((heading, i) => (heading.endsWith('?') ? i : []))
  expect(answerColumns).toHaveLength(LESSONS * QUESTIONS)
  const correctColumn = header.indexOf('Correct answers')
  const downloaded = rows.map(row => [row[0], Number(row[correctColumn]), ...answerColumns.map(i => row[i])].join())
  const tapped = term.students.map(({ name, taps }) =>
    [name, taps.filter(tap => tap === OPTIONS[0]).length, ...taps].join()
  )
  expect(downloaded.toSorted()).toEqual(tapped.toSorted())
  for (const [event, count] of Object.entries(term.happened)) expect(count, event).toBeGreaterThan(0)
})
