/** @module-tag slow */
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { lockDataDirectory } from '../data/dataDirectory.ts'
import { startCommand } from '../testing/fullDisk.ts'
import { serveRooms } from '../testing/manyRooms.ts'
import { scratchFolder } from '../testing/released.ts'
import { readOptions } from '../cli/options/options.ts'
import { withRecordedAddress } from './serverContact.ts'

async function run(...args: string[]): Promise<[number | null, string]> {
  const command = startCommand(args)
  return [await command.exitCode, command.output.trim()]
}

it('prints the links and checks the health with nothing but the data folder', async () => {
  const server = await serveRooms(['--public-url', 'https://school.example/class/'])
  const data = ['--data', server.data]
  expect(await run('--teacher-url', ...data)).toEqual([
    0,
    `https://school.example/class/#/class/teacher=${server.secret}`
  ])
  expect(await run('--operator-url', ...data, '--public-url=https://other.example/')).toEqual([
    0,
    `https://other.example/#/rooms/operator=${server.operatorSecret}`
  ])
  expect(await run('--health', ...data)).toEqual([0, expect.stringContaining('"ok":true')])
  await server.stop()
  expect(await run('--health', ...data)).toEqual([1, expect.stringContaining(`No server answers at ${server.url}`)])
})

it('prefers a flag to the recorded port, and that to a variable', async () => {
  const server = await serveRooms()
  const portWith = async (...args: string[]) =>
    (await withRecordedAddress(readOptions(['--data', server.data, ...args], { PORT: '8080' })!, args)).port
  expect(await portWith()).toBe(server.port)
  expect(await portWith('--port', '9000')).toBe(9000)
})

it('sends no secret to another program that has taken the port', async () => {
  const server = await serveRooms()
  await server.stop()
  const received: string[] = []
  const other = createServer((request, response) => {
    void text(request).then(body => {
      received.push(JSON.stringify(request.headers) + body)
      response.end(JSON.stringify('a'.repeat(22)))
    })
  })
  await new Promise<void>(resolve => other.listen(server.port, '127.0.0.1', resolve))
  onTestFinished(() => void other.close())
  onTestFinished(await lockDataDirectory(server.data))
  expect(await run('--backup', scratchFolder(), '--data', server.data)).toEqual([
    1,
    expect.stringContaining(`its server does not answer on port ${server.port}`)
  ])
  expect(received).toEqual([expect.stringContaining('"identify"')])
  expect(received[0]).not.toContain(server.operatorSecret)
})
