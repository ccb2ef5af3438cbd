/** @module-tag slow */
/** Takes the files beside the database away from a real server. */
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, it, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { exportOrImport } from '../backup/exportImport.ts'
import { readOptions } from '../cli/options/options.ts'
import { printedErrors } from '../testing/fullDisk.ts'
import { scratchFolder } from '../testing/released.ts'
import { serveClass } from '../testing/servedClass.ts'

vi.setConfig({ testTimeout: scaledTimeout(120_000) })

const NAMES = ['apps.json', 'class.json', 'class-match.json', 'results.json']

let data = ''
let outside = ''
const start = async (...args: string[]) => (await serveClass(data, ...args)).stop()
const transfer = (...args: string[]) => exportOrImport(readOptions(['--data', data, ...args], {})!)
const takeAway = (name: string) => renameSync(join(data, name), join(outside, name))
const putBack = (name: string) => renameSync(join(outside, name), join(data, name))
const missing = (name: string) => new RegExp(`${RegExp.escape(join(data, name))} held .* is missing`)

/** Teaches two classes with an application. */
beforeEach(async () => {
  printedErrors()
  data = scratchFolder()
  outside = scratchFolder()
  const app = join(outside, 'vote.html')
  writeFileSync(app, '<title>Vote</title><script></script>')
  const server = await serveClass(data, '--app', app)
  const student = await server.enter(1, 'Ada')
  const { board } = await server.teach({ kind: 'ask', text: 'Which?', options: ['4', '5'], correct: 1 })
  await student.send({ answer: { question: board!.question!.id, option: 0 } })
  await server.teach({ kind: 'reveal' })
  await server.teach({ kind: 'next' })
  await server.stop()
})

function addMatch(): void {
  writeFileSync(join(data, 'class-match.json'), JSON.stringify({ version: 1, startedAt: 0, match: null }))
}

it('names a missing file, sets no room aside, and starts once the file is back', async () => {
  for (const name of ['apps.json', 'class.json', 'results.json']) {
    takeAway(name)
    const before = readdirSync(data)
    await expect(start()).rejects.toThrow(missing(name))
    await expect(start('--new-network')).rejects.toThrow(missing(name))
    expect(readdirSync(data)).toEqual(before)
    putBack(name)
  }
  await start()
})

it('starts without a missing or damaged file after the step that its message gives', async () => {
  const deleteAsTold = async () => {
    const { message } = await start().then(
      () => expect.unreachable(),
      (error: unknown) => error as Error
    )
    rmSync(/ delete (.+)\.$/.exec(message)![1]!)
    return message
  }
  takeAway('results.json')
  await deleteAsTold()
  await start()
  writeFileSync(join(data, 'apps.json'), '{')
  expect(await deleteAsTold()).toContain('move the file away')
  takeAway('apps.json')
  await start()
})

it('starts in a folder that requires nothing, as an earlier release or a kill leaves it, and then guards its files', async () => {
  addMatch()
  rmSync(join(data, 'required'), { recursive: true })
  await start()
  for (const name of NAMES) {
    takeAway(name)
    await expect(start()).rejects.toThrow(missing(name))
    putBack(name)
  }
})

it('makes no backup that lacks a file, and gets the file back from an earlier one', async () => {
  const backup = join(outside, 'backup')
  await transfer('--export', backup, '--with-key')
  takeAway('results.json')
  await expect(transfer('--export', backup, '--with-key')).rejects.toThrow(missing('results.json'))
  await transfer('--import', backup)
  expect(readFileSync(join(data, 'results.json'))).toEqual(readFileSync(join(outside, 'results.json')))
  await start()

  data = scratchFolder()
  await transfer('--import', backup)
  takeAway('class.json')
  await expect(start()).rejects.toThrow(missing('class.json'))
})

it('makes a new teacher’s secret in place of a deleted one, also after a kill during that write', async () => {
  takeAway('teacher')
  writeFileSync(join(data, '.teacher.new'), '')
  await start()
  expect(readFileSync(join(data, 'teacher'))).not.toEqual(readFileSync(join(outside, 'teacher')))
  expect(existsSync(join(data, '.teacher.new'))).toBe(false)
})
