/** A class campaigns in a room with backing. One student posts a meme, and a phone that only watches loves it. */
import { expect, it, onTestFinished } from 'vitest'
import { auditView } from '../support/axe.ts'
import { Classroom, press } from '../support/classroom.ts'
import { status } from '../support/node.ts'
import { showScreen } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import { waitForResult } from '../support/teacher.ts'

/** A name is text, whatever it looks like. */
const AUTHOR = '<b>Ada</b>'

it('shows that the most popular student wins tickets, but still needs a quorum', async () => {
  const server = await startServer({ intervalMs: 1000 })
  onTestFinished(() => server.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  const { projector, teacher } = room
  const overflow = () => projector.evaluate(() => document.documentElement.scrollHeight - innerHeight)

  async function teach(): Promise<void> {
    await teacher.getByRole('region', { name: 'Simulated students' }).getByRole('spinbutton').fill('2')
    await teacher.keyboard.press('Enter')
    const ada = await room.enter(AUTHOR)
    const ben = await room.enter('Ben', { phone: true, watches: true })
    await room.waitForProjector('three voters', '3 of 4 devices vote on blocks')

    await press(teacher, /^Campaign/)
    await press(teacher, 'Ask the class')
    await room.asStudent(ben, () => press(ben, /Yes, with the most tickets/))
    await room.waitForProjector('the prediction', /1 of \d have answered/)
    await press(teacher, 'Run it now')
    await room.waitForProjector('the equal draw', 'No ticket is lent')

    await room.asStudent(ada, async () => {
      await ada.getByRole('region', { name: 'Class', exact: true }).getByRole('link', { name: 'Make a meme' }).click()
      await ada.getByRole('button', { name: /^Publish/ }).click()
      await ada.getByTestId('progress').getByRole('link', { name: 'See it' }).waitFor()
    })
    await room.asStudent(ben, async () => {
      await ben.getByRole('link', { name: 'See the memes' }).click()
      const { name: nameOnChain } = await status(ada)
      await ben.getByRole('article').filter({ hasText: nameOnChain }).getByRole('button', { name: /^Love/ }).click()
      await showScreen(ben, '#/')
      expect(await auditView(ben, 'campaign on a phone')).toEqual([])
    })
    await room.waitForProjector('Ada in the lead with Ben’s ticket', /Share of blocks\s+<b>Ada<\/b>\s+[2-5]\s/)
    await waitForResult(teacher)
    expect(await auditView(projector, 'campaign')).toEqual([])
    expect(await overflow()).toBe(0)

    await press(teacher, 'End the campaign')
    await press(teacher, 'Compare')
    await projector.getByText(/^Votes for block #\d+/).waitFor()
    const result = await room.waitForProjector('the correct answer', /No, tickets are never enough\s*✓\scorrect/)
    expect(result).toContain('The most popular student held 1 of 4 votes, and a quorum was 3.')
    expect(result).toMatch(/<b>Ada<\/b>.? held up to \d+\s% of the tickets/)
    expect(await overflow()).toBe(0)
    await room.asStudent(ben, async () => {
      await ben.getByText(/^Votes of .*Ada.* alone/).waitFor()
      expect(await auditView(ben, 'result on a phone')).toEqual([])
    })
  }
  await withReport(
    'classCampaign',
    () => room.pages,
    () => server.output(),
    teach
  )
})
