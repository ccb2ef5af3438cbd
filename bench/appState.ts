/** Measures what `apply` costs on a large state, without a network. */
import { produce } from 'immer'
import { StateMachine } from '#library/app/stateMachine'
import { formatDuration, formatRatio } from './report.ts'
import type { Row } from './report.ts'

const OBJECTS = 100_000
const ACTIONS = 10_000
const BLOCK = { sender: '', name: '', height: 1, time: 0, seed: '' }
/** The comparison with Immer, which copies the list for each action. */
const PUBLISHED = { objects: 10_000, actionsPerBlock: 10 }

interface Poll {
  items: { votes: number }[]
}

const newPoll = (length: number): Poll => ({ items: Array.from({ length }, () => ({ votes: 0 })) })

function timeActions(take: (index: number) => unknown): number {
  const began = performance.now()
  for (let index = 0; index < ACTIONS; index++) take(index)
  return performance.now() - began
}

type Apply<State> = (state: State, at: number) => State | undefined

function timeOf<State>(initial: State, apply: Apply<State>): number {
  const machine = new StateMachine({ apply }, initial)
  return timeActions(index => machine.take({ ...BLOCK, index, text: String(index) }))
}

function vote(poll: Poll, at: number): undefined {
  const item = poll.items[at]
  if (item !== undefined) item.votes++
}

function voteAndRefuse(poll: Poll, at: number): never {
  vote(poll, at)
  throw new Error('Refused.')
}

function publishingRow(): Row {
  const machine = new StateMachine({ apply: vote }, newPoll(PUBLISHED.objects))
  let poll = produce(machine.state, draft => vote(draft, 0))
  const immerMs = timeActions(index => (poll = produce(poll, draft => vote(draft, index))))
  const ms = timeActions(index => {
    machine.take({ ...BLOCK, index, text: String(index) })
    return index % PUBLISHED.actionsPerBlock === 0 ? machine.state : null
  })
  return {
    what: '10,000 actions that change one of 10,000 objects, published in blocks of ten',
    absolute: formatDuration(ms),
    ratio: `${formatRatio(ms / immerMs)} of Immer’s`
  }
}

export function appStateRows(): Row[] {
  const poll = newPoll(OBJECTS)
  const acceptedMs = timeOf(poll, vote)
  const times: [what: string, ms: number][] = [
    ['that change one of 100,000 objects', acceptedMs],
    ['that do so and are refused', timeOf(poll, voteAndRefuse)],
    ['that push to a list', timeOf<object[]>([], (list, at) => void list.push({ at }))],
    ['that return a longer copy of it', timeOf<object[]>([], (list, at) => [...list, { at }])]
  ]
  const rows = times.map(([what, ms]) => ({
    what: `10,000 actions ${what}`,
    absolute: formatDuration(ms),
    ratio: formatRatio(ms / acceptedMs)
  }))
  return [...rows, publishingRow()]
}
