/**
 * Tests a whole lesson with a teacher, a projector and six students, two of them on phones. No step
 * uses the browser console or a terminal.
 */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from './support/axe'
import { Classroom, press, VOTES_MS } from './support/classroom'
import { look } from './support/page'
import { reporter } from './support/report'
import { startServer } from './support/server'
import type { RunningServer } from './support/server'
import { startStaticServer } from './support/staticServer'
import type { StaticServer } from './support/staticServer'
import { patience, waitFor } from './support/wait'

const NAMES = ['Anna', 'Anna', 'Ben', 'Mira', 'Omar', 'Lea']
/** Students from this index onwards use phones, which join as light nodes and do not vote. */
const PHONES = 4
const OPTIONS = ['The bigger half', 'Both halves', 'Neither half']
/** Allows for the partition to take effect and for each half to propose blocks. */
const APART_MS = 30_000

interface Agent {
  status: string
}

describe('a classroom lesson', () => {
  let server: RunningServer
  let elsewhere: StaticServer
  let room: Classroom | undefined

  beforeAll(async () => {
    ;[server, elsewhere] = await Promise.all([startServer(), startStaticServer()])
  })
  afterAll(async () => {
    await room?.close()
    await Promise.all([server?.stop(), elsewhere?.stop()])
  })

  const report = reporter(
    () => room?.pages ?? [],
    () => server.output()
  )

  it('is taught from one screen by keyboard: join, predict, partition, compare, equivocate, rewind, end and start the next class', () =>
    report('lesson', async () => {
      room = await Classroom.open(server)
      const { students, teacher, wall } = room
      const at = <T>(student: Page, does: () => Promise<T>) => room!.at(student, does)
      const onWall = (what: string, text: string | RegExp, ms?: number) => room!.onWall(what, text, ms)
      for (const [i, name] of NAMES.entries()) await room.enter(name, { phone: i >= PHONES, copy: i === 0 ? elsewhere.url : '' })
      expect(await onWall('distinct names for the two Annas', 'Anna 2')).toContain('Anna\n')
      await room.states('voting', PHONES)
      expect(await audit(teacher, 'teacher')).toEqual([])

      await press(teacher, /^Split the room/)
      await press(teacher, 'Ask the class')
      for (const [i, student] of students.entries()) await at(student, () => press(student, new RegExp(OPTIONS[i % OPTIONS.length]!)))
      await onWall('all answers', '6 of 6 have answered')
      expect(await audit(wall, 'projector, question')).toEqual([])
      await wall.setViewportSize({ width: 1280, height: 720 })

      await press(teacher, /^Split the room/)
      await onWall('the split room', 'Cannot finalise blocks', APART_MS)
      await waitFor(
        'blocks in each half',
        () => wall.locator('.halves section').evaluateAll(halves => halves.map(half => half.querySelectorAll('ol li:not(.all)').length)),
        counts => counts.length === 2 && counts.every(count => count > 1),
        APART_MS
      )
      const below = await wall.evaluate(() => document.documentElement.scrollHeight - document.documentElement.clientHeight)
      expect(below, 'the projector view must fit without scrolling').toBe(0)
      expect(await audit(wall, 'projector, split')).toEqual([])
      const phone = students[PHONES]!
      await at(phone, () => phone.getByText(/^You are in the (left|right) half, which has \d of 5 votes/).waitFor())

      await press(teacher, 'Back to normal')
      await onWall('a final block after the partition heals', 'final after')
      await press(teacher, 'Compare')
      const said = await onWall('the correct answer', /Neither half\s*✓ correct/)
      expect(said).toContain('Neither half finalised a block.')
      await at(phone, async () => {
        await phone.getByRole('heading', { name: 'Neither half finalised a block.' }).waitFor()
        expect(await audit(phone, 'student, result')).toEqual([])
      })
      await press(teacher, 'Done')

      await press(teacher, /^Byzantine node/)
      await press(teacher, 'Run it now')
      const liar = students[2]!
      await at(liar, () => press(liar, 'I volunteer'))
      const agents = async () => ((await (await fetch(`${server.url}/api/agents`)).json()) as { items: Agent[] }).items
      await waitFor('a penalised agent', agents, all => all.some(({ status }) => status === 'penalised'), VOTES_MS)
      await press(teacher, 'Back to normal')
      await onWall('the result of the equivocation', 'the Byzantine node was caught')
      await at(liar, () => liar.getByRole('button', { name: 'Rejoin as a new node' }).waitFor())
      await press(teacher, 'Done')

      const slider = teacher.getByRole('slider', { name: 'Rewind' })
      await slider.press('Home')
      await onWall('the rewound class', /Replay: the class as it was \d+ (s|minutes) ago/)
      await slider.press('End')
      await onWall('now', /students are here/)
      const [file] = await Promise.all([teacher.waitForEvent('download'), press(teacher, 'Save the class as a file')])
      const saved = JSON.parse(await readFile(await file.path(), 'utf8')) as { format: string; frames: unknown[] }
      expect([saved.format, saved.frames.length > 10]).toEqual(['quorumble-class', true])
      const past = await room.visit(`${server.url}/#/class/past`)
      await past.getByLabel('Open a saved class').setInputFiles(await file.path())
      await past.getByText('Replay: the class as it was').waitFor()

      await press(teacher, 'End the class')
      await at(phone, () => phone.getByRole('heading', { name: 'What I did in class' }).waitFor())

      await press(teacher, 'Next class')
      await press(teacher, 'Open a new room')
      const first = students[0]!
      await look(first)
      await first.getByRole('button', { name: 'Join the new room' }).waitFor({ timeout: patience(VOTES_MS) })
      await press(first, 'Join the new room')
      await onWall('the first student of the next class', 'One student is here.', VOTES_MS)
    }))
})
