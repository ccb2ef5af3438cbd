/**
 * Measures how long a server takes to let a hall of 300 join and answer, all at once, while the teacher's
 * screen polls. The server is killed as soon as it has acknowledged the last answer, and must have every answer
 * after its restart. The students call the class's API and run no node.
 *
 * `QUORUMBLE_RELEASE` names the folder of a built release to compare. `QUORUMBLE_ROLL_CALLS=2` selects another
 * number of runs.
 */
import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { findRelease } from '#e2e/support/release'
import type { Release } from '#e2e/support/release'
import { startServer } from '#e2e/support/server'
import type { RunningServer, ServerOptions } from '#e2e/support/server'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { roomOf } from '#shared/classroom/pastClass'
import type { Status } from '#shared/views/status'
import type { Signer } from '#core/crypto/ed25519'
import { toHex } from '#core/encoding/bytes'
import { answerOf, classApiOf, greetingOf, newSigner, readUpdate } from '../classApi.ts'
import type { ClassApi } from '../classApi.ts'
import { median } from '../measure.ts'
import { formatDuration, formatRatio } from '../report.ts'
import type { Report, Row } from '../report.ts'
import { OPTIONS, pastLesson } from '../tenfold/inputs.ts'
import { listOf, timed, withFolder } from '../tenfold/job.ts'
import type { Times } from '../tenfold/job.ts'
import { readMetrics } from '../metrics.ts'

const STUDENTS = 300
const RUNS = Number(process.env['QUORUMBLE_ROLL_CALLS'] ?? 8)
/** The length of a usual lesson. */
const QUESTIONS = 20
const TEACHER_POLL_MS = 250
/** Few first names, so that most students have a namesake. */
const DISTINCT_NAMES = 60

interface Plan {
  pastLessons: number
  questions: number
}

const PLANS: Plan[] = [
  { pastLessons: 0, questions: QUESTIONS },
  { pastLessons: 30, questions: 50 }
]

interface Student {
  name: string
  signer: Signer
}

interface Run {
  times: Times
  /** The acknowledged answers that the server still has after the kill. */
  kept: number
}

const optionOf = (student: number, question: number): number => (student + question) % OPTIONS.length

async function withServer<T>(options: ServerOptions, work: (server: RunningServer) => Promise<T>): Promise<T> {
  await using server = await startServer(options)
  return await work(server)
}

/** Founds a room, and gives it past lessons in the oldest format, which every release opens. */
async function writePast(options: ServerOptions, students: readonly Student[], count: number): Promise<void> {
  const { networkId } = await withServer(
    options,
    async ({ url }) => (await (await fetch(`${url}/api/status`)).json()) as Status
  )
  const attended = students.map(({ name, signer }) => ({ name, publicKey: toHex(signer.publicKey) }))
  const classes = listOf(count, number => pastLesson(roomOf(networkId), number, attended, QUESTIONS))
  await writeFile(join(options.dataDir!, 'results.json'), JSON.stringify({ version: 1, classes }))
}

async function joinAll({ post, teacher }: ClassApi, students: readonly Student[]): Promise<[number, string[]]> {
  const opened = await post({ teacher })
  const greetings = students.map(({ name, signer }) => greetingOf(opened, name, signer))
  const [ms, joined] = await timed(() => Promise.all(greetings.map(post)))
  return [ms, joined.map(({ token }) => token!)]
}

/** The students share the machine with the server and take much of the time, which could hide a slower server. */
async function cpuMsOf({ url }: RunningServer): Promise<number> {
  return 1000 * (await readMetrics(url))('process_cpu_seconds_total')
}

async function teachUntilKilled(server: RunningServer, students: readonly Student[], plan: Plan): Promise<Times> {
  const api = await classApiOf(server)
  const { post, teacher } = api
  const poll = setInterval(() => void post({ teacher }).catch(() => undefined), TEACHER_POLL_MS)
  try {
    const startCpuMs = await cpuMsOf(server)
    const [joinMs, tokens] = await joinAll(api, students)
    const answerMs: number[] = []
    const cpuMsBefore: number[] = []
    for (let question = 0; question < plan.questions; question++) {
      cpuMsBefore.push(await cpuMsOf(server))
      const asked = await post({ teacher, do: { kind: 'ask', text: `Question ${question}?`, options: OPTIONS } })
      const answers = tokens.map((token, student) => answerOf(asked, token, optionOf(student, question)))
      const [ms] = await timed(() => Promise.all(answers.map(post)))
      answerMs.push(ms)
    }
    await server.kill()
    return {
      'all join': joinMs,
      'all answer: median question': median(answerMs),
      'all answer: last question': answerMs.at(-1)!,
      'server’s CPU: all join': cpuMsBefore[0]! - startCpuMs,
      'server’s CPU: median question': median(cpuMsBefore.slice(1).map((ms, i) => ms - cpuMsBefore[i]!))
    }
  } finally {
    clearInterval(poll)
  }
}

