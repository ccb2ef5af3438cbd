import { once } from 'node:events'
import { createServer as createHttpServer } from 'node:http'
import { createServer } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { fetchRoom } from './fetchRoom.ts'

const BODY = '{"networkId":"'

it.each([
  ['server-unreachable', 900],
  ['not-a-server', BODY.length]
])('fails with %s if a reply that is no room announces %i bytes', async (code, length) => {
  const reply = `HTTP/1.1 200 OK\r\ncontent-type: application/json\r\ncontent-length: ${length}\r\n\r\n${BODY}`
  const server = createServer(socket => socket.once('data', () => socket.end(reply)))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  await expect(fetchRoom(`http://127.0.0.1:${server.address().port}`, '1.0.0')).rejects.toMatchObject({ code })
})

/** Answers each request with the next of these statuses and codes, and resolves to the failure of joining there. */
async function failureAfter(...replies: [number, string][]): Promise<unknown> {
  const server = createHttpServer((_, response) => {
    const [status, code] = replies.shift()!
    response.writeHead(status, { connection: 'close' }).end(JSON.stringify({ code, message: `Said ${code}.\u001b[2J` }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return fetchRoom(`http://127.0.0.1:${server.address().port}/r/a`, '1.0.0').catch((error: unknown) => error)
}

it('passes on a refusal’s words without terminal commands, after waiting for a server that starts', async () => {
  expect(await failureAfter([503, 'starting'], [503, 'server-busy'])).toMatchObject({
    code: 'room-unavailable',
    message: expect.stringMatching(/\/r\/a cannot be joined\. Said server-busy\.\\u001b\[2J$/)
  })
})

it('waits for the end of a limit on requests', async () => {
  expect(await failureAfter([429, 'too-many-requests'], [404, 'no-such-room'])).toMatchObject({ code: 'no-such-room' })
})

it('does not take another program’s error for a refusal', async () => {
  expect(await failureAfter([404, 'rest_no_route'])).toMatchObject({ code: 'not-a-server' })
})
