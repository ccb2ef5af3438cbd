import { afterEach, describe, expect, it, vi } from 'vitest'
import { glide, batchChange, scheduleChange } from './motion.ts'

function runGlide({ hidden = false, reduced = false } = {}) {
  vi.stubGlobal('document', { hidden })
  vi.stubGlobal('matchMedia', (query: string) => ({ matches: query.includes('reduced-motion') && reduced }))
  const animate = vi.fn(() => 'moving')
  const animation = glide({ animate } as unknown as Element, left => ({ opacity: 1 - left }), 200)
  return { animate, animation }
}

describe('glide', () => {
  afterEach(() => void vi.unstubAllGlobals())

  it('ends the animation at the element’s current position', () => {
    const { animate, animation } = runGlide()
    expect(animation).toBe('moving')
    const [keyframes, { duration }] = animate.mock.lastCall as unknown as [Keyframe[], { duration: number }]
    expect(duration).toBe(200)
    expect([keyframes[0]!.opacity, keyframes.at(-1)!.opacity]).toEqual([0, 1])
  })
  it('specifies every keyframe explicitly so that the browser can animate off the main thread', () => {
    const [keyframes] = runGlide().animate.mock.lastCall as unknown as [Keyframe[]]
    expect(keyframes).toHaveLength(5)
    for (const keyframe of keyframes)
      expect(keyframe).toMatchObject({ opacity: expect.any(Number), easing: 'steps(1)' })
  })
  it('does not animate when the user prefers reduced motion or the tab is hidden', () => {
    for (const conditions of [{ reduced: true }, { hidden: true }]) {
      const { animate, animation } = runGlide(conditions)
      expect(animation).toBeNull()
      expect(animate).not.toHaveBeenCalled()
    }
  })
})

describe('frame batching', () => {
  afterEach(() => void (vi.unstubAllGlobals(), vi.useRealTimers()))

  it('batches a scheduled UI change with a nearby repaint, or applies the change on its own if no repaint occurs', () => {
    vi.useFakeTimers()
    vi.stubGlobal('document', { hidden: false })
    const shown: string[] = []
    const record = (label: string) => () => void shown.push(label)
    scheduleChange(500, record('tick'))
    vi.advanceTimersByTime(200)
    batchChange(record('vote'))
    expect(shown, 'too early').toEqual(['vote'])
    vi.advanceTimersByTime(100)
    batchChange(record('block'))
    expect(shown).toEqual(['vote', 'block', 'tick'])
    scheduleChange(100, record('tack'))
    scheduleChange(100, record('never'))()
    vi.advanceTimersByTime(349)
    expect(shown).toHaveLength(3)
    vi.advanceTimersByTime(1)
    expect(shown).toEqual(['vote', 'block', 'tick', 'tack'])
    vi.runAllTimers()
    expect(shown).toHaveLength(4)
  })
})
