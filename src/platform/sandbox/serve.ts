/** The worker's side of the sandbox: opens the interpreter, then runs jobs in order. */
import type { PackedView } from './packedView.ts'
import { openSandbox } from './quickjs.ts'
import type { SandboxRun } from './quickjs.ts'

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
  | { type: 'ready' }
  | { type: 'done'; id: number; run: SandboxRun }
  | { type: 'failed'; message: string }

/** @returns the handler for jobs. Never rejects. */
export async function serveSandbox(post: (note: SandboxMessage) => void): Promise<(job: SandboxJob) => void> {
  const fail = (error: unknown): void =>
    post({ type: 'failed', message: error instanceof Error ? error.message : String(error) })
  try {
    const sandbox = await openSandbox()
    post({ type: 'ready' })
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
