/**
 * Checks that a default room of release 6670d1e3 opens and continues without an anchor. Its chain holds a
 * recovery on a third of the weight, which no authority signs any more.
 * @module-tag slow
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts.mjs'
import { exportOrImport } from './cli/backup/exportImport'
import { readOptions } from './cli/options/options'
import { replayRecording } from './cli/replay'
import { verifyProofFile } from './cli/verifyCommand'
import { openNode } from './node/openNode'
import { missingAnchorNotice } from './node/recoveryOptions'
import { startServer } from './server'
import { RELEASE_6670D1E3 as samples, scratchFolder } from './testing/released'

const POLL = { timeout: scaledTimeout(60_000), interval: 50 }
const LONG = { timeout: scaledTimeout(120_000) }
const FINAL = { height: 74, hash: 'cf9b5903110383f9d15a7c4f6ab1eba8bdb5b89fbbfadfe8074be70fe8c10d44' }

const unpackRoom = () => join(samples.unpack('server/backed-recovered.tar.gz'), 'data')

async function serveWholeChain(data) {
  const options = { ...readOptions(['--data', data, '--host', '127.0.0.1'], {}), port: 0 }
  const server = await startServer(options, openNode, join(data, 'no page'))
  onTestFinished(() => server.stop())
  const get = async path => (await fetch(`http://127.0.0.1:${server.port}/api/${path}`)).json()
  expect(await get(`blocks/${FINAL.height}`)).toMatchObject({ ...FINAL, status: 'final' })
  expect(await get('blocks/13')).toMatchObject({ checkpointHeight: 13, status: 'final' })
  return { options, get }
}

beforeAll(() => samples.setClock())

it('continues with proven recovery, and tells the operator how to get an anchor', LONG, async () => {
  const { options, get } = await serveWholeChain(unpackRoom())
  const { finalHeight, room } = await get('status')
  expect(room).toMatchObject({ rules: 10, recovery: 'proven' })
  expect(missingAnchorNotice(room, options)).toContain('--new-network')
  await expect.poll(async () => (await get('status')).finalHeight, POLL).toBeGreaterThan(finalHeight)
})

it('imports the exported history', LONG, async () => {
  const data = scratchFolder()
  await exportOrImport(readOptions(['--data', data, '--import', samples.path('files/history.node')], {}))
  await serveWholeChain(data)
})

it.each(['payment.json', 'lent-block.json'])('verifies the proof %s', async name => {
  expect(await verifyProofFile([samples.path(`proofs/${name}`)])).toMatchObject({ exitCode: 0 })
})

it('replays the recording to its final block', LONG, async () => {
  const file = join(scratchFolder(), 'recording.jsonl')
  writeFileSync(file, samples.text('recording/backed-recovered.jsonl.gz'))
  const summary = await replayRecording(readOptions(['--data', unpackRoom()], {}), file)
  expect(summary).toContain(`Final block #${FINAL.height}, ${FINAL.hash}`)
})
