/** Generates the inputs that several interfaces need. */
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { HOUSE_AGENTS } from '#agent/config/presets'
import type { PastClass } from '#shared/classroom/pastClass'
import { startServer } from '#e2e/support/server'
import type { RunningServer, ServerOptions } from '#e2e/support/server'
import { TEST_ENVIRONMENT } from '#scripts/test/testEnvironment'
import { listOf, withFolder } from './job.ts'

/** The program as the package installs it. */
export const PROGRAM = join(import.meta.dirname, '../../program/quorumble.mjs')
export const USUAL_CLASS = { students: 30, questions: 10 }
export const OPTIONS = ['One', 'Two', 'Three', 'Four']
const DAY_MS = 86_400_000

export const publicFile = (path: string): string =>
  readFileSync(new URL(`../../public/${path}`, import.meta.url), 'utf8')

/** Returns one of the house agents. The comment makes each student's script distinct. */
export const scriptOf = (student: number): string =>
  `${publicFile(`agents/${HOUSE_AGENTS[student % HOUSE_AGENTS.length]}.js`)}// Student ${student}\n`

export async function withServer<T>(options: ServerOptions, work: (server: RunningServer) => Promise<T>): Promise<T> {
  await using server = await startServer({ ...options, program: PROGRAM, env: TEST_ENVIRONMENT })
  return await work(server)
}

/** Returns a lesson that was `number` days before yesterday's, and in which everyone answered every question. */
export function pastLesson(room: string, number: number, students: PastClass['students'], length: number): PastClass {
  const questions = listOf(length, id => ({
    id,
    text: `What is the answer to question ${id}?`,
    options: OPTIONS,
    correct: 0,
    choices: students.map((_, i) => (i + id) % OPTIONS.length)
  }))
  return { id: `${room}-${number}`, startedAt: Date.now() - (number + 1) * DAY_MS, students, questions }
}

function pastClass(number: number): PastClass {
  const students = listOf(USUAL_CLASS.students, i => ({
    publicKey: randomBytes(32).toString('hex'),
    name: `Student ${i}`
  }))
  return pastLesson('class', number, students, USUAL_CLASS.questions)
}

/** Runs `work` on a stopped server's data folder, which has a room and this many past classes of the usual size. */
export const withPastClasses = <T>(count: number, work: (dataDir: string) => Promise<T>): Promise<T> =>
  withFolder(async dataDir => {
    await withServer({ dataDir }, () => Promise.resolve())
    await writeFile(join(dataDir, 'results.json'), JSON.stringify({ version: 1, classes: listOf(count, pastClass) }))
    return work(dataDir)
  })
