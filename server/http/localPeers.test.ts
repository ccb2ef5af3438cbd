import { networkInterfaces } from 'node:os'
import { join } from 'node:path'
import { readFileSync } from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { isLocalClient } from './requestAddress.ts'
import { openNode } from '../room/openNode.ts'
import { readOptions } from '../cli/options/options.ts'
import { openPeer } from '../peer/peer.ts'
import { startServer } from '../listener/server.ts'
import { scratchFolder } from '../testing/released.ts'

const OWN_ADDRESS = Object.values(networkInterfaces()).flat().at(-1).address

it.each([
  ['127.0.0.1', undefined, true],
  ['::ffff:127.0.0.1', undefined, true],
  [OWN_ADDRESS, undefined, true],
  ['203.0.113.7', undefined, false],
  ['203.0.113.7', '127.0.0.1', false],
  ['::1', '203.0.113.7', false],
  ['::1', '127.0.0.1, 203.0.113.7', false],
  ['::1', OWN_ADDRESS, true],
  ['::1', '[::1]:5000, 127.0.0.1:5001', true]
])(
  'classifies a client with the address %s and the X-Forwarded-For header %s as local or remote (local: %s)',
  (remoteAddress, forwarded, isLocal) => {
    expect(isLocalClient({ socket: { remoteAddress }, headers: { 'x-forwarded-for': forwarded } })).toBe(isLocal)
  }
)

it(
  'tells the node that a peer is local when that peer connects over loopback',
  { tags: 'slow', timeout: scaledTimeout(60_000) },
  async () => {
    const folder = scratchFolder()
    const record = join(folder, 'inputs')
    const options = { ...readOptions(['--data', join(folder, 'data')], {}), port: 0, record }
    const server = await startServer(options, openNode, join(folder, 'no page'))
    onTestFinished(() => server.stop())
    const peer = await openPeer({
      join: `http://127.0.0.1:${server.port}`,
      name: null,
      dataDirectory: null,
      program: null
    })
    onTestFinished(peer.stop)
    await expect
      .poll(() => readFileSync(record, 'utf8'), { timeout: scaledTimeout(30_000) })
      .toMatch(/"peers":\["(\w+)"\],"local":\["\1"\]/)
  }
)
