import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { collectNotes, folderWith, zipOf } from '#server/testing/submissions'
import { findSubmissions } from '../protocolFiles/submissions.ts'
import { fillGradebook, verifyClass } from './fillGradebook.ts'
import { readGradebook } from './gradebookFile.ts'

/** Each file's text is its score out of 10. A question mark after it puts the score in doubt. */
async function fill(table: string | Buffer, files, column?: string) {
  collectNotes()
  const folder = folderWith({ 'g.csv': table })
  const gradebook = await readGradebook(join(folder, 'g.csv'), column)
  const submissions = await findSubmissions([folderWith(files)])
  verifyClass(gradebook, submissions)
  const scored = submissions.map(each => ({
    ...each,
    score: parseFloat(each.file.source),
    review: each.file.source.includes('?') ? ['It is odd.'] : []
  }))
  const report = (await fillGradebook(gradebook, scored, 10)).join('\n')
  expect(readFileSync(join(folder, 'g.csv'))).toEqual(Buffer.from(table))
  const bytes = readFileSync(join(folder, 'g-graded.csv'))
  return { report, bytes, text: bytes.toString() }
}

describe('a gradebook from Canvas', () => {
  const table = (ada = '', zoe = '', dee = '') =>
    [
      'Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (71),"Lab 2, Raft (72)",Current Score (2026)',
      ',,,,,,Manual Posting',
      '    Points Possible,,,,,5.00,20.00,(read only)',
      `"Li, Ada",11,007,ali,"A ""early""",4.50,${ada},90.00`,
      `"Ng, Zoë",12,11,zng,A,,${zoe},`,
      '"Li, Ada",13,,ali2,A,,,',
      '"Wu, Bo",14,,bwu,A,,EX,',
      `"O'Hara, Dee",15,,dee@x.edu,A,,${dee},`
    ].join('\r\n')
  /** What Canvas gets: one assignment, and only the students with a new grade. */
  const upload = (ada = '', zoe = '', dee = '') =>
    [
      'Student,ID,SIS User ID,SIS Login ID,Section,"Lab 2, Raft (72)"',
      ',,,,,Manual Posting',
      '    Points Possible,,,,,20.00',
      ada && `"Li, Ada",11,007,ali,"A ""early""",${ada}`,
      zoe && `"Ng, Zoë",12,11,zng,A,${zoe}`,
      dee && `"O'Hara, Dee",15,,dee@x.edu,A,${dee}`
    ]
      .map(line => line && `${line}\r\n`)
      .join('')
  const FILES = {
    'liada_11_900_p.js': '7.5',
    'ngzoe_LATE_12_901_p.js': '0',
    'wubo_14_902_p.js': '1',
    'gone_99_903_p.js': '2'
  }

  it.each([
    ['UTF-8', text => Buffer.from(text)],
    ['UTF-8 with a byte order mark', text => Buffer.from(`\ufeff${text}`)],
    ['semicolons and decimal commas', text => Buffer.from(text.replace(/,(?! )/g, ';').replace(/\.(?=\d)/g, ','))]
  ])('in %s becomes an upload that holds only the new grades', async (_, save) => {
    const { bytes, report } = await fill(save(table()), FILES, 'lab 2, raft')
    expect(bytes).toEqual(save(upload('15.00', '0.00')))
    expect(report).toMatch(
      /2 of 5 students, scaled from 10 to 20[^]*gone: 2 of 10[^]*no submission.*\n {2}Li, Ada \(13\)/
    )
    expect(report).toMatch(/excused.*\n {2}Wu, Bo/)
  })

  it.each(['3.00', '0', 'B+', 'complete'])('keeps the earlier grade %s', async earlier => {
    const { text, report } = await fill(table(earlier, '0.00'), FILES, '72')
    expect(text).toBe(upload())
    expect(report).toMatch(/0 of 5 students.*nothing to upload\.\n1 already had the grade/)
    expect(report).toContain(`Li, Ada (11): keeps ${earlier}; the search gives 15.00`)
  })

  it('gets no score that is in doubt, which is listed on the platform’s scale', async () => {
    const { text, report } = await fill(
      table(),
      { ...FILES, 'liada_11_900_p.js': '7.5?', 'gone_99_903_p.js': '2?' },
      '72'
    )
    expect(text).toBe(upload('', '0.00'))
    expect(report).toMatch(/in doubt.*\n {2}Li, Ada \(11\): provisionally 15 of 20\. It is odd\./)
    expect(report).toContain('gone: provisionally 2 of 10. It is odd.')
  })

  it('takes late files by a whole name or a login, but not by a name that two students have', async () => {
    const { text, report } = await fill(table(), { 'Dee OHara.js': '1', 'zng.js': '2', 'Ada Li.js': '3' }, '72')
    expect(text).toBe(upload('', '4.00', '2.00'))
    expect(report).toContain('Ada Li: 3 of 10')
  })

  it('leaves the choice between two submissions to the teacher', async () => {
    const { text, report } = await fill(table(), { ...FILES, 'zng.js': '9' }, '72')
    expect(text).toBe(upload('15.00'))
    expect(report).toMatch(/several submissions.*\n {2}Ng, Zoë/)
  })

  it.each([
    [table(), undefined, 'has 2 assignments. Give --column one of "Lab 1 (71)", "Lab 2, Raft (72)".'],
    [table(), 'Lab', 'no assignments called "Lab"'],
    [table().replace(/ +Points Possible.*\r\n/, ''), '72', 'does not give the maximum'],
    [table().slice(0, -9), '72', 'Line 8 has 4 cells instead of 8'],
    [zipOf({ 'xl/workbook.xml': '' }), '72', 'is a workbook'],
    [Buffer.from(table(), 'utf16le'), '72', 'UTF-16'],
    [Buffer.from(table(), 'latin1'), '72', 'save it as “CSV UTF-8”'],
    ['', '72', 'lists no students'],
    ['First name,Last name,Lab\nAda,Li,-', undefined, '"Download grading worksheet"']
  ])('is refused with the cause (%#)', async (file, column, cause) => {
    await expect(fill(file, FILES, column)).rejects.toThrow(cause)
  })

  it('does not take Moodle’s numbers for its ids', async () => {
    await expect(fill(table(), { 'Cy_11_assignsubmission_file/p.js': '1' }, '72')).rejects.toThrow('No submission')
  })
})

