/** Checks that the projector view, its QR code and the teacher's screen offer one working address. */
import { get } from 'node:http'
import { expect, it, onTestFinished } from 'vitest'
import { Classroom } from '../support/classroom.ts'
import { scanQrCode } from '../support/qrScanner.ts'
import { startServer } from '../support/server.ts'

/** Returns the status with which the class API on loopback answers a request for this host name. */
const statusUnder = (host: string, serverUrl: string): Promise<number | undefined> =>
  new Promise((resolve, reject) => {
    get(`${serverUrl}/api/class`, { headers: { host } }, reply => resolve(reply.resume().statusCode)).on(
      'error',
      reject
    )
  })

it('offers the public URL on every screen, and withholds it while the server does not respond', async () => {
  const server = await startServer()
  onTestFinished(() => server.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  await room.waitForProjector('the server’s address', `127.0.0.1:${server.port}`)
  expect(await scanQrCode(room.projector)).toBe(await room.link())
  const code = await room.projector.locator('.join-code').innerText()
  expect(server.output()).not.toContain(new URL(room.address).hash)

  await server.kill('SIGTERM')
  await room.waitForProjector('the notice', 'The address for joining appears when the server responds.')
  expect(await room.projector.locator('.address, .join-code, .qr').count()).toBe(0)

  const args = ['--public-url', 'https://bücher.example/class']
  const restarted = await startServer({ port: server.port, dataDir: server.dataDir, args })
  onTestFinished(() => restarted.stop())
  await room.waitForProjector('the public URL', 'https://bücher.example/class/')
  await room.teacher.getByText('Students open https://bücher.example/class/').waitFor()
  expect(await scanQrCode(room.projector)).toBe(await room.link('https://xn--bcher-kva.example/class/'))
  expect(restarted.output()).toContain('Quorumble is running at https://xn--bcher-kva.example/class/')
  expect(await statusUnder('xn--bcher-kva.example', server.url)).toBe(200)
  expect(await statusUnder('other.example', server.url)).toBe(403)
  expect(await room.projector.locator('.join-code').innerText(), 'the code outlasts the address').toBe(code)
})
