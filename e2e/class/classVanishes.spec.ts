/** Tests an anchored class in which nine of ten phones vanish without a goodbye, and later return (R23). */
import { expect, it, onTestFinished } from 'vitest'
import { Classroom, FINAL_MS, VOTES_MS } from '../support/classroom.ts'
import { hashAt, serverStatus, waitForStatus } from '../support/node.ts'
import { stopDrawing } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import { freezePhone } from '../support/tabFaults.ts'
import { waitFor } from '../support/wait.ts'

const NAMES = ['Ada', 'Ben', 'Cleo', 'Dev', 'Eli', 'Fay', 'Gus', 'Hana', 'Ivo', 'Jun']
const ALL_VOTE = '10 of 10 devices vote on blocks'

it('finalises blocks again after nine of ten phones vanish, and gives them their votes back when they return', async () => {
  const server = await startServer()
  onTestFinished(() => server.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  const readServer = () => serverStatus(server.url)

  async function vanishAndReturn(): Promise<void> {
    for (const name of NAMES) await room.enter(name, { phone: true })
    await room.waitForProjector('all voters', ALL_VOTE, 2 * VOTES_MS)
    const [remaining, ...vanishing] = room.students
    const before = await readServer()

    const thaws = await Promise.all(vanishing.map(phone => freezePhone(phone)))
    const recovered = await waitFor('a set without them', readServer, ({ quorum }) => quorum.validators === 1, VOTES_MS)
    const height = recovered.finalHeight + 3
    await waitForStatus(remaining!, 'new final blocks on the last phone', now => now.finalHeight >= height, FINAL_MS)
    await room.waitForProjector('who is left', /The server decides alone\. 9 devices are asleep/)
    const hash = await hashAt(remaining!, height)
    expect(hash).not.toBeNull()

    for (const [i, thaw] of thaws.entries()) {
      await thaw()
      await stopDrawing(vanishing[i]!)
    }
    await room.waitForProjector('all voters again', ALL_VOTE, 2 * VOTES_MS)
    for (const phone of vanishing) {
      await waitForStatus(phone, 'a vote again', now => now.validator && now.finalHeight > height, VOTES_MS)
      expect(await hashAt(phone, height)).toBe(hash)
    }
    expect((await readServer()).networkId).toBe(before.networkId)
  }

  await withReport(
    'classVanishes',
    () => [room.teacher, room.projector],
    () => server.output(),
    vanishAndReturn
  )
})
