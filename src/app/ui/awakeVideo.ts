/**
 * Keeps the screen on where there is no Wake Lock API, as on plain http. Browsers do that for a
 * playing video, so the page plays a blank one from a canvas, which needs no download and no entry
 * in the content security policy.
 *
 * Chromium requires the video to be within the viewport. WebKit requires a sound track that is not
 * muted, and plays such a video only if a tap has started the same element before.
 */

let element: HTMLVideoElement | null = null
let canvas: HTMLCanvasElement
let isWanted = false

const needsSound = (): boolean => 'webkitSetPresentationMode' in HTMLVideoElement.prototype

function createVideo(): HTMLVideoElement {
  canvas = Object.assign(document.createElement('canvas'), { width: 16, height: 16 })
  // Firefox refuses to capture a canvas that has no context.
  canvas.getContext('2d')
  const stream = canvas.captureStream()
  if (needsSound()) {
    const [silence] = new AudioContext().createMediaStreamDestination().stream.getAudioTracks()
    stream.addTrack(silence!)
  }
  const video = Object.assign(document.createElement('video'), {
    srcObject: stream,
    muted: !needsSound(),
    playsInline: true
  })
  video.setAttribute('aria-hidden', 'true')
  video.style.cssText = 'position: fixed; inset: 0 auto auto 0; width: 1px; height: 1px; pointer-events: none'
  document.body.append(video)
  return video
}

function play(): void {
  if (document.hidden || element?.paused === false) return
  element ??= createVideo()
  // A refusal is tried again on the next tap.
  element.play().catch(() => undefined)
  // The stream has a frame only once something is drawn.
  canvas.getContext('2d')!.fillRect(0, 0, 1, 1)
  if (!isWanted) element.pause()
}

/** @returns a function that stops the video */
export function playAwakeVideo(): () => void {
  isWanted = true
  // Locking the screen pauses the video.
  const retryEvents = ['visibilitychange', 'click']
  for (const type of retryEvents) document.addEventListener(type, play)
  play()
  return () => {
    isWanted = false
    for (const type of retryEvents) document.removeEventListener(type, play)
    element?.pause()
  }
}

/**
 * Uses the next tap to get WebKit's permission, so that the video can later start by itself.
 * @returns a function that stops waiting for the tap
 */
export function allowAwakeVideoOnTap(): () => void {
  const allow = (): void => {
    if (element === null && needsSound() && !('wakeLock' in navigator)) play()
  }
  document.addEventListener('click', allow, { once: true })
  return () => document.removeEventListener('click', allow)
}
