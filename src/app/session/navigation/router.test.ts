import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { CurrentWork } from './currentWork.svelte.ts'
import { Router } from './router.svelte.ts'

/** Fakes the parts of the browser's history and scrolling that the router uses. */
class FakeBrowser {
  readonly location = { pathname: '/', hash: '#/chain' }
  readonly listeners = new Map<string, () => void>()
  readonly entries: { hash: string; state: unknown }[] = [{ hash: '#/chain', state: null }]
  index = 0
  /** How far the page can currently be scrolled. */
  maxScrollY = 5000

  constructor() {
    vi.stubGlobal('location', this.location)
    const history = {
      scrollRestoration: 'auto',
      replaceState: (state: unknown, _title: string, hash = this.location.hash) => {
        this.entries[this.index] = { state, hash }
        this.location.hash = hash
      }
    }
    vi.stubGlobal('history', Object.defineProperty(history, 'state', { get: () => this.entries[this.index]!.state }))
    vi.stubGlobal('scrollY', 0)
    vi.stubGlobal('scrollTo', (_x: number, y: number) => this.scroll(y))
    vi.stubGlobal('requestAnimationFrame', (next: () => void) => setTimeout(next, 16))
    vi.stubGlobal('addEventListener', (name: string, listener: () => void) => this.listeners.set(name, listener))
    vi.stubGlobal('removeEventListener', (name: string) => this.listeners.delete(name))
  }

  scroll(y: number): void {
    vi.stubGlobal('scrollY', Math.min(y, this.maxScrollY))
    this.listeners.get('scroll')?.()
  }

  go(hash: string): void {
    this.entries.splice(++this.index, Infinity, { hash, state: null })
    this.#changed()
  }

  back(): void {
    this.index--
    this.#changed()
  }

  #changed(): void {
    this.location.hash = this.entries[this.index]!.hash
    vi.advanceTimersByTime(10)
    this.listeners.get('hashchange')!()
  }
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

describe('Router', () => {
  it('restores the scroll position and screen state on going back, and opens a new screen at the top', () => {
    const browser = new FakeBrowser()
    const router = new Router()
    const stop = router.start(() => undefined)
    router.screenState.typed = 'moth'
    browser.scroll(1200)
    browser.go('#/chain/block/7')
    expect([router.route.screen, scrollY, router.screenState]).toEqual(['block', 0, {}])
    browser.scroll(300)
    browser.back()
    expect([router.route.screen, scrollY, router.screenState]).toEqual(['chain', 1200, { typed: 'moth' }])
    stop()
    expect(browser.listeners.size).toBe(0)
  })

  it('continues a screen’s work at its plain address, but shows an earlier entry as it was', () => {
    const browser = new FakeBrowser()
    const router = new Router(new CurrentWork())
    router.start(() => undefined)
    for (const hash of ['#/lab', '#/lab/longest-chain?s=1', '#/learn', '#/lab']) browser.go(hash)
    expect(router.route).toEqual({ screen: 'lab', path: 'longest-chain', query: 's=1' })
    for (let steps = 0; steps < 3; steps++) browser.back()
    expect(router.route).toEqual({ screen: 'lab', path: '', query: '' })
  })

  it('knows how far back the previous tab lies', () => {
    const browser = new FakeBrowser()
    const router = new Router(new CurrentWork())
    router.start(() => undefined)
    for (const term of ['quorum', 'fork']) browser.go(`#/learn/glossary/${term}`)
    expect(router.origin).toEqual({ tab: 'blocks', steps: 2 })
    browser.back()
    expect(router.origin).toEqual({ tab: 'blocks', steps: 1 })
  })

  it('restores the scroll position once a lazily loaded screen is tall enough', () => {
    const browser = new FakeBrowser()
    const stop = new Router().start(() => undefined)
    browser.scroll(1200)
    browser.go('#/memes')
    browser.maxScrollY = 100
    browser.back()
    expect(scrollY).toBe(100)
    browser.maxScrollY = 5000
    vi.advanceTimersByTime(50)
    expect(scrollY).toBe(1200)
    stop()
  })
})
