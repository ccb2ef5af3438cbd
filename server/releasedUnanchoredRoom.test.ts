/**
 * Checks that a default room of release 6670d1e3 opens and continues without an anchor, as do that release's node
 * files and keys. The room's chain holds a recovery on a third of the weight, which no authority signs any more.
 * @module-tag slow
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { readKeyFile } from '#node/storage/keyFile'
import { agentIdText } from '#node/storage/watermarkFileName'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readAgentOptions } from './cli/agent/agentCommand.ts'
import { exportOrImport } from './backup/exportImport.ts'
import { readOptions } from './cli/options/options.ts'
import { replayRecording } from './cli/replay.ts'
import { verifyProofFile } from './cli/verifyCommand.ts'
import { startNode } from './library/library.ts'
import { openPeer } from './peer/peer.ts'
import { missingAnchorNotice } from './room/recoveryOptions.ts'
import { POLL, serve } from './testing/inProcessServer.ts'
import { expectFields, fieldsOf, PASSPHRASE, RELEASE_6670D1E3 as samples, scratchFolder } from './testing/released.ts'

const LONG = { timeout: scaledTimeout(120_000) }
const WITH_PASSPHRASE = { QUORUMBLE_PASSPHRASE: PASSPHRASE }
const NETWORK_ID = 'e811e7032296ee207a5f1a6b280f440d872763cc7109a794f494f874fa28ab3d'
const FINAL = { height: 74, hash: 'cf9b5903110383f9d15a7c4f6ab1eba8bdb5b89fbbfadfe8074be70fe8c10d44' }
const PAYMENT = '71b14522e97d2eb911addab6bf93794620043f768f01862e02ac2aba6fb53bf0'
const LIGHTHOUSE = { name: 'Lighthouse', agentId: 'b1660bfe0432d4af1f8091e5974539d643a8c9aa' }
const MAPLE = { name: 'Maple-38', agentId: 'acf52943fe5027bf6d29bd38cc290cd8eebf5bba' }

const json = name => JSON.parse(samples.text(`http/${name}.json`))
const unpackRoom = () => join(samples.unpack('server/backed-recovered.tar.gz'), 'data')

/** Starts a server on a data folder, and checks that it holds the block `final`. */
async function open(data, final = FINAL, environment = {}, args = []) {
  const options = readOptions(['--data', data, '--host', '127.0.0.1', ...args], environment)
  const server = await serve(options)
  const get = async path => (await server.get(`/api/${path}`)).json()
  expect(await get(`blocks/${final.height}`)).toMatchObject({ ...final, status: 'final' })
  return { ...server, options, get }
}

/** Imports a node file, and returns the new data folder. */
async function importFile(name, environment = {}) {
  const data = scratchFolder()
  await exportOrImport(readOptions(['--data', data, '--import', samples.path(`files/${name}`)], environment))
  return data
}

/** Checks the alliances, memes and reactions in the room's state. */
async function expectWholeState(get) {
  expect((await get('status')).networkId).toBe(NETWORK_ID)
  const alliances = json('api-alliances').items.map(({ mine: _mine, signedByMe: _signedByMe, ...rest }) => rest)
  expect(alliances).toHaveLength(4)
  expect((await get('alliances')).items).toMatchObject(alliances)
  const memes = json('api-memes').items.map(({ id, creator, reactions }) => ({ id, creator, reactions }))
  expect(memes).toHaveLength(12)
  expect((await get('memes')).items).toMatchObject(memes)
}

/** Checks what only the room's earlier blocks hold. */
async function expectWholeHistory(get) {
  const blocks = await Promise.all(Array.from({ length: FINAL.height }, (_, i) => get(`blocks/${i + 1}`)))
  expect(blocks.filter(({ status }) => status === 'final')).toHaveLength(74)
  expect(blocks.filter(({ lender }) => lender)).toHaveLength(37)
  expect(blocks[10]).toMatchObject({
    hash: '64d20c44b937fbd7c92ed8d70611cf22164fb370a6bb342e447004e208d7e370',
    proposerName: 'Zoë Ångström',
    lenderName: '<i>Lin</i>'
  })
  expect(blocks[12]).toMatchObject({
    hash: 'a6cfe34e8ff4f08188453c81fab6e87896f36a75a9448c0de6c99185561b2fb6',
    checkpointHeight: 13
  })
  expect(blocks[14]).toMatchObject({ proposerName: 'Lighthouse', lenderName: 'Zoë Ångström' })
  expect(await get(`transactions/${PAYMENT}`)).toMatchObject({ status: 'final', height: 9 })
  const contentsOf = ({ items }) => items.map(({ content }) => content)
  expect(contentsOf(await get('memes'))).toEqual(contentsOf(json('api-memes')))
}

