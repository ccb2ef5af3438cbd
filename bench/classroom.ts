/**
 * Measures how long students wait, after opening the class address, until they appear on the
 * projector, may propose a block, and vote. `QUORUMBLE_CLASS=6,30` selects other class sizes.
 *
 * Tabs of one Chromium join one after another. Each tab is painted only until its student appears
 * on the projector, because in a real class every student's own device paints the page. The
 * projector runs in a separate browser so that its CPU time can be isolated. It is measured with
 * thirty fake students that call the class API but run no node.
 */
import { readFileSync } from 'node:fs'
import { loadavg } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { errors } from 'playwright-core'
import type { Browser, Page } from 'playwright-core'
import { launchBrowser } from '#e2e/support/chromium'
import { showTab, hideTab, openPage } from '#e2e/support/page'
import { startServer } from '#e2e/support/server'
import type { RunningServer } from '#e2e/support/server'
import { invitationUrl } from '#shared/classroom/classCode'
import type { ClassUpdate } from '#shared/classroom/classroom'
import { classApiOf, greetingOf } from './classApi.ts'
import { median } from './measure.ts'
import { formatDuration, formatNumber, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'
import { processesOf, threadTimes } from './threads.ts'

const SIZES = (process.env['QUORUMBLE_CLASS'] ?? '6,8,16').split(',').map(Number)
/**
 * The target times, from opening the class address, until a student appears on the projector
 * (`projector`), may propose a block (`turn`) and votes (`vote`).
 */
const TARGETS_MS = { projector: 3_000, turn: 10_000, vote: 20_000 } as const
const MILESTONE_LABELS = { projector: 'shown on the projector', turn: 'may propose a block', vote: 'votes' } as const
const PROJECTOR_TARGET_CORES = 0.25
const PROJECTOR_STUDENTS = 30
/**
 * The timeout for all students to join and vote. After it, the benchmark reports partial results.
 */
const TIMEOUT_MS = 180_000
const POLL_INTERVAL_MS = 150
const MEASURED_MS = 20_000
/** How often a student's page reports its presence. */
const REPORT_INTERVAL_MS = 1_000

type Milestone = keyof typeof TARGETS_MS
const MILESTONES = Object.keys(TARGETS_MS) as Milestone[]

interface Student {
  name: string
  page: Page
  openedAt: number
  /**
   * The time in ms from opening the class address (`openedAt`) until the student appeared on the
   * projector, could propose a block, and voted.
   */
  reached: Partial<Record<Milestone, number>>
}

/** Asks as the teacher's screen does, which opens the class. */
async function fetchClass(server: RunningServer): Promise<ClassUpdate> {
  const { post, teacher } = await classApiOf(server)
  return post({ teacher })
}

const projectorUrlOf = async (server: RunningServer): Promise<string> =>
  `${server.url}/#/class/projector=${(await fetchClass(server)).projectorKey}`

/** Returns the CPU use of a whole browser, in cores. */
async function measureCores(browser: Browser): Promise<number> {
  const spent = async () => [...threadTimes(await processesOf(browser)).values()].reduce((sum, { ms }) => sum + ms, 0)
  const [before, started] = [await spent(), performance.now()]
  await sleep(MEASURED_MS)
  return ((await spent()) - before) / (performance.now() - started)
}

/**
 * Returns the total proportional set size (PSS) of all renderer processes in bytes, or NaN on
 * systems without /proc.
 */
async function measureMemory(browser: Browser): Promise<number> {
  const pages = (await processesOf(browser)).filter(({ type }) => type === 'renderer')
  try {
    return pages.reduce(
      (sum, { id }) =>
        sum + 1024 * Number(/^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${id}/smaps_rollup`, 'utf8'))?.[1]),
      0
    )
  } catch {
    return Number.NaN
  }
}

/** @param endsAt The deadline for the student to appear on the projector. */
async function joinClass(
  browser: Browser,
  url: string,
  projector: Page,
  name: string,
  endsAt: number
): Promise<Student> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  const page = await openPage(context, 'about:blank', 'unseen')
  const student: Student = { name, page, openedAt: performance.now(), reached: {} }
  const timeout = Math.max(1, endsAt - performance.now())
  page.setDefaultTimeout(timeout)
  try {
    await page.goto(url)
    await showTab(page)
    await page.getByLabel('Your name, shown to the class').fill(name)
    await page.getByRole('button', { name: /^Join as/ }).click()
    await projector.getByText(name, { exact: true }).first().waitFor({ timeout })
    recordMilestone(student, 'projector')
    await hideTab(page)
  } catch (error) {
    if (!(error instanceof errors.TimeoutError)) throw error
  }
  return student
}

const recordMilestone = (student: Student, milestone: Milestone) =>
  (student.reached[milestone] ??= performance.now() - student.openedAt)

/** Polls until every student votes or the deadline passes. */
async function pollMilestones(
  server: RunningServer,
  students: readonly Student[],
  size: number,
  endsAt: number
): Promise<void> {
  while (
    performance.now() < endsAt &&
    !(students.length === size && students.every(({ reached }) => reached.vote !== undefined))
  ) {
    const voting = new Set((await fetchClass(server)).board!.pupils.flatMap(({ name, votes }) => (votes ? [name] : [])))
    for (const student of students) {
      if (voting.has(student.name)) recordMilestone(student, 'vote')
      if (
        student.reached.turn === undefined &&
        (await student.page.evaluate(async () => (await window.quorumble?.status())?.eligible)) === true
      )
        recordMilestone(student, 'turn')
    }
    await sleep(POLL_INTERVAL_MS)
  }
}

async function measureClass(size: number): Promise<Row[]> {
  await using server = await startServer()
  await using browser = await launchBrowser()
  await using projectorBrowser = await launchBrowser()
  const projector = await openPage(
    await projectorBrowser.newContext({ viewport: { width: 1280, height: 720 } }),
    await projectorUrlOf(server)
  )
  await projector.getByRole('heading', { name: 'No students have joined yet.' }).waitFor()
  const link = invitationUrl(`${server.url}/`, (await fetchClass(server)).invitation!.secret)
  const students: Student[] = []
  const endsAt = performance.now() + TIMEOUT_MS
  const watched = pollMilestones(server, students, size, endsAt)
  while (students.length < size && performance.now() < endsAt)
    students.push(await joinClass(browser, link, projector, `Student ${students.length + 1}`, endsAt))
  await watched
  const rows = MILESTONES.map((milestone): Row => {
    const all = students.flatMap(({ reached }) => reached[milestone] ?? [])
    const missing = all.length === size ? '' : `, ${size - all.length} timed out after ${TIMEOUT_MS / 1000} s`
    return {
      what: `${size} tabs: ${MILESTONE_LABELS[milestone]} (median, slowest)${missing}`,
      absolute: `${formatDuration(median(all))}, ${formatDuration(Math.max(...all))}`,
      ratio: formatRatio(median(all) / TARGETS_MS[milestone])
    }
  })
  const used = await measureCores(browser)
  const bytes = await measureMemory(browser)
  return [
    ...rows,
    { what: '  CPU per background tab, cores', absolute: formatNumber(used / size), ratio: '' },
    { what: '  memory per tab', absolute: `${formatNumber(bytes / size / 2 ** 20)} MiB`, ratio: '' }
  ]
}

/**
 * Sends the requests of a student's page without running a node.
 * @returns a function that stops the fake student
 */
async function startFakeStudent(server: RunningServer, name: string): Promise<() => void> {
  const { post } = await classApiOf(server)
  const { token } = await post(greetingOf(await fetchClass(server), name))
  const timer = setInterval(
    () => void post({ token, since: 0, report: { finalHeight: 0, blocks: [] } }).catch(() => undefined),
    REPORT_INTERVAL_MS
  )
  return () => clearInterval(timer)
}

async function measureProjector(count: number): Promise<Row> {
  await using server = await startServer()
  await using projectorBrowser = await launchBrowser()
  using students = new DisposableStack()
  const projector = await openPage(
    await projectorBrowser.newContext({ viewport: { width: 1280, height: 720 } }),
    await projectorUrlOf(server)
  )
  for (let i = 0; i < count; i++) students.defer(await startFakeStudent(server, `Student ${i + 1}`))
  await projector.getByRole('heading', { name: `${count} students are here.` }).waitFor()
  const used = await measureCores(projectorBrowser)
  return {
    what: `projector CPU with ${count} fake students, cores`,
    absolute: formatNumber(used),
    ratio: formatRatio(used / PROJECTOR_TARGET_CORES)
  }
}

export async function classroom(): Promise<Report> {
  const rows = [await measureProjector(PROJECTOR_STUDENTS)]
  for (const size of SIZES) rows.push(...(await measureClass(size)))
  return {
    title: `Class: tabs join a server one by one, a block every 2 s (final load average ${loadavg()[0]!.toFixed(0)})`,
    ratioOf: 'vs target',
    rows
  }
}
