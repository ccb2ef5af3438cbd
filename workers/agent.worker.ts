/**
 * The worker that runs users' agent scripts. It contains only the interpreter, so there is nothing
 * else for a script to reach.
 */
import { serveSandbox } from '#platform/sandbox/serve'
import type { SandboxJob } from '#platform/sandbox/serve'

const serving = serveSandbox(note => self.postMessage(note))
self.addEventListener('message', (event: MessageEvent<SandboxJob>) => void serving.then(serve => serve(event.data)))
