/** The worker's side of the workbench: runs searches and records runs, one job at a time. */
import type { ProtocolError, WorkbenchJob, WorkbenchNote } from '#shared/workbench/workbench'
import { check, traceRun } from '#workbench/check'
import { systemClock } from '../systemClock.ts'
import { openProtocolSandbox } from './protocolSandbox.ts'

/** The least time between two progress notes, often enough for a smooth progress bar. */
const PROGRESS_EVERY_MS = 100
/** The least time between two heartbeats, far below the silence that the client tolerates. */
const HEARTBEAT_EVERY_MS = 1000

/** How the engines report a full stack, and WebAssembly a trap. A protocol can cause no other error in the host. */
const OVERFLOW = /call stack|too much recursion|^RuntimeError/i

function throttled(post: (note: WorkbenchNote) => void, everyMs: number): typeof post {
  let postedAt = 0
  return note => {
    if (Math.abs(systemClock.now() - postedAt) < everyMs) return
    postedAt = systemClock.now()
    post(note)
  }
}

/** @returns the handler for jobs. Never rejects. */
export async function serveWorkbench(post: (note: WorkbenchNote) => void): Promise<(job: WorkbenchJob) => void> {
  const fail = (code: ProtocolError['code'], message: string): void =>
    post({ type: 'failed', error: { code, message, line: null, step: null } })
  const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))
  const report = throttled(post, PROGRESS_EVERY_MS)
  const beat = throttled(post, HEARTBEAT_EVERY_MS)
  try {
    const interpreter = await openProtocolSandbox(() => beat({ type: 'heartbeat' }))
    return job => {
      post({ type: 'heartbeat' })
      try {
        const result =
          job.type === 'trace'
            ? traceRun(interpreter, job.source, job.scenario, job.checks)
            : check(interpreter, job.source, job.options, progress => report({ type: 'progress', progress }))
        post({ type: 'done', result })
      } catch (error) {
        const reason = reasonOf(error)
        if (OVERFLOW.test(String(error)))
          fail(
            'exception',
            `The protocol crashed the interpreter (${reason}). Look for very deep recursion or nesting.`
          )
        else
          fail(
            'unavailable',
            `Quorumble itself failed (${reason}), which says nothing about the protocol. Try another seed, and report this error.`
          )
      }
    }
  } catch (error) {
    return () => fail('unavailable', `The sandbox could not be loaded (${reasonOf(error)}). Try again.`)
  }
}
