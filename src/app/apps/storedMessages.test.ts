import 'fake-indexeddb/auto'
import { beforeEach, expect, it } from 'vitest'
import { START_CURSOR } from '#shared/apps/channels'
import { withStoredMessages } from './storedMessages.ts'

const PRUNED = { ok: false, code: 'channel-pruned', message: '' }
let room = 0
beforeEach(() => {
  room++
})

/** @param letters one for each message, from number `from` on */
function step(letters: string, from = 0) {
  const messages = letters.split('').map((id, i) => ({ id, index: from + i, seed: '' }))
  const cursor = { ...START_CURSOR, length: from + messages.length }
  return { ok: true, value: { messages, cursor, progress: null } }
}

/** Opens the channel as a page does after a reload. Its node supplies nothing until `supply` is called. */
function load(isCutOff: boolean) {
  let supply: (steps: object[]) => void
  const supplied = new Promise<object[]>(resolve => (supply = resolve))
  async function* follow() {
    yield* await supplied
    return { ok: false, code: 'stopped' }
  }
  const steps = withStoredMessages(follow, `room ${room}`, () => isCutOff)('wall', new AbortController().signal)
  async function read(): Promise<string> {
    const { value } = await steps.next()
    return value.ok ? value.value.messages.map(({ id }) => id).join('') : value.code
  }
  return { read, supply: (...all: object[]) => supply(all) }
}

async function see(...steps: object[]): Promise<void> {
  const page = load(false)
  page.supply(...steps)
  while ((await page.read()) !== 'stopped');
}

it('shows the earlier messages while the node is cut off, and then only the newer ones', async () => {
  await see(step(''), step('ab'), step('c', 2))
  const page = load(true)
  expect(await page.read()).toBe('abc')
  page.supply(PRUNED, step('ab'), step('cd', 2), PRUNED)
  expect([await page.read(), await page.read(), await page.read()]).toEqual(['', 'd', 'channel-pruned'])
  expect(await load(true).read()).toBe('abcd')
})

it('opens an application that had no action yet', async () => {
  await see(step(''))
  expect(await load(true).read()).toBe('')
})

it('waits for a node that is not cut off', async () => {
  await see(step('ab'))
  const page = load(false)
  const first = page.read()
  // The store works in turn, so the first page has its stored messages by now.
  await load(true).read()
  page.supply(step('abc'))
  expect(await first).toBe('abc')
})

it('stops if the room has replaced a message that was shown, and stores the new one', async () => {
  await see(step('ab'))
  const page = load(true)
  await page.read()
  page.supply(step('ax'))
  expect(await page.read()).toBe('bad-reply')
  expect(await load(true).read()).toBe('ax')
})
