/** Tests that libp2p's debug log works in the built page. */
import { expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { join, waitForStatus } from '../support/node.ts'
import { openPage } from '../support/page.ts'
import { startServer } from '../support/server.ts'

it('logs the libp2p debug namespaces listed in the ?debug URL parameter, and none if the parameter is absent', async () => {
  const server = await startServer()
  onTestFinished(() => server.stop())
  const libp2pLines = async (search: string) => {
    const context = await (await sharedBrowser()).newContext()
    const lines: string[] = []
    context.on('console', message => lines.push(message.text()))
    const page = await openPage(context, server.url + search, 'unseen')
    await join(page)
    await waitForStatus(page, 'a peer', status => status.peers.length > 0, 30_000)
    await context.close()
    return lines.filter(line => line.includes('libp2p:'))
  }
  expect((await libp2pLines('?debug=libp2p:websockets*')).join('\n')).toMatch(/libp2p:websockets.*dialing/)
  expect(await libp2pLines('')).toEqual([])
})
