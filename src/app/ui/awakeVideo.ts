/**
 * Keeps the screen on where there is no Wake Lock API, as on plain http. Browsers do that for a
 * playing video, so the page plays a blank one from a canvas, which needs no download and no entry
 * in the content security policy.
 *
 * Chromium requires the video to be within the viewport. WebKit requires a sound track that is not
 * muted, and plays such a video only if a tap has started the same element before.
 */

/** How often the canvas is drawn. Its stream has a frame only then, and a player may miss a single one. */
const FRAME_INTERVAL_MS = 1000

interface Player {
  video: HTMLVideoElement
  drawing: CanvasRenderingContext2D
  sound: AudioContext | null
}

let player: Player | null = null

const needsSound = (): boolean => 'webkitSetPresentationMode' in HTMLVideoElement.prototype
/** A refusal is tried again on the next tap. */
const ignore = (): void => undefined

function silentTrack(sound: AudioContext): MediaStreamTrack {
  const destination = sound.createMediaStreamDestination()
  const silence = new ConstantSourceNode(sound, { offset: 0 })
  silence.connect(destination)
  silence.start()
  return destination.stream.getAudioTracks()[0]!
}

function createPlayer(): Player {
  const canvas = Object.assign(document.createElement('canvas'), { width: 16, height: 16 })
  const drawing = canvas.getContext('2d')!
  const stream = canvas.captureStream()
  const sound = needsSound() ? new AudioContext() : null
  if (sound !== null) stream.addTrack(silentTrack(sound))
  const video = Object.assign(document.createElement('video'), {
    srcObject: stream,
    muted: sound === null,
    playsInline: true
  })
  video.setAttribute('aria-hidden', 'true')
  video.style.cssText = 'position: fixed; inset: 0 auto auto 0; width: 1px; height: 1px; pointer-events: none'
  document.body.append(video)
  return { video, drawing, sound }
}

function play(): void {
  if (document.hidden) return
  player ??= createPlayer()
  player.sound?.resume().catch(ignore)
  player.video.play().catch(ignore)
}

function pause(): void {
  player?.video.pause()
  player?.sound?.suspend().catch(ignore)
}

/** @returns a function that stops the video */
export function playAwakeVideo(): () => void {
  // Locking the screen pauses the video.
  const retryEvents = ['visibilitychange', 'click']
  for (const type of retryEvents) document.addEventListener(type, play)
  play()
  const timer = setInterval(() => player?.drawing.fillRect(0, 0, 1, 1), FRAME_INTERVAL_MS)
  return () => {
    clearInterval(timer)
    for (const type of retryEvents) document.removeEventListener(type, play)
    pause()
  }
}

/**
 * Uses the next tap to get WebKit's permission, so that the video can later start by itself.
 * @returns a function that stops waiting for the tap
 */
export function allowAwakeVideoOnTap(): () => void {
  const allow = (): void => {
    if (player !== null || !needsSound() || 'wakeLock' in navigator) return
    play()
    pause()
  }
  document.addEventListener('click', allow, { once: true })
  return () => document.removeEventListener('click', allow)
}
