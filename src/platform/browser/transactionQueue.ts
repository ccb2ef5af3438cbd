/**
 * Limits an IndexedDB connection to one transaction at a time. If a worker ends while one of its
 * connections has several transactions in flight, WebKit can block that database until the browser
 * restarts (WebKit bug 324094). Every reload and navigation ends the node's worker.
 */
import { StoreError } from '#node/ports'
import { Mutex } from '../mutex.ts'

/** Runs `transaction` after all earlier ones. It must settle only when its transaction has ended. */
export type TransactionQueue = <T>(transaction: () => Promise<T>) => Promise<T>

const overloaded = (): StoreError =>
  new StoreError('unavailable', 'The browser’s storage has stopped responding. Reload the page.')

export function createTransactionQueue(): TransactionQueue {
  const mutex = new Mutex()
  return transaction => mutex.run(transaction, overloaded)
}
