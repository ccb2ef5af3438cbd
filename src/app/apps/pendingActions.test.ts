import { expect, it } from 'vitest'
import { PendingActions } from './pendingActions.svelte.ts'

/** A player's outbox, which outlives the runs on its testnet. */
function fakeOutbox() {
  const entries: { outcome: object | null }[] = []
  const listeners = new Set<(changed: object[]) => void>()
  function change(number: number, fields: object): void {
    entries[number] = { ...entries[number]!, ...fields }
    for (const listener of listeners) listener([entries[number]])
  }
  return {
    change,
    get open() {
      return entries.filter(({ outcome }) => outcome === null)
    },
    enqueue: (action: object) =>
      change(entries.length, { number: entries.length, action, signed: null, outcome: null }),
    subscribe(listener: (changed: object[]) => void) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    }
  }
}

const BID = { player: 'Ada', channel: 'bids', text: '1' }

it('sends an inherited action on the new run’s channel, and does not count the old run’s copy', () => {
  const outbox = fakeOutbox()
  outbox.enqueue({ channel: 'old.bids', text: '1' })
  const pending = new PendingActions('new', [BID])
  pending.follow('Ada', outbox)
  expect(outbox.open.at(-1)).toMatchObject({ action: { channel: 'new.bids', text: '1' } })
  expect(pending.counts.Ada).toBe(1)
  expect(pending.missingFrom([])).toEqual([BID])
  outbox.change(1, { outcome: { status: 'final' } })
  expect(pending.counts.Ada).toBe(0)
})

it('counts and hands on an action whose player’s node has not started', () => {
  const pending = new PendingActions('run', [BID])
  expect(pending.counts.Ada).toBe(1)
  expect(pending.missingFrom([])).toEqual([BID])
})

it('hands on exactly the actions that have neither failed nor been recorded, whatever the outbox knows', () => {
  const outbox = fakeOutbox()
  const pending = new PendingActions('run', [])
  pending.follow('Ada', outbox)
  const outcomes = { recorded: null, unread: { status: 'final' }, failed: { status: 'refused' }, waiting: null }
  for (const [number, [text, outcome]] of Object.entries(outcomes).entries()) {
    outbox.enqueue({ channel: 'run.bids', text })
    outbox.change(number, { signed: { id: text }, outcome })
  }
  const missing = pending.missingFrom([{ channel: 'bids', message: { id: 'recorded' } }])
  expect(missing.map(({ text }) => text)).toEqual(['unread', 'waiting'])
})
