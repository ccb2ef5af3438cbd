/**
 * Checks that the server and the miner can open the data of release 9675733 and still provide its
 * HTTP interface.
 */
import '../src/platform/server/polyfills'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '../scripts/test/timeouts.mjs'
import { VerificationCache } from '../src/core/crypto/verificationCache'
import { createSyncVerifier } from '../src/core/crypto/verifier'
import { checkProof } from '../src/core/proofs/checkProofFile'
import { parseProofFile } from '../src/core/proofs/proofFile'
import { readKeyFile } from '../src/node/storage/keyFile'
import { mine } from './cli/miner'
import { openNode } from './node/openNode'
import { readOptions } from './cli/options'
import { startServer } from './server'
import { signTransaction } from './library/signTransaction'
import { samplePath, sampleText, scratchFolder, unpack } from './testing/released'
import { exportOrImport } from './cli/exportImport'

const PASSPHRASE = 'correct horse battery staple'
/**
 * The time at which the tests reopen the data. It is five minutes after the class was stored,
 * because the server closes a class after thirty idle minutes.
 */
const REOPENED_AT = 1_798_239_600_000
const POLL = { timeout: scaledTimeout(20_000), interval: 50 }

const FINAL_BLOCKS = {
  'midnight-class': {
    height: 75,
    hash: '1a2b65fa3f23b4bf62c89d88462f7c4115b02332b7c3babfa3c3fe35778b40b4',
    stateRoot: '52a412edf7880dd30d5b0d0751265a5b06d9face5f08390bad9425ffb2a58cfc'
  },
  'chaos-re-anchored': {
    height: 28,
    hash: 'e06728314d1e56a0426bd05474a106b3b6008d1a7cac728caf6b8ca5ad4ed763',
    stateRoot: 'b10542ead1dd9c6ae750a62dd82ee0788da8102130b67d1d1c8270424ee342cc'
  },
  'spacetime-plot': {
    height: 97,
    hash: 'd0f9015065c711ae757c0fd1d5309f64c128ef62b4bb0972200b9d3a9c0e2c40',
    stateRoot: '058391488ce3206ff2cdf1128324309a9f3548facdb2a513ccde2f450a93a3d1'
  },
  vision: {
    height: 71,
    hash: '36f875b86ec5d30a8b6a8d818ff49851e903290d1351069187de527b1cb7c5af',
    stateRoot: '6463f15a1ba37c59972f4eff93ccdbeed74eb27ec7b7b0b13435245b21497960'
  }
}

beforeAll(() => {
  const realNow = Date.now
  const offset = REOPENED_AT - realNow()
  vi.spyOn(Date, 'now').mockImplementation(() => realNow() + offset)
  vi.spyOn(console, 'log').mockImplementation(() => undefined)
})
afterAll(() => vi.restoreAllMocks())

/** Starts a server on a data folder, and waits until it has finalised a block after `final`. */
async function resume(data, final) {
  const server = await startServer(
    { ...readOptions(['--data', data, '--host', '127.0.0.1'], {}), port: 0 },
    openNode,
    join(data, 'no page')
  )
  onTestFinished(() => server.stop())
  const url = `http://127.0.0.1:${server.port}`
  const get = async path => (await fetch(new URL(path, url))).json()
  expect(await get(`/api/blocks/${final.height}`)).toMatchObject({ ...final, status: 'final' })
  await expect.poll(async () => (await get('/api/status')).finalHeight, POLL).toBeGreaterThan(final.height)
  return { ...server, url, get }
}

const resumeSample = name => resume(join(unpack(`server/${name}.tar.gz`), 'data'), FINAL_BLOCKS[name])

/**
 * Lists every field of a JSON value as `path: type`. A null field has no type, and all items of an
 * array have the same path.
 */
function fieldsOf(value, path = '') {
  if (value === null) return [path]
  const own = [path, `${path}: ${Array.isArray(value) ? 'array' : typeof value}`]
  if (typeof value !== 'object') return own
  return [
    ...own,
    ...Object.entries(value).flatMap(([key, field]) =>
      fieldsOf(field, Array.isArray(value) ? `${path}[]` : `${path}.${key}`)
    )
  ]
}

