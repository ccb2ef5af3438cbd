/**
 * Tests a teacher who is alone with simulated students, on a real server with real sockets.
 * @module-tag slow
 */
import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { machineSlowdown, scaledTimeout } from '#scripts/test/timeouts'
import type { ClassBoard, ExperimentName, TeacherCommand } from '#shared/classroom/classroom'
import type { AgentView } from '#shared/views/agents'
import { findFreePort } from '#platform/server/freePort'
import { simulatedDirectory } from '../../data/dataDirectory.ts'
import { STOP_CHANNEL, stopCleanly } from '../../testing/stopCleanly.ts'
import { teacherSecretIn } from '../teacherSecret.ts'

const MAIN = fileURLToPath(new URL('../../cli/main.ts', import.meta.url))
const STUDENTS = 6
/** A busy machine gets slower blocks, but each student must still have a turn in an experiment. */
const INTERVAL_MS = Math.min(2000, Math.ceil(1000 * machineSlowdown()))
const STEP_MS = scaledTimeout(120_000)

let data = ''
let port = 0
let server: ChildProcess
let secret: string | undefined

/** Starts the server as a process of its own, so that a test can kill it. */
async function startServer(): Promise<void> {
  const args = [MAIN, '--data', data, '--port', String(port), '--block-interval', String(INTERVAL_MS)]
  server = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit', ...STOP_CHANNEL] })
  let output = ''
  server.stdout!.on('data', (chunk: Buffer) => (output += chunk.toString()))
  while (!output.includes('Press Ctrl-C to stop.')) {
    if (server.exitCode !== null) throw new Error(`The server did not start: ${output}`)
    await sleep(100)
  }
  secret = await teacherSecretIn(data).require()
}

async function stopServer(signal: 'SIGKILL' | 'SIGTERM'): Promise<number | null> {
  const hasExited = server.exitCode !== null || server.signalCode !== null
  if (hasExited) return server.exitCode
  if (signal === 'SIGTERM') stopCleanly(server)
  else server.kill(signal)
  await once(server, 'exit')
  return server.exitCode
}

async function send(command?: TeacherCommand): Promise<ClassBoard> {
  const body = JSON.stringify({ teacher: secret, do: command })
  const reply = await (await fetch(`http://127.0.0.1:${port}/api/class`, { method: 'POST', body })).json()
  if (reply.board === undefined) throw new Error(reply.message)
  return reply.board
}

async function until(accept: (board: ClassBoard) => unknown): Promise<ClassBoard> {
  const deadline = Date.now() + STEP_MS
  for (;;) {
    const board = await send()
    if (await accept(board)) return board
    if (Date.now() > deadline) throw new Error(`Still waiting for ${accept.toString()} with ${JSON.stringify(board)}`)
    await sleep(250)
  }
}

const heightOf = (board: ClassBoard): number => board.blocks.at(-1)?.height ?? 0
const agents = async (): Promise<AgentView[]> =>
  (await (await fetch(`http://127.0.0.1:${port}/api/agents`)).json()).items

/** Waits until exactly `count` students and the server have been the validators for a few blocks. */
async function untilVoting(count: number, onBoard = (_: ClassBoard): void => undefined): Promise<ClassBoard> {
  let since = Infinity
  return until(board => {
    onBoard(board)
    const voters = board.pupils.filter(({ state, votes }) => votes && state === 'here')
    since = voters.length === count && board.voters === count + 1 ? Math.min(since, heightOf(board)) : Infinity
    return heightOf(board) > since + 6
  })
}

async function run(
  name: ExperimentName,
  who: string[] = [],
  isDone = (board: ClassBoard) => board.experiment?.hasResult
) {
  await send({ kind: 'begin', name, who })
  await until(board => board.experiment === null || isDone(board))
  await send({ kind: 'normal' })
  return (await until(({ outcome }) => outcome!.verdict!.state !== 'checking')).outcome!
}

beforeAll(async () => {
  data = await mkdtemp(join(tmpdir(), 'quorumble-rehearsal-'))
  port = await findFreePort()
  await startServer()
}, STEP_MS)
afterAll(async () => {
  await stopServer('SIGKILL')
  await rm(data, { recursive: true, force: true })
})

