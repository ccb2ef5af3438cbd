/**
 * Kills a real server while rooms are being made, woken, put to sleep and deleted.
 * @module-tag slow
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { findFreePort } from '#platform/server/freePort'
import { teacherSecretIn } from '../classroom/teacherSecret.ts'
import { roomsAt } from '../testing/manyRooms.ts'
import { scratchFolder } from '../testing/released.ts'
import { operatorSecretIn } from './stored/operatorSecret.ts'

const KILLS = 8
const OWNERS = 4
const QUESTION = { text: 'Is a block final?', options: ['Yes', 'No'], correct: 0 }

async function startProcess(folder: string) {
  const [data, port] = [join(folder, 'data'), await findFreePort()]
  const args = [join(import.meta.dirname, '../cli/main.ts'), '--data', data, '--port', String(port)]
  const server = spawn(process.execPath, args, {
    env: { ...process.env, XDG_STATE_HOME: folder },
    stdio: ['ignore', 'pipe', 'inherit']
  })
  const exited = once(server, 'exit')
  const kill = () => (server.kill('SIGKILL'), exited)
  onTestFinished(kill)
  let output = ''
  server.stdout.on('data', chunk => (output += chunk))
  await expect.poll(() => output, { timeout: scaledTimeout(60_000) }).toContain('Press Ctrl-C to stop.')
  const rooms = roomsAt(port, await operatorSecretIn(data).require())
  const main = rooms.room({ name: null, secret: await teacherSecretIn(data).require() })
  return { ...rooms, main, data, kill }
}

it(
  'leaves each room whole or absent, and keeps what it acknowledged',
  { timeout: scaledTimeout(400_000) },
  async () => {
    const folder = scratchFolder()
    let server = await startProcess(folder)
    await server.main.teach({ kind: 'save', upload: 'one', from: 0, total: 1, questions: [QUESTION] })
    /** What has been acknowledged about each room. A room whose deletion has been asked for may be gone. */
    const known = new Map<string, { networkId?: string; fate: 'kept' | 'either' | 'gone' }>()

    /** Takes rooms through their whole life until the server dies. */
    async function own(onStep: () => void) {
      const step = async request => {
        const { body, status } = await request
        expect(status, JSON.stringify(body)).toBe(200)
        onStep()
        return body
      }
      for (let count = 0; ; count++) {
        const copy = {
          kind: 'copy',
          settings: { title: 'Copy', blockIntervalMs: 1000 },
          requestId: crypto.randomUUID()
        }
        const { name } = await step(server.main.own(copy))
        const facts = { fate: 'kept' }
        known.set(name, facts)
        const room = server.room({ name, secret: '' })
        facts.networkId = (await room.status()).networkId
        onStep()
        // This puts the room to sleep at once.
        await step(server.operate({ kind: 'replace-owner-link', name }))
        await room.status()
        if (count % 3 === 1) continue
        facts.fate = 'either'
        await step(server.operate({ kind: 'delete', name }))
        facts.fate = 'gone'
      }
    }

    for (let kill = 0; kill < KILLS; kill++) {
      const enough = Promise.withResolvers()
      let steps = 0
      const owners = Array.from({ length: OWNERS }, async () => {
        const error = await own(() => ++steps >= 5 + 3 * kill && enough.resolve()).catch((failure: unknown) => failure)
        // Anything but a lost connection is a wrong answer.
        if (!(error instanceof TypeError)) throw error
      })
      await Promise.race([enough.promise, ...owners])
      await wait(7 * kill)
      await server.kill()
      await Promise.all(owners)

      server = await startProcess(folder)
      const names = (await server.list()).rooms.slice(1).map(({ name }) => name)
      expect(readdirSync(join(server.data, 'rooms')).toSorted()).toEqual(names.toSorted())
      for (const [name, { fate }] of known)
        if (fate !== 'either') expect(names.includes(name), name).toBe(fate === 'kept')
      await Promise.all(
        names.map(async name => {
          const room = server.room({ name, secret: await teacherSecretIn(join(server.data, 'rooms', name)).require() })
          const { networkId, paused } = await room.status()
          expect({ networkId, paused }).toEqual({ networkId: known.get(name)?.networkId ?? networkId, paused: null })
          expect((await room.teach()).prepared.questions).toMatchObject([QUESTION])
          await room.finalises()
          expect((await room.own({ kind: 'delete' })).status).toBe(200)
          known.set(name, { fate: 'gone' })
        })
      )
    }
  }
)
