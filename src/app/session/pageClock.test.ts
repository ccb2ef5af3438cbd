import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { Announcer } from './announcer.svelte.ts'
import { PageClock, SUSPEND_THRESHOLD_MS } from './pageClock.svelte.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

describe('PageClock', () => {
  it('keeps reporting the longest main-thread stall for one minute', () => {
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

  it('distinguishes a suspended tab from a busy page, and reports the suspension until it is cleared', () => {
    const clock = new PageClock()
    const stop = clock.start()
    clock.tick(Date.now() + SUSPEND_THRESHOLD_MS - 1000)
    expect(clock.sleptMs).toBe(0)
    clock.tick(Date.now() + SUSPEND_THRESHOLD_MS * 10)
    expect(clock.sleptMs).toBeGreaterThan(SUSPEND_THRESHOLD_MS)
    clock.clearSleep()
    expect(clock.sleptMs).toBe(0)
    stop()
  })
})

describe('Announcer', () => {
  it('announces the first message immediately, and announces only the newest waiting message five seconds later', () => {
    const announcer = new Announcer()
    announcer.announce('one')
    announcer.announce('two')
    announcer.announce('three')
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
    announcer.announce('news')
    announcer.announceNow('Copied.')
    expect(announcer.text).toBe('Copied.')
  })

  it('dismisses the current and the waiting message, but not an outcome', () => {
    const announcer = new Announcer()
    announcer.announce('one')
    announcer.announce('two')
    announcer.dismiss()
    expect(announcer.text).toBe('')
    announcer.announceOutcome('Failed.')
    announcer.dismiss()
    expect(announcer.text).toBe('Failed.')
  })

  it('marks only the message that repeats the screen', () => {
    const announcer = new Announcer()
    announcer.announce('one', { isOnScreen: true })
    announcer.announce('two')
    expect([announcer.text, announcer.isOnScreen]).toEqual(['one', true])
    vi.advanceTimersToNextTimer()
    expect([announcer.text, announcer.isOnScreen]).toEqual(['two', false])
  })

  it('shows no message while announcements are paused', () => {
    const announcer = new Announcer()
    announcer.paused = true
    announcer.announce('news')
    expect(announcer.text).toBe('')
  })

  it('shows every outcome of a transaction in turn, even while announcements are paused', () => {
    const announcer = new Announcer()
    announcer.announce('news')
    announcer.paused = true
    announcer.announceOutcome('first')
    announcer.announceOutcome('second')
    const announced = [announcer.text]
    for (let i = 0; i < 2; i++) {
      vi.advanceTimersToNextTimer()
      announced.push(announcer.text)
    }
    expect(announced).toEqual(['first', 'second', ''])
  })
})