describe('a teacher alone with simulated students', { timeout: 4 * STEP_MS }, () => {
  it('gets voting students, even in a closed class', async () => {
    await send({ kind: 'close', back: false })
    await send({ kind: 'simulate', count: STUDENTS })
    const { pupils, simulated } = await untilVoting(STUDENTS)
    expect(simulated).toMatchObject({ count: STUDENTS, failure: null })
    expect(pupils).toMatchObject(Array.from({ length: STUDENTS }, () => ({ isSimulated: true })))
  })

  it.each([
    ['split', 'neither-half'],
    ['third', 'recovered']
  ] as const)('runs the experiment "%s" and finds "%s"', async (name, finding) => {
    await untilVoting(STUDENTS)
    expect((await run(name)).verdict).toMatchObject({ state: 'conclusive', finding })
  })

  it('sees the bigger half finalise blocks if it is a quorum with the server', async () => {
    const { pupils } = await untilVoting(STUDENTS)
    const { verdict } = await run(
      'split',
      [pupils[0]!.publicKey],
      ({ experiment }) => experiment!.hasResult && experiment!.halves![1].finals > 1
    )
    expect(verdict).toMatchObject({ state: 'conclusive', finding: 'bigger-half' })
  })

  it('pauses and resumes every node', async () => {
    await untilVoting(STUDENTS)
    const endsAt = Date.now() + 8000
    const { finals, verdict } = await run('pause', [], () => Date.now() > endsAt)
    expect(verdict).toMatchObject({ state: 'conclusive', finding: 'resumed' })
    expect(finals).toBe(0)
  })

  it('gets a volunteer who is caught equivocating and then replaced', async () => {
    await untilVoting(STUDENTS)
    expect((await run('lie')).verdict).toMatchObject({ state: 'conclusive', finding: 'caught' })
    const { pupils } = await untilVoting(STUDENTS)
    const convicted = (await agents()).filter(({ status }) => status === 'penalised')
    expect(convicted).toHaveLength(1)
    expect(pupils.map(({ publicKey }) => publicKey)).not.toContain(convicted[0]!.publicKey)
  })

  it('removes half of them and then the rest without pausing the room', async () => {
    const neverPaused = ({ paused }: ClassBoard): void => expect(paused).toBeNull()
    await send({ kind: 'simulate', count: STUDENTS / 2 })
    await untilVoting(STUDENTS / 2, neverPaused)
    await send({ kind: 'end', back: false })
    const { networkId, pupils } = await untilVoting(0, neverPaused)
    expect(pupils).toEqual([])
    await until(async () => (await readdir(simulatedDirectory(data, networkId))).length === 0)
    await send({ kind: 'end', back: true })
  })

  it.each(['SIGKILL', 'SIGTERM'] as const)(
    'gets a working room back after %s during a split, without a double vote',
    async signal => {
      await send({ kind: 'simulate', count: STUDENTS })
      const before = await untilVoting(STUDENTS)
      await send({ kind: 'begin', name: 'split' })
      await until(({ experiment }) => experiment!.hasResult)
      expect(await stopServer(signal)).toBe(signal === 'SIGTERM' ? 0 : null)
      await startServer()
      const after = await untilVoting(0)
      expect(after).toMatchObject({ networkId: before.networkId, pupils: [], simulated: { count: 0, failure: null } })
      const convicted = (await agents())
        .filter(({ status }) => status === 'penalised')
        .map(({ publicKey }) => publicKey)
      expect(before.pupils.filter(({ publicKey }) => convicted.includes(publicKey))).toEqual([])
    }
  )

  it('starts the next class without them, and can add new ones', async () => {
    await send({ kind: 'simulate', count: 3 })
    const { networkId } = await untilVoting(3)
    await fetch(`http://127.0.0.1:${port}/api/class`, {
      method: 'POST',
      body: JSON.stringify({ teacher: secret, do: { kind: 'next' } })
    })
    const next = await send()
    expect(next).toMatchObject({ pupils: [], simulated: { count: 0 } })
    expect(next.networkId).not.toBe(networkId)
    await send({ kind: 'simulate', count: 3 })
    await untilVoting(3)
  })
})
