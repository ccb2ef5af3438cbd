/** What a teacher or a developer does with the package. Each scenario is a sequence of named steps. */
import assert from 'node:assert/strict'
import { createHash, generateKeyPairSync, sign } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { request as httpRequest } from 'node:http'
import { join } from 'node:path'
import { text as readText } from 'node:stream/consumers'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { ROOMS_PATH, UPLOAD_PATH } from '#shared/rooms/roomsApi'
import type { ServerCalls, ServerRequest } from '#shared/rooms/roomsApi'
import { findFreePort } from '#platform/server/freePort'
import { TIMEOUT_MS, waitFor } from './installation.ts'
import type { Installation, Program } from './installation.ts'
import type { ClassBoard, ClassUpdate, TeacherCommand } from '#shared/classroom/classroom'
import type { Status } from '#shared/views/status'
import type { TestnetSummary } from '#server/cli/testnet/testnetOutput'
import type { IncomingMessage } from 'node:http'

/** Each may rely on those before it. */
type Steps = Record<string, () => Promise<unknown>>

/** With the server, this many students make four validators, so neither half of a split is a quorum. */
const STUDENTS = 3

/**
 * Uses a new connection, because a kept one would outlive a server that is killed.
 * @param body makes the request a POST
 */
async function request(url: string, body?: object) {
  const options = { method: body ? 'POST' : 'GET', agent: false, signal: AbortSignal.timeout(TIMEOUT_MS) }
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    httpRequest(url, options, resolve).on('error', reject).end(JSON.stringify(body))
  })
  const text = await readText(response)
  if (response.statusCode !== 200) throw new Error(`${url} answered ${response.statusCode}: ${text}`)
  return { text, type: response.headers['content-type'] ?? '' }
}

const requestJson = async (url: string, body?: object): Promise<unknown> => JSON.parse((await request(url, body)).text)

const statusAt = async (url: string) => (await requestJson(`${url}/api/status`)) as Status

/** @returns the status once another block is final */
async function nextFinalBlock(url: string): Promise<Status> {
  const { finalHeight } = await statusAt(url)
  return waitFor('a final block', () => statusAt(url).then(status => status.finalHeight > finalHeight && status))
}

async function startServer(installation: Installation, port: number) {
  const server = installation.quorumble('--port', String(port), '--block-interval', '1000')
  await server.printed(/Press Ctrl-C to stop/)
  return server
}

async function server(installation: Installation): Promise<Steps> {
  const port = await findFreePort()
  const url = `http://127.0.0.1:${port}`
  let running: Program
  return {
    'starts with the default data folder': async () => {
      running = await startServer(installation, port)
      assert.ok(running.output.includes(`data in ${installation.home}`), 'The data is not in the home folder.')
    },
    'serves the page and its script': async () => {
      const script = /src="\.?\/?(assets\/[^"]+\.js)"/.exec((await request(url)).text)?.[1]
      assert.ok(script, 'The page names no script.')
      assert.match((await request(`${url}/${script}`)).type, /javascript/)
    },
    'finalises blocks': () => nextFinalBlock(url),
    'keeps a second server out of its data folder': async () =>
      assert.match(await installation.quorumble('--port', String(await findFreePort())).exits(1), /in use/),
    'keeps a second server off its port': async () =>
      assert.match(await installation.quorumble('--port', String(port), '--data', 'other').exits(1), /--port \d+/),
    'resumes its chain after it is killed': async () => {
      const before = await statusAt(url)
      await running.kill()
      running = await startServer(installation, port)
      const after = await nextFinalBlock(url)
      assert.equal(after.networkId, before.networkId)
      assert.ok(after.finalHeight > before.finalHeight, 'Final blocks were lost.')
    },
    'takes a transfer from a node that joins over WebSocket': async () =>
      assert.match(await installation.node('docs/examples/peer.mjs', url).exits(0), /Sent 1\.5/)
  }
}

