import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { START_CURSOR } from '#shared/apps/channels'
import { NodeListeners } from '../nodeListeners.ts'
import { followChannel } from './followChannel.ts'

const failure = (code: string) => ({ ok: false, code, message: code })
const PROGRESS = { ok: true, value: { messages: [], cursor: START_CURSOR, progress: { done: 1, total: 2 } } }
const END = failure('channel-expired')

/** @param posts each a sender's letter and a nonce, such as `a1` */
function step(posts: string[]) {
  const messages = posts.map(text => ({ text, sender: text[0], nonce: Number(text.slice(1)) }))
  return { ok: true, value: { messages, cursor: START_CURSOR, progress: null } }
}

/** Follows a node that gives these answers, and returns the messages and failures in order. */
async function follow(answers: object[]): Promise<string[]> {
  const listeners = new NodeListeners(() => undefined)
  listeners.follow({
    status: () => ({ connection: null, isCurrent: true, divergence: null }),
    subscribe: () => 1,
    unsubscribe: () => undefined,
    readChannel: async () => answers.shift() ?? END
  })
  const steps = followChannel(listeners, 'a', undefined)
  const seen: string[] = []
  for (;;) {
    const next = steps.next()
    await vi.runAllTimersAsync()
    const { done, value } = await next
    if (done) return value === END ? seen : [...seen, `ended by ${value.code}`]
    seen.push(...(value.ok ? value.value.messages.map(({ text }) => text) : [value.code]))
  }
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

describe('a sender’s nonces', () => {
  it('may have gaps, and may equal another sender’s', async () => {
    expect(await follow([step(['a0', 'b0', 'a4']), step(['b4'])])).toEqual(['a0', 'b0', 'a4', 'b4'])
  })

  it.each([
    ['repeat within a step', [step(['a1']), step(['b1', 'b1'])]],
    ['repeat in a later step', [step(['a1']), step([]), step(['b1', 'a1'])]],
    ['fall', [step(['a1']), step(['b2', 'b1'])]]
  ])('end the reading if they %s', async (_, answers) => {
    expect(await follow([...answers, step(['c1'])])).toEqual(['a1', 'ended by bad-signature'])
  })
})

describe('a bad signature', () => {
  const BAD = failure('bad-signature')

  it('ends the reading if it persists, even when each attempt begins with a good page', async () => {
    const attempts = [PROGRESS, BAD, PROGRESS, BAD, failure('no-peer'), PROGRESS, BAD]
    expect(await follow([...attempts, step(['a1'])])).toEqual(['ended by bad-signature'])
  })

  it('is forgotten once a peer has supplied the right one', async () => {
    expect(await follow([BAD, BAD, step(['a1']), BAD, BAD, step(['a2'])])).toEqual(['a1', 'a2'])
  })
})

describe('peers that refuse to send signed messages', () => {
  const refusals = (length: number) => Array.from({ length }, () => failure('signatures-unavailable'))

  it('are not reported while they may only be busy', async () => {
    expect(await follow([...refusals(9), step(['a1']), ...refusals(9), step(['a2'])])).toEqual(['a1', 'a2'])
  })

  it('are reported if they persist, and reading continues', async () => {
    expect(await follow([...refusals(10), step(['a1'])])).toEqual(['signatures-unavailable', 'a1'])
  })
})