/** Counts only the answers that have the option which their student chose. */
async function countAnswers({ post, teacher }: ClassApi, students: readonly Student[]): Promise<number> {
  const { results } = await post({ teacher, do: { kind: 'results' } })
  const numbers = new Map(students.map(({ signer }, number) => [toHex(signer.publicKey), number]))
  return results!.questions.flatMap(({ answers }, question) =>
    answers.filter(([key, option]) => option === optionOf(numbers.get(key)!, question))
  ).length
}

/** Times the requests that read or write all of a group's lessons. */
async function measureTerm(server: RunningServer, students: readonly Student[], lessons: number): Promise<Times> {
  const api = await classApiOf(server)
  const teach = (kind: string) => api.post({ teacher: api.teacher, do: { kind } })
  await teach('end')
  const [termMs, { term }] = await timed(() => teach('term'))
  assert.deepEqual([term!.students.length, term!.lessons.length], [STUDENTS, lessons])
  const [lessonMs] = await timed(() => teach('lesson'))
  const [returnMs, tokens] = await joinAll(api, students)
  const lookUp = async (token: string): Promise<void> => {
    const response = await fetch(`${server.url}/api/class?own-results`, { headers: { [CREDENTIAL_HEADER]: token } })
    assert.equal((await readUpdate(response)).ownResults!.length, lessons)
  }
  const [lookUpMs] = await timed(() => Promise.all(tokens.map(lookUp)))
  return {
    'download the term': termMs,
    'start the next lesson': lessonMs,
    'all join the next lesson': returnMs,
    'all look up their own results': lookUpMs
  }
}

/** @param release runs instead of the current code */
const measure = (plan: Plan, release?: Release): Promise<Run> =>
  withFolder(async dataDir => {
    const options = { dataDir, program: release?.serverProgram }
    const students = listOf(STUDENTS, i => ({ name: `Zoë n${i % DISTINCT_NAMES}`, signer: newSigner() }))
    if (plan.pastLessons > 0) await writePast(options, students, plan.pastLessons)
    const times = await withServer(options, server => teachUntilKilled(server, students, plan))
    return withServer(options, async server => {
      const kept = await countAnswers(await classApiOf(server), students)
      if (release !== undefined) return { times, kept }
      assert.equal(kept, STUDENTS * plan.questions, 'The kill has lost answers that the server had acknowledged.')
      return { times: { ...times, ...(await measureTerm(server, students, plan.pastLessons + 1)) }, kept }
    })
  })

async function rowsOf(plan: Plan, release: Release | null): Promise<Row[]> {
  const [current, released]: [Run[], Run[]] = [[], []]
  for (let run = 0; run < RUNS; run++) {
    // The order alternates, because the machine's speed drifts.
    if (release !== null && run % 2 === 1) released.push(await measure(plan, release))
    current.push(await measure(plan))
    if (release !== null && run % 2 === 0) released.push(await measure(plan, release))
  }
  const timeRow = (step: string): Row => {
    const times = current.map(run => run.times[step]!)
    const ratios = released.flatMap((run, i) => (step in run.times ? times[i]! / run.times[step]! : []))
    return {
      what: `  ${step}`,
      absolute: formatDuration(median(times)),
      ratio: ratios.length === 0 ? '' : formatRatio(median(ratios))
    }
  }
  const keptRow = (by: string, runs: readonly Run[]): Row => ({
    what: `  answers on disk after the kills${by}`,
    absolute: `${runs.reduce((sum, { kept }) => sum + kept, 0)} of ${RUNS * STUDENTS * plan.questions}`,
    ratio: ''
  })
  return [
    { what: `${plan.questions} questions, after ${plan.pastLessons} lessons`, absolute: '', ratio: '' },
    ...Object.keys(current[0]!.times).map(timeRow),
    keptRow('', current),
    ...(release === null ? [] : [keptRow(`, with ${release.version}`, released)])
  ]
}

export async function rollCall(): Promise<Report> {
  if (!Number.isInteger(RUNS) || RUNS < 1) throw new Error('QUORUMBLE_ROLL_CALLS must be a number of runs, such as 2.')
  const release = findRelease()
  const rows: Row[] = []
  for (const plan of PLANS) rows.push(...(await rowsOf(plan, release)))
  return {
    title: `Roll call: ${STUDENTS} students at once, median of ${RUNS} servers`,
    ratioOf: release === null ? '' : `vs ${release.version}`,
    rows
  }
}
