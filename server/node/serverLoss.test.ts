/** @module-tag slow */
/** Tests a room whose voters are spread over two servers and have no direct links. */
import '#platform/server/polyfills'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts.mjs'
import { readOptions } from '../cli/options/options'
import { startNode } from '../library/library'
import { startServer } from '../server'
import { scratchFolder } from '../testing/released'
import { openNode } from './openNode'

const eventually = () => ({ timeout: scaledTimeout(60_000), interval: 250 })

it.each(['first', 'second'])(
  'keeps finalising blocks with all remaining voters when the %s server stops',
  { timeout: scaledTimeout(150_000) },
  async lost => {
    const folder = scratchFolder()
    const running = new Map()
    const voters = []
    onTestFinished(async () => {
      await Promise.all(voters.map(voter => voter.stop()))
      await Promise.all([...running.values()].map(server => server.stop()))
    })
    const serve = async (name, ...args) => {
      const options = { ...readOptions(['--data', join(folder, name), ...args], {}), port: 0 }
      running.set(name, await startServer(options, openNode, join(folder, 'no page')))
      return `http://127.0.0.1:${running.get(name).port}`
    }
    const first = await serve('first')
    const second = await serve('second', '--join', first)
    for (const url of [first, first, second, second]) voters.push(await startNode({ join: url }))
    const statuses = () => voters.map(voter => voter.status())
    await vi.waitFor(
      () => expect(statuses().map(({ quorum }) => quorum.validators)).toEqual([6, 6, 6, 6]),
      eventually()
    )

    await running.get(lost).stop()
    running.delete(lost)
    const height = Math.max(...statuses().map(({ finalHeight }) => finalHeight))
    await vi.waitFor(
      () => expect(statuses().every(({ finalHeight }) => finalHeight >= height + 4)).toBe(true),
      eventually()
    )
    expect(statuses().map(({ validator }) => validator)).toEqual([true, true, true, true])
  }
)
