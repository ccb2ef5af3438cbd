import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { beforeEach, describe, expect, it } from 'vitest'
import { collectNotes, folderWith, protocol, rowsIn, saved, zipOf } from '#server/testing/submissions'
import type { Files } from '#server/testing/submissions'
import { findSubmissions } from './submissions.ts'

let notes: string[]
beforeEach(() => void (notes = collectNotes()))

/** Changes the central header of an archive's first file. */
function patched(zip: Buffer, patch: (header: Buffer) => unknown): Buffer {
  const copy = Buffer.from(zip)
  patch(copy.subarray(copy.indexOf('PK\x01\x02')))
  return copy
}

const attempt = (user: string, day: number): string => `Lab 1_${user}_attempt_2026-03-0${day}-10-00-00`
const repository = (folder: string, tag: string): Files => ({
  [`${folder}/src/raft.js`]: protocol(tag),
  [`${folder}/src/util.js`]: 'export const one = 1',
  [`${folder}/eslint.config.js`]: 'export default []',
  [`${folder}/test/raft.test.js`]: protocol('test'),
  [`${folder}/node_modules/a/raft.js`]: protocol('library')
})

describe('an export', () => {
  it.each<[string, Files, string[]]>([
    [
      'Moodle',
      {
        'Ada Li_1_assignsubmission_file/raft.js': protocol('a'),
        'Ada Li_1_assignsubmission_onlinetext/onlinetext.html': '<html>',
        'Ada Li_2_assignsubmission_file_/work.zip': zipOf(repository('work', 'b')),
        'Zoe\u0308_3_assignsubmission_file_raft.js': protocol('c')
      },
      ['Ada Li (1): a', 'Ada Li (2): b', 'Zoë: c']
    ],
    [
      'Canvas',
      {
        'liada_123_4560_raft-1.js': protocol('a'),
        'liada_123_4562_util.js': 'u',
        'liada_123_4561_report.pdf': '%PDF',
        'wubo_LATE_124_4570_work.zip': zipOf({ 'raft.js': protocol('b') })
      },
      ['liada: a', 'wubo: b']
    ],
    [
      'Canvas with groups',
      {
        'group1_7_4560_raft.js': protocol('a'),
        'group1_7_4561_report.pdf': '%PDF',
        'team_2_LATE_124_4570_raft.js': protocol('b')
      },
      ['group1: a', 'team_2: b']
    ],
    [
      'Canvas with anonymous grading',
      { 'LATE_anon_a1B2c_4560_raft.js': protocol('a'), 'anon_wu345_4570_raft.js': protocol('b') },
      ['anon_a1B2c: a', 'anon_wu345: b']
    ],
    [
      'Brightspace',
      {
        '11-50 - Ada Li-Ng - Mar 9, 2026 1159 AM/raft.js': protocol('early'),
        '11-50 - Ada Li-Ng - Mar 10, 2026 1205 AM/raft.js': protocol('night'),
        '11-50 - Ada Li-Ng - Mar 10, 2026 105 PM/raft.js': protocol('a'),
        '12-50 - bwu - 30 April 2026 2300 - raft.js': protocol('early'),
        '12-50 - bwu - 1 May 2026 0900 - raft.js': protocol('b'),
        'index.html': '<html>'
      },
      ['Ada Li-Ng: a', 'bwu: b']
    ],
    [
      'Blackboard',
      {
        [`${attempt('a_li', 1)}.txt`]: 'Name: Ada Li (a_li)\r\nAssignment: Lab 1',
        [`${attempt('a_li', 1)}_raft.js`]: protocol('a'),
        [`${attempt('bwu', 2)}_raft.js`]: protocol('b')
      },
      ['Ada Li: a', 'bwu: b']
    ],
    [
      'Gradescope',
      {
        ...repository('assignment_9_export/submission_1', 'a'),
        'assignment_9_export/submission_12/raft.js': protocol('b'),
        'assignment_9_export/submission_metadata.yml':
          "---\nsubmission_12:\n  :submitters:\n  - :name: Bo Wu\n  - :name: 'Cy: Jr'\nsubmission_1:\n  :submitters:\n  - :name: Ada Li\n    :sid: '7'\n"
      },
      ['Ada Li: a', 'Bo Wu: b', 'Cy: Jr: b']
    ],
    [
      'a folder of repositories',
      { ...repository('lab-1-submissions/lab-1-ada', 'a'), ...repository('lab-1-submissions/lab-1-bo-wu', 'b') },
      ['ada: a', 'bo-wu: b']
    ],
    [
      'a plain folder',
      { ...repository('cs_101_2026_x/ada', 'a'), 'cs_101_2026_x/bo/raft.js': protocol('b') },
      ['ada: a', 'bo: b']
    ]
  ])('from %s names its students, zipped or not, together or alone', async (_, files, rows) => {
    const alone = Object.fromEntries(Object.entries(files).filter(([name]) => !/_[23]_|wu|_12\/|\/bo\//.test(name)))
    for (const pattern of [undefined, 'RAFT.js', 'r*t'])
      for (const place of [folderWith, (each: Files) => saved(zipOf(each))]) {
        expect(await rowsIn([place(files)], pattern)).toEqual(rows)
        expect(await rowsIn([place(alone)], pattern)).toEqual([rows[0]!.replace(' (1)', '')])
      }
  })

  it('keeps the students who have no protocol, and those of a second export', async () => {
    const first = zipOf({ 'ada/.git/HEAD': '', 'bo/a.pdf': '', 'cy/a.js': 'oops', 'cy/a.test.js': '', 'di/': '' })
    expect(await rowsIn([saved(first)])).toEqual([
      'ada: The submission has no .js file. It has no files.',
      'bo: The submission has no .js file. It has a.pdf.',
      'cy: oops',
      'di: The submission has no .js file. It has no files.'
    ])
    const section = (id: number) =>
      zipOf({ [`a${id}_${id}_assignsubmission_file/p.js`]: 'p', [`b${id}_1${id}_assignsubmission_file/p.js`]: 'p' })
    const folder = folderWith({ 'x.zip': section(1), 'y.zip': section(2) })
    expect(await rowsIn([join(folder, 'x.zip'), join(folder, 'y.zip')])).toEqual(['a1: p', 'b1: p', 'a2: p', 'b2: p'])
  })

  it.each<[string, Files, string[]]>([
    ['moodle', { 'Ada_7_assignsubmission_file/p.js': '', 'Default group_assignsubmission_file/p.js': '' }, ['7', '']],
    ['canvas', { 'ada_7_100_p.js': '', 'bo_8_text.html': '' }, ['7', '8']],
    [
      'blackboard',
      { 'Lab_1_ali_attempt_2026-03-01-10-00-00.txt': 'Name: Ada (ali)', [`${attempt('bo', 1)}_p.js`]: '' },
      ['bo', 'ali']
    ],
    [
      'gradescope',
      {
        'submission_1/p.js': '',
        'submission_2/p.js': '',
        'submission_metadata.yml':
          'submission_1:\n  :submitters:\n  - :name: A\n    :email: a@x.edu\n  - :name: B\n    :email: b@x.edu\n  :results:\n    :email: c@x.edu\n'
      },
      ['a@x.edu', 'b@x.edu', '']
    ],
    ['repositories', { 'lab-submissions/lab-ada/p.js': '', 'lab-submissions/lab-bo/p.js': '' }, ['ada', 'bo']],
    ['students', { 'ada.js': '', 'bo/p.js': '' }, ['', '']]
  ])('in the layout %s is announced, gives ids, and can be stated', async (layout, files, ids) => {
    const path = saved(zipOf(files))
    const found = await findSubmissions([path])
    expect(found.map(({ platformId }) => platformId)).toEqual(ids)
    expect(notes).toEqual([expect.stringContaining(`${ids.length} students in the layout "${layout}"`)])
    expect(await findSubmissions([path], undefined, layout)).toEqual(found)
  })

  it('is refused if the stated layout is unknown or does not fit', async () => {
    const paths = [folderWith({ 'ada.js': '' })]
    await expect(rowsIn(paths, undefined, 'moddle')).rejects.toThrow('Give one of moodle, ')
    await expect(rowsIn(paths, undefined, 'moodle')).rejects.toThrow('fits the layout moodle')
  })

  it('keeps a file that the teacher added', async () => {
    const folder = folderWith({ 'ada_7_100_p.js': 'a', 'bo_8_101_p.js': 'b', 'late.js': 'c' })
    expect(await rowsIn([folder])).toEqual(['ada: a', 'bo: b', 'late: c'])
    expect(notes[0]).toContain('2 students in the layout "canvas" and 1 student in the layout "students"')
  })

  it.each([folderWith, (files: Files) => saved(zipOf(files))])(
    'loses no name that starts with a dot (%#)',
    async place => {
      const moodle = {
        'Ada_11_assignsubmission_file/p.js': 'a',
        '. Rahul_12_assignsubmission_file/p.js': 'r',
        '.Sari_13_assignsubmission_file_p.js': 's',
        '._Ada_11_assignsubmission_file': ''
      }
      expect(await rowsIn([place(moodle)])).toEqual(['. Rahul: r', '.Sari: s', 'Ada: a'])
      const plain = { '. Rahul/p.js': 'r', '.sari/p.js': 's', 'ada/p.js': 'a', 'ada/.env': '', '.git/HEAD': '' }
      expect(await rowsIn([place(plain)])).toEqual(['. Rahul: r', 'ada: a'])
      expect(notes.slice(2)).toEqual([expect.stringContaining('/.sari is hidden, and was skipped')])
    }
  )

  it.each(['dee.js', 'dee/p.js'])('keeps its students beside the late work %s', async late => {
    const folder = folderWith({
      'lab/Ada_11_assignsubmission_file/p.js': 'a',
      'lab/Ben_12_assignsubmission_file/p.js': 'b',
      'lab/Cy_13_assignsubmission_file/notes.txt': '',
      [late]: 'd'
    })
    expect(await rowsIn([folder])).toEqual(['dee: d', 'Ada: a', 'Ben: b', expect.stringMatching(/^Cy: .*no .js/)])
  })

  it.each([
    ['raft.final.js', 'raft-1.final.js'],
    ['raft.js', 'raft.js-1.txt'],
    ['raft.js', 'raft (2)-1.js.txt'],
    ['raft', 'raft-0a1b2c3d-0a1b-4c3d-8e9f-0a1b2c3d4e5f.js'],
    ['lab-1.js', 'lab-1-2.js'],
    ['my raft.js', 'my+raft-1.js']
  ])('has %s although it was renamed to %s', async (pattern, name) => {
    const folder = folderWith({ [`ada_7_100_${name}`]: 'a', 'bo_8_101_other.js': 'b' })
    expect(await rowsIn([folder], pattern)).toEqual(['ada: a', expect.stringContaining('no file that matches')])
  })

  it('ignores a classmate’s id in the name of an upload', async () => {
    const folder = folderWith({
      'ann_101_900_p.js': protocol('a'),
      'mal_102_901_p.js': protocol('m'),
      'mal_102_902_x_101_assignsubmission_file_p.js': protocol('forged')
    })
    expect(await rowsIn([folder], 'p.js')).toEqual(['ann: a', 'mal: m'])
  })
})

describe('a plain folder', () => {
  const UNFINISHED = 'export function start() { //unfinished'

  it.each(['.js', '/p.js'])('is not taken for one student of Canvas, with names that end in %s', async end => {
    const folder = folderWith({ [`cs_101_2001_ada${end}`]: protocol('a'), [`cs_101_2002_bo${end}`]: 'b' })
    expect(await rowsIn([folder])).toEqual(['cs_101_2001_ada: a', 'cs_101_2002_bo: b'])
    expect(await rowsIn([folder], undefined, 'canvas')).toEqual(['cs: a'])
  })

  it('is not taken for Canvas if one id has two names', async () => {
    const folder = folderWith({ 'hw_1_2001_ada.js': 'a', 'lab_1_2002_bo.js': 'b', 'lab_1_2003_cy.js': 'c' })
    expect(await rowsIn([folder])).toEqual(['hw_1_2001_ada: a', 'lab_1_2002_bo: b', 'lab_1_2003_cy: c'])
  })

  it('may hold an export beside a student, if the platform is stated', async () => {
    const paths = [folderWith({ 'x/a_1_100_p.js': protocol('a'), 'x/b_2_101_p.js': protocol('b'), 'cy/p.js': 'c' })]
    expect(await rowsIn(paths)).toEqual(['cy: c', 'x: a', 'x: b'])
    expect(await rowsIn(paths, undefined, 'canvas')).toEqual(['cy: c', 'a: a', 'b: b'])
  })

  it('is one student’s only if it has nothing but a project', async () => {
    const project = {
      'package.json': '{}',
      'protocol.js': protocol('p'),
      'sim.js': 's',
      'net.js': 'n',
      'test/a.js': ''
    }
    expect(await rowsIn([saved(zipOf(project))])).toEqual(['lab: p'])
    const path = saved(
      zipOf({ 'package.json': '{}', 'protocol.js': protocol('p'), 'ada.js': protocol('a'), 'bo.js': 'b' })
    )
    expect(await rowsIn([path])).toEqual(['ada: a', 'bo: b', 'protocol: p'])
    expect(await rowsIn([path], undefined, 'single')).toEqual(['lab: a', 'lab: p'])
  })

  it.each<[Files, string | undefined]>([
    [{ 'mon/ada.js': UNFINISHED, 'mon/bo.js': protocol('b'), 'tue/ada.js': protocol('c') }, undefined],
    [
      { 'mon/ada/p.js': UNFINISHED, 'mon/bo.zip': zipOf({ 'x/p.js': protocol('b') }), 'tue/ada/p.js': protocol('c') },
      'p.js'
    ]
  ])('loses nobody in the folders of sections, and says how to name them (%#)', async (files, pattern) => {
    const paths = [folderWith(files)]
    expect(await rowsIn(paths, pattern)).toEqual(['mon: b', 'mon: unfinished', 'tue: c'])
    expect(notes[1]).toMatch(/^mon: .*--layout sections/)
    expect(await rowsIn(paths, pattern, 'sections')).toEqual(['ada (mon/ada): unfinished', 'bo: b', 'ada (tue/ada): c'])
    expect(await rowsIn(paths, pattern, 'students')).toEqual(['mon: b', 'tue: c'])
  })

  it('does not take a student’s versions for students', async () => {
    const folder = folderWith({ 'ada/v1/p.js': protocol('1'), 'ada/v2/p.js': protocol('2'), 'bo/p.js': 'b' })
    expect(await rowsIn([folder], 'p.js')).toEqual(['ada: 2', 'bo: b'])
  })

  it('names the limits on files and folders', async () => {
    const vendor = (student: string) =>
      Object.fromEntries(Array.from({ length: 201 }, (_, i) => [`${student}/vendor/${i}.js`, '1']))
    const path = saved(
      zipOf({ ...vendor('ada'), 'ada/a/b/protocol.js': protocol('a'), ...vendor('bo'), 'bo/a/b/p.js': protocol('b') })
    )
    expect(await rowsIn([path])).toEqual(['ada: a', expect.stringMatching(/^bo: .*limit of 200 code files/)])
    expect(notes[1]).toMatch(/^ada: .*limit of 200/)
    expect((await findSubmissions([path])).map(({ passedOver }) => passedOver.length)).toEqual([201, 202])
    const deep = folderWith({ [`ada/${'a/'.repeat(12)}p.js`]: 'a', 'bo/p.js': 'b' })
    expect(await rowsIn([deep], 'p.js')).toEqual([expect.stringMatching(/^ada: .*limit of 12 levels/), 'bo: b'])
  })

  it.skipIf(process.platform === 'win32')('follows a link, unless it leads to a classmate’s file', async () => {
    const folder = folderWith({ 'ada/work.txt': 'a', 'mal/README.md': '' })
    symlinkSync('work.txt', join(folder, 'ada/p.js'))
    symlinkSync('../ada/p.js', join(folder, 'mal/p.js'))
    expect(await rowsIn([folder])).toEqual(['ada: a', expect.stringMatching(/^mal: .*link to another submission/)])
  })

  it.runIf(process.platform === 'linux')('may have names that are not UTF-8', async () => {
    const folder = folderWith({ 'ada.js': 'a' })
    const legacy = (path: string): Buffer => Buffer.concat([Buffer.from(`${folder}/`), Buffer.from(path, 'latin1')])
    mkdirSync(legacy('Zoë'))
    writeFileSync(legacy('Zoë/übung.js'), 'z')
    expect(await rowsIn([folder])).toEqual(['Zoë: z', 'ada: a'])
    expect(notes[1]).toContain('old encoding')
    expect(await rowsIn([join(folder, 'Zo\ufffd.js')])).toEqual([expect.stringContaining('old encoding. Rename')])
  })
})

describe('the latest attempt', () => {
  it.each<[string, string | Buffer, string]>([
    ['p.js', protocol('late'), 'late'],
    ['p.js', 'broken', 'broken'],
    ['lab.zip', zipOf({ 'lab/p.js': protocol('late') }), 'late'],
    ['fixed.js', protocol('late'), 'late'],
    ['report.pdf', '%PDF', 'early'],
    ['util.js', 'u', 'early']
  ])('counts if it has code, as with %s', async (name, contents, graded) => {
    const folder = folderWith({
      [`${attempt('ada', 1)}_p.js`]: protocol('early'),
      [`${attempt('ada', 2)}_${name}`]: contents,
      [`${attempt('bo', 1)}_q.js`]: protocol('b')
    })
    expect(await rowsIn([folder])).toEqual([`ada: ${graded}`, 'bo: b'])
    expect(await rowsIn([folder], 'p.js')).toEqual([
      `ada: ${graded}`,
      'bo: The submission has no file that matches p.js. It has q.js.'
    ])
    const [ada] = await findSubmissions([folder])
    expect(ada!.passedOver.includes(`${folder.replaceAll('\\', '/')}/${attempt('ada', 1)}_p.js`)).toBe(
      graded !== 'early'
    )
  })

  it('is not guessed from dates in another language', async () => {
    const folder = folderWith({
      '1-5 - Ada - 9 mei 2026 1000/p.js': 'a',
      '1-5 - Ada - 10 mei 2026 1000/p.js': 'a',
      '2-5 - Bo - 9 mei 2026 1000/p.js': 'b'
    })
    expect(await rowsIn([folder])).toEqual([expect.stringMatching(/^Ada: The dates .* cannot be read/), 'Bo: b'])
  })
})

describe('a zip archive', () => {
  const one = zipOf({ 'p.js': protocol('a').repeat(9) })

  it('may have backslashes, clutter and names in code page 437 or unmarked UTF-8', async () => {
    const zip = zipOf({ 'Zo#\\p.js': 'a', './Zo##/p.js': 'b', '__MACOSX/Zo/._p.js': '', '../up/p.js': 'c' })
    const renamed = zip.toString('latin1').replaceAll('Zo##', 'Zo\xc3\xa9').replaceAll('Zo#', 'Zo\x89')
    expect(await rowsIn([saved(Buffer.from(renamed, 'latin1'))])).toEqual(['Zoé: b', 'Zoë: a', 'up: c'])
  })

  it('keeps apart names in Shift JIS whose second byte is a backslash', async () => {
    const zip = zipOf({ '##a/p.js': 'a', '##b/p.js': 'b' })
      .toString('latin1')
      .replaceAll(/##(?=[ab]\/)/g, '\x95\\')
    expect(await rowsIn([saved(Buffer.from(zip, 'latin1'))])).toEqual(['ò＼a: a', 'ò＼b: b'])
    expect(notes[1]).toContain('old encoding')
  })

  it('may end with a name that resembles a zip64 locator', async () => {
    const zip = zipOf({ 'ada/p.js': 'a', 'bo/p.js': 'b', [`bo/PK\x06\x07${'x'.repeat(16)}`]: '' })
    expect(await rowsIn([saved(zip)])).toEqual(['ada: a', 'bo: b'])
  })

  it('may use zip64', async () => {
    // Made with `zip -fz -X`.
    const zip =
      'UEsDBC0AAAAAAAxTnl2GphA2//////////8IABQAYWRhL3AuanMBABAABQAAAAAAAAAFAAAAAAAAAGhlbGxvUEsBAh4DLQAAAAAADFOeXYamEDYFAAAA/////wgADAAAAAAAAQAAAKSBAAAAAGFkYS9wLmpzAQAIAAUAAAAAAAAAUEsGBiwAAAAAAAAAHgMtAAAAAAAAAAAAAQAAAAAAAAABAAAAAAAAAEIAAAAAAAAAPwAAAAAAAABQSwYHAAAAAIEAAAAAAAAAAQAAAFBLBQYAAAAAAQABAEIAAAD/////AAA='
    expect(await rowsIn([saved(Buffer.from(zip, 'base64'))])).toEqual(['ada: hello'])
  })

  it.each([
    ['encrypted', patched(one, header => header.writeUInt16LE(1, 8)), 'is encrypted'],
    ['around another', zipOf({ 'inner.zip': one }), 'inside the student’s own archive'],
    ['cut short', one.subarray(0, -30), 'damaged or cut short'],
    ['changed', patched(one, header => header.writeUInt32LE(1, 16)), 'damaged'],
    ['packed with LZMA', patched(one, header => header.writeUInt16LE(14, 10)).fill(14, 8, 9), 'compression method 14'],
    ['larger than it says', patched(one, header => header.writeUInt32LE(5, 24)), 'damaged'],
    ['huge inside', patched(one, header => header.writeUInt32LE(2 ** 31, 24)), 'larger than 1 MiB']
  ])('of one student that is %s spoils only that row', async (_, zip, cause) => {
    const path = saved(zipOf({ 'ada/work.zip': zip, 'bo/p.js': 'b' }))
    expect(await rowsIn([path])).toEqual([expect.stringMatching(`^ada: .*${cause}`), 'bo: b'])
  })

  it('is refused as a whole if it is cut short', async () => {
    await expect(rowsIn([saved(one.subarray(0, 50))])).rejects.toThrow('lab.zip: The archive is damaged')
  })

  it('is refused if it is cut short just after a student’s own archive', async () => {
    const whole = Buffer.from(zipSync({ 'ada/work.zip': one, 'bo/p.js': Buffer.from('b') }, { level: 0 }))
    const cut = whole.subarray(0, whole.indexOf(one) + one.length)
    await expect(rowsIn([saved(cut)])).rejects.toThrow('lab.zip: The archive is damaged')
  })

  it('stops unpacking a file that outgrows the size in both of its headers', async () => {
    const zip = patched(zipOf({ 'p.js': Buffer.alloc(2 ** 22, 'a') }), header => header.writeUInt32LE(5, 24))
    zip.writeUInt32LE(5, 22)
    expect(await rowsIn([saved(zip)])).toEqual([expect.stringContaining('damaged')])
  })

  it('never gives a student other code, or loses one, when a bit flips', { tags: 'slow' }, async () => {
    const zip = zipOf({ 'ada_1_901_p.js': protocol('a'), 'bo_2_902_p.js': protocol('b') })
    const path = saved(zip)
    const unreadable = '(?:The archive|The file is larger)'
    const rightOrDamaged = [`^ada: (?:a$|${unreadable})`, `^bo: (?:b$|${unreadable})`].map(row =>
      expect.stringMatching(row)
    )
    for (let bit = 0; bit < 8 * zip.length; bit++) {
      writeFileSync(path, zip.with(bit >> 3, zip[bit >> 3]! ^ (1 << (bit % 8))))
      const rows = await rowsIn([path]).catch((error: unknown) => (error as Error).message)
      expect(rows, `bit ${bit}`).toEqual(typeof rows === 'string' ? expect.stringContaining('damaged') : rightOrDamaged)
    }
  })

  it('does not unpack one student’s bomb, and grades the others', async () => {
    const bomb = zipOf({ 'ada/a.js': '', 'bo/p.js': 'b', 'ada/b.zip': '' })
    for (const at of [bomb.indexOf('PK\x01\x02'), bomb.lastIndexOf('PK\x01\x02')])
      bomb.subarray(at).writeUInt32LE(3e9, 24)
    expect(await rowsIn([saved(bomb)])).toEqual([expect.stringMatching(/^ada: .*larger than 256 MiB/), 'bo: b'])
  })
})
