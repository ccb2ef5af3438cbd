/**
 * Lets other pending tasks on this thread run. Uses a message channel because browsers delay nested
 * timers by several milliseconds each.
 */
export function breathe(): Promise<void> {
  return new Promise(resolve => {
    const { port1, port2 } = new MessageChannel()
    const heard = (): void => {
      port1.close()
      resolve()
    }
    port1.addEventListener('message', heard)
    port1.start()
    port2.postMessage(null)
  })
}
