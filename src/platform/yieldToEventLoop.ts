/**
 * Lets other pending tasks on this thread run. Uses a message channel because browsers delay nested
 * timers by several milliseconds each.
 */
export function yieldToEventLoop(): Promise<void> {
  return new Promise(resolve => {
    const { port1, port2 } = new MessageChannel()
    const onMessage = (): void => {
      port1.close()
      resolve()
    }
    port1.addEventListener('message', onMessage)
    port1.start()
    port2.postMessage(null)
  })
}
