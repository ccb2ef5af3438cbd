/** Ends an IndexedDB transaction in the same way in every engine. */
import { errorName } from './idbErrors.ts'

type Transaction = Pick<IDBTransaction, 'abort' | 'error' | 'mode' | 'addEventListener'> & { done: Promise<void> }

/**
 * Makes all of the changes of `work` or none, and settles when the transaction has ended. A request that
 * throws at once, as for a value that cannot be cloned, would otherwise let the earlier ones commit.
 * @throws the cause of the failure, which one engine names in a request and another in the transaction
 */
export async function atomically<Tx extends Transaction, T>(tx: Tx, work: (tx: Tx) => T | Promise<T>): Promise<T> {
  // `done` rejects at the first failed request, before the transaction has ended or knows its error.
  tx.done.catch(() => undefined)
  const hasCommitted = new Promise<boolean>(resolve => {
    tx.addEventListener('complete', () => resolve(true))
    tx.addEventListener('abort', () => resolve(false))
  })
  try {
    const result = await work(tx)
    if (await hasCommitted) return result
    throw new DOMException('The browser has aborted a transaction.', 'AbortError')
  } catch (error) {
    abort(tx)
    await hasCommitted
    throw tx.error === null || errorName(tx.error) === 'AbortError' ? error : tx.error
  }
}

/**
 * Does the same on a connection that outlives its failures. After a quota error, Firefox gives the connection's next
 * write the mode `cleanup`, in which it frees space and allows only deletions. Other work then runs a second time.
 */
export async function atomicallyAfterCleanup<Tx extends Transaction, T>(
  begin: () => Tx,
  work: (tx: Tx) => Promise<T>
): Promise<T> {
  const tx = begin()
  try {
    return await atomically(tx, work)
  } catch (error) {
    if ((tx.mode as string) !== 'cleanup') throw error
    return atomically(begin(), work)
  }
}

function abort(tx: Transaction): void {
  try {
    tx.abort()
  } catch {
    // It has committed or aborted already.
  }
}
