import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { openOutboxFile } from './outboxFile.ts'

const AGENT = { networkId: 'ab'.repeat(32), publicKey: 'cd'.repeat(32) }
const NAME = 'outbox-abababababababab-cdcdcdcdcdcdcdcd'
const EARLIER_NAME = `${NAME}.json`

const contents = (...texts: string[]) => ({
  head: { revision: 3, nextNonce: 5 },
  open: texts.map((text, number) => ({ owner: 'a', tab: 'a', number, action: { channel: 'log', text } }))
})
const fileWith = (...texts: string[]) => JSON.stringify({ version: 1, ...contents(...texts) })

async function folderWith(files: Record<string, string>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-outbox-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text)
  return folder
}

it.each([
  ['alone', {}],
  ['beside an empty outbox', { [NAME]: fileWith() }]
])('renames the file of release 0.9.0 if it is %s, and opens it whole', async (_, others) => {
  const folder = await folderWith({ [EARLIER_NAME]: fileWith('1', '2'), ...others })
  expect(await (await openOutboxFile(folder, AGENT)).read()).toEqual(contents('1', '2'))
  expect(await readdir(folder)).toEqual([NAME])
})

it.each([
  ['a damaged file', { [NAME]: '{"version":1,' }],
  ['a damaged file of release 0.9.0', { [EARLIER_NAME]: '{"version":1}' }],
  ['a newer version', { [NAME]: '{"version":2}' }],
  ['unsent actions under both names', { [NAME]: fileWith('1'), [EARLIER_NAME]: fileWith('2') }]
])('refuses %s, names it and changes nothing', async (_, files) => {
  const folder = await folderWith(files)
  const names = Object.keys(files)
  await expect(openOutboxFile(folder, AGENT)).rejects.toMatchObject({
    code: 'bad-data',
    message: expect.stringContaining(join(folder, names.at(-1)!))
  })
  expect((await readdir(folder)).sort()).toEqual(names)
})
