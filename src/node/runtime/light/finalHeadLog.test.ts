import { expect, it } from 'vitest'
import type { FinalHead } from '#shared/views/light'
import { FinalHeadLog } from './finalHeadLog.ts'

/** A log over a chain that remembers only its newest block. */
function growingLog() {
  let height = 1
  const log = new FinalHeadLog(() => [{ height } as FinalHead])
  const grow = (blocks: number): void => {
    for (let i = 0; i < blocks; i++) {
      height++
      log.update()
    }
  }
  return { log, grow }
}

it('holds the blocks that a slow reader has yet to read', async () => {
  const { log, grow } = growingLog()
  expect(await log.above(null)).toEqual({ ok: true, value: [{ height: 1 }] })
  grow(4096)
  expect(await log.above(1)).toEqual({ ok: true, value: Array.from({ length: 4096 }, (_, i) => ({ height: i + 2 })) })
})

it('fails a reader that has lost blocks, and lets it start again', async () => {
  const { log, grow } = growingLog()
  await log.above(null)
  grow(4097)
  expect(await log.above(1)).toMatchObject({ code: 'too-slow' })
  expect(await log.above(null)).toEqual({ ok: true, value: [{ height: 4098 }] })
})

it('waits for the next block, or until the node stops', async () => {
  const { log, grow } = growingLog()
  const [next, later] = [log.above(1), log.above(2)]
  grow(1)
  expect(await next).toEqual({ ok: true, value: [{ height: 2 }] })
  log.end()
  expect(await later).toMatchObject({ code: 'stopped' })
})
