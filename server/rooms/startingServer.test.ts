import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { findFreePort } from '#platform/server/freePort'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readOptions } from '../cli/options/options.ts'
import { startServer } from '../listener/server.ts'
import { openNode } from '../room/openNode.ts'
import type { OpenNode } from '../room/roomHost.ts'
import { serveRooms } from '../testing/manyRooms.ts'

const LONG = { timeout: scaledTimeout(60_000) }

it('lets a proxy ask the next server for a room that is not here, even while it starts', LONG, async () => {
  const earlier = await serveRooms()
  const { name } = await earlier.make()
  await earlier.stop()

  const port = await findFreePort()
  const headers = { 'x-quorumble-next-server': '1' }
  const statuses: number[] = []
  const openLater: OpenNode = async (...args) => {
    for (const room of [name, 'elsewhere'])
      statuses.push((await fetch(`http://127.0.0.1:${port}/r/${room}/api/bootstrap`, { headers })).status)
    return openNode(...args)
  }
  const options = { ...readOptions(['--data', earlier.data], {})!, port }
  const server = await startServer(options, openLater, join(earlier.data, 'no page'))
  onTestFinished(() => server.stop())
  expect(statuses).toEqual([503, 421])
})
