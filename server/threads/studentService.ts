/** Runs in a thread of simulated students, and starts and stops them on request. */
import { setMaxListeners } from 'node:events'
import { parentPort, workerData } from 'node:worker_threads'
import { messageOf } from '#shared/text/errorMessage'
import type { ClassMessage } from '#shared/classroom/classCall'
import type { Hex } from '#shared/hex'
import { StoreError } from '#node/ports'
import { SimulatedStudent } from '../classroom/simulated/simulatedStudent.ts'
import { StartQueue } from '../classroom/simulated/startQueue.ts'
import type { FromThread, StudentRoom, StudentUpdate, ToThread } from '../classroom/simulated/threadMessages.ts'

type StartOrder = Extract<ToThread, { kind: 'add' | 'practise' | 'recall' }>

interface Entry {
  kind: StartOrder['kind']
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
let areStudentsSociable = false

const post = (message: FromThread): void => parentPort?.postMessage(message)

/** A bot is sociable by its name, and a recalled node only votes. */
function applySociability({ kind, student }: Entry): void {
  if (kind !== 'practise') student?.node.agent.setSociable(kind === 'add' && areStudentsSociable)
}

async function run(order: StartOrder, entry: Entry): Promise<void> {
  const { kind, publicKey } = order
  const fresh = 'identity' in order ? order.identity : null
  const { signal } = entry.dismissed
  const student = (entry.student = await SimulatedStudent.open(room, publicKey, fresh))
  applySociability(entry)
  const ask = (message: ClassMessage): Promise<StudentUpdate> =>
    new Promise(resolve => {
      entry.onReply = resolve
      post({ kind: 'ask', publicKey, message })
    })
  if (kind === 'add') await student.attend(ask, signal)
  else if (kind === 'practise') await student.practise(signal)
  else await student.helpRoomResume(closing.signal)
  await student.leave(closing.signal)
}

async function start(order: StartOrder): Promise<void> {
  const { kind, publicKey } = order
  const entry: Entry = { kind, student: null, dismissed: new AbortController(), onReply: null }
  entries.set(publicKey, entry)
  let failure: string | null = null
  let isKeyLost = false
  try {
    await queue.run(() => run(order, entry), entry.dismissed.signal, kind !== 'add')
  } catch (error) {
    failure = messageOf(error)
    isKeyLost = error instanceof StoreError && error.code === 'damaged'
    await entry.student?.node.stop()
  }
  entries.delete(publicKey)
  post({ kind: 'stopped', publicKey, failure, isKeyLost })
}

parentPort?.on('message', (message: ToThread) => {
  switch (message.kind) {
    case 'add':
    case 'practise':
    case 'recall':
      return void start(message)
    case 'volunteer':
      return entries.get(message.publicKey)?.student?.volunteer()
    case 'sociable':
      areStudentsSociable = message.on
      return entries.forEach(applySociability)
    case 'leave':
      return entries.get(message.publicKey)?.dismissed.abort()
    case 'reply':
      return entries.get(message.publicKey)?.onReply?.(message.update)
    case 'close':
      closing.abort()
      for (const { dismissed } of entries.values()) dismissed.abort()
  }
})