/** Signs a student's first message with a new key, as `classMessageHash` defines it. */
function greeting(networkId: string, name: string, code: string | undefined) {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519')
  const text = JSON.stringify({ at: Date.now(), name, code })
  const hash = createHash('sha256').update('\u0005class').update(networkId, 'hex').update(text).digest()
  return {
    text,
    publicKey: Buffer.from(publicKey.export({ format: 'jwk' }).x ?? '', 'base64url').toString('hex'),
    signature: sign(null, hash, privateKey).toString('hex')
  }
}

async function classroom(installation: Installation): Promise<Steps> {
  const port = await findFreePort()
  const url = `http://127.0.0.1:${port}`
  let running: Program
  let teacher = ''
  const send = async (message: object) => (await requestJson(`${url}/api/class`, message)) as ClassUpdate
  const board = async (command?: TeacherCommand) => (await send({ teacher, do: command })).board as ClassBoard
  const until = (what: string, condition: (board: ClassBoard) => unknown) =>
    waitFor(what, () => board().then(now => Boolean(condition(now)) && now))
  return {
    'opens at the teacher’s address': async () => {
      running = await startServer(installation, port)
      const address = await installation.quorumble('--port', String(port), '--teacher-url').exits(0)
      teacher = /teacher=([\w-]+)/.exec(address)?.[1] ?? ''
      assert.deepEqual((await board()).pupils, [])
    },
    'gives a vote to simulated students, who join over WebSocket': async () => {
      await board({ kind: 'simulate', count: STUDENTS })
      await until('a block with every vote', ({ simulated, tally }) => {
        assert.equal(simulated?.failure, null)
        return tally?.status === 'final' && tally.total === STUDENTS + 1
      })
    },
    'finalises nothing in a split, and resumes after it': async () => {
      await board({ kind: 'begin', name: 'split' })
      await until('the result', ({ experiment, outcome }) => outcome !== null || experiment?.hasResult === true)
      await board({ kind: 'normal' })
      const { outcome } = await until('the verdict', now => now.outcome?.verdict?.state !== 'checking')
      assert.deepEqual(
        { ...outcome?.verdict, answer: null },
        { state: 'conclusive', finding: 'neither-half', answer: null }
      )
      await nextFinalBlock(url)
    },
    'counts a student’s answer': async () => {
      const options = ['Two', 'Three']
      const { networkId, question } = await board({ kind: 'ask', about: null, text: 'What is a quorum?', options })
      const { invitation } = await send({ teacher })
      const { token } = await send(greeting(networkId, 'Zoë', invitation?.code))
      await send({ token, do: { kind: 'answer', question: question?.id, option: 1 } })
      assert.deepEqual((await board({ kind: 'reveal' })).question?.counts, [0, 1])
    },
    'survives a clean stop and a restart of the server': async () => {
      await running.stop()
      running = await startServer(installation, port)
      const { pupils, question } = await board()
      assert.ok(pupils.map(({ name }) => name).includes('Zoë'), 'The student is gone.')
      assert.deepEqual(question?.counts, [0, 1])
      await nextFinalBlock(url)
    },
    // This renames the database's folder, which Windows refuses while a file in it is open.
    'starts a new chain': async () => {
      const { networkId } = await board()
      await board({ kind: 'next' })
      assert.notEqual((await nextFinalBlock(url)).networkId, networkId)
      await running.stop()
    }
  }
}

