/**
 * Creates a worker thread that runs some of a class's simulated students, so that they do not delay
 * the HTTP server and the relay.
 */
import { Worker } from 'node:worker_threads'
import type {
  FromThread,
  StudentRoom,
  StudentThread,
  StudentThreadEvents
} from '../classroom/simulated/threadMessages.ts'

export function startStudentThread(room: StudentRoom, events: StudentThreadEvents): StudentThread {
  const worker = new Worker(new URL('./studentService.ts', import.meta.url), { workerData: room, execArgv: [] })
  worker.on('message', (message: FromThread) => events.onMessage(message))
  // The databases stay locked until the thread has exited.
  worker.once('error', (error: Error) => worker.once('exit', () => events.onCrash(error.message)))
  return { post: message => worker.postMessage(message), end: () => worker.terminate() }
}
