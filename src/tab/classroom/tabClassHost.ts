/**
 * Hosts a classroom lesson in a room that has no server. The tab that founded the room takes the
 * place of the server's `/api/class` endpoint, and serves the other tabs of the same browser.
 */
import { ClassChannelMessage } from '#shared/classroom/classCall'
import { CLASS_CHANNEL, LOCAL_TEACHER_SECRET } from '#shared/classroom/classroom'
import type { ClassCall } from '#shared/classroom/classroom'
import { parse } from '#shared/parse'
import { toHex } from '#core/encoding/bytes'
import type { Signer } from '#core/crypto/ed25519'
import { ClassHost } from '#classHost/runtime/classHost'
import { INTERNAL_ERROR } from '#classHost/runtime/classMessages'
import { createSuspendSwitch } from '#node/runtime/driver/suspendNode'
import { forgetOriginGenesis } from '#platform/browser/originDb'
import { systemClock } from '#platform/systemClock'
import { forceRestartOf } from '../openNode.ts'
import type { OpenedNode } from '../openNode.ts'
import { openClassStorage } from './classStorage.ts'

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
  const file = await openClassStorage()
  const controls = {
    signer,
    setSuspended: createSuspendSwitch(node, systemClock),
    submit: runtime.submit.bind(runtime),
    forceRestart: () => forceRestartOf(node)
  }
  let wasOpen = false
  const host = new ClassHost({
    node: () => runtime,
    controls: () => controls,
    isTeacher: given => given === LOCAL_TEACHER_SECRET,
    // Only the pages of this browser can reach the class.
    isProjectorKey: () => true,
    needsCode: false,
    address: () => '',
    now: () => Date.now(),
    draw: below => crypto.getRandomValues(new Uint32Array(1))[0]! % below,
    token: () => toHex(crypto.getRandomValues(new Uint8Array(TOKEN_BYTES))),
    every: (ms, callback) => {
      const timer = setInterval(callback, ms)
      return () => clearInterval(timer)
    },
    file,
    onError: logError,
    next: async () => {
      await forgetOriginGenesis()
      post({ say: 'next' })
      return null
    }
  })
  const answer = async (id: string, call: ClassCall): Promise<void> => {
    const reply = await host.handle(call, runtime).catch((error: unknown) => {
      logError(error)
      return INTERNAL_ERROR
    })
    post({ say: 'answer', id, reply })
    // Tell the other pages that the lesson has opened, because they poll only rarely while no
    // lesson is open.
    const isOpen = host.isOpenIn(runtime)
    if (isOpen && !wasOpen) post({ say: 'open' })
    wasOpen = isOpen
  }
  channel.onmessage = ({ data }: MessageEvent<unknown>) => {
    const message = parse(ClassChannelMessage, data)
    if (message.ok && message.value.say === 'ask') void answer(message.value.id, message.value.call)
  }
  post({ say: 'hosting' })
}

// oxlint-disable-next-line no-console -- A hosting tab has no other log that keeps a stack trace.
const logError = (error: unknown): void => console.error('The class failed with an internal error:', error)
