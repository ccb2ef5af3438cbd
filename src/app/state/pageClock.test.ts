import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { Announcer } from './announcer.svelte'
import { PageClock, SLEEP_MS } from './pageClock.svelte'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

describe('PageClock', () => {
  it('reports the longest stall for one minute', () => {
    const clock = new PageClock()
    const stop = clock.start()
    vi.advanceTimersByTime(2000)
    const stall = Date.now() + 2100
    clock.tick(stall)
    expect(clock.worstGapMs).toBeGreaterThanOrEqual(1000)
    for (let at = stall; at <= stall + 70_000; at += 1000) clock.tick(at)
    expect(clock.worstGapMs).toBe(0)
    stop()
  })

  it('distinguishes a suspension from a busy page and reports it until it is cleared', () => {
    const clock = new PageClock()
    const stop = clock.start()
    clock.tick(Date.now() + SLEEP_MS - 1000)
    expect(clock.sleptMs).toBe(0)
    clock.tick(Date.now() + SLEEP_MS * 10)
    expect(clock.sleptMs).toBeGreaterThan(SLEEP_MS)
    clock.awake()
    expect(clock.sleptMs).toBe(0)
    stop()
  })
})

describe('Announcer', () => {
  it('shows the first message immediately and, five seconds later, only the newest waiting message', () => {
    const announcer = new Announcer()
    announcer.say('one')
    announcer.say('two')
    announcer.say('three')
    expect(announcer.text).toBe('one')
    vi.advanceTimersByTime(4999)
    expect(announcer.text).toBe('one')
    vi.advanceTimersByTime(1)
    expect(announcer.text).toBe('three')
    vi.advanceTimersByTime(5000)
    expect(announcer.text).toBe('')
  })

  it('shows the result of a user action immediately', () => {
    const announcer = new Announcer()
    announcer.say('news')
    announcer.answer('Copied.')
    expect(announcer.text).toBe('Copied.')
  })

  it('shows nothing while paused', () => {
    const announcer = new Announcer()
    announcer.paused = true
    announcer.say('news')
    expect(announcer.text).toBe('')
  })

  it('shows a milestone even if other messages arrive in between', () => {
    const voice = new Announcer()
    voice.say('A quorum is back.')
    voice.celebrate('Your first block is final.')
    voice.say('No quorum.')
    voice.answer('Copied.')
    const said = [voice.text]
    for (let i = 0; i < 3; i++) {
      vi.advanceTimersByTime(5000)
      said.push(voice.text)
    }
    expect(said).toEqual(['Copied.', 'Your first block is final.', '', ''])
  })
})
