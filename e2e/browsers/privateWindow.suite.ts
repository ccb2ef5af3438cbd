/** Firefox's private windows have the API for the origin private file system, but refuse its use. */
import { afterAll, expect, it } from 'vitest'
import { startServer } from '../support/server.ts'
import { Browser } from './support/browser.ts'
import { SECURE_HOST, startProxy } from './support/proxy.ts'

const cleanups: (() => unknown)[] = []
afterAll(async () => {
  for (const cleanup of cleanups.toReversed()) await cleanup()
})

it('makes a plot and erases the agent in a private window of Firefox', async () => {
  const server = await startServer({ args: ['--family', 'spacetime'] })
  cleanups.push(() => server.stop())
  const proxy = await startProxy(server.port)
  cleanups.push(() => proxy.stop())
  const browser = await Browser.launch('Firefox', proxy.port, { isPrivate: true })
  cleanups.push(() => browser.close())
  const tab = await browser.newTab()

  await tab.open(`http://${SECURE_HOST}:${server.port}/`)
  await tab.click(/^Take part$/)
  await tab.status()
  expect(await tab.run(() => navigator.storage.getDirectory().catch((error: unknown) => (error as Error).name))).toBe(
    'SecurityError'
  )
  expect(await tab.run(() => window.quorumble!.space({ kind: 'make', bytes: 2 ** 20 }))).toMatchObject({ ok: true })
  await tab.show('#/node?open=stop')
  await tab.click(/^Erase this agent$/)
  await tab.click(/^Erase permanently$/)
  await tab.until('the agent to be erased', () => document.body.innerText.includes('Erased.'))
})