describe('a server started on data from release 9675733', () => {
  it('resumes a room of the "midnight" consensus family, and restores the saved class and the teacher’s secret', async () => {
    const { secret, get } = await resumeSample('midnight-class')
    expect(secret).toBe('WCQs8ajW8aeV__f4UlRoVw')
    const { board } = await get('/api/class')
    expect(board.pupils.map(student => student.name).sort()).toEqual(['Ben', 'Zoë'])
    expect(board.question).toMatchObject({ text: 'Is block 10 final?' })
  })

  it('resumes a room of the chaos consensus family whose chain contains a recovery checkpoint', async () => {
    const { get } = await resumeSample('chaos-re-anchored')
    expect(await get('/api/status')).toMatchObject({ family: 'chaos', quorum: { validators: 1 } })
  })

  it('resumes a proof-of-space room from the stored plot files, and a separate miner catches up with the chain', async () => {
    const { port, get } = await resumeSample('spacetime-plot')
    await expect
      .poll(async () => (await get('/api/space')).plots, POLL)
      .toMatchObject([{ state: 'whole', bytes: 1081344, mended: 0, registeredAt: 6 }])

    const file = join(unpack('miner/miner.tar.gz'), 'miner', 'miner.json')
    writeFileSync(file, readFileSync(file, 'utf8').replace('8322', String(port)))
    const miner = await mine({ file, plotBytes: null, scan: 'whole' })
    onTestFinished(() => miner.stop())
    expect(miner.node.status().name).toBe('Vole-27')
    const plot = { name: '546518989322ca53-32768.plot', state: 'whole', mended: 0, registeredAt: 8 }
    await expect.poll(async () => (await miner.node.space(null)).value.plots, POLL).toMatchObject([plot])
    await expect
      .poll(() => miner.node.status().finalHeight, POLL)
      .toBeGreaterThan(FINAL_BLOCKS['spacetime-plot'].height)
  })

  it('resumes a room of the vision consensus family, and accepts a transaction signed with a key file from that release', async () => {
    const { url, get, networkId } = await resumeSample('vision')
    const [lighthouse, ada] = (await get('/api/agents')).items
    const signed = signTransaction({
      key: sampleText('keys/ada.key'),
      networkId,
      nonce: ada.nonce,
      intent: { kind: 'transfer', to: lighthouse.publicKey, amount: '1' }
    })
    expect(signed).toMatchObject({ ok: true })
    expect((await fetch(`${url}/api/transactions`, { method: 'POST', body: signed.value })).status).toBe(202)
    await expect
      .poll(async () => (await get('/api/agents')).items[1], POLL)
      .toMatchObject({ name: 'Ada', nonce: Number(ada.nonce) + 1 })
  })

  it('still serves every HTTP response field and metric that the release served', async () => {
    const { url, get } = await resumeSample('vision')
    const responses = readdirSync(samplePath('http')).filter(name => name.endsWith('.json'))
    expect(responses).toHaveLength(10)
    for (const name of responses) {
      const route = `/${name.replace('.json', '').replaceAll('-', '/')}`
      // Some lists, such as the pending transactions, are empty between blocks.
      const missing = new Set(fieldsOf(JSON.parse(sampleText(`http/${name}`))))
      const stillMissing = async () => {
        for (const field of fieldsOf(await get(route))) missing.delete(field)
        return [...missing]
      }
      await expect.poll(stillMissing, { ...POLL, message: route }).toEqual([])
    }
    // The runtime's own metrics differ between operating systems and Node versions.
    const metricsOf = text => text.match(/^# TYPE (?!process_|nodejs_).+$/gm)
    // Releases declared one counter as a gauge. Its name and value, which queries use, are the same.
    const released = sampleText('http/metrics.txt').replaceAll('_total gauge', '_total counter')
    expect(metricsOf(await (await fetch(`${url}/metrics`)).text())).toEqual(expect.arrayContaining(metricsOf(released)))
  })
})

describe('given files from release 9675733, the current code', () => {
  it.each([
    ['vision-with-key.node', {}],
    ['vision-with-sealed-key.node', { QUORUMBLE_PASSPHRASE: PASSPHRASE }]
  ])('imports the node export file %s, including its key, and continues the chain', async (name, environment) => {
    const data = scratchFolder()
    await exportOrImport(readOptions(['--data', data, '--import', samplePath(`nodes/${name}`)], environment))
    const { get } = await resume(data, {
      height: 85,
      hash: '3adca115c0982cc8b4af6b160890c8069a3279fa253d16d7c2909ac1e0eac035'
    })
    expect((await get('/api/status')).agentId).toBe('428a66b9664dfe59f63baf1c4b4ce5b7048bf2ce')
  })

  it.each([
    ['ada.key', 'Ada', 0],
    ['tab.key', 'Comet-13', 26]
  ])('reads the key file %s, including the height up to which the key has signed', (file, name, height) => {
    expect(readKeyFile(sampleText(`keys/${file}`))).toMatchObject({
      ok: true,
      value: { identity: { name }, promised: { height } }
    })
  })

  it('verifies that release’s proof file', () => {
    const parsed = parseProofFile(sampleText('proofs/proof-agent.json'))
    expect(parsed).toMatchObject({ ok: true })
    expect(checkProof(parsed.value, createSyncVerifier({ cache: new VerificationCache(), fast: null }))).toMatchObject({
      ok: true,
      failed: null
    })
  })
})
