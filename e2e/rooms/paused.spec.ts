/**
 * Tests a class in which most students disappear without notice, so that the quorum is lost. Every
 * screen reports the pause, and the teacher forces a restart.
 */
import { expect, it } from 'vitest'
import { auditView } from '../support/axe.ts'
import { Classroom, FINAL_MS, press } from '../support/classroom.ts'
import { serverStatus, status, waitForStatus } from '../support/node.ts'
import { showTab } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { FAST_INTERVAL_MS, startServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

it('every screen reports that a class has lost its quorum, and the page labels the blocks that a forced restart then finalises', async () => {
  const server = await startServer({ intervalMs: FAST_INTERVAL_MS, args: ['--recovery', 'proven'] })
  const room = await Classroom.open(server)
  const report = reporter(
    () => room.pages,
    () => server.output()
  )
  try {
    await report('paused', async () => {
      const { teacher } = room
      const voters = [await room.enter('Anna'), await room.enter('Ben'), await room.enter('Mira')]
      await room.waitForStates('voting', voters.length)
      const phone = await room.enter('Omar', { phone: true, watches: true })
      await waitForStatus(phone, 'a light node with a final block', each => each.finalHeight > 0, FINAL_MS)
      // Disconnect all three students simultaneously. None can then announce its departure, and the
      // room cannot recover between two departures.
      const peerIds = (
        await Promise.all([serverStatus(server.url), ...[phone, ...voters].map(page => status(page))])
      ).map(({ peerId }) => peerId)
      await Promise.all(voters.map(voter => voter.evaluate(ids => window.quorumble!.cut(ids), peerIds)))
      await Promise.all(voters.map(voter => voter.context().close()))

      await room.waitForProjector('the pause', /The room is paused\. Unlock the phones of Anna, Ben and Mira/)
      await showTab(phone)
      await phone.getByText('The room is paused.').waitFor({ timeout: FINAL_MS })
      const { finalHeight } = await serverStatus(server.url)

      const remedies = teacher.getByRole('region', { name: 'The room is paused.' })
      expect(await remedies.innerText()).toMatch(
        /To lose nothing.*same browser.*forced restart.*are lost.*new chain.*stay/s
      )
      expect(await auditView(teacher, 'the remedies')).toEqual([])
      expect(server.output()).toMatch(/To lose nothing.*same browser.*--re-anchor.*--new-network/s)

      await teacher.setViewportSize({ width: 390, height: 664 })
      await press(teacher, 'Start a new chain…')
      const question = teacher.getByRole('alert', { name: 'Start a new chain' })
      expect((await question.boundingBox())!.y, 'the question’s distance from the top').toBeGreaterThanOrEqual(0)
      await question.getByRole('button').last().click()

      await press(teacher, 'Force a restart…')
      await teacher.getByText('Blocks finalised elsewhere in the meantime would be lost.').waitFor()
      await press(teacher, 'Force the restart')
      await teacher.getByText('The room is paused.').waitFor({ state: 'detached' })
      await phone.getByText('The room is paused.').waitFor({ state: 'detached', timeout: FINAL_MS })
      const labelAt = async (height: number) =>
        ((await (await fetch(`${server.url}/api/blocks/${height}`)).json()) as { checkpointHeight?: number })
          .checkpointHeight
      await waitFor(
        'a checkpoint label on the first block after the pause began',
        () => labelAt(finalHeight + 1),
        height => height !== undefined,
        FINAL_MS
      )
      expect(await labelAt(finalHeight)).toBeUndefined()
    })
  } finally {
    await room.close()
    await server.stop()
  }
})
