/** Stands in for `/quorumble.js` in an application's frame. It runs before the file's own scripts. */
import { describeRoom } from '../browser/describeRoom.ts'
import { sha256 } from '../sha256.ts'
import { explainRestrictions } from './explainRestrictions.ts'
import { forwardConsole } from './forwardConsole.ts'
import { BRIDGE_GLOBAL } from './framedDocument.ts'
import { frameNode } from './frameNode.ts'
import { readSettings } from './frameSettings.ts'
import { frameStorage } from './frameStorage.ts'
import { HostLink } from './hostLink.ts'
import type { FrameMessage, HostMessage } from './messages.ts'
import { RateLimit } from './rateLimit.ts'

/** Nobody can read more, and a loop of `alert` or `console.log` must not stall the page. */
const MAX_NOTICES_PER_SECOND = 100

const { port1, port2 } = new MessageChannel()
parent.postMessage('connect', '*', [port2])
const post = (message: FrameMessage): void => port1.postMessage(message)

/** Each kind has its own limit, so that a talkative file's errors still arrive. */
function limited(): typeof post {
  const limit = new RateLimit(MAX_NOTICES_PER_SECOND, 1000)
  return message => {
    if (limit.take()) post(message)
  }
}

const settings = readSettings()
explainRestrictions(limited(), settings)
if (settings.isTrial) {
  const postLine = limited()
  forwardConsole(text => postLine({ type: 'log', text }))
}
const { storage, take } = frameStorage(settings.stored, post)
Object.defineProperty(window, 'localStorage', { value: storage, configurable: true })
port1.addEventListener('message', ({ data }: MessageEvent<HostMessage>) => {
  if (data.type !== 'stored') return
  // The event's constructor accepts only the browser's own storage.
  for (const change of take(data))
    dispatchEvent(Object.defineProperty(new StorageEvent('storage', change), 'storageArea', { value: storage }))
})

// A canvas that cancels `mousedown` would otherwise never get the keyboard.
addEventListener('pointerdown', () => focus(), true)
// A game that cancels every key would otherwise trap a keyboard user.
addEventListener('keydown', event => event.key === 'Tab' && event.shiftKey && event.stopImmediatePropagation(), true)

const linking = HostLink.open(port1).then(link => {
  document.documentElement.dataset['quorumble'] = link.place
  return link
})

/** The page has chosen the room and the agent, so the options do not matter. */
const startNode = async () => frameNode(await linking)

Object.defineProperty(globalThis, BRIDGE_GLOBAL, {
  value: { startNode, joinWithForm: startNode, describeRoom, sha256 }
})
