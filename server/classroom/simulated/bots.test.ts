import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { fakeStatus } from '../../testing/fakeNode.ts'
import { BOT_LINGER_MS, ServerBots } from './bots.ts'

let running, visitors, unidentified, programs, departed, status, obstacle, isClassRunning, bots, started

beforeEach(() => {
  vi.useFakeTimers()
  running = new Set()
  visitors = ['visitor']
  unidentified = []
  programs = []
  departed = []
  started = 0
  status = { ...fakeStatus, paused: null, stalledSince: null, room: { terms: { minCommittee: 4 } } }
  obstacle = null
  isClassRunning = false
  const validator = online => publicKey => ({ publicKey, validator: true, online, status: 'active' })
  bots = new ServerBots({
    node: {
      status: () => status,
      slices: () => ({
        status,
        peers: [...visitors, ...unidentified, ...programs, ...running].map(publicKey => ({ publicKey })),
        agents: [
          ...['server', ...visitors, ...programs, ...running].map(validator(true)),
          ...departed.map(validator(false))
        ]
      })
    },
    pool: {
      get obstacle() {
        return obstacle
      },
      get bots() {
        return [...running]
      },
      addBot: name => running.has(name) || (started++, running.add(name)),
      removeBot: key => (running.delete(key), departed.push(key))
    },
    isClassRunning: () => isClassRunning,
    hasBrowser: () => visitors.length > 0 || unidentified.length > 0
  })
})
afterEach(() => {
  bots.close()
  vi.useRealTimers()
})

it('starts two nodes however often it is asked, and replaces one that has stopped', () => {
  for (let i = 0; i < 5; i++) expect(bots.request()).toEqual({ ok: true, value: { running: 2 } })
  expect([[...running], started]).toEqual([['GiggleBot', 'DivaBot'], 2])
  running.delete('GiggleBot')
  bots.request()
  expect([running.size, started]).toEqual([2, 3])
})

it('starts the nodes for a page that is connected but has not yet told the server its key', () => {
  visitors = []
  unidentified = [null]
  expect(bots.request()).toEqual({ ok: true, value: { running: 2 } })
})

it.each([[[]], [['a', 'b', 'c']]])('starts no node when the visitors are %j', present => {
  visitors = present
  expect(bots.request()).toEqual({ ok: true, value: { running: 0 } })
})

it.each([
  ['unsuitable-room', () => (obstacle = 'no-recovery')],
  ['class-running', () => (isClassRunning = true)],
  ['room-paused', () => (status.paused = { since: 1 })]
])('refuses with %s', (code, arrange) => {
  arrange()
  expect(bots.request()).toMatchObject({ ok: false, code })
  expect(started).toBe(0)
})

it('keeps the nodes through a reload, and removes them once no visitor has come for a while', () => {
  bots.request()
  for (const present of [[], ['visitor'], []]) {
    visitors = present
    vi.advanceTimersByTime(BOT_LINGER_MS - 2000)
    expect(running.size).toBe(2)
  }
  vi.advanceTimersByTime(2000)
  expect(running.size).toBe(0)
})

it('gives the visitor time to reconnect to nodes that were recalled long after the last visit', () => {
  visitors = []
  vi.advanceTimersByTime(2 * BOT_LINGER_MS)
  running.add('GiggleBot')
  vi.advanceTimersByTime(BOT_LINGER_MS - 2000)
  expect(running.size).toBe(1)
  vi.advanceTimersByTime(2000)
  expect(running.size).toBe(0)
})

it('does not keep the nodes for another server or an agent, unless it repeats the request', () => {
  visitors = []
  programs = ['agent']
  for (let i = 0; i < 3; i++) {
    bots.request()
    vi.advanceTimersByTime(BOT_LINGER_MS - 2000)
    expect([running.size, started]).toEqual([2, 2])
  }
  vi.advanceTimersByTime(2000)
  expect(running.size).toBe(0)
})

it.each([
  ['paused', { since: 1 }],
  ['stalledSince', 1]
])('keeps the nodes while the status has %s, and removes them afterwards', (field, value) => {
  bots.request()
  visitors = []
  status[field] = value
  vi.advanceTimersByTime(2 * BOT_LINGER_MS)
  expect(running.size).toBe(2)
  status[field] = null
  vi.advanceTimersByTime(1000)
  expect(running.size).toBe(0)
})

it.each([3_600_000, -3_600_000])('keeps the nodes for the usual time when the clock jumps by %i ms', ms => {
  bots.request()
  visitors = []
  vi.setSystemTime(Date.now() + ms)
  vi.advanceTimersByTime(BOT_LINGER_MS - 5000)
  expect(running.size).toBe(2)
  vi.advanceTimersByTime(10_000)
  expect(running.size).toBe(0)
})

it('removes the nodes when a class starts', () => {
  bots.request()
  isClassRunning = true
  vi.advanceTimersByTime(1000)
  expect(running.size).toBe(0)
})

it('removes the nodes one at a time once four other validators are online', () => {
  bots.request()
  visitors = ['a', 'b']
  vi.advanceTimersByTime(10_000)
  expect(running.size).toBe(2)
  visitors = ['a', 'b', 'c']
  vi.advanceTimersByTime(10_000)
  expect([...running], 'the first to leave is still a validator').toEqual(['GiggleBot'])
  departed = []
  vi.advanceTimersByTime(1000)
  expect(running.size).toBe(0)
})
