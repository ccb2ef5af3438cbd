/**
 * Checks the class of release e5e29c06, which has version 2 of class.json and version 1 of results.json. Its lesson has
 * two questions and a match in its second round, and an earlier room has one past lesson.
 * @module-tag slow
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { joinResults } from '#app/class/match/roundResults'
import { resultsTable } from '#app/class/teacher/resultsTable'
import { resultsOfPast } from '#shared/classroom/pastClass'
import { tableOf } from '#shared/contest/contestRanking'
import { formatMatchFile, parseMatchFile } from '#shared/match/matchFile'
import { matchRecords } from '#shared/match/matchRanking'
import { toCsv } from '#shared/text/csv'
import { scaledTimeout } from '#scripts/test/timeouts'
import { RELEASE_E5E29C06 as samples } from './testing/released.ts'
import { serveClass } from './testing/servedClass.ts'

const STUDENTS = [
  { name: 'Zoë Ångström', publicKey: '3578ae09b24a34314603157fce5744b96f4e9a48ee5d6d428aee9458cb7a69b4' },
  { name: '=Ben <b>', publicKey: '2976d5cef2b7db433b96fc71a1262cc2a16baf3950c13da93ad5d7e2575ef6e7' }
]
const LESSON = '5ec705d3-1799459935825'
const LESSON_OF_EARLIER_ROOM = '0df11b26-1799459914726'
const HOUR_MS = 3_600_000

const readJson = (data, name) => JSON.parse(readFileSync(join(data, name), 'utf8'))
const versionsIn = data => ['class.json', 'results.json'].map(name => readJson(data, name).version)
const csvOf = results => toCsv(resultsTable(results))

/** Unpacks the room as if it had stayed in place, and its teacher had left this long ago. */
function unpackClass(idleMs) {
  const data = join(samples.unpack('server/class-match.tar.gz'), 'data')
  rmSync(join(data, 'node', 'origin'))
  expect(versionsIn(data)).toEqual([2, 1])
  const record = readJson(data, 'class.json')
  writeFileSync(join(data, 'class.json'), JSON.stringify({ ...record, taughtAt: Date.now() - idleMs }))
  return { data, prepared: record.prepared, entries: readJson(data, 'class-match.json').match.entries }
}

/** Runs `check` on a new server, and again after a restart. */
async function checkAcrossRestart(data, check) {
  for (let start = 0; start < 2; start++) {
    const server = await serveClass(data)
    await check(server)
    await server.stop()
  }
}

async function expectBothTerms({ teach }) {
  const { term } = await teach({ kind: 'term' })
  expect(term).toMatchObject({ students: STUDENTS, lessons: [{ id: LESSON }] })
  expect(csvOf(resultsOfPast(term.lessons[0]))).toBe(samples.text('class/results.csv'))

  const id = LESSON_OF_EARLIER_ROOM
  expect(csvOf((await teach({ kind: 'results', id })).results)).toBe(samples.text('class/past-results.csv'))
  expect((await teach({ kind: 'term', id })).term).toMatchObject({
    students: [{ name: 'Ngozi Ødegård' }],
    lessons: [{ id }]
  })
}

async function expectMatch({ call, secret }, entries) {
  const ask = async request => {
    const match = { upload: 'whole', index: 0, total: 1, text: JSON.stringify(request) }
    return JSON.parse((await call('class', { role: 'teacher', credential: secret, match })).matchReply)
  }
  expect(await ask({ kind: 'list' })).toMatchObject({
    rounds: 1,
    level: 1,
    entries: entries.map(({ entry, author, label }) => ({ entry, student: author.key, label }))
  })
  expect(await ask({ kind: 'programs', entries: [1, 2] })).toEqual(
    entries.map(({ entry, program }) => ({ entry, program }))
  )
  const round = joinResults(await ask({ kind: 'results' })).value
  // The sample numbers every row, but the seeds do not tell its fourth and fifth entries from the third.
  const ranking = samples.text('class/ranking.csv').replaceAll(/^[45],/gm, '3,')
  const records = matchRecords(round).map(
    ({ peakFuel: _fuel, firstSeed: _seed, level: _level, file: _file, ...sampled }) => sampled
  )
  expect(toCsv(tableOf(records))).toBe(ranking)
  expect(parseMatchFile(formatMatchFile(round))).toEqual({
    ok: true,
    value: parseMatchFile(samples.text('class/round-1.json.gz')).value
  })
}

async function expectNextLesson(server, prepared) {
  const update = await server.teach()
  expect(update.board.pupils).toEqual([])
  expect(update.group).toMatchObject({ students: STUDENTS.map(each => ({ ...each, isAbsent: true })), asked: [] })
  expect(update.prepared.questions).toMatchObject(prepared)
  expect(update.past.classes).toMatchObject([
    { id: LESSON, students: 2, questions: 2, rounds: 1 },
    { id: LESSON_OF_EARLIER_ROOM, students: 1, questions: 1 }
  ])
  expect(csvOf((await server.teach({ kind: 'results', id: LESSON })).results)).toBe(samples.text('class/results.csv'))
  await expectBothTerms(server)
}

beforeAll(() => samples.setClock())

describe('the class of release e5e29c06', { timeout: scaledTimeout(120_000) }, () => {
  it.each([
    ['while it is open', 0],
    ['after a break', 11 * HOUR_MS]
  ])('continues whole %s, and its students are the group of the next lesson', async (_, idleMs) => {
    const { data, prepared, entries } = unpackClass(idleMs)
    await checkAcrossRestart(data, async server => {
      const update = await server.teach()
      expect(update.board.pupils).toMatchObject(STUDENTS)
      expect(update.prepared.questions).toMatchObject(prepared)
      expect(update.past.classes).toMatchObject([{ id: LESSON_OF_EARLIER_ROOM }])
      expect(csvOf((await server.teach({ kind: 'results' })).results)).toBe(samples.text('class/results.csv'))
      await expectMatch(server, entries)
      await expectBothTerms(server)
    })
    expect(versionsIn(data)).toEqual([3, 2])

    const server = await serveClass(data)
    await server.teach({ kind: 'end' })
    await server.teach({ kind: 'lesson' })
    await server.stop()
    await checkAcrossRestart(data, restarted => expectNextLesson(restarted, prepared))
  })

  it('is a past lesson after twelve hours, and its students are the group of the next one', async () => {
    const { data, prepared } = unpackClass(13 * HOUR_MS)
    await checkAcrossRestart(data, server => expectNextLesson(server, prepared))
    expect(versionsIn(data)).toEqual([3, 2])
  })
})
