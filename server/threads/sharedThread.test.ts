import { expect, it } from 'vitest'
import type { ThreadEvents } from '#core/crypto/computeThread'
import { sharedStarter } from './sharedThread.ts'

function fakeThreads() {
  const threads: (ThreadEvents & { posted: number[]; hasEnded: boolean })[] = []
  const start = sharedStarter(events => {
    const thread = { ...events, posted: [] as number[], hasEnded: false }
    threads.push(thread)
    return { post: bytes => void thread.posted.push(bytes[0]!), end: () => void (thread.hasEnded = true) }
  })
  function join() {
    const heard: unknown[] = []
    const thread = start({ answered: ([first]) => heard.push(first ?? 'ready'), failed: () => heard.push('failed') })
    const post = (...batches: number[]) => batches.forEach(batch => thread.post(Uint8Array.of(batch)))
    return { heard, post, end: () => thread.end() }
  }
  /** Makes the newest thread answer each batch with its own byte. */
  function answerAll(): void {
    const thread = threads.at(-1)!
    for (const batch of thread.posted) thread.answered(Uint8Array.of(batch))
  }
  return { threads, join, answerAll }
}

it('takes a node’s batch ahead of another’s backlog, and returns each answer to its sender', () => {
  const { threads, join, answerAll } = fakeThreads()
  const busy = join()
  threads[0]!.answered(new Uint8Array())
  const quiet = join()
  busy.post(1, 2, 3, 4, 5)
  quiet.post(9)
  answerAll()
  expect(threads.map(({ posted }) => posted)).toEqual([[1, 2, 9, 3, 4, 5]])
  expect(busy.heard).toEqual(['ready', 1, 2, 3, 4, 5])
  expect(quiet.heard).toEqual(['ready', 9])
})

it('drops the backlog of a node that leaves, and ends with the last one', () => {
  const { threads, join, answerAll } = fakeThreads()
  const [leaving, staying] = [join(), join()]
  threads[0]!.answered(new Uint8Array())
  leaving.post(1, 2, 3)
  staying.post(9)
  leaving.end()
  answerAll()
  expect([leaving.heard, staying.heard]).toEqual([['ready'], ['ready', 9]])
  expect(threads).toMatchObject([{ posted: [1, 2, 9], hasEnded: false }])
  staying.end()
  expect(threads[0]!.hasEnded).toBe(true)
})

it('tells every node of a failure, and starts another thread for a later one', () => {
  const { threads, join } = fakeThreads()
  const nodes = [join(), join()]
  threads[0]!.failed()
  expect(nodes.map(({ heard }) => heard)).toEqual([['failed'], ['failed']])
  join()
  for (const node of nodes) node.end()
  expect(threads.map(({ hasEnded }) => hasEnded)).toEqual([true, false])
})