describe('a grading worksheet from Moodle', () => {
  const sheet = (ada = '', rahul = '', cy = '') =>
    [
      '\ufeffIdentifier,"Full name",Status,Group,Grade,"Maximum grade","Grade can be changed","Last modified (grade)","Feedback comments"',
      `"Participant 11","Ada Li",Submitted,Team_A,${ada},10.00,Yes,-,"Two\nlines"`,
      `"Participant 12",". Rahul",Submitted,Team_A,${rahul},10.00,Yes,-,`,
      `"Participant 13","Cy Tanaka",Submitted,"Default group",${cy},10.00,Yes,-,\n`
    ].join('\n')
  const folders = scores =>
    Object.fromEntries(Object.entries(scores).map(([name, score]) => [`${name}_assignsubmission_file/p.js`, score]))

  it.each([
    ['students', { 'Ada Li_11': '7.5', '. Rahul_12': '10' }, ['7.50', '10.00']],
    ['anonymous students', { Participant_11: '1', Participant_13: '2' }, ['1.00', '', '2.00']],
    ['a group whose id is also a participant’s', { 'Team A_13': '5' }, ['5.00', '5.00']],
    ['the default group', { 'Default group': '5' }, ['', '', '5.00']],
    ['an older export of groups', { 'Team A-Ada Li_11': '5', 'Team A-. Rahul_12': '5' }, ['5.00', '5.00']]
  ])('gets the grades of %s', async (_, scores, grades) => {
    expect((await fill(sheet(), folders(scores))).text).toBe(sheet(...grades))
  })

  it('keeps earlier grades, and the cells of a group whose score is in doubt', async () => {
    const before = sheet('4.00', '', '1.00')
    const { text, report } = await fill(before, folders({ 'Team A_13': '5?', 'Default group': '9' }))
    expect(text).toBe(before)
    expect(report).toMatch(/Ada Li .*keeps 4.00; provisionally 5 of 10.*\n.*Rahul .*provisionally[^]*Cy .*keeps 1.00/)
  })

  it('may be in another language', async () => {
    const german = grade =>
      `ID,Name,Status,Bewertung,Bestwertung,Änderbar\nTeilnehmer/in11,"Ada Li",Abgegeben,${grade},"100,00",Ja\n`
    expect((await fill(german(''), folders({ 'Ada Li_11': '2.55' }))).text).toBe(german('"25,50"'))
  })

  it.each([
    ['100', '25.5'],
    ['"100,000"', '"25,50"'],
    ['100.0', '25.50']
  ])('in another language may have the maximum %s', async (maximum, grade) => {
    const german = own =>
      `ID,Name,Nummer,Status,Bewertung,Bestwertung,Änderbar\nTeilnehmer/in11,Ada Li,7,Abgegeben,${own},${maximum},Ja\n`
    expect((await fill(german(''), folders({ 'Ada Li_11': '2.55' }))).text).toBe(german(grade))
  })

  it('in another language takes late work by a login, but not by a department', async () => {
    const german = (grade = '') =>
      [
        'ID,Vollständiger Name,Anmeldename,Abteilung,Status,Bewertung,Bestwertung,Geändert',
        `Teilnehmer/in 12,Zoë Ångström,zang,cyt,-,${grade},10.00,-`,
        `Teilnehmer/in 15,Cy Tanaka,cyt,cyt,-,${grade},10.00,-`
      ].join('\n')
    expect((await fill(german(), { 'zang.js': '7', 'cyt.js': '7' })).text).toBe(german('7.00'))
  })

  it('gives a group’s grade only to the one group of that name', async () => {
    const groups = ['Group 1.1', 'Physics', 'Group 11', 'Late', 'A/B', 'A:B']
    const rows = groups.map(
      (group, i) => `Participant ${i},Name ${i},${i === 3 ? 'Physics' : 'Maths'},Submitted,${group},,10.00,Yes`
    )
    const table = [
      'Identifier,Full name,Department,Status,Group,Grade,Maximum grade,Grade can be changed',
      ...rows
    ].join('\n')
    const { text, report } = await fill(table, folders({ 'Group 1.1_501': '9', Physics_502: '8', AB_503: '7' }))
    expect(text.split('\n').map(row => row.split(',').at(-3))).toEqual(['Grade', '9.00', '8.00', '', '', '', ''])
    expect(report).toMatch(/no single student.*\n {2}AB: 7 of 10/)
  })

  it('is refused if it is another assignment’s, or has a scale', async () => {
    await expect(fill(sheet(), folders({ 'Ada Li_12': '1' }))).rejects.toThrow('its own participant numbers')
    await expect(fill(sheet().replace('Maximum grade', 'Scale'), {})).rejects.toThrow('grade type to "Point"')
  })
})
