/**
 * Hosts a class in a room that has no server. The tab that founded the room serves the other tabs
 * of its browser in the way that `/api/class` serves the devices in a classroom.
 */
import { CLASS_CHANNEL, TEACHER_HERE } from '../bridge/classroom'
import type { ChannelWords } from '../bridge/classroom'
import { toHex } from '../core/bytes'
import type { Signer } from '../core/crypto/ed25519'
import { ClassHost } from '../node/classroom/classHost'
import { noteOfText, noteWriter } from '../node/classroom/classNote'
import { resting } from '../node/live/resting'
import { forgetOriginGenesis, withOriginDatabase } from '../platform/browser/originDb'
import { systemClock } from '../platform/systemClock'
import type { OpenedNode } from './openNode'

/** Length of the token that identifies a page, the same as on a server. */
const TOKEN_BYTES = 16

const hosts = new WeakSet<OpenedNode>()

/**
 * Answers requests from this browser's projector, teacher and student pages until the tab closes.
 * Further calls for the same node do nothing.
 */
export async function hostClass(node: OpenedNode, signer: Signer): Promise<void> {
  if (hosts.has(node)) return
  hosts.add(node)
  const channel = new BroadcastChannel(CLASS_CHANNEL)
  const say = (words: ChannelWords): void => channel.postMessage(words)
  const { runtime } = node
  const kept = await keptNote().catch(() => null)
  const hands = { signer, rest: resting(node, systemClock), submit: runtime.submit.bind(runtime) }
  let isTaught = false
  const host = new ClassHost({
    node: () => runtime,
    hands: () => hands,
    isTeacher: given => given === TEACHER_HERE,
    address: () => '',
    now: () => Date.now(),
    draw: below => crypto.getRandomValues(new Uint32Array(1))[0]! % below,
    token: () => toHex(crypto.getRandomValues(new Uint8Array(TOKEN_BYTES))),
    every: (ms, look) => {
      const timer = setInterval(look, ms)
      return () => clearInterval(timer)
    },
    file: { read: () => kept, write: noteWriter(text => withOriginDatabase(db => db.put('settings', text, 'class'))) },
    next: async () => {
      await forgetOriginGenesis()
      say({ say: 'next' })
    }
  })
  channel.onmessage = ({ data }: MessageEvent<ChannelWords>) => {
    if (data.say !== 'ask') return
    void host.answer(data.call, runtime).then(reply => {
      say({ say: 'answer', id: data.id, reply })
      // Announce that the class has opened, because pages poll infrequently while there is none.
      if (host.isOpen && !isTaught) say({ say: 'open' })
      isTaught = host.isOpen
    })
  }
}

/**
 * Loads the saved class. It is stored in the database that all tabs of this browser share, because
 * the founder may return in a different tab.
 */
const keptNote = () => withOriginDatabase(async db => noteOfText(String(await db.get('settings', 'class'))))
