/**
 * Checks a room that release e5e29c06 handed over to four validators when its server was stopped with Ctrl-C.
 * @module-tag slow
 */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { exportOrImport } from './backup/exportImport.ts'
import { readOptions } from './cli/options/options.ts'
import { startNode } from './library/library.ts'
import { POLL, serve } from './testing/inProcessServer.ts'
import { RELEASE_E5E29C06 as samples, scratchFolder } from './testing/released.ts'

const VALIDATORS = ['Ada', 'Bo', 'Cleo', 'Dev']
const HANDOVER = { height: 9, hash: 'd4843003bfd2d6d9d74b2b0962f505dbcf71b5f64359b8665477cb86ccda18e2' }
const FINAL = { height: 10, hash: 'a9c442b0657a8673c265697c071336456e3c59263aa475bcba6464f1985a62ed' }

const optionsFor = (data, ...flags) => readOptions(['--data', data, '--host', '127.0.0.1', ...flags], {})

/** Unpacks the room as if it had stayed in place. Its origin mark would show that it is a copy, which signs nothing. */
function unpackRoom() {
  const folder = samples.unpack('server/handed-over.tar.gz')
  rmSync(join(folder, 'data', 'node', 'origin'))
  return folder
}

async function expectWholeRoom(server) {
  const get = async path => (await server.get(`/api/${path}`)).json()
  const blocks = await Promise.all(Array.from({ length: FINAL.height }, (_, i) => get(`blocks/${i + 1}`)))
  expect(blocks.filter(({ status }) => status === 'final')).toHaveLength(FINAL.height)
  expect(blocks.slice(-2)).toMatchObject([{ ...HANDOVER, checkpointHeight: HANDOVER.height }, FINAL])
  expect((await get('agents')).items.map(({ name }) => name).sort()).toEqual([...VALIDATORS, 'Lighthouse'])
  expect(await get('status')).toMatchObject({ anchor: 'handed-over', quorum: { validators: VALIDATORS.length } })
}

beforeAll(() => samples.setClock())

describe('the handed-over room of release e5e29c06', { timeout: scaledTimeout(120_000) }, () => {
  it('opens whole after an export and an import, which executes its blocks again', async () => {
    const file = join(scratchFolder(), 'room.node')
    const imported = scratchFolder()
    await exportOrImport(optionsFor(join(unpackRoom(), 'data'), '--export', file, '--with-key'))
    await exportOrImport(optionsFor(imported, '--import', file))
    await expectWholeRoom(await serve(optionsFor(imported)))
  })

  it('opens whole, and gives the server its seat back once the validators return', async () => {
    const folder = unpackRoom()
    const server = await serve(optionsFor(join(folder, 'data')))
    await expectWholeRoom(server)

    const validators = []
    for (const name of VALIDATORS) {
      const node = await startNode({ join: server.url, data: join(folder, name.toLowerCase()) })
      onTestFinished(() => node.stop())
      validators.push(node)
    }
    await expect.poll(() => server.node.status().anchor, POLL).toBe('seated')
    await server.finalises(2)

    const { finalHeight } = server.node.status()
    const { hash } = (await server.node.block(finalHeight)).value
    for (const node of validators) {
      await expect.poll(() => node.status().finalHeight, POLL).toBeGreaterThanOrEqual(finalHeight)
      expect(node.status().anchor).toBe('seated')
      expect(await node.block(finalHeight)).toMatchObject({ value: { hash, status: 'final' } })
    }
  })
})
