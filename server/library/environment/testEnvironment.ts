/** Detects the set-ups of test runners in which a call would hang or fail for no apparent reason. */
// Node fixes a built-in module's named exports at its first import, so this one also keeps the
// modules that are loaded later from getting fakes.
import { setImmediate as nextTurn } from 'node:timers/promises'
import { clearTimeout, reloadTimers, setTimeout } from './realTime.ts'

export interface Obstacle {
  code: 'fake-timers' | 'dom-environment' | 'unsupported-runtime'
  message: string
}

/** A real timer is among the resources that keep the process alive. */
function areTimersReal(): boolean {
  const before = process.getActiveResourcesInfo().length
  const timeout = setTimeout(() => undefined)
  void nextTurn()
  const added = process.getActiveResourcesInfo().length - before
  clearTimeout(timeout)
  return added === 2
}

let hasRealTimers = areTimersReal()

/** Returns why the fake timers that are in force would stop a node, or null. */
export function fakeTimersObstacle(): Obstacle | null {
  if (!hasRealTimers) {
    reloadTimers()
    hasRealTimers = areTimersReal()
  }
  if (!hasRealTimers)
    return {
      code: 'fake-timers',
      message:
        'Quorumble was loaded while fake timers were installed. Import it before you install them, or restore the timers before this call.'
    }
  // Sinon and Vitest give each fake function a reference to its clock.
  return 'clock' in Reflect.get(process, 'nextTick')
    ? {
        code: 'fake-timers',
        message:
          "Fake timers have replaced process.nextTick, without which Node's sockets do not work. Leave it out, as in useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] }), or restore the timers before this call."
      }
    : null
}

/**
 * Vitest's jsdom environment replaces `Uint8Array`, after which libp2p and the database do not
 * recognise Node's buffers.
 * @param feature the call or option that needs one of them
 */
export function domObstacle(feature: string): Obstacle | null {
  return (Buffer.alloc(0) as object) instanceof Uint8Array
    ? null
    : {
        code: 'dom-environment',
        message: `${feature} does not work while jsdom replaces Node's globals. Start the test file with the comment "// @vitest-environment node", or run Vitest with --pool=vmForks.`
      }
}
