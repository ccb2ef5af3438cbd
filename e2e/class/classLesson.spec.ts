/**
 * Tests a whole lesson with a teacher, a projector and six students, two of them on phones. One phone
 * steps aside during two experiments. No step uses the browser console or a terminal.
 */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { Classroom, CODE_FIELD, press, VOTES_MS } from '../support/classroom.ts'
import { serverStatus } from '../support/node.ts'
import { hideTab, showTab } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { startStaticServer } from '../support/staticServer.ts'
import type { StaticServer } from '../support/staticServer.ts'
import { downloadResults, waitForResult } from '../support/teacher.ts'
import { scaleTimeout, waitFor } from '../support/wait.ts'

const NAMES = ['Anna', 'Anna', 'Ben', 'Mira', 'Omar', 'Lea']
/** Students from this index onwards use phones. */
const FIRST_PHONE_INDEX = 4
const OPTIONS = ['The bigger half', 'Both halves', 'Neither half']
/** The timeout for the partition to take effect and for both of its sides to propose blocks. */
const PARTITION_MS = 30_000

interface Agent {
  status: string
}

describe('a classroom lesson', () => {
  let server: RunningServer
  let staticHost: StaticServer
  let room: Classroom | undefined

  beforeAll(async () => {
    ;[server, staticHost] = await Promise.all([startServer(), startStaticServer({ isBare: true })])
  })
  afterAll(async () => {
    await room?.close()
    await Promise.all([server?.stop(), staticHost?.stop()])
  })

  const report = reporter(
    () => room?.pages ?? [],
    () => server.output()
  )

  it('lets the teacher use only the keyboard to run a prediction exercise, a partition, an equivocation and a rewind, and leads a student to a new chain', () =>
    report('lesson', async () => {
      room = await Classroom.open(server)
      const { students, teacher, projector } = room
      const at = <T>(student: Page, action: () => Promise<T>) => room!.asStudent(student, action)
      const waitForProjector = (what: string, text: string | RegExp, ms?: number) =>
        room!.waitForProjector(what, text, ms)
      for (const [i, name] of NAMES.entries())
        await room.enter(name, { phone: i >= FIRST_PHONE_INDEX, copy: i === 0 ? staticHost.url : '' })
      expect(await waitForProjector('distinct names for the two Annas', 'Anna 2')).toContain('Anna\n')
      await at(students[1]!, () => press(students[1]!, 'No, someone else'))
      await room.waitForStates('voting', NAMES.length)
      await waitForProjector('the number of voters', '6 of 6 devices vote on blocks')
      expect(await audit(teacher, 'teacher')).toEqual([])

      await press(teacher, /^Split the room/)
      await press(teacher, 'Ask the class')
      for (const [i, student] of students.entries())
        await at(student, () => press(student, new RegExp(OPTIONS[i % OPTIONS.length]!)))
      await waitForProjector('all answers', '6 of 6 have answered')
      expect(await audit(projector, 'projector, question')).toEqual([])
      await projector.setViewportSize({ width: 1280, height: 720 })

      await press(teacher, 'Run it now')
      const phone = students[FIRST_PHONE_INDEX]!
      await at(phone, () => phone.getByText(/^You are in the (left|right) half, which has [34] of 7 votes/).waitFor())
      await waitForProjector('the split room', 'Cannot finalise blocks', PARTITION_MS)
      await waitFor(
        'blocks in each half',
        () =>
          projector
            .locator('.halves section')
            .evaluateAll(halves => halves.map(half => half.querySelectorAll('ol li:not(.all)').length)),
        counts => counts.length === 2 && counts.every(count => count > 1),
        PARTITION_MS
      )
      const overflow = await projector.evaluate(
        () => document.documentElement.scrollHeight - document.documentElement.clientHeight
      )
      expect(overflow, 'the projector view must fit without scrolling').toBe(0)

      const lockedPhone = students[FIRST_PHONE_INDEX + 1]!
      await hideTab(lockedPhone)
      await waitForResult(teacher)
      const duringSplit = await serverStatus(server.url)
      await room.withFrozenProjector(async () => {
        await press(teacher, 'Back to normal')
        // The audit must not take the CPU from the nodes while they reconnect, or the room recovers without them.
        await waitFor(
          'the server to finalise a block again',
          () => serverStatus(server.url),
          ({ finalHeight }) => finalHeight > duringSplit.finalHeight,
          VOTES_MS
        )
        expect(await audit(projector, 'projector, split')).toEqual([])
        expect(await projector.locator('.projector').innerText()).toContain('Cannot finalise blocks')
      })
      await waitForProjector('a final block after the partition heals', 'final after')
      await press(teacher, 'Compare')
      const resultText = await waitForProjector('the correct answer', /Neither half\s*✓\scorrect/)
      expect(resultText).toContain('Neither half finalised a block.')
      await at(phone, async () => {
        await phone.reload()
        await showTab(phone)
        await phone.getByRole('heading', { name: 'Neither half finalised a block.' }).waitFor()
        await phone.getByText('You predicted “Both halves”.').waitFor()
        expect(await audit(phone, 'student, result')).toEqual([])
      })
      await at(lockedPhone, () => lockedPhone.getByText('Your prediction was right').waitFor())
      await press(teacher, 'Done')
      await room.waitForStates('voting', NAMES.length)

      await press(teacher, /^Byzantine node/)
      await press(teacher, 'Run it now')
      await hideTab(lockedPhone)
      const volunteer = students[2]!
      await at(volunteer, () => press(volunteer, 'I volunteer'))
      const agents = async () => ((await (await fetch(`${server.url}/api/agents`)).json()) as { items: Agent[] }).items
      await waitFor('a penalised agent', agents, all => all.some(({ status }) => status === 'penalised'), VOTES_MS)
      await at(volunteer, async () => {
        await volunteer.getByRole('heading', { name: 'Your node was caught.' }).waitFor()
        await volunteer.getByText('You are excluded').waitFor()
      })
      await waitForProjector('the result of the equivocation', 'The Byzantine node was caught')
      await room.projector.getByRole('img', { name: /signed both, Block \d+, A, #\w{6}.*B, #\w{6}/ }).waitFor()
      await at(volunteer, async () => {
        await press(volunteer, 'Rejoin as a new node')
        await press(teacher, 'Done')
        await waitForProjector(
          'the class again, with its locked phone',
          /6 students have joined[^]*of 6 devices vote[^]*1 device is asleep/
        )
        await room.waitForStates('excluded', 0)
      })
      expect(await room.projector.locator('.projector').innerText()).not.toContain('Ben 2')

      const slider = teacher.getByRole('slider', { name: 'Rewind' })
      await slider.press('Home')
      await waitForProjector('the rewound class', /Replay: the class as it was \d+ (s|minutes) ago/)
      await slider.press('End')
      await waitForProjector('now', /^6 students have joined/)
      const [file] = await Promise.all([teacher.waitForEvent('download'), press(teacher, 'Save the class as a file')])
      const savedText = await readFile(await file.path(), 'utf8')
      const { code, secret } = (await room.teach()).invitation
      const leaving = [savedText, file.suggestedFilename(), await teacher.title(), await projector.title()].join()
      for (const form of [code, `${code.slice(0, 4)}-${code.slice(4)}`, secret]) expect(leaving).not.toContain(form)
      const saved = JSON.parse(savedText) as { format: string; frames: unknown[] }
      expect([saved.format, saved.packedFrames.length > 10]).toEqual(['quorumble-class', true])
      const past = await room.visit(`${server.url}/#/class/past`)
      await past.getByLabel('Open a saved class').setInputFiles(await file.path())
      await past.getByText('Replay: the class as it was').waitFor()
      await past.close()

      await press(teacher, 'End the class')
      await at(phone, () => phone.getByRole('heading', { name: 'What I did in class' }).waitFor())
      const rows = (await downloadResults(teacher)).split('\r\n')
      expect(rows.filter(row => row.startsWith('"Ben'))).toEqual([
        '"Ben",1,1,1,"Neither half","Neither half","correct"'
      ])

      await room.teach({ kind: 'next' })
      const first = students[0]!
      await showTab(first)
      await first.getByRole('button', { name: 'Join the new room' }).waitFor({ timeout: scaleTimeout(VOTES_MS) })
      await press(first, 'Join the new room')
      await first.getByLabel(CODE_FIELD).fill(await projector.locator('.join-code').innerText())
      await press(first, 'Join as Anna')
      await waitForProjector('the first student on the new chain', 'One student is here.', VOTES_MS)
      await waitForProjector('the name that she had', 'Anna')
      await first.getByRole('button', { name: 'Change my name' }).waitFor()
    }))
})
