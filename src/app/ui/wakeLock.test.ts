import { afterEach, expect, it, vi } from 'vitest'
import { keepScreenOn } from './wakeLock'

const settle = () => new Promise(resolve => setTimeout(resolve))

function browser() {
  const locks = []
  const request = vi.fn(async () => {
    const lock = Object.assign(new EventTarget(), {
      release: vi.fn(async () => lock.dispatchEvent(new Event('release')))
    })
    locks.push(lock)
    return lock
  })
  const page = Object.assign(new EventTarget(), { hidden: false })
  vi.stubGlobal('navigator', { wakeLock: { request } })
  vi.stubGlobal('document', page)
  const fire = async type => (page.dispatchEvent(new Event(type)), settle())
  return { locks, request, page, fire }
}

afterEach(() => void vi.unstubAllGlobals())

it('holds one screen wake lock, and requests a new one when the page becomes visible again', async () => {
  const { locks, page, fire } = browser()
  keepScreenOn()
  await fire('click')
  expect(locks).toHaveLength(1)
  page.hidden = true
  await locks[0].release()
  await fire('visibilitychange')
  expect(locks).toHaveLength(1)
  page.hidden = false
  await fire('visibilitychange')
  expect(locks).toHaveLength(2)
})

it('retries a rejected wake lock request on the next tap', async () => {
  const { locks, request, fire } = browser()
  request.mockRejectedValueOnce(new DOMException('no user activation', 'NotAllowedError'))
  const onResult = vi.fn()
  keepScreenOn(onResult)
  await settle()
  expect(locks).toHaveLength(0)
  await fire('click')
  expect(locks).toHaveLength(1)
  expect(onResult.mock.calls).toEqual([[false], [true]])
})

it('releases a wake lock that is granted after the caller has already cancelled it', async () => {
  const { locks, fire } = browser()
  keepScreenOn()()
  await settle()
  await fire('click')
  expect(locks).toHaveLength(1)
  expect(locks[0].release).toHaveBeenCalled()
})

it('reports that the screen may lock in a browser without the Wake Lock API', () => {
  vi.stubGlobal('navigator', {})
  const onResult = vi.fn()
  keepScreenOn(onResult)()
  expect(onResult.mock.calls).toEqual([[false]])
})