async function resumePatron(url, data) {
  const files = ['toml', 'js'].map(extension => samples.path(`agents/patron.${extension}`))
  const options = await readAgentOptions([...files, '--join', url, '--data', join(data, '..', 'patron')], {}, null)
  const messages = []
  const { node, stop } = await openPeer({ ...options, onScriptMessage: message => messages.push(message) })
  onTestFinished(stop)
  return { node, messages }
}

async function resumeLin(url, data) {
  const node = await startNode({ join: url, role: 'light', data: join(data, '..', 'lin') })
  onTestFinished(() => node.stop())
  return node
}

beforeAll(() => samples.setClock())

describe('the room of release 6670d1e3', LONG, () => {
  it('opens whole, continues with proven recovery, and tells the operator how to get an anchor', async () => {
    const { options, get, finalises } = await open(unpackRoom())
    await expectWholeState(get)
    await expectWholeHistory(get)
    const { room } = await get('status')
    expect(room).toMatchObject({ rules: 10, recovery: 'proven' })
    expect(missingAnchorNotice(room, options)).toContain('--new-network')
    await finalises(2)
  })

  it('takes back its light node, which has its balance and its journal', async () => {
    const data = unpackRoom()
    const lin = await resumeLin((await open(data)).url, data)
    expect(await lin.account()).toMatchObject({ value: { name: '<i>Lin</i>', balance: '98500' } })
    expect(lin.transactions().map(({ status }) => status)).toEqual(['final', 'final', 'final'])
    expect(await lin.transaction(PAYMENT)).toMatchObject({ value: { status: 'final', height: 9 } })
    await expectFields(() => lin.status(), fieldsOf(json('library-status-light')), 'status()')
  })

  it('takes back its agent, whose script still reads the tickets', async () => {
    const data = unpackRoom()
    const { node, messages } = await resumePatron((await open(data)).url, data)
    expect(node.status()).toMatchObject({
      name: 'Patron',
      publicKey: '5201c2d52f86ec576d9593e4bfd80ebffb4b22a5aedb635e4a8492dbb928794c'
    })
    const note = { kind: 'note', text: expect.stringMatching(/^\d+ of \d+; \d+ \d+ \d+ \d+$/) }
    await expect.poll(() => messages, POLL).toContainEqual(expect.objectContaining(note))
    await expect.poll(() => node.status().finalHeight, POLL).toBeGreaterThan(FINAL.height + 2)
    expect(messages.filter(({ kind }) => kind === 'error')).toEqual([])
  })

  it('still serves every HTTP response field that the release served', async () => {
    const data = unpackRoom()
    const { url, get } = await open(data)
    await Promise.all([resumePatron(url, data), resumeLin(url, data)])
    const { networkId, genesis, rules, family, mode } = json('api-bootstrap')
    expect(await get('bootstrap')).toMatchObject({ networkId, genesis, rules, family, mode })
    for (const route of ['agents', 'alliances', 'bootstrap', 'memes', 'mining/status', 'status'])
      await expectFields(() => get(route), fieldsOf(json(`api-${route.replace('/', '-')}`)), route)

    for (const released of [json('api-block-lent'), json('api-block-checkpoint')]) {
      const route = `blocks/${released.height}`
      const { hash, proposer, lender, stateRoot, signature, transactionList } = released
      const stored = await get(route)
      expect(stored).toMatchObject({ hash, proposer, lender, stateRoot, signature, transactionList })
      // A server remembers the candidates and votes only of the blocks that it has seen since its start.
      const storedFields = new Set(fieldsOf(stored))
      const others = fieldsOf(released).filter(field => !storedFields.has(field))
      const recentBlock = async () => get(`blocks/${(await get('status')).finalHeight - 1}`)
      await expectFields(recentBlock, others, route)
    }
  })

  it('replays from its recording to the final block', async () => {
    const file = join(scratchFolder(), 'recording.jsonl')
    writeFileSync(file, samples.text('recording/backed-recovered.jsonl.gz'))
    const summary = await replayRecording(readOptions(['--data', unpackRoom()], {}), file)
    expect(summary).toContain(
      `806 steps replayed, and all of them match the recording. Final block #${FINAL.height}, ${FINAL.hash}.`
    )
    expect(summary).toContain('(calls to abstain: 1, checkpoints: 1)')
  })

  it.each([
    ['payment.json', /0bd4a046.* paid .*a06e5bb4.* 1\.5 in final block #9\./],
    ['agent.json', /<i>Lin<\/i>.* has a balance of 98\.5 /],
    ['lent-block.json', /Block #11 is in the final chain/],
    ['meme.json', /memes.*"id":"4e537ea4b920681aa210d2f7ad88c82594a5d869c39fc745a74385b366685495"/s],
    ['alliance.json', /alliances.*"id":"ba34baaa6b001e195db71424802c3798e0277c5f6720870b5bbc896ad18577a3"/s]
  ])('has a proof, %s, that still verifies', async (name, claim) => {
    const verdict = await verifyProofFile([samples.path(`proofs/${name}`)])
    expect(verdict).toMatchObject({ exitCode: 0, output: expect.stringMatching(claim) })
  })
})

describe('the node files and keys of release 6670d1e3', LONG, () => {
  it('imports the whole history, under a new key that is not the authority', async () => {
    const { get } = await open(await importFile('history.node'))
    await expectWholeState(get)
    await expectWholeHistory(get)
    expect((await get('status')).room.authority).toMatchObject({ name: 'Lighthouse', mine: false })
  })

  it('imports the history with its encrypted key only with the passphrase, and continues the room', async () => {
    await expect(importFile('history-encrypted-key.node')).rejects.toThrow('Set QUORUMBLE_PASSPHRASE')
    const data = await importFile('history-encrypted-key.node', WITH_PASSPHRASE)
    const { get, finalises } = await open(data, FINAL, WITH_PASSPHRASE, ['--re-anchor'])
    expect(await get('status')).toMatchObject(LIGHTHOUSE)
    await expectWholeState(get)
    await expectWholeHistory(get)
    await finalises(2)
  })

  it('imports the state and the last ten blocks from a file without history, and continues the room', async () => {
    const { get, finalises } = await open(await importFile('without-history.node'), FINAL, {}, ['--re-anchor'])
    expect(await get('status')).toMatchObject(LIGHTHOUSE)
    expect(await get('blocks/65')).toMatchObject({ status: 'final' })
    await expectWholeState(get)
    await finalises(2)
  })

  it('imports a tab’s node with its encrypted key', async () => {
    const final = { height: 10, hash: 'd7c31b9136ce51a990e857cd940c3f9bda29a2becb1b744113232ee75b7aa261' }
    const { get } = await open(await importFile('tab-encrypted-key.node', WITH_PASSPHRASE), final, WITH_PASSPHRASE)
    expect(await get('status')).toMatchObject(MAPLE)
  })

  it('reads a key file, including the height up to which the key has signed', () => {
    const text = samples.text('files/key.json')
    const { value } = readKeyFile(text)
    expect(value).toMatchObject({ identity: { name: MAPLE.name }, promised: { height: 10 } })
    expect(agentIdText(value.identity)).toBe(MAPLE.agentId)
  })

  it('opens a data folder with an encrypted key only with the passphrase, and continues its room', async () => {
    const data = join(samples.unpack('files/encrypted-data-folder.tar.gz'), 'data')
    const final = { height: 3, hash: '761468009503ad59ee27da27d1597bb9e9980f419a7b382bb9204eb10a00c609' }
    await expect(open(data, final)).rejects.toThrow('Set QUORUMBLE_PASSPHRASE')
    const { finalises } = await open(data, final, WITH_PASSPHRASE)
    await finalises(2)
  })
})
