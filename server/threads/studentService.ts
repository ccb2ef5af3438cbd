/** Runs in a thread of simulated students, and starts and stops them on request. */
import { setMaxListeners } from 'node:events'
import { parentPort, workerData } from 'node:worker_threads'
import { messageOf } from '../../src/bridge/errorMessage'
import type { Hex } from '../../src/bridge/hex'
import type { Identity } from '../../src/node/ports'
import { surviveClosedStreams } from '../../src/platform/server/closedStreamErrors'
import { SimulatedStudent } from '../classroom/simulated/simulatedStudent'
import { StartQueue } from '../classroom/simulated/startQueue'
import type { FromThread, StudentRoom, StudentUpdate, ToThread } from '../classroom/simulated/threadMessages'

interface Entry {
  student: SimulatedStudent | null
  dismissed: AbortController
  onReply: ((update: StudentUpdate) => void) | null
}

const room = workerData as StudentRoom
const entries = new Map<Hex, Entry>()
const closing = new AbortController()
// Every student listens to this signal, and the main thread limits their number.
setMaxListeners(0, closing.signal)
const queue = new StartQueue()

const post = (message: FromThread): void => parentPort?.postMessage(message)

/** @param fresh the identity of a new student, or null for a recalled one */
async function run(publicKey: Hex, fresh: Identity | null, entry: Entry): Promise<void> {
  const { signal } = entry.dismissed
  const student = (entry.student = await SimulatedStudent.open(room, publicKey, fresh))
  const ask = (message: object): Promise<StudentUpdate> =>
    new Promise(resolve => {
      entry.onReply = resolve
      post({ kind: 'ask', publicKey, text: JSON.stringify(message) })
    })
  await (fresh === null ? student.helpRoomResume(closing.signal) : student.attend(ask, signal))
  await student.leave(closing.signal)
}

async function start(publicKey: Hex, fresh: Identity | null): Promise<void> {
  const entry: Entry = { student: null, dismissed: new AbortController(), onReply: null }
  entries.set(publicKey, entry)
  const failure = await queue
    .run(() => run(publicKey, fresh, entry), entry.dismissed.signal, fresh === null)
    .then(() => null, messageOf)
  if (failure !== null) await entry.student?.node.stop()
  entries.delete(publicKey)
  post({ kind: 'stopped', publicKey, failure })
}

surviveClosedStreams()
parentPort?.on('message', (message: ToThread) => {
  switch (message.kind) {
    case 'add':
      return void start(message.publicKey, message.identity)
    case 'recall':
      return void start(message.publicKey, null)
    case 'volunteer':
      return entries.get(message.publicKey)?.student?.volunteer()
    case 'leave':
      return entries.get(message.publicKey)?.dismissed.abort()
    case 'reply':
      return entries.get(message.publicKey)?.onReply?.(message.update)
    case 'close':
      closing.abort()
      for (const { dismissed } of entries.values()) dismissed.abort()
  }
})
