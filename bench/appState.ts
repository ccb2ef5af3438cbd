/** Measures what `apply` costs on a large state, without a network. */
import { StateMachine } from '#library/app/stateMachine'
import { formatDuration, formatRatio } from './report'
import type { Row } from './report'

const OBJECTS = 100_000
const ACTIONS = 10_000

interface Poll {
  items: { votes: number }[]
}

function timeOf<State>(initial: State, apply: (state: State, at: number) => State | undefined): number {
  const machine = new StateMachine({ apply }, initial)
  const block = { sender: '', name: '', height: 1, time: 0, seed: '' }
  const began = performance.now()
  for (let index = 0; index < ACTIONS; index++) machine.take({ ...block, index, text: String(index) })
  return performance.now() - began
}

function vote(poll: Poll, at: number): undefined {
  const item = poll.items[at]
  if (item !== undefined) item.votes++
}

function voteAndRefuse(poll: Poll, at: number): never {
  vote(poll, at)
  throw new Error('Refused.')
}

export function appStateRows(): Row[] {
  const poll = { items: Array.from({ length: OBJECTS }, () => ({ votes: 0 })) }
  const acceptedMs = timeOf(poll, vote)
  const times: [what: string, ms: number][] = [
    ['that change one of 100,000 objects', acceptedMs],
    ['that do so and are refused', timeOf(poll, voteAndRefuse)],
    ['that push to a list', timeOf<object[]>([], (list, at) => void list.push({ at }))],
    ['that return a longer copy of it', timeOf<object[]>([], (list, at) => [...list, { at }])]
  ]
  return times.map(([what, ms]) => ({
    what: `10,000 actions ${what}`,
    absolute: formatDuration(ms),
    ratio: formatRatio(ms / acceptedMs)
  }))
}
