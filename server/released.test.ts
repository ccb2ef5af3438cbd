/**
 * Checks that the server and the miner can open the data of the releases since 9675733, and
 * still provide their HTTP interfaces.
 * @module-tag slow
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { checkProof } from '#core/proofs/checkProofFile'
import { parseProofFile } from '#core/proofs/proofFile'
import { readKeyFile } from '#node/storage/keyFile'
import { isSystemFile } from '#platform/server/systemFiles'
import { mine } from './cli/mine/miner.ts'
import { openNode } from './room/openNode.ts'
import { readOptions } from './cli/options/options.ts'
import { startServer } from './listener/server.ts'
import { startNode } from './library/library.ts'
import { signTransaction } from './library/signTransaction.ts'
import {
  expectFields,
  fieldsOf,
  PASSPHRASE,
  RELEASE_83BDF80B,
  RELEASE_9675733,
  RELEASE_A177DE3B,
  RELEASE_B312A0F4,
  RELEASE_DE6050D3,
  scratchFolder
} from './testing/released.ts'
import { exportOrImport } from './backup/exportImport.ts'

const POLL = { timeout: scaledTimeout(20_000), interval: 50 }
const LONG = { timeout: scaledTimeout(120_000) }

/**
 * What each release wrote. `rooms` has the last final block of each data folder.
 * `archives` names the file of a room, if that has another name. `mainRoom` is the vision room by default,
 * and `keys` starts with one of its members. `roomOfResponse` names the room that gave a saved response, if
 * that is not the main room.
 */
