/**
 * Hosts a classroom lesson in a room that has no server. The tab that founded the room takes the
 * place of the server's `/api/class` endpoint, and serves the other tabs of the same browser.
 */
import { CLASS_CHANNEL, LOCAL_TEACHER_SECRET } from '../../bridge/classroom'
import type { ClassChannelMessage } from '../../bridge/classroom'
import { toHex } from '../../core/encoding/bytes'
import type { Signer } from '../../core/crypto/ed25519'
import { ClassHost } from '../../node/runtime/classroom/classHost'
import { parseClassRecord, createClassRecordWriter } from '../../node/runtime/classroom/classRecord'
import { createSuspendSwitch } from '../../node/runtime/suspendNode'
import { forgetOriginGenesis, withOriginDatabase } from '../../platform/browser/originDb'
import { systemClock } from '../../platform/systemClock'
import type { OpenedNode } from '../openNode'

/** Length of the token that identifies a page, the same as on a server. */
const TOKEN_BYTES = 16

const hostingNodes = new WeakSet<OpenedNode>()

/**
 * Answers requests from this browser's projector, teacher and student pages until the tab closes.
 * Further calls for the same node do nothing.
 */
export async function hostClass(node: OpenedNode, signer: Signer): Promise<void> {
  if (hostingNodes.has(node)) return
  hostingNodes.add(node)
  const channel = new BroadcastChannel(CLASS_CHANNEL)
  const post = (message: ClassChannelMessage): void => channel.postMessage(message)
  const { runtime } = node
  const savedClass = await loadSavedClass().catch(() => null)
  const controls = {
    signer,
    setSuspended: createSuspendSwitch(node, systemClock),
    submit: runtime.submit.bind(runtime)
  }
  let wasOpen = false
  const host = new ClassHost({
    node: () => runtime,
    controls: () => controls,
    isTeacher: given => given === LOCAL_TEACHER_SECRET,
    address: () => '',
    now: () => Date.now(),
    draw: below => crypto.getRandomValues(new Uint32Array(1))[0]! % below,
    token: () => toHex(crypto.getRandomValues(new Uint8Array(TOKEN_BYTES))),
    every: (ms, callback) => {
      const timer = setInterval(callback, ms)
      return () => clearInterval(timer)
    },
    file: {
      read: () => savedClass,
      write: createClassRecordWriter(text => withOriginDatabase(db => db.put('settings', text, 'class')))
    },
    next: async () => {
      await forgetOriginGenesis()
      post({ say: 'next' })
    }
  })
  channel.onmessage = ({ data }: MessageEvent<ClassChannelMessage>) => {
    if (data.say !== 'ask') return
    void host.answer(data.call, runtime).then(reply => {
      post({ say: 'answer', id: data.id, reply })
      // Tell the other pages that the lesson has opened, because they poll only rarely while no
      // lesson is open.
      if (host.isOpen && !wasOpen) post({ say: 'open' })
      wasOpen = host.isOpen
    })
  }
}

/**
 * Loads the saved classroom lesson. It is stored in the database that all tabs of this browser
 * share, because the room's founder may return in a different tab.
 */
const loadSavedClass = () => withOriginDatabase(async db => parseClassRecord(String(await db.get('settings', 'class'))))
