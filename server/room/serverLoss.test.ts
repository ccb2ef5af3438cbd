/** @module-tag slow */
/** Stops a server of a room whose voters are spread over two servers and have no direct links. */
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readOptions } from '../cli/options/options.ts'
import { startNode } from '../library/library.ts'
import { startServer } from '../listener/server.ts'
import { scratchFolder } from '../testing/released.ts'
import { openNode } from './openNode.ts'

const eventually = () => ({ timeout: scaledTimeout(60_000), interval: 250 })

/** Starts two servers, and four voters of which each server has two. */
async function startRoom(...firstArgs) {
  const folder = scratchFolder()
  const running = new Map()
  const voters = []
  onTestFinished(async () => {
    await Promise.all(voters.map(voter => voter.stop()))
    await Promise.all([...running.values()].map(({ server }) => server.stop()))
  })
  const serve = async (name, args, port = 0) => {
    const options = { ...readOptions(['--data', join(folder, name), ...args], {}), port }
    const server = await startServer(options, openNode, join(folder, 'no page'))
    running.set(name, { server, args })
    return `http://127.0.0.1:${server.port}`
  }
  const first = await serve('first', ['--block-interval', '1000', ...firstArgs])
  const second = await serve('second', ['--join', first])
  for (const url of [first, first, second, second]) voters.push(await startNode({ join: url }))
  const each = read => voters.map(voter => read(voter.status()))
  const expectAll = (read, value) => vi.waitFor(() => expect(each(read)).toEqual(voters.map(() => value)), eventually())
  await expectAll(({ quorum }) => quorum.validators, 6)
  return {
    voters,
    expectAll,
    expectProgress() {
      const height = Math.max(...each(({ finalHeight }) => finalHeight))
      return expectAll(({ finalHeight, validator }) => finalHeight >= height + 4 && validator, true)
    },
    /** @returns a function that starts the server again */
    async stop(name) {
      const { server, args } = running.get(name)
      running.delete(name)
      await server.stop()
      return () => serve(name, args, server.port)
    }
  }
}

const LIMIT = { timeout: scaledTimeout(150_000) }

it.each([
  ['the second server', 'second', []],
  ['the first server of a room without an anchor', 'first', ['--recovery', 'proven']]
])('keeps finalising blocks with all remaining voters when %s stops', LIMIT, async (_, lost, args) => {
  const room = await startRoom(...args)
  await room.stop(lost)
  await room.expectProgress()
})

it('keeps its seat when it stops, and a payment waits for its return', LIMIT, async () => {
  const room = await startRoom()
  const [, , payer, payee] = room.voters
  const restart = await room.stop('first')
  await room.expectAll(({ anchor }) => anchor, 'awaited')
  const { value } = await payer.submit({ kind: 'transfer', to: payee.status().publicKey, amount: '1000' })
  expect((await payer.transaction(value.id)).value.status).toBe('pending')
  await restart()
  await vi.waitFor(async () => expect((await payee.transaction(value.id)).value?.status).toBe('final'), eventually())
  await room.expectProgress()
})
