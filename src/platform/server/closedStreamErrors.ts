/**
 * Keeps the current thread running when yamux opens a stream on a connection that has just closed.
 * Yamux then throws from a microtask, where no caller can catch the error. The connection is lost
 * either way, and this is common when many peers leave together. Other errors still end the thread.
 */
export function surviveClosedStreams(): void {
  const onError = (error: unknown): void => {
    if (error instanceof Error && error.name === 'StreamStateError') return
    process.off('uncaughtException', onError)
    process.nextTick(() => {
      throw error
    })
  }
  process.on('uncaughtException', onError)
}
