/** Commits an IndexedDB transaction without waiting for its requests, so that it needs nothing more from its tab. */

export const hasName = (error: unknown, name: string): boolean => (error as Error | null)?.name === name

/**
 * Makes the requests and commits. Chromium and WebKit then abort if any request fails, but Firefox only if the last
 * one does. It keeps what the others have written, so a request that guards the others must come last.
 * @returns the results of the requests
 * @throws if any request has failed, whether or not the browser has aborted
 */
export async function commitAtOnce(transaction: IDBTransaction, request: () => IDBRequest[]): Promise<unknown[]> {
  const hasCommitted = new Promise<boolean>(resolve => {
    transaction.addEventListener('complete', () => resolve(true))
    transaction.addEventListener('abort', () => resolve(false))
  })
  let requests: IDBRequest[]
  try {
    requests = request()
  } catch (error) {
    // A request that throws, as for an invalid key, does not stop the earlier ones from committing.
    transaction.abort()
    await hasCommitted
    throw error
  }
  transaction.commit()
  const isAborted = !(await hasCommitted)
  const cause = causeOfFailure(transaction, requests)
  if (cause !== undefined) throw cause
  if (isAborted) throw new Error('The browser has aborted a transaction.')
  return requests.map(({ result }) => result as unknown)
}

/** An engine names the cause in the transaction or only in a request, and reports an AbortError elsewhere. */
function causeOfFailure(transaction: IDBTransaction, requests: readonly IDBRequest[]): DOMException | undefined {
  const requestErrors = requests.map(request => (request.readyState === 'done' ? request.error : null))
  const errors = [...requestErrors, transaction.error].flatMap(error => error ?? [])
  return errors.find(error => !hasName(error, 'AbortError')) ?? errors[0]
}
