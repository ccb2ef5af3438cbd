/** Runs actions through one checkout's state machine. Each needs a process, because it may change built-in objects. */
import { initialState, STEPS } from './applicationRules'
import type { Action, Job, State } from './applicationRules'
import { load } from './checkouts'

type Apply = (state: State, steps: Action['steps'], context: { name: string; random: () => number }) => void
type Machine = new (rules: { apply: Apply }, initial: State) => { state: State; take(input: object): string | null }

const OPTIONS = ['apple', 'constructor', 'a constructor', 'toString']
const StateMachine = await load<Machine>(process.argv[2] ?? '', 'src/library/app/stateMachine.ts', 'StateMachine')

/** Returns the state after each action, and whether the action was refused. */
function run({ actions, infix }: Job): string[] {
  const marked = (text: string): string => text.replaceAll(/(\S{3})(\S*)/g, `$1${infix}$2`)
  const options = OPTIONS.map(marked)
  const apply: Apply = (state, steps, { name, random }) => {
    for (const [step, word] of steps) STEPS[step](state, word ?? name, { random, options })
  }
  const machine = new StateMachine({ apply }, initialState())
  return actions.map(({ name, steps }, index) => {
    const text = JSON.stringify(steps.map(([step, word]) => [step, word && marked(word)]))
    const message = { index, height: index, time: index, sender: 'aa', seed: '5e'.repeat(32) }
    const refusal = machine.take({ ...message, name: marked(name), text })
    const { state } = machine
    const json = JSON.stringify({ ...state, map: [...state.map], set: [...state.set] }).replaceAll('qq', '')
    return `${refusal === null ? 'accepted' : 'refused'} ${json}`
  })
}

process.on('message', (job: Job) => process.send?.(run(job)))
process.send?.([])
