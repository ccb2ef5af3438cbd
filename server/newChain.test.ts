/** Runs *Start a new chain* and `--reopen` while renames fail, as they do when a virus scanner holds a file. */
import { promises as fs } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { readOptions } from './cli/options/options.ts'
import { reopenRoom } from './data/dataDirectory.ts'
import { openNode } from './room/openNode.ts'
import { startServer } from './listener/server.ts'
import type { OpenNode } from './room/roomHost.ts'
import { scratchFolder } from './testing/released.ts'

const QUESTION = { kind: 'ask', about: null, text: 'Who proposes next?', options: ['Ada', 'Ben'] }

/**
 * Makes renames from or to an archived room's folder fail.
 * @param codeFor gives the error code for a rename of this path, or null to let it through
 */
function failRenames(codeFor: (from: string) => string | null): void {
  const { rename } = fs
  const spy = vi.spyOn(fs, 'rename').mockImplementation(async (from, to) => {
    const isArchive = [from, to].some(path => String(path).includes('node-until-'))
    const code = isArchive ? codeFor(String(from)) : null
    if (code !== null) throw Object.assign(new Error(code), { code })
    return rename(from, to)
  })
  syncBuiltinESMExports()
  onTestFinished(() => {
    spy.mockRestore()
    syncBuiltinESMExports()
  })
}

async function startClass(open: OpenNode = openNode) {
  const errors = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  onTestFinished(() => errors.mockRestore())
  const options = readOptions(['--host', '127.0.0.1', '--data', scratchFolder()], {})!
  const server = await startServer({ ...options, port: 0 }, open)
  onTestFinished(() => server.stop())
  const url = `http://127.0.0.1:${server.port}/api`
  const teach = async (command?: object) => {
    const body = JSON.stringify({ teacher: server.secret, do: command })
    const response = await fetch(`${url}/class`, { method: 'POST', body })
    return { status: response.status, body: await response.json() }
  }
  expect((await teach(QUESTION)).status).toBe(200)
  return { url, teach, firstRoom: server.networkId }
}

it('has the next class open before the teacher’s screen asks again', async () => {
  const { url, teach, firstRoom } = await startClass()
  await teach({ kind: 'next' })
  const { board } = await (await fetch(`${url}/class`)).json()
  expect(board).toMatchObject({ question: null, networkId: expect.not.stringMatching(firstRoom) })
})

it('starts the next class although the room’s folder is locked for a moment', async () => {
  const { teach, firstRoom } = await startClass()
  const codes = ['EPERM', 'EBUSY']
  failRenames(() => codes.shift() ?? null)
  expect((await teach({ kind: 'next' })).status).toBe(200)
  expect(codes).toEqual([])
  expect((await teach()).body.board.networkId).not.toBe(firstRoom)
})

it('continues the room and its class if the lock lasts, and lets the teacher try again', { tags: 'slow' }, async () => {
  const { teach, firstRoom } = await startClass()
  let code: string | null = 'EPERM'
  failRenames(() => code)
  expect(await teach({ kind: 'next' })).toEqual({
    status: 409,
    body: { code: 'room-unchanged', message: expect.stringMatching(/this one continues.*EPERM.*scanner.*Try again/) }
  })
  expect((await teach()).body.board).toMatchObject({ networkId: firstRoom, question: { text: QUESTION.text } })

  code = null
  expect((await teach({ kind: 'next' })).status).toBe(200)
  expect((await teach()).body.board.networkId).not.toBe(firstRoom)
})

it('brings the archived room back if the new one cannot be opened', async () => {
  const { teach, firstRoom } = await startClass((store, options, host) =>
    options.newNetwork ? Promise.reject(new Error('The disk is full.')) : openNode(store, options, host)
  )
  expect((await teach({ kind: 'next' })).body.message).toMatch(/this one continues\. The disk is full/)
  expect((await teach()).body.board).toMatchObject({ networkId: firstRoom, question: { text: QUESTION.text } })
})

it('leaves the current room in place if the one to reopen cannot be moved', async () => {
  const data = scratchFolder()
  for (const name of ['node', 'node-until-old']) await fs.mkdir(join(data, name))
  failRenames(from => (from.endsWith('node-until-old') ? 'EIO' : null))
  await expect(reopenRoom(data, 'node-until-old', new Date())).rejects.toThrow(/cannot be moved \(EIO\)/)
  expect((await fs.readdir(data)).sort()).toEqual(['node', 'node-until-old'])
})
