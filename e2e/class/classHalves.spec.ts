/** Tests the halves of a split while students come and go between choosing the experiment and running it. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { Classroom, press, VOTES_MS } from '../support/classroom.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitForResult } from '../support/teacher.ts'
import { waitFor } from '../support/wait.ts'

const NAMES = ['Anna', 'Ben', 'Cy', 'Dee', 'Eli', 'Fay']
const CLASS_REQUESTS = /\/api\/class/

let server: RunningServer
let room: Classroom
const students = new Map<string, Page>()

beforeAll(async () => {
  server = await startServer()
  room = await Classroom.open(server)
})
afterAll(async () => {
  await room?.close()
  await server?.stop()
})
const report = reporter(
  () => room.pages,
  () => server.output()
)

async function enter(names: string[]) {
  for (const name of names) students.set(name, await room.enter(name))
}
/** Loses these students' reports, so that the class shows them as asleep. Their nodes keep their votes. */
const silence = (names: string[]) =>
  Promise.all(names.map(name => students.get(name)!.route(CLASS_REQUESTS, route => route.abort())))
const wake = (names: string[]) => Promise.all(names.map(name => students.get(name)!.unroute(CLASS_REQUESTS)))

/** Returns the names in each half on the teacher's screen, once it lists `count` students. */
const plannedHalves = (count: number) =>
  waitFor(
    `${count} students in the planned halves`,
    () =>
      room.teacher
        .locator('.sides section')
        .evaluateAll(halves =>
          halves.map(half => [...half.querySelectorAll<HTMLElement>('.name')].map(name => name.innerText.trim()))
        ),
    halves => halves.flat().length === count,
    VOTES_MS
  )
/** Returns the sorted names in each half of the running split, once everyone has a half. */
async function runningHalves(): Promise<string[][]> {
  const { pupils } = await waitFor(
    'every student in a half',
    async () => (await room.teach()).board,
    board => board.pupils.every(({ part }) => part !== null),
    VOTES_MS
  )
  return ['left', 'right'].map(side => pupils.flatMap(({ name, part }) => (part === side ? name : [])).toSorted())
}
const sizesOf = (halves: string[][]) => halves.map(half => half.length)

it('keeps the halves even while students join and fall asleep, until the teacher moves one', () =>
  report('planning', async () => {
    await enter(NAMES.slice(0, 2))
    await press(room.teacher, /^Split the room/)
    expect(sizesOf(await plannedHalves(2))).toEqual([1, 1])
    await enter(NAMES.slice(2))
    await room.waitForStates('voting', NAMES.length)
    const dealt = await plannedHalves(6)
    expect.soft(sizesOf(dealt), 'after four have joined').toEqual([3, 3])

    await press(room.teacher, 'Shuffle')
    const twoOnTheLeft = (await plannedHalves(6))[0]!.slice(1)
    await silence(twoOnTheLeft)
    expect.soft(sizesOf(await plannedHalves(4)), 'after two have fallen asleep').toEqual([2, 2])
    await wake(twoOnTheLeft)
    await plannedHalves(6)

    await room.teacher.getByRole('button', { name: 'to the left half' }).first().click()
    const arranged = await plannedHalves(6)
    const sleeper = arranged[0]!.slice(0, 1)
    await silence(sleeper)
    await plannedHalves(5)
    await wake(sleeper)
    expect(await plannedHalves(6), 'a student returns to the half that the teacher chose').toEqual(arranged)
    await press(room.teacher, /^Split the room/)
  }))

it('runs the halves that the teacher has dragged into place before a reload, and forgets them afterwards', () =>
  report('reloading', async () => {
    const { teacher } = room
    await press(teacher, /^Split the room/)
    await plannedHalves(6)
    for (let moved = 0; moved < 2; moved++)
      await teacher
        .getByRole('button', { name: 'to the left half' })
        .first()
        .dragTo(teacher.getByRole('heading', { name: 'Left half' }))
    const arranged = await plannedHalves(6)
    expect(sizesOf(arranged)).toEqual([5, 1])
    await press(teacher, 'Ask the class')
    await room.waitForProjector('the question', 'We split the network into halves of 6 and 1 votes')

    await teacher.reload()
    expect(await plannedHalves(6)).toEqual(arranged)
    await press(teacher, 'Run it now')
    expect(await runningHalves()).toEqual(arranged.map(half => half.toSorted()))
    await waitForResult(teacher)
    await press(teacher, 'Back to normal')
    await room.waitForProjector('the result', 'Only the bigger half finalised blocks.')
    await press(teacher, 'Compare')
    await press(teacher, 'Done')

    await room.waitForStates('voting', NAMES.length)
    await press(teacher, /^Split the room/)
    expect(sizesOf(await plannedHalves(6))).toEqual([3, 3])
    await press(teacher, /^Split the room/)
  }))

it('splits the votes evenly although most students were asleep when the teacher chose the experiment', () =>
  report('running', async () => {
    await silence(NAMES.slice(2))
    await room.teacher.getByText('4 devices are asleep').first().waitFor()
    await press(room.teacher, /^Split the room/)
    await plannedHalves(2)
    await wake(NAMES.slice(2))
    await plannedHalves(6)
    await press(room.teacher, 'Run it now')
    expect(sizesOf(await runningHalves())).toEqual([3, 3])
  }))
