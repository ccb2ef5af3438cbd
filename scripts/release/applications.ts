/** Applications: the same rules and actions, through each version's state machine. */
import { fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import fc from 'fast-check'
import { STEPS } from './applicationRules'
import type { Action, Job } from './applicationRules'
import { forBoth } from './checkouts'
import type { Kind } from './driver'

const WORDS = ['apple', 'Zoë', 'two words', 'constructor', 'a constructor', 'toString', 'valueOf', '__proto__', null]
const steps = fc.tuple(fc.constantFrom(...(Object.keys(STEPS) as (keyof typeof STEPS)[])), fc.constantFrom(...WORDS))
const actions = fc.record({
  name: fc.constantFrom('Ada', 'Bo', 'Cy', 'constructor'),
  steps: fc.array(steps, { minLength: 1, maxLength: 3 })
})

async function start(checkout: string) {
  const child = fork(fileURLToPath(new URL('applicationProcess.ts', import.meta.url)), [checkout])
  const answer = (): Promise<string[]> =>
    new Promise((resolve, reject) => {
      child.removeAllListeners('exit')
      child.once('exit', () => reject(new Error(`The state machine of ${checkout} has exited.`)))
      child.once('message', resolve)
    })
  await answer()
  // A process that is only waiting must not keep this one alive if the other cannot start.
  child.unref()
  child.channel?.unref()
  async function run(job: Job): Promise<string[]> {
    child.channel?.ref()
    child.send(job)
    return answer()
  }
  return { run, stop: () => child.kill() }
}

export const applications: Kind<Action[]> = {
  name: 'applications',
  runs: 3000,
  async open(checkouts) {
    const sides = await forBoth(checkouts, start)
    return {
      inputs: fc.array(actions, { minLength: 1, maxLength: 5 }),
      show: input => JSON.stringify(input),
      async observe(input) {
        const [before, after] = await forBoth(sides, ({ run }) => run({ actions: input, infix: '' }))
        const meant = await sides[0].run({ actions: input, infix: 'qq' })
        // Whatever follows the first difference starts from another state.
        const first = before.findIndex((result, i) => result !== after[i])
        const at = (results: string[]) => ({ [`${before.at(first)?.split(' ')[0]}Before`]: results.at(first) })
        return { results: [at(before), at(after)], meant: at(meant) }
      },
      async close() {
        await forBoth(sides, ({ stop }) => stop())
      }
    }
  }
}
