import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { Pool } from './pool.ts'
import type { Share } from './pool.ts'
import { WakingLine } from './wakingLine.ts'

describe('Pool', () => {
  const poolOf = (size: number, isShared = true) =>
    new Pool(
      () => size,
      () => isShared
    )

  /** Takes one at a time, and checks that `spare` has foretold how many. */
  function fill(share: Share): number {
    const { spare } = share
    let taken = 0
    for (; share.spare > 0; taken++) share.add(1)
    expect(taken).toBe(spare)
    return taken
  }

  it('gives everything to a server’s only room', () => {
    expect(fill(poolOf(100, false).shareOf(Infinity, false))).toBe(100)
  })

  it('leaves something for the next room, and takes back what is returned', () => {
    const pool = poolOf(256)
    const rooms = [1, 2, 3].map(() => pool.shareOf(Infinity, false))
    expect(rooms.map(fill)).toEqual([192, 48, 12])
    rooms[0]!.add(-192)
    expect(fill(rooms[2]!)).toBe(144)
  })

  it('gives all visitors’ rooms a third, and each no more than its own limit', () => {
    const pool = poolOf(300)
    const rooms = [1, 2, 3].map(() => pool.shareOf(60, true))
    expect(rooms.map(fill)).toEqual([60, 40, 0])
    expect(rooms.map(room => room.isAtOwnLimit)).toEqual([true, false, false])
    expect(fill(pool.shareOf(Infinity, false))).toBe(150)
  })
})

describe('WakingLine', () => {
  it('starts a room when the one before has failed, has opened or is slow', async () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const line = new WakingLine()
    const started: PromiseWithResolvers<void>[] = []
    const wake = () => started[started.push(Promise.withResolvers()) - 1]!.promise
    const [failing] = [1, 2, 3, 4, 5].map(() => line.inTurn(wake))
    const startedAfter = (ms: number) => vi.advanceTimersByTimeAsync(ms).then(() => started.length)
    expect(await startedAfter(0)).toBe(1)
    started[0]!.reject(new Error('damaged'))
    await expect(failing).rejects.toThrow('damaged')
    expect(await startedAfter(0)).toBe(2)
    started[1]!.resolve()
    expect(await startedAfter(0)).toBe(3)
    expect(await startedAfter(1000)).toBe(4)
  })
})
