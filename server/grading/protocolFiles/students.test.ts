/** @module-tag slow */
import { writeFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { collectNotes, protocol, saved, zipOf } from '#server/testing/submissions'
import type { Files } from '#server/testing/submissions'
import { findSubmissions } from './submissions.ts'

const NAMES = ['ada', 'bo', 'cy', 'di']
const idOf = (student: number): number => 101 + student

/** The start of the path of a student's nth upload. The student chooses the rest. */
const EXPORTS: Record<string, (student: number, upload: number) => string> = {
  'Moodle with folders': i => `${NAMES[i]}_${idOf(i)}_assignsubmission_file/`,
  'Moodle without folders': i => `${NAMES[i]}_${idOf(i)}_assignsubmission_file_`,
  Canvas: (i, n) => `${NAMES[i]}_${i % 2 ? 'LATE_' : ''}${idOf(i)}_9${i}0${n}_`,
  'Canvas with groups': (i, n) => `group${i}_${idOf(i)}_9${i}0${n}_`,
  'Canvas with anonymous grading': (i, n) => `anon_aB${idOf(i)}_9${i}0${n}_`,
  Blackboard: (i, n) => `Lab 1_${NAMES[i]}_attempt_2026-03-0${1 + (n % 2)}-10-00-00_`,
  'Brightspace with folders': (i, n) => `${idOf(i)}-55 - ${NAMES[i]} - Mar ${9 + (n % 2)}, 2026 911 PM/`,
  'Brightspace without folders': (i, n) => `${idOf(i)}-55 - ${NAMES[i]} - Mar ${9 + (n % 2)}, 2026 911 PM - `,
  Gradescope: i => `assignment_1_export/submission_${idOf(i)}/`,
  repositories: i => `lab-submissions/lab-${NAMES[i]}/`,
  'a plain folder': i => `${NAMES[i]}/`
}

const imitation = fc
  .tuple(fc.constantFrom(...Object.values(EXPORTS)), fc.nat(NAMES.length - 1))
  .map(([start, victim]) => start(victim, 9))
const oddity = fc.constantFrom(
  ...'../|..\\|/|\\|x_|_|-|\n|.git/|node_modules/|src/|test/|ada/|bo/|ë|\u202e|12_345_'.split('|')
)
const ending = fc.constantFrom(
  ...'protocol.js protocol.js p.js p.ts work.zip package.json index.html grades.csv submission_metadata.yml'.split(' ')
)
const hostileName = fc
  .tuple(fc.array(fc.oneof(imitation, oddity), { maxLength: 3 }), ending)
  .map(([pieces, end]) => pieces.join('') + end)
const text = fc.constantFrom(protocol('a'), protocol('b'), 'export function start() {', '', 'Name: ada (ada)')
const archive = fc.dictionary(hostileName, text, { maxKeys: 3 }).map(zipOf)
const uploads = fc.array(fc.tuple(hostileName, text, archive), { minLength: 1, maxLength: 5 })
type Uploads = [name: string, text: string, archive: Buffer][]

describe.each(Object.entries(EXPORTS))('with hostile file names in %s', (title, start) => {
  const filesOf = (students: Uploads[]): Files =>
    Object.fromEntries(
      students.flatMap((own, i) =>
        own.map(([name, source, zip], n) => [start(i, n) + name, name.endsWith('.zip') ? zip : source])
      )
    )
  // A guessed plain folder gives a row to each subfolder that may be a student's.
  const layout = title === 'a plain folder' ? 'students' : undefined

  it('each student has one row, which depends only on their own files', async () => {
    collectNotes()
    const path = saved(Buffer.alloc(0))
    const grade = (students: Uploads[], pattern?: string, stated?: string) => {
      writeFileSync(path, zipOf(filesOf(students)))
      return findSubmissions([path], pattern, stated)
    }
    const honest: Uploads = [['protocol.js', protocol('honest'), Buffer.alloc(0)]]
    const property = fc.property(fc.array(uploads, { minLength: 2, maxLength: 3 }), async hostile => {
      // An export without any code is refused.
      const students = [...hostile, honest]
      const names = (await grade(students.map(() => honest))).map(({ student }) => student)
      expect(new Set(names).size).toBe(students.length)
      expect((await grade(students, 'protocol.js', layout)).map(({ student }) => student)).toEqual(names)
      for (const pattern of [undefined, 'protocol.js']) {
        const together = await grade(students, pattern)
        expect([...new Set(together.map(({ student }) => student))]).toEqual(names)
        for (const [i, own] of students.entries()) {
          const isOwn = ({ student }: { student: string }): boolean => student === names[i]
          const amongHonest = await grade(
            students.map((_, j) => (j === i ? own : honest)),
            pattern
          )
          expect(together.filter(isOwn)).toEqual(amongHonest.filter(isOwn))
        }
      }
    })
    await fc.assert(property, { numRuns: 30 })
  })
})

it('tells the platform even if every student imitates another', async () => {
  collectNotes()
  for (const start of Object.values(EXPORTS).slice(0, -1))
    for (const other of Object.values(EXPORTS)) {
      const namesWith = async (name: string) => {
        const zip = zipOf({ [start(0, 0) + name]: 'a', [start(1, 0) + name]: 'b' })
        return (await findSubmissions([saved(zip)])).map(({ student }) => student)
      }
      expect(await namesWith(`${other(2, 0)}p.js`)).toEqual(await namesWith('p.js'))
    }
})

it('grades or lists every code file', async () => {
  collectNotes()
  const code = fc.stringMatching(/^(?:(?:src|test|[ab])\/){0,2}(?:protocol|util|p|p\.test)\.[jt]s$/)
  const path = saved(Buffer.alloc(0))
  const property = fc.property(
    fc.constantFrom(...Object.values(EXPORTS)),
    fc.array(fc.tuple(code, text), { minLength: 1, maxLength: 8 }),
    fc.constantFrom(undefined, 'p.js'),
    async (start, own, pattern) => {
      const files = Object.fromEntries(own.map(([name, source], n) => [start(n % 3, n) + name, source]))
      writeFileSync(path, zipOf(files))
      const listed = (await findSubmissions([path], pattern)).flatMap(row => [row.path, ...row.passedOver])
      expect(Object.keys(files).filter(name => !listed.some(each => each.endsWith(name)))).toEqual([])
    }
  )
  await fc.assert(property)
})
