/** Tests the harness that fails a spec when one of its pages has an uncaught error or violates its policy. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium, type Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { appIn, openFile } from '../support/apps.ts'
import { launchOptions, sharedBrowser } from '../support/chromium.ts'
import { allowPageError, checkPageErrors, pageErrors } from '../support/pageErrors.ts'
import { ProfileBrowser } from '../support/profile.ts'
import { startServer } from '../support/server.ts'
import { startStaticServer, type StaticServer } from '../support/staticServer.ts'
import { waitFor } from '../support/wait.ts'

const REPORT_MS = 30_000

let host: StaticServer
beforeAll(async () => {
  host = await startStaticServer()
})
afterAll(() => host?.stop())

async function open(hash = '#/learn'): Promise<Page> {
  const page = await (await sharedBrowser()).newPage({ reducedMotion: 'reduce' })
  onTestFinished(() => page.close())
  await page.goto(host.url + hash)
  return page
}

const throwIn = (page: Page, text: string) =>
  page.evaluate(message => {
    setTimeout(function faultyStep() {
      throw new Error(message)
    })
  }, text)

const waitForReport = (pattern: RegExp) =>
  waitFor(
    `a report like ${pattern}`,
    async () => pageErrors().join('\n'),
    text => pattern.test(text),
    REPORT_MS
  )

async function expectFailure(pattern: RegExp): Promise<void> {
  await waitForReport(pattern)
  expect(checkPageErrors).toThrow(pattern)
}

it.fails('fails a test that asserts nothing about its page’s error', async () => {
  await throwIn(await open(), 'Unnoticed')
  await waitForReport(/Unnoticed/).catch(() => undefined)
})

it('quotes an error with its stack and its page, also after a reload', async () => {
  const page = await open()
  await throwIn(page, 'Broken')
  await waitForReport(/Broken/)
  await page.reload()
  await expectFailure(/Error: Broken\n\s+at faultyStep[^]*#\/learn/)
})

it('reports rejections and violations, in the page and in its workers', async () => {
  const page = await open('#/')
  const worker = page.workers()[0] ?? (await page.waitForEvent('worker'))
  for (const [name, scope] of Object.entries({ page, worker })) {
    await scope.evaluate(text => void Promise.reject(new Error(text)), `Rejected in the ${name}`)
    await waitForReport(new RegExp(`Rejected in the ${name}`))
    await scope.evaluate(url => void fetch(url).catch(() => undefined), `data:,${name}`)
  }
  await waitForReport(/connect-src blocked data[^\n]*\n[^\n]*\n {2}in \S+#\//)
  await expectFailure(/connect-src blocked data[^\n]*\n[^\n]*\n {2}in \S+\.worker/)
})

it('lets a test allow one error, and no other', async () => {
  allowPageError(/Intended/)
  const page = await open()
  await throwIn(page, 'Intended')
  await throwIn(page, 'Accidental')
  expect(await waitForReport(/Accidental/)).not.toContain('Intended')
  await expectFailure(/Accidental/)
})

it('leaves an application’s errors and violations to its author', async () => {
  const page = await open('#/apps')
  await openFile(page, '<img src="/picture.png"><p>Running</p><script>Promise.reject(1); missing()</script>')
  await appIn(page.getByRole('region', { name: 'Ada', exact: true }))
    .getByText('Running')
    .waitFor()
  await page.getByText('missing is not defined').first().waitFor()
  expect(pageErrors()).toEqual([])
})

it('watches browsers with a profile on disk', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-profile-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }))
  const persistent = await chromium.launchPersistentContext(folder, await launchOptions([]))
  onTestFinished(() => persistent.close())
  const profile = await ProfileBrowser.create()
  onTestFinished(() => profile.remove())
  for (const context of [persistent, await profile.start()]) {
    const page = context.pages()[0]!
    await page.goto(`${host.url}#/learn`)
    await throwIn(page, 'On disk')
    await expectFailure(/On disk/)
  }
})

it('serves the page under the real server’s policies, unless the host is bare', async () => {
  const [server, bare] = await Promise.all([startServer(), startStaticServer({ isBare: true })])
  for (const each of [server, bare]) onTestFinished(() => each.stop())
  const policyAt = async (url: string) => (await fetch(url)).headers.get('content-security-policy')
  for (const file of ['', 'embed.html', 'app-frame.html', 'offline.worker.js', 'examples/pixels.html'])
    expect(await policyAt(host.url + file), file).toBe(await policyAt(`${server.url}/${file}`))
  expect(await policyAt(bare.url)).toBeNull()
})
