/**
 * Measures how long a server takes to let a hall of 300 join and answer, all at once, while the teacher's
 * screen polls. The students call the class's API and run no node. `QUORUMBLE_RELEASE` names the folder of a
 * built release to compare.
 */
import { findRelease } from '#e2e/support/release'
import { startServer } from '#e2e/support/server'
import type { ClassUpdate } from '#shared/classroom/classroom'
import { classApiOf, greetingOf } from '../classApi'
import { median } from '../measure'
import { formatDuration, formatRatio } from '../report'
import type { Report } from '../report'

const STUDENTS = 300
const RUNS = 8
const QUESTIONS = 20
const TEACHER_POLL_MS = 250
/** Few first names, so that most students have a namesake. */
const DISTINCT_NAMES = 60

async function elapsedMs(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now()
  await work()
  return performance.now() - start
}

type Times = Record<'join' | 'answer', number>

async function measure(program?: string): Promise<Times> {
  const server = await startServer({ program })
  const { post, teacher } = await classApiOf(server)
  const poll = setInterval(() => void post({ teacher }).catch(() => undefined), TEACHER_POLL_MS)
  try {
    const { networkId } = (await post({ teacher })).board!
    const greetings = Array.from({ length: STUDENTS }, (_, i) => greetingOf(networkId, `Zoë n${i % DISTINCT_NAMES}`))
    let joined: ClassUpdate[] = []
    const joinMs = await elapsedMs(async () => (joined = await Promise.all(greetings.map(post))))
    const answerMs: number[] = []
    for (let i = 0; i < QUESTIONS; i++) {
      const { board } = await post({ teacher, do: { kind: 'ask', text: `Question ${i}?`, options: ['Yes', 'No'] } })
      const answer = { question: board!.question!.id, option: 1 }
      answerMs.push(await elapsedMs(() => Promise.all(joined.map(({ token }) => post({ token, answer, brief: true })))))
    }
    const { results } = await post({ teacher, do: { kind: 'results' } })
    if (results!.questions.some(({ answers }) => answers.length !== STUDENTS)) throw new Error('Answers are missing.')
    return { join: joinMs, answer: median(answerMs) }
  } finally {
    clearInterval(poll)
    await server.stop()
  }
}

export async function rollCall(): Promise<Report> {
  const release = findRelease()
  const pairs: { now: Times; before: Times | null }[] = []
  const measureRelease = async () => release && measure(release.serverProgram)
  // The order alternates, because the machine's speed drifts.
  for (let run = 0; run < RUNS; run++)
    pairs.push(
      run % 2 === 0
        ? { now: await measure(), before: await measureRelease() }
        : { before: await measureRelease(), now: await measure() }
    )
  return {
    title: `Roll call: ${STUDENTS} students at once, median of ${RUNS} servers`,
    ratioOf: release === null ? '' : `vs ${release.version}`,
    rows: (['join', 'answer'] as const).map(step => ({
      what: `all ${step}`,
      absolute: formatDuration(median(pairs.map(({ now }) => now[step]))),
      ratio: release === null ? '' : formatRatio(median(pairs.map(({ now, before }) => now[step] / before![step])))
    }))
  }
}