async function rooms(installation: Installation): Promise<Steps> {
  const port = await findFreePort()
  const url = `http://127.0.0.1:${port}`
  let running: Program
  let operator = ''
  let name = ''
  async function post(path: string, body: string | Uint8Array<ArrayBuffer>): Promise<unknown> {
    const response = await fetch(url + path, { method: 'POST', body, headers: { [CREDENTIAL_HEADER]: operator } })
    const reply: unknown = await response.json()
    assert.equal(response.status, 200, JSON.stringify(reply))
    return reply
  }
  const operate = <Request extends ServerRequest>(call: Request) =>
    post(ROOMS_PATH, JSON.stringify(call)) as Promise<ServerCalls[Request['kind']]['reply']>
  return {
    'makes a room with the operator’s link': async () => {
      running = await startServer(installation, port)
      operator = /operator=([\w-]+)/.exec(await installation.quorumble('--operator-url').exits(0))?.[1] ?? ''
      name = (await operate({ kind: 'make', settings: { title: 'Größe' }, requestId: crypto.randomUUID() })).name
      await nextFinalBlock(`${url}/r/${name}`)
    },
    'backs up every room while it runs': () => installation.quorumble('--backup', 'saved').exits(0),
    'deletes the room, and restores it from that backup': async () => {
      const { networkId } = await statusAt(`${url}/r/${name}`)
      await operate({ kind: 'delete', name })
      const backup = readFileSync(join(installation.home, 'saved', 'rooms', `${name}.node`))
      const { id } = await operate({ kind: 'begin-upload', bytes: backup.length })
      await post(`${UPLOAD_PATH}?id=${id}&offset=0`, backup)
      await operate({ kind: 'restore', id, passphrase: '' })
      await waitFor('the restored room', async () => (await operate({ kind: 'restore-progress', id })).room !== null)
      await operate({ kind: 'continue', name, how: 'restart' })
      assert.equal((await nextFinalBlock(`${url}/r/${name}`)).networkId, networkId)
      await running.stop()
    }
  }
}

function testnet(installation: Installation): Steps {
  const runOnce = async (resumed: boolean) => {
    const running = installation.quorumble('testnet', '--port', '0', '--data', 'chain', '--json')
    const summary = JSON.parse(await running.printed(/^\{.*\}$/m)) as TestnetSummary
    assert.equal(summary.resumed, resumed)
    await nextFinalBlock(summary.url.replace(/\/$/, ''))
    await running.stop()
  }
  return {
    'finalises blocks': () => runOnce(false),
    'resumes from its folder': () => runOnce(true),
    'passes the partition test of the manual': () => installation.node('docs/examples/partition.test.mjs').exits(0)
  }
}

function check(installation: Installation): Steps {
  const { folder, home } = installation
  const paxos = readFileSync(join(folder, 'dist', 'protocols', 'paxos.js'), 'utf8')
  const forgetful = paxos.replace('node.disk.acceptor ??=', 'node.disk.acceptor =')
  const [correct, flawed] = [join('class', 'Ada L', 'paxos.js'), join('class', 'Zoë', 'paxos.js')]
  for (const [path, source] of Object.entries({ [correct]: paxos, [flawed]: forgetful })) {
    mkdirSync(join(home, path, '..'), { recursive: true })
    // Windows editors may write a byte order mark and CRLF.
    writeFileSync(join(home, path), `\uFEFF${source.replaceAll('\n', '\r\n')}`)
  }
  return {
    'passes Paxos': async () =>
      assert.match(await installation.quorumble('check', correct, '--runs', '100').exits(0), /No violation in 100/),
    'finds a planted bug, and saves a counterexample that replays': async () => {
      assert.match(await installation.quorumble('check', flawed, '--save', 'saved.js').exits(1), /agreement/i)
      assert.match(await installation.quorumble('check', 'saved.js', '--json').exits(1), /"replayed":"failed"/)
    },
    'grades a folder': async () => {
      const task = ['--require', 'model=crash,nodes=3,goal=value', '--seed', '1']
      await installation.quorumble('check', 'class', ...task, '--runs', '100', '--out', 'grades.csv').exits(1)
      assert.match(readFileSync(join(home, 'grades.csv'), 'utf8'), /"Ada L",.*"no violation"[^]*"Zoë",.*"agreement"/)
    }
  }
}

export const SCENARIOS: Record<string, (installation: Installation) => Steps | Promise<Steps>> = {
  server,
  class: classroom,
  rooms,
  testnet,
  check
}
