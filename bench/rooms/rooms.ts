/** Measures one server with many rooms against its targets. `--job` selects one part, which takes a few minutes. */
import { programFile } from '#scripts/build/testPrograms'
import type { Report, Row } from '../report.ts'
import { awake } from './awake.ts'
import { classes } from './classes.ts'
import { floods } from './floods.ts'
import { sleeping, waking } from './sleeping.ts'

const JOBS: Record<string, (program: string) => Promise<Row[]>> = { sleeping, waking, awake, classes, floods }

export async function rooms({ job }: { job?: string | undefined }): Promise<Report> {
  if (job !== undefined && !Object.hasOwn(JOBS, job))
    throw new Error(`Unknown job "${job}". Choose one of: ${Object.keys(JOBS).join(', ')}.`)
  const rows: Row[] = []
  for (const name of job === undefined ? Object.keys(JOBS) : [job]) {
    console.error(`Measuring: ${name} …`)
    rows.push(...(await JOBS[name]!(await programFile('server'))))
  }
  return { title: 'Many rooms on one server, a block every 2 s', ratioOf: 'vs target', rows }
}
