/**
 * Times operations of the command, the library, HTTP and the page, once at their usual size and once at ten times
 * that. A ratio above 10 shows a cost that grows faster than the input, as does a ratio above 1 for a time per item.
 * `QUORUMBLE_TENFOLD=try,answers` selects jobs.
 */
import { ensurePackageBuilt } from '#scripts/build/buildPackage'
import { formatDuration, formatRatio } from '../report.ts'
import type { Report, Row } from '../report.ts'
import { COMMAND_JOBS } from './command.ts'
import { HTTP_JOBS } from './http.ts'
import type { Job } from './job.ts'
import { LIBRARY_JOBS } from './library.ts'
import { PAGE_JOBS } from './page.ts'

const FACTOR = 10
/** The width of a formatted duration, such as `1.23 ms`. */
const DURATION_WIDTH = 7

const JOBS = Object.entries({ command: COMMAND_JOBS, library: LIBRARY_JOBS, HTTP: HTTP_JOBS, page: PAGE_JOBS }).flatMap(
  ([through, jobs]) => Object.entries(jobs).map(([name, job]) => ({ through, name, job }))
)

function selectedJobs(): typeof JOBS {
  const known = JOBS.map(({ name }) => name)
  const names = process.env.QUORUMBLE_TENFOLD?.split(',') ?? known
  const unknown = names.find(name => !known.includes(name))
  if (unknown !== undefined) throw new Error(`QUORUMBLE_TENFOLD has "${unknown}". List some of: ${known.join(', ')}.`)
  return JOBS.filter(({ name }) => names.includes(name))
}

const columnsOf = (...times: string[]): string => times.map(time => time.padStart(DURATION_WIDTH)).join('  ')

async function rowsOf(through: string, job: Job): Promise<Row[]> {
  if (job.usual === undefined)
    return Object.entries(await job.measure(1)).map(([operation, ms]) => ({
      what: `${through}: ${operation}`,
      absolute: columnsOf(formatDuration(ms), ''),
      ratio: ''
    }))
  const [size, unit] = job.usual
  const usual = await job.measure(size)
  const large = await job.measure(FACTOR * size)
  return Object.entries(usual).map(([operation, ms]) => ({
    what: `${through}: ${operation} (${size} and ${FACTOR * size} ${unit})`,
    absolute: columnsOf(formatDuration(ms), formatDuration(large[operation]!)),
    ratio: formatRatio(large[operation]! / ms)
  }))
}

export async function tenfold(): Promise<Report> {
  const jobs = selectedJobs()
  await ensurePackageBuilt()
  const rows: Row[] = []
  for (const { through, job } of jobs) rows.push(...(await rowsOf(through, job)))
  return { title: 'At the usual size and at ten times that, one run each', ratioOf: 'ratio', rows }
}
