/** Verifies and imports a backup on a thread of its own, because replaying a chain would hold up every room's blocks. */
import { Worker } from 'node:worker_threads'
import type { FromThread, RestoreJob, ToThread, UploadedRoom } from './threadMessages.ts'
import { RefusalError } from '../../refusal.ts'

/** Its promises reject with a `RefusalError`, unless the thread has crashed. */
export class RestoreThread implements AsyncDisposable {
  readonly verified: Promise<UploadedRoom>
  readonly #worker: Worker
  readonly #imported: Promise<void>
  readonly #exited: Promise<void>

  /** @param onProgress gets the part of the whole work that is done, from 0 to 1 */
  constructor(job: RestoreJob, onProgress: (fraction: number) => void) {
    const verified = Promise.withResolvers<UploadedRoom>()
    const imported = Promise.withResolvers<undefined>()
    const fail = (error: unknown): void => [verified, imported].forEach(({ reject }) => reject(error))
    this.verified = verified.promise
    this.#imported = imported.promise
    // Nobody waits for the import of a file that has been refused.
    this.#imported.catch(() => undefined)
    this.#worker = new Worker(new URL('./restoreService.ts', import.meta.url), { workerData: job, execArgv: [] })
    this.#worker.on('error', fail).on('message', (message: FromThread) => {
      if (message.kind === 'progress') onProgress(message.fraction)
      else if (message.kind === 'verified') verified.resolve(message.room)
      else if (message.kind === 'imported') imported.resolve(undefined)
      else fail(new RefusalError(message.refusal))
    })
    this.#exited = new Promise(resolve => this.#worker.once('exit', () => resolve()))
  }

  /** The folder's database is closed when this settles. */
  importInto(folder: string): Promise<void> {
    this.#post({ kind: 'import', folder })
    return this.#imported
  }

  /** The thread ends by itself after its current page, so that it can close its database. */
  stop(): void {
    this.#post({ kind: 'stop' })
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.stop()
    return this.#exited
  }

  #post(message: ToThread): void {
    this.#worker.postMessage(message)
  }
}
