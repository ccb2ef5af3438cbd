/**
 * The worker's side of the sandbox: opens and warms up the interpreter, then runs jobs in order.
 */
import { systemClock } from '../systemClock.ts'
import type { PackedView } from './packedView.ts'
import { openSandbox } from './quickjs.ts'
import type { SandboxRun } from './quickjs.ts'
import { warmUp } from './warmUp.ts'

export interface SandboxJob {
  id: number
  source: string
  /** Null to load the script without calling it. */
  view: PackedView | null
}

/**
 * A message from the sandbox worker. `ready` is sent once, before any other message. After `failed`
 * the worker is unusable and must be terminated.
 */
export type SandboxMessage =
  | { type: 'ready'; warmUpMs: number }
  | { type: 'done'; id: number; run: SandboxRun }
  | { type: 'failed'; message: string }

/** @returns the handler for jobs. Never rejects. */
export async function serveSandbox(post: (note: SandboxMessage) => void): Promise<(job: SandboxJob) => void> {
  const fail = (error: unknown): void =>
    post({ type: 'failed', message: error instanceof Error ? error.message : String(error) })
  try {
    const sandbox = await openSandbox()
    const startedAt = systemClock.now()
    warmUp(sandbox)
    post({ type: 'ready', warmUpMs: systemClock.now() - startedAt })
    return ({ id, source, view }) => {
      try {
        post({ type: 'done', id, run: sandbox.run(source, view) })
      } catch (error) {
        fail(error)
      }
    }
  } catch (error) {
    fail(error)
    return () => fail(error)
  }
}