const RELEASES = [
  {
    release: '9675733',
    samples: RELEASE_9675733,
    tags: [],
    rooms: {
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
    },
    secret: 'WCQs8ajW8aeV__f4UlRoVw',
    students: ['Ben', 'Zoë'],
    question: { text: 'Is block 10 final?' },
    serverPlot: { registeredAt: 6 },
    miner: { name: 'Vole-27', port: '8322', plot: { name: '546518989322ca53-32768.plot', registeredAt: 8 } },
    responses: 10,
    roomOfResponse: {},
    exported: { height: 85, hash: '3adca115c0982cc8b4af6b160890c8069a3279fa253d16d7c2909ac1e0eac035' },
    agentId: '428a66b9664dfe59f63baf1c4b4ce5b7048bf2ce',
    keys: [
      ['ada.key', 'Ada', 0],
      ['tab.key', 'Comet-13', 26]
    ]
  },
  {
    release: 'de6050d3',
    samples: RELEASE_DE6050D3,
    tags: ['slow'],
    rooms: {
      'midnight-class': { height: 17, hash: 'c6a355ff26539cc5ddaf9cf34fd0e9ba3cc4a34f3e7caf92db420c0d87e38a66' },
      'chaos-invited-passphrase': {
        height: 6,
        hash: '648d2b50ccb2ff426f8f1d8acd9cab6379349b90f0891b326259b2b790040b1a'
      },
      'spacetime-plot': { height: 139, hash: '8ec6b836abdc7095c204672c0fa18c0b331cee0df7fc6b71b132327fbb5ac716' },
      vision: { height: 13, hash: '01371a220d288f0b30cfb61cd2b007d98634000f61292a2f3c78a1523186f2b0' }
    },
    secret: 'yZUXdXCh7rmlQ94ldzQLzw',
    students: ['Zoë'],
    question: null,
    serverPlot: { name: 'af7a7253c6e7647b-32768.plot' },
    miner: { name: 'Onyx-79', port: '18722', plot: { name: '60c5a6c6a5be9d41-32768.plot', registeredAt: 16 } },
    responses: 14,
    roomOfResponse: { 'api-class.json': 'midnight-class' },
    exported: { height: 13, hash: '01371a220d288f0b30cfb61cd2b007d98634000f61292a2f3c78a1523186f2b0' },
    agentId: '958cd94ebbc0a428774d093dac42b887e093eb79',
    keys: [
      ['ada.key', 'Ada', 0],
      ['tab.key', 'Fern-62', 5],
      ['testnet-alice.key', 'Alice', 0]
    ]
  },
  {
    release: '83bdf80b',
    samples: RELEASE_83BDF80B,
    tags: ['slow'],
    rooms: {
      'midnight-class': { height: 14, hash: 'c41d9488b176c022cb61bbfb8b29ce1c123acc10cff3f8c57a8bf0953fd02797' },
      'chaos-bots': { height: 22, hash: 'a215f4dd569000780377b6c874d5c3773016fe103455f4f044bf188a59c91d5a' },
      'spacetime-plot': { height: 11, hash: 'a6a15e1e232cd38bdd94193e3a5cd17b4c199ff96bfb91456fe7aa1c9474e64c' },
      vision: { height: 7, hash: 'c00d2485cac90eb7292248166fc7ba4a1554d77e70ed06a80b6b4b701ec8d8f0' }
    },
    secret: 'oawfl2fUpclUiR4opthi_w',
    students: ['Zoë'],
    question: { text: 'Is block 5 final?', answers: 1 },
    serverPlot: { name: '8359da29c4e824e8-32768.plot', registeredAt: 7 },
    responses: 10,
    roomOfResponse: {
      'api-agents.json': 'chaos-bots',
      'api-alliances.json': 'chaos-bots',
      'api-blocks-final.json': 'chaos-bots',
      'api-bootstrap.json': 'chaos-bots',
      'api-class.json': 'midnight-class',
      'api-memes.json': 'chaos-bots',
      'api-mining-status.json': 'chaos-bots',
      'api-space.json': 'spacetime-plot',
      'api-status.json': 'chaos-bots'
    },
    // Later blocks lack the kinds of transaction that this one has.
    routes: { 'api-blocks-final.json': '/api/blocks/22' },
    // Only a server that has heard from peers has these. The test of the API's description covers them.
    needsPeers: /^\.(peers\[|opinions\[|notarisation[.:]|backups\[|network_height:|candidates\[\]\.setback)/,
    keys: [['ada.key', 'Ada', 0]]
  },
  {
    release: 'a177de3b',
    samples: RELEASE_A177DE3B,
    tags: ['slow'],
    rooms: {
      'midnight-class': { height: 23, hash: '8d259228def36833885924e0e2f5c4a3a033df806e2b7c8eb5bc5a83cf172119' },
      'midnight-committee': { height: 57, hash: 'b5415bc068a6933330f5b95c99b3fcca1c6c0add4027eeda0f6d60d32fe9798c' },
      'midnight-crowded': { height: 33, hash: 'b9f53c76abe88a03a95eda1c8e022bb48026f9bfd4c883551028b6fa8cb0a940' },
      vision: { height: 7, hash: '1291bcaddf01589de8108101d581b0fbb87fc8ac2ffce8a382676444dca4a0be' }
    },
    archives: { vision: 'vision-lease' },
    secret: 'EDahYYElhzgzg9xb7SkYqA',
    students: ['Zoë', ...Array.from({ length: 41 }, (_, i) => `Student ${i + 2}`)].sort(),
    question: { text: 'Who has a seat?', answers: 3 },
    responses: 8,
    roomOfResponse: {
      'api-agents.json': 'midnight-crowded',
      'api-blocks-final.json': 'midnight-crowded',
      'api-bootstrap.json': 'midnight-crowded',
      'api-class.json': 'midnight-class',
      'api-mining-status.json': 'midnight-crowded',
      'api-status.json': 'midnight-crowded'
    },
    routes: { 'api-class.json': '/api/class?wall' },
    // Only a class that students are joining has this.
    needsPeers: /^\.board\.isFilling/,
    keys: [['lin.key', 'Lin', 0]]
  },
  {
    release: 'b312a0f4',
    samples: RELEASE_B312A0F4,
    tags: ['slow'],
    rooms: {
      'midnight-channels': { height: 42, hash: '13032894583b9b91277f6f28a57c8c96dcb720ce9e2a6886deee27b1ddecad09' },
      'midnight-class': { height: 92, hash: '3c77b6284efe59aec71cee2a14717805b497f624287af2fcd71acce2aac1152b' },
      'midnight-rules-8': { height: 57, hash: 'b699500882c11122cc733609dccef8c6994786f670b2fc8eafc4f6dc681517cf' }
    },
    mainRoom: 'midnight-channels',
    archives: { 'midnight-class': 'midnight-questions' },
    secret: 'phmNKOk7YC654uVUKqv-6Q',
    students: ['Zoë'],
    question: { text: 'Café or <b>tea</b>?', answers: 1 },
    responses: 8,
    roomOfResponse: {},
    routes: { 'api-channels-counter-1.json': '/api/channels/counter-1' },
    // Only a server that has heard from peers has these.
    needsPeers: /^\.(peers\[|items\[\]\.lightNodeSeenAt)/,
    keys: [['zoe.key', 'Zoë Ångström', 0]]
  }
]

beforeAll(() => {
  vi.spyOn(console, 'log').mockImplementation(() => undefined)
})
afterAll(() => vi.restoreAllMocks())

/** Starts a full or light node on a member's data folder. */
async function rejoin(url, data, role) {
  const node = await startNode({ join: url, data, role })
  onTestFinished(() => node.stop())
  return node
}

/** Starts a server on a data folder. */
async function serve(data, environment = {}, args = []) {
  const server = await startServer(
    { ...readOptions(['--data', data, '--host', '127.0.0.1', ...args], environment), port: 0 },
    openNode,
    join(data, 'no page')
  )
  onTestFinished(() => server.stop())
  const url = `http://127.0.0.1:${server.port}`
  const get = async path => (await fetch(new URL(path, url))).json()
  const teach = async command => {
    const body = JSON.stringify({ teacher: server.secret, do: command })
    return (await fetch(`${url}/api/class`, { method: 'POST', body })).json()
  }
  return { ...server, url, get, teach }
}

/**
 * Starts a server on a data folder and the nodes in the `members` folder beside it, if there is one.
 * Waits until the server has found `final` and finalised a new block.
 */
async function resume(data, final, environment = {}, args = []) {
  const server = await serve(data, environment, args)
  const { url, get } = server
  expect(await get(`/api/blocks/${final.height}`)).toMatchObject({ ...final, status: 'final' })
  const { finalHeight } = await get('/api/status')
  const folder = join(data, '..', 'members')
  const names = basename(data) === 'data' && existsSync(folder) ? readdirSync(folder) : []
  const members = await Promise.all(names.map(name => rejoin(url, join(folder, name))))
  await expect.poll(async () => (await get('/api/status')).finalHeight, POLL).toBeGreaterThan(finalHeight)
  return { ...server, data, members }
}

/** Returns the route that a saved response came from. */
function routeOf(name, response) {
  if (name === 'api-agents-key.json') return `/api/agents/${response.publicKey}`
  if (name === 'api-trust.json') return `/api/trust/${response.publicKey}`
  if (name === 'api-transactions-id.json') return `/api/transactions/${response.id}`
  return `/${name.replace('.json', '').replaceAll('-', '/')}`
}

for (const expected of RELEASES)
  describe(`given the data of release ${expected.release}, the server`, { tags: expected.tags }, () => {
    const { samples, rooms, mainRoom = 'vision' } = expected
    const unpack = name => join(samples.unpack(`server/${expected.archives?.[name] ?? name}.tar.gz`), 'data')
    const resumeSample = (name, environment) => resume(unpack(name), rooms[name], environment)
    const has = name => existsSync(samples.path(name))
    beforeAll(() => samples.setClock())

    it('resumes a room of the "midnight" consensus family, and restores the saved class and the teacher’s secret', async () => {
      const { secret, teach } = await resumeSample('midnight-class')
      expect(secret).toBe(expected.secret)
      const { board } = await teach()
      expect(board.pupils.map(student => student.name).sort()).toEqual(expected.students)
      expect(board).toMatchObject({ question: expected.question })

      const { results } = await teach({ kind: 'results' })
      const answered = results.questions.some(({ answers }) => answers.length > 0) ? [results] : []
      const { past } = await teach({ kind: 'next' })
      const kept = past.classes.map(async ({ id }) => (await teach({ kind: 'results', id })).results)
      // A past class has the answers in the order of its students.
      const unordered = ({ students, questions }) => [
        students,
        questions.map(each => ({ ...each, answers: new Map(each.answers) }))
      ]
      expect((await Promise.all(kept)).map(unordered)).toEqual(answered.map(unordered))
    })

    if ('chaos-re-anchored' in rooms)
      it('resumes a room of the chaos consensus family whose chain contains a recovery checkpoint', async () => {
        const { get } = await resumeSample('chaos-re-anchored')
        expect(await get('/api/status')).toMatchObject({ family: 'chaos', quorum: { validators: 1 } })
      })

    if ('chaos-invited-passphrase' in rooms)
      it('resumes an invited room with proven recovery, whose key is under a passphrase', async () => {
        const { get } = await resumeSample('chaos-invited-passphrase', { QUORUMBLE_PASSPHRASE: PASSPHRASE })
        expect(await get('/api/status')).toMatchObject({
          family: 'chaos',
          room: { membership: 'invited', recovery: 'proven' }
        })
      })

    if ('chaos-bots' in rooms)
      it('resumes a chaos room with the agents, memes, reactions and alliances of its bots', async () => {
        const { get } = await resumeSample('chaos-bots')
        const released = name => JSON.parse(samples.text(`http/api-${name}.json`)).items
        const expectItems = async (name, pick) =>
          expect((await get(`/api/${name}`)).items.map(pick)).toEqual(expect.arrayContaining(released(name).map(pick)))
        await expectItems('agents', ({ publicKey, name }) => ({ publicKey, name }))
        const bots = (await get('/api/agents')).items.flatMap(({ name, isBot }) => (isBot ? name : []))
        expect(bots.sort()).toEqual(['DivaBot', 'GiggleBot'])
        await expectItems('memes', ({ id, content, reactedBy }) => ({ id, content, reactedBy }))
        await expectItems('alliances', ({ id, members, terms }) => ({ id, members, terms }))
      })

    if ('midnight-crowded' in rooms) {
      it.each(['midnight-crowded', 'midnight-committee'])(
        'executes every block of %s from the genesis, with the same results',
        async name => {
          const [file, data] = [join(scratchFolder(), 'room.node'), scratchFolder()]
          await exportOrImport(readOptions(['--data', unpack(name), '--export', file], {}))
          await exportOrImport(readOptions(['--data', data, '--import', file], {}))
          const { get } = await serve(data)
          expect(await get(`/api/blocks/${rooms[name].height}`)).toMatchObject({ ...rooms[name], status: 'final' })
        }
      )

      it('resumes a room whose committee has left, under its own rules', async () => {
        const { get } = await resumeSample('midnight-committee')
        expect((await get('/api/status')).room).toMatchObject({ rules: 8, terms: { committeeSize: 4 } })
      })

      it('resumes a crowded room with its members, and keeps rotating its seats', LONG, async () => {
        const { get, members } = await resumeSample('midnight-crowded')
        const withoutTurn = new Set(members.map(member => member.status().name))
        const statusFields = new Set()
        await expect
          .poll(
            () => {
              for (const status of members.map(member => member.status())) {
                const isLater = status.finalHeight > rooms['midnight-crowded'].height
                if (isLater && status.committee?.turn?.stage === 'voting') withoutTurn.delete(status.name)
                for (const field of fieldsOf(status)) statusFields.add(field)
              }
              return [...withoutTurn]
            },
            { ...POLL, timeout: scaledTimeout(90_000) }
          )
          .toEqual([])
        expect(await get('/api/status')).toMatchObject({ room: { rules: 8 }, committee: { seats: 4 } })
        const released = fieldsOf(JSON.parse(samples.text('http/library-status-follower.json')))
        expect(released.filter(field => !statusFields.has(field))).toEqual([])
      })
    }

    if (has('server/vision-lease-transactions.json'))
      it('opens the journals of a full and a light node, and completes the pending transfer', async () => {
        const { url, get, data } = await resumeSample('vision')
        expect((await get('/api/custom/lease')).memory).toEqual(
          JSON.parse(samples.text('http/api-custom-lease.json')).memory
        )
        const ada = await rejoin(url, join(data, '..', 'ada'))
        const lin = await rejoin(url, join(data, '..', 'lin'), 'light')
        const released = JSON.parse(samples.text('server/vision-lease-transactions.json'))
        for (const { id, transaction, submittedAt } of released)
          await expect
            .poll(() => ada.transactions().find(each => each.id === id), POLL)
            .toMatchObject({ status: 'final', submittedAt, transaction: { fields: transaction.fields } })
        expect(lin.transactions()).toMatchObject([
          { id: 'd94aaea146dc451590a51b649abf041cffcd68ab32d704bb78bc8080e2172c34', status: 'final' }
        ])
        await expect.poll(() => lin.account(), POLL).toMatchObject({ value: { balance: '101000' } })
      })

    if ('midnight-channels' in rooms) {
      it('serves the same messages of its channels', async () => {
        const { get } = await resumeSample('midnight-channels')
        for (const channel of ['chat', 'counter-1']) {
          const { height: _height, ...released } = JSON.parse(samples.text(`http/api-channels-${channel}.json`))
          expect(await get(`/api/channels/${channel}`)).toMatchObject(released)
        }
      })

      it('opens the folders of two light nodes, which find their payment and their application', LONG, async () => {
        const { url, data } = await resumeSample('midnight-channels')
        const [zoe, ben] = await Promise.all(['zoe', 'ben'].map(name => rejoin(url, join(data, '..', name), 'light')))
        const id = 'fc3537ad719bc16145a87bb059b624d81379c15f3c3bb4abb327acfb611ddc70'
        expect(zoe.transactions()).toHaveLength(5)
        expect(await zoe.transaction(id)).toMatchObject({ value: { status: 'final', height: 23 } })
        expect(await zoe.account()).toMatchObject({ value: { balance: '98500' } })
        expect(await ben.account()).toMatchObject({ value: { balance: '101500' } })
        const received = await ben.payments({ fromHeight: 1 })[Symbol.asyncIterator]().next()
        expect(received.value).toMatchObject({ id, amount: '1500', height: 23 })
        const apply = (sum, { add }) => sum + Math.max(0, add)
        expect(await ben.app({ channel: 'counter-1', initial: 0, apply })).toMatchObject({ state: 42, length: 4 })
        const statusFields = fieldsOf(JSON.parse(samples.text('http/library-status-light.json')))
        await expectFields(() => zoe.status(), statusFields, 'status()')
      })

      it('resumes a room with rules 8 under those rules, with its lease', async () => {
        const { get } = await resumeSample('midnight-rules-8')
        expect((await get('/api/status')).room).toMatchObject({ rules: 8 })
        expect((await get('/api/custom/lease')).memory).toMatchObject({ leases: [{ name: 'chair' }] })
      })
    }

    if ('spacetime-plot' in rooms)
      it('resumes a proof-of-space room from the stored plot files, and any separate miner catches up with the chain', async () => {
        const { port, get } = await resumeSample('spacetime-plot')
        await expect
          .poll(async () => (await get('/api/space')).plots, POLL)
          .toMatchObject([
            {
              state: 'whole',
              bytes: 1081344,
              repairedParts: 0,
              problem: null,
              ...expected.serverPlot
            }
          ])
        if (expected.miner === undefined) return

        const file = join(samples.unpack('miner/miner.tar.gz'), 'miner', 'miner.json')
        writeFileSync(file, readFileSync(file, 'utf8').replace(expected.miner.port, String(port)))
        const miner = await mine({ file, plotBytes: null, scan: 'whole' })
        onTestFinished(() => miner.stop())
        expect(miner.node.status().name).toBe(expected.miner.name)
        const plot = {
          ...expected.miner.plot,
          state: 'whole',
          repairedParts: 0,
          problem: null
        }
        await expect.poll(async () => (await miner.node.space(null)).value.plots, POLL).toMatchObject([plot])
        await expect.poll(() => miner.node.status().finalHeight, POLL).toBeGreaterThan(rooms['spacetime-plot'].height)
      })

    it('resumes its main room, and accepts a transaction signed with a key file from that release', async () => {
      const { url, get, networkId } = await resumeSample(mainRoom)
      const agent = async name => (await get('/api/agents')).items.find(each => each.name === name)
      const [[file, name]] = expected.keys
      const sender = await agent(name)
      const recipient = (await get('/api/agents')).items.find(each => each.name !== name)
      const signed = signTransaction({
        key: samples.text(`keys/${file}`),
        networkId,
        nonce: sender.nonce,
        intent: { kind: 'transfer', to: recipient.publicKey, amount: '1' }
      })
      expect(signed).toMatchObject({ ok: true })
      expect((await fetch(`${url}/api/transactions`, { method: 'POST', body: signed.value })).status).toBe(202)
      await expect.poll(() => agent(name), POLL).toMatchObject({ name, nonce: Number(sender.nonce) + 1 })
    })

    it('still serves every HTTP response field that the release served', async () => {
      const servers = {}
      const responses = readdirSync(samples.path('http')).filter(name => /^(api-.+|healthz)\.json$/.test(name))
      expect(responses).toHaveLength(expected.responses)
      for (const name of responses) {
        const response = JSON.parse(samples.text(`http/${name}`))
        const room = expected.roomOfResponse[name] ?? mainRoom
        const route = expected.routes?.[name] ?? routeOf(name, response)
        const server = (servers[room] ??= await resumeSample(room))
        const fields = fieldsOf(response).filter(field => !expected.needsPeers?.test(field))
        await expectFields(() => server.get(route), fields, route)
      }
    })

    if (has('http/metrics.txt') && samples.text('http/metrics.txt').includes('Deprecated'))
      it('still serves every metric that the release recommended', async () => {
        const { url } = await resumeSample(mainRoom)
        // The runtime's own metrics differ between operating systems and Node versions.
        const metricsOf = text => text.match(/^# HELP quorumble_\w+ (?!Deprecated)/gm)
        expect(metricsOf(await (await fetch(`${url}/metrics`)).text())).toEqual(
          expect.arrayContaining(metricsOf(samples.text('http/metrics.txt')))
        )
      })

    if (has('http/openapi.json'))
      it('still describes the routes and fields that the release did', async () => {
        const { get } = await resumeSample(mainRoom)
        const operationsOf = ({ paths }) =>
          Object.entries(paths).flatMap(([path, methods]) => Object.keys(methods).map(method => `${method} ${path}`))
        const propertiesOf = ({ components }) =>
          fieldsOf(components.schemas).flatMap(
            field => /^\.(\w+).*\.properties\.(\w+)$/.exec(field)?.slice(1).join('.') ?? []
          )
        const [current, released] = [await get('/api/openapi.json'), JSON.parse(samples.text('http/openapi.json'))]
        for (const namesOf of [operationsOf, propertiesOf]) {
          const names = new Set(namesOf(current))
          expect(namesOf(released)).not.toEqual([])
          expect(namesOf(released).filter(name => !names.has(name))).toEqual([])
        }
      })

    if (has('http/api-blocks-stream.txt'))
      it('still streams the blocks that the release did', async () => {
        const { url } = await resumeSample('vision')
        const released = samples.text('http/api-blocks-stream.txt')
        const idsOf = text => text.match(/^id: .+$/gm) ?? []
        const blocksOf = text => [...text.matchAll(/^data: (.+)\n/gm)].map(([, block]) => JSON.parse(block))
        let streamed = ''
        for await (const text of (await fetch(`${url}/api/blocks/stream?from=1`)).body.pipeThrough(
          new TextDecoderStream()
        )) {
          streamed += text
          if (idsOf(streamed).length > idsOf(released).length) break
        }
        expect(idsOf(streamed)).toEqual(expect.arrayContaining(idsOf(released)))
        expect(blocksOf(streamed).slice(0, rooms.vision.height)).toMatchObject(
          blocksOf(released).map(({ hash, stateRoot }) => ({ hash, stateRoot }))
        )
      })

    if (has('nodes'))
      it.each([
        ['vision-with-key.node', {}],
        ['vision-with-sealed-key.node', { QUORUMBLE_PASSPHRASE: PASSPHRASE }]
      ])('imports the node export file %s, including its key, and continues the chain', async (name, environment) => {
        const data = scratchFolder()
        await exportOrImport(readOptions(['--data', data, '--import', samples.path(`nodes/${name}`)], environment))
        const { get } = await resume(data, expected.exported, environment, ['--re-anchor'])
        expect((await get('/api/status')).agentId).toBe(expected.agentId)
      })

    it.each(expected.keys)(
      'reads the key file %s, including the height up to which the key has signed',
      (file, name, height) => {
        expect(readKeyFile(samples.text(`keys/${file}`))).toMatchObject({
          ok: true,
          value: { identity: { name }, promised: { height } }
        })
      }
    )

    if (has('proofs'))
      it.each(readdirSync(samples.path('proofs')).filter(name => !isSystemFile(name)))(
        'verifies the proof file %s',
        name => {
          const parsed = parseProofFile(samples.text(`proofs/${name}`))
          expect(parsed).toMatchObject({ ok: true })
          expect(
            checkProof(parsed.value, createSyncVerifier({ cache: new VerificationCache(), fast: null }))
          ).toMatchObject({
            ok: true,
            failed: null
          })
        }
      )
  })
