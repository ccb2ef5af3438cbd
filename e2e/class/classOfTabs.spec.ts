/**
 * Tests a class without a server, in which the students are tabs of one browser and the tab that
 * founded the room is the host.
 */
import { describe, expect, it } from 'vitest'
import { press } from '../support/classroom.ts'
import { joinTab, status, waitForStatus } from '../support/node.ts'
import { showTab, hideTab, openPage } from '../support/page.ts'
import { askPrepared, downloadResults, prepareQuestions, waitForResult } from '../support/teacher.ts'
import { translate } from '../support/translator.ts'
import { waitFor } from '../support/wait.ts'
import { withoutServer } from '../support/withoutServer.ts'

const STUDENTS = 3
/** The timeout for a tab to register and become a validator in the next epoch. */
const VOTES_MS = 60_000
/**
 * The timeout for a class experiment, such as a partition, or for moving the class to another room.
 */
const SOON_MS = 30_000

describe('a class without a server', () => {
  const visit = withoutServer()

  it('lets the teacher open the projector view, partition the network and move all tabs to the next room', () =>
    visit('class of tabs', async ({ url, context, pages }) => {
      const founder = await joinTab(context, url, 'unseen')
      pages.push(founder)
      const { name, networkId } = await status(founder)
      const projector = await openPage(context, `${url}#/class`)
      const waitForProjector = (what: string, text: string | RegExp) =>
        waitFor(
          what,
          () => projector.locator('body').innerText(),
          shown => (typeof text === 'string' ? shown.includes(text) : text.test(shown)),
          SOON_MS
        )
      pages.push(projector)
      await waitForProjector('the joining instructions', 'Open another tab in this browser and press “Take part”.')

      const translated = await openPage(context, `${url}#/class`)
      pages.push(translated)
      await translated.getByRole('heading', { name: 'No students have joined yet.' }).waitFor()
      await translated.waitForLoadState('networkidle')
      await translate(translated)
      await translated.getByRole('heading', { name: 'NO STUDENTS HAVE JOINED YET.' }).waitFor()

      const students = []
      for (let i = 0; i < STUDENTS; i++) students.push(await joinTab(context, url, 'unseen'))
      pages.push(...students)
      const voting = students.map(student =>
        waitForStatus(
          student,
          'the student to become a validator',
          each => each.validator && each.quorum.validators > STUDENTS,
          VOTES_MS
        )
      )
      const names = (await Promise.all(voting)).map(each => each.name)
      const shown = await waitForProjector('the students', `${STUDENTS} students are here`)
      await waitForProjector('the number of voters', `${STUDENTS} of ${STUDENTS} devices vote on blocks`)
      expect(names.filter(each => !shown.includes(each))).toEqual([])
      expect(shown, 'the founder must not be listed as a student').not.toContain(`${name}\nvoting`)

      await translated.getByRole('heading', { name: `${STUDENTS} STUDENTS ARE HERE.` }).waitFor()
      expect(
        await translated.locator('body').innerText(),
        'a translated projector view must keep updating and leave names untranslated'
      ).toContain(names[0]!)
      await translated.close()

      // Open the teacher's screen through the link on the founder's page, as a teacher would.
      await showTab(founder)
      const [teacher] = await Promise.all([
        context.waitForEvent('page'),
        founder.getByRole('link', { name: 'Teacher’s screen' }).click()
      ])
      await hideTab(founder)
      pages.push(teacher)
      await prepareQuestions(teacher, 'Who hosts this class?\nA server\n*A tab')
      await press(teacher, /^Split the room/)
      await press(teacher, 'Ask the class')
      await waitForProjector('the question', 'Which half can still finalise blocks?')
      await showTab(students[0]!)
      await press(students[0]!, /Neither half/)
      await waitForProjector('the answer', `1 of ${STUDENTS} have answered`)
      await hideTab(students[0]!)
      await press(teacher, 'Run it now')
      await waitForProjector('the halves without a quorum', 'Cannot finalise blocks')
      await waitForResult(teacher)
      await press(teacher, 'Back to normal')
      await waitForProjector('the experiment’s result', 'Neither half finalised a block.')
      const { finalHeight } = await status(founder)
      await waitForStatus(
        students[0]!,
        'new final blocks after the partition heals',
        each => each.finalHeight > finalHeight,
        SOON_MS
      )

      await founder.close()
      await teacher.getByText('The tab that hosted this class was closed.').waitFor()
      const successor = await joinTab(context, url, 'unseen')
      pages.push(successor)
      expect((await status(successor)).name, 'the next tab must take over the founder’s key').toBe(name)
      await teacher.getByText('The tab that hosted this class was closed.').waitFor({ state: 'detached' })
      await waitForProjector('the same class', `${STUDENTS} students are here`)
      expect(await downloadResults(teacher)).toContain(
        `"${names[0]}",1,1,1,"Neither half","Neither half","correct"\r\n`
      )

      await press(teacher, 'New group…')
      await teacher.getByText('To meet the same students next week, press').waitFor()
      await press(teacher, 'Open a new room')
      const rooms = await waitFor(
        'all tabs in one new room',
        async () => new Set((await Promise.all([successor, ...students].map(status))).map(each => each.networkId)),
        found => found.size === 1 && !found.has(networkId),
        VOTES_MS
      )
      expect(rooms.size).toBe(1)
      await waitForProjector('the next class', `${STUDENTS} students are here`)
      await askPrepared(teacher, 1)
      await press(teacher, 'Show the results')
      await waitForProjector('the prepared question’s answer', /A tab\s✓\scorrect/)
    }))
})
