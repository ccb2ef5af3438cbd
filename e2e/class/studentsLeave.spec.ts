/**
 * Tests that a room continues when a third of the class leaves during any experiment. One student
 * closes the tab and another's browser crashes. New students replace them before the next test.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { Classroom, FINAL_MS, press, withFrozenBoard } from '../support/classroom.ts'
import { serverStatus } from '../support/node.ts'
import { crashTab } from '../support/tabFaults.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const CLASS_SIZE = 6
const EXPERIMENTS = [
  'Split the room',
  'Disconnect one',
  'Disconnect a third',
  'Slow one down',
  'Byzantine node',
  'Pause all'
]

describe('a class that loses a third of its students', () => {
  let server: RunningServer
  let room: Classroom | undefined
  let joinedCount = 0

  const fillClass = async () => {
    while (room!.students.length < CLASS_SIZE) await room!.enter(`Number ${++joinedCount}`)
    await room!.waitForStates('voting', CLASS_SIZE)
  }

  beforeAll(async () => {
    server = await startServer()
    room = await Classroom.open(server)
  })
  afterAll(async () => {
    await room?.close()
    await server?.stop()
  })
  const report = reporter(
    () => room?.pages ?? [],
    () => server.output()
  )

  it.each(EXPERIMENTS)(
    'keeps finalising blocks after the students leave during the classroom experiment “%s”',
    experiment =>
      report(`leaving-${experiment.toLowerCase().replaceAll(' ', '-')}`, async () => {
        await fillClass()
        const { students, teacher } = room!
        await press(teacher, new RegExp(`^${experiment}`))
        await press(teacher, 'Run it now')
        const [closing, crashing] = students.splice(0, CLASS_SIZE / 3)
        await teacher.getByText(/seconds? left\./).waitFor()
        // The Byzantine experiment ends by itself if its volunteer is caught before leaving, which removes the button.
        await withFrozenBoard(teacher, async () => {
          if (experiment === 'Byzantine node') await room!.asStudent(closing!, () => press(closing!, 'I volunteer'))
          await closing!.context().close()
          await crashTab(crashing!)
          await press(teacher, 'Back to normal')
        })
        const { finalHeight } = await serverStatus(server.url)
        await waitFor(
          'blocks finalised by the remaining nodes',
          () => serverStatus(server.url),
          each => each.finalHeight > finalHeight + 2,
          FINAL_MS
        )
        await press(teacher, 'Done')
        expect((await serverStatus(server.url)).reasonCode).not.toBe('no-quorum')
      })
  )
})
