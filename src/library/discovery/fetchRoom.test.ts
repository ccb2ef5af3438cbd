import { once } from 'node:events'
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
