import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { StartQueue } from './startQueue.ts'

it('starts further students only while the thread has time to spare, unless they are urgent', async () => {
  const started: number[] = []
  let report = (_utilisation: number): void => undefined
  const queue = new StartQueue(() => new Promise(resolve => (report = resolve)))
  const signals = Array.from({ length: 8 }, () => new AbortController())
  for (const [i, { signal }] of signals.entries())
    void queue.run(() => new Promise(() => started.push(i)), signal, i === 6)
  const startedAfter = async (utilisation: number): Promise<number[]> => {
    await nextTurn()
    report(utilisation)
    await nextTurn()
    return started
  }

  expect(await startedAfter(0.9)).toEqual([0, 1, 2, 3])
  signals[5]!.abort()
  expect(await startedAfter(0.3)).toEqual([0, 1, 2, 3, 4])
  expect(await startedAfter(0.9)).toEqual([0, 1, 2, 3, 4, 6])
  expect(await startedAfter(0.9)).toEqual([0, 1, 2, 3, 4, 6])
})
