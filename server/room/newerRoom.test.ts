/**
 * Checks what a node says about a room, a data folder or a file whose rules are newer than its own.
 * @module-tag slow
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { RULES_VERSION } from '#core/state/version'
import { exportOrImport } from '../backup/exportImport.ts'
import { readOptions } from '../cli/options/options.ts'
import { startNode, startTestnet } from '../library/library.ts'
import { startServer } from '../listener/server.ts'
import { withStore } from '../backup/withStore.ts'
import { RELEASE_A177DE3B, scratchFolder } from '../testing/released.ts'
import { version } from '../packageFiles.ts'
import { openNode } from './openNode.ts'
import { findRoom } from '../node/roomDiscovery.ts'

const NEWER = RULES_VERSION + 1
const BOTH_VERSIONS = new RegExp(`uses rules ${NEWER}\\b.* supports rules up to ${RULES_VERSION}\\. .*newer version`)
const released = JSON.parse(RELEASE_A177DE3B.text('http/api-bootstrap.json')) as { genesis: string }
const sameLayout = toHex(Uint8Array.of(NEWER)) + released.genesis.slice(2)
const otherLayout = Uint8Array.of(NEWER, 0, 1, 2, 3)

async function serverAnswering(answer: unknown): Promise<string> {
  const server = createServer((_, response) => response.end(JSON.stringify(answer)))
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => server.close().closeAllConnections())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

const serverOptions = (...args: string[]) => ({ ...readOptions(args, {})!, port: 0 })

describe('a server’s room', () => {
  const newer = { ...released, version: '99.0.0', rules: NEWER }

  it.each([
    ['has a genesis of today’s layout', { ...newer, genesis: sameLayout }],
    ['has a genesis of another layout', { ...newer, genesis: toHex(otherLayout) }],
    ['was upgraded from older rules', newer],
    ['is described by other fields', { version: '99.0.0', rules: NEWER, room: {} }]
  ])('is refused with both versions and the remedies if it %s', async (_, answer) => {
    const url = await serverAnswering(answer)
    await expect(findRoom(url)).rejects.toThrow(
      `The room at ${url} uses rules ${NEWER} (Quorumble 99.0.0), but this node (Quorumble ${version}) supports rules up to ${RULES_VERSION}. ` +
        'Upgrade it to a newer version.'
    )
  })

  it('is refused alike by a full node, a light node and a joining server', async () => {
    const url = await serverAnswering({ ...newer, genesis: sameLayout })
    await expect(startNode({ join: url })).rejects.toThrow(BOTH_VERSIONS)
    await expect(startNode({ join: url, role: 'light' })).rejects.toThrow(BOTH_VERSIONS)
    await expect(startServer(serverOptions('--join', url, '--data', scratchFolder()), openNode)).rejects.toThrow(
      BOTH_VERSIONS
    )
  })

  it('is recognised by its genesis, without printing a version that is not one', async () => {
    const url = await serverAnswering({ ...newer, version: '\u001b[2J', genesis: sameLayout })
    await expect(findRoom(url)).rejects.toThrow(`uses rules ${NEWER}, but`)
  })

  it.each([null, { rules: 400 }, { genesis: 'ffff' }])('is not assumed behind the answer %j', async answer => {
    await expect(findRoom(await serverAnswering(answer))).rejects.toThrow('is not a Quorumble server')
  })
})

it('asks for a newer version for a data folder and its node file, and does not call them damaged', async () => {
  const [data, file] = [scratchFolder(), join(scratchFolder(), 'newer.node')]
  await withStore(serverOptions('--data', data), store => store.init(otherLayout))
  await expect(startServer(serverOptions('--data', data), openNode)).rejects.toThrow(BOTH_VERSIONS)
  await exportOrImport(serverOptions('--data', data, '--export', file))
  await expect(exportOrImport(serverOptions('--data', scratchFolder(), '--import', file))).rejects.toThrow(
    BOTH_VERSIONS
  )
})

it('asks for a newer version for a testnet’s data folder', async () => {
  const data = join(scratchFolder(), 'chain')
  mkdirSync(data)
  writeFileSync(join(data, 'testnet.json'), JSON.stringify({ settings: {}, genesis: toHex(otherLayout) }))
  await expect(startTestnet({ data })).rejects.toThrow(BOTH_VERSIONS)
})
