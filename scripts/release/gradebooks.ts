/** Gradebooks from Canvas and Moodle, filled in with the scores of submissions that are named in various ways. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { forBoth, load } from './checkouts'
import type { Kind } from './driver'
import { saved, savings, tableText } from './saving'

/** The highest score of a submission. */
const MAX_SCORE = 10

interface Submission {
  student: string
  platformId: string
  layout: string
  score: number
  review: string[]
}
type Read = (path: string, column?: string) => Promise<unknown>
type Fill = (gradebook: unknown, submissions: Submission[], maxScore: number) => Promise<string[]>

const NAMES = ['Ada Li', 'Zoë Ng', "Dee O'Hara", 'José de la Cruz', 'Bo Wu', '明 王']
/** The word for a participant, and then the headings. */
const MOODLE = {
  en: 'Participant|Identifier|Full name|Username|Email address|Department|Status|Group|Grade|Maximum grade|Grade can be changed',
  de: 'Teilnehmer/in|ID|Vollständiger Name|Anmeldename|E-Mail-Adresse|Abteilung|Status|Gruppe|Bewertung|Bestwertung|Bewertung kann geändert werden',
  fr: 'Participant|Identifiant|Nom complet|Identifiant de connexion|Adresse de courriel|Département|Statut|Groupe|Note|Note maximale|La note peut être modifiée'
}

const students = fc.record({
  name: fc.constantFrom(...NAMES),
  grade: fc.constantFrom('', '', '3.00', '0', 'EX'),
  department: fc.constantFrom('CS', 'Maths', ''),
  handsIn: fc.constantFrom('on the platform', 'by name', 'by login', 'by e-mail', 'in a group', 'twice', 'nothing'),
  score: fc.constantFrom(MAX_SCORE, 0, 7.5, 10 / 3)
})
const inputs = fc.record({
  platform: fc.constantFrom('canvas', 'canvas', 'en', 'de', 'fr'),
  students: fc.array(students, { minLength: 1, maxLength: 5 }),
  maximum: fc.constantFrom('10.00', '20', '100.00', '0.00', ''),
  column: fc.constantFrom('Lab 2, Raft', '72', 'lab 1', 'Lab 9', undefined),
  omitted: fc.subarray(['name', 'login', 'email', 'department', 'group']),
  separator: fc.constantFrom(',', ';', '\t'),
  hasDecimalComma: fc.boolean(),
  quotesAll: fc.boolean(),
  saving: savings
})
export type GradebookInput = typeof inputs extends fc.Arbitrary<infer T> ? T : never

const idOf = (i: number): string => String(101 + i)
const loginOf = (i: number): string => `s${i}x`
const emailOf = (i: number): string => `${loginOf(i)}@school.example`
const groupOf = (i: number): string => `Team ${'AB'.charAt(i % 2)}`

function rowsOf(input: GradebookInput, loginHeading?: string): string[][] {
  const number = (text: string): string => (input.hasDecimalComma ? text.replace('.', ',') : text)
  const maximum = number(input.maximum)
  if (input.platform === 'canvas')
    return [
      ['Student', 'ID', 'SIS Login ID', 'Section', 'Lab 1 (71)', 'Lab 2, Raft (72)', 'Current Score'],
      ['    Points Possible', '', '', '', '5', maximum, '(read only)'],
      ...input.students.map(({ name, grade }, i) => {
        const listed = name.replace(/^(\S+) (.*)$/, '$2, $1')
        return [listed, idOf(i), loginOf(i), 'A', '', number(grade), '90']
      })
    ]
  const [participant = '', ...headings] = MOODLE[input.platform].split('|')
  const rows = input.students.map(({ name, grade, department }, i) => {
    const person = [`${participant} ${idOf(i)}`, name, loginOf(i), emailOf(i), department]
    return [...person, 'Submitted', groupOf(i), number(grade.replace('EX', '')), maximum, 'Yes']
  })
  const optional = ['', 'name', 'login', 'email', 'department', '', 'group']
  return [headings.with(2, loginHeading ?? headings[2] ?? ''), ...rows].map(row =>
    row.filter((_, i) => !input.omitted.some(name => name === optional[i]))
  )
}

function submissionsOf(input: GradebookInput): Submission[] {
  const layout = input.platform === 'canvas' ? 'canvas' : 'moodle'
  return input.students.flatMap(({ name, handsIn, score }, i) => {
    const file = (student: string): Submission => ({ student, platformId: '', layout: 'files', score, review: [] })
    const exported = { student: name, platformId: idOf(i), layout, score, review: [] }
    return {
      'on the platform': [exported],
      'by name': [file(name)],
      'by login': [file(loginOf(i))],
      'by e-mail': [file(emailOf(i))],
      'in a group': [{ ...exported, student: groupOf(i) }],
      twice: [exported, file(name)],
      nothing: []
    }[handsIn]
  })
}

const textOf = (input: GradebookInput, loginHeading?: string): string =>
  tableText(rowsOf(input, loginHeading), input.separator, input.quotesAll)

export const gradebooks: Kind<GradebookInput> = {
  name: 'gradebooks',
  runs: 2000,
  async open(checkouts) {
    const sides = await forBoth(checkouts, async checkout => ({
      read: await load<Read>(checkout, 'server/cli/check/gradebook/gradebookFile.ts', 'readGradebook'),
      fill: await load<Fill>(checkout, 'server/cli/check/gradebook/fillGradebook.ts', 'fillGradebook')
    }))
    const folder = mkdtempSync(join(tmpdir(), 'quorumble-differences-'))
    const [path, copy] = [join(folder, 'grades.csv'), join(folder, 'grades-graded.csv')]

    async function filled({ read, fill }: (typeof sides)[0], input: GradebookInput, loginHeading?: string) {
      rmSync(copy, { force: true })
      const bytes = saved(textOf(input, loginHeading), input.saving)
      writeFileSync(path, bytes)
      try {
        const gradebook = await read(path, input.platform === 'canvas' ? input.column : undefined)
        const report = await fill(gradebook, submissionsOf(input), MAX_SCORE)
        const [header, ...rows] = readFileSync(copy, 'latin1').split('\n')
        return { report, header, rows }
      } catch (error) {
        return { refusal: String(error) }
      }
    }

    return {
      inputs,
      show: input => `${textOf(input)}\n  ${JSON.stringify([input.column, input.saving, submissionsOf(input)])}`,
      observe: async input => ({
        results: await forBoth(sides, side => filled(side, input)),
        // The release is the measure: a translated heading should give what the English one gives there.
        meant: await filled(sides[0], input, 'Username')
      }),
      close: async () => rmSync(folder, { recursive: true })
    }
  }
}
