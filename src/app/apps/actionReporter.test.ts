import { expect, it } from 'vitest'
import { StudentMessage } from '#shared/classroom/classRequests'
import type { ClassBoard } from '#shared/classroom/classroom'
import { parse } from '#shared/parse'
import type { OutboxEntry } from '#library/outbox/outboxStore'
import { MAX_MESSAGE_LENGTH } from '#shared/classroom/classCall'
import { ActionReporter } from './actionReporter.ts'

const MESSAGE = { token: 't', since: 0 }
const BOARD = {
  app: { launch: 'one' },
  pupils: [
    { publicKey: 'anna', part: 'left' },
    { publicKey: 'ben', part: null }
  ],
  experiment: { halves: [{ sharedHeight: 10 }, { sharedHeight: 10 }] }
} as ClassBoard

const entry = (text: string, channel = 'one.wall', outcome: object | null = null) =>
  ({ action: { channel, text }, signed: null, outcome }) as OutboxEntry

function reporterOf(open: OutboxEntry[], finished: OutboxEntry[] = []): ActionReporter {
  return new ActionReporter({
    open,
    subscribe: listener => {
      listener(finished)
      return () => undefined
    }
  })
}

it('reports the launch’s pending actions, and those that are final in blocks which the host may have missed', () => {
  const finalAt = (height: number) => entry(String(height), 'one.wall', { status: 'final', height, index: 2 })
  const reporter = reporterOf([entry('1'), entry('2', 'two.wall')], [finalAt(6), finalAt(10), finalAt(11)])
  expect(reporter.addTo(MESSAGE, BOARD, 'anna').appActions?.actions).toEqual([
    { channel: 'wall', text: '10', final: { height: 10, position: 2 } },
    { channel: 'wall', text: '11', final: { height: 11, position: 2 } },
    { channel: 'wall', text: '1' }
  ])
})

it('reports nothing outside a half', () => {
  const reporter = reporterOf([entry('1')])
  expect(reporter.addTo(MESSAGE, BOARD, 'ben')).toEqual(MESSAGE)
  expect(reporter.addTo(MESSAGE, { ...BOARD, experiment: null }, 'anna')).toEqual(MESSAGE)
})

it.each(['1', '"'.repeat(512), 'x'.repeat(4000)])('sends only messages that the class accepts (%#)', text => {
  const reporter = reporterOf(Array.from({ length: 256 }, () => entry(text)))
  const report = { finalHeight: 1, blocks: [], proof: { header: '', certificate: 'a'.repeat(14_000) } }
  const sent = [1, 2].map(() => reporter.addTo({ ...MESSAGE, report }, BOARD, 'anna'))
  for (const message of sent) {
    expect(JSON.stringify(message).length).toBeLessThan(MAX_MESSAGE_LENGTH)
    expect(parse(StudentMessage, message).ok).toBe(true)
  }
  expect(sent.some(message => message.report !== undefined)).toBe(true)
  expect(sent.some(message => message.appActions !== undefined)).toBe(true)
})
