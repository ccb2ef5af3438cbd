import { afterEach, expect, it, vi } from 'vitest'
import { keepScreenOn } from './wakeLock.ts'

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

/** Loads the modules afresh in a browser without the Wake Lock API, because they keep their video. */
async function plainHttp({ isWebKit }) {
  const { page, fire } = browser()
  const tracks = []
  const video = {
    paused: true,
    style: {},
    setAttribute() {},
    play: vi.fn(async () => void (video.paused = false)),
    pause: () => (video.paused = true)
  }
  const canvas = {
    getContext: () => ({ fillRect() {} }),
    captureStream: () => ({ addTrack: each => tracks.push(each) })
  }
  Object.assign(page, { createElement: tag => ({ video, canvas })[tag], body: { append() {} } })
  vi.stubGlobal('navigator', {})
  vi.stubGlobal('HTMLVideoElement', { prototype: isWebKit ? { webkitSetPresentationMode() {} } : {} })
  vi.stubGlobal(
    'AudioContext',
    class {
      resume = async () => {}
      suspend = async () => {}
      createMediaStreamDestination = () => ({ stream: { getAudioTracks: () => ['silence'] } })
    }
  )
  vi.stubGlobal(
    'ConstantSourceNode',
    class {
      connect() {}
      start() {}
    }
  )
  vi.resetModules()
  return { ...(await import('./wakeLock.ts')), ...(await import('./awakeVideo.ts')), fire, tracks, video }
}

it('plays a muted video without the Wake Lock API, again after an unlock, and promises nothing', async () => {
  const { fire, tracks, video, ...modules } = await plainHttp({ isWebKit: false })
  const onResult = vi.fn()
  const stop = modules.keepScreenOn(onResult)
  expect([video.paused, video.muted, tracks]).toEqual([false, true, []])
  video.pause()
  await fire('visibilitychange')
  expect(video.paused).toBe(false)
  stop()
  await fire('click')
  expect(video.paused).toBe(true)
  expect(onResult.mock.calls).toEqual([[false]])
})

it('gives WebKit a silent sound track, and gets its permission from an earlier tap', async () => {
  const { fire, tracks, video, ...modules } = await plainHttp({ isWebKit: true })
  modules.allowAwakeVideoOnTap()
  await fire('click')
  expect(video.play).toHaveBeenCalledOnce()
  expect(video.paused).toBe(true)
  const stop = modules.keepScreenOn()
  expect([video.paused, video.muted, tracks]).toEqual([false, false, ['silence']])
  stop()
})
