/** Tests the lab and the lessons inside a frame of another site. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { INSECURE_HOST, sharedBrowser } from '../support/chromium.ts'
import { typeOver } from '../support/codeEditor.ts'
import { consoleOf, openPage } from '../support/page.ts'
import { startServer, type RunningServer } from '../support/server.ts'
import { startStaticServer, type StaticServer } from '../support/staticServer.ts'
import { watchScene } from '../support/scene.ts'

const DENY_STORAGE = `for (const name of ['localStorage', 'sessionStorage', 'indexedDB', 'caches'])
  Object.defineProperty(window, name, { get() { throw new DOMException('Access is denied.', 'SecurityError') } })`

let server: RunningServer
let staticHost: StaticServer
let context: BrowserContext
let courseHtml = ''
const course = createServer((_, response) =>
  response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(courseHtml)
)

beforeAll(async () => {
  server = await startServer()
  staticHost = await startStaticServer({ folder: '/~class/', isBare: true })
  await new Promise<void>(resolve => course.listen(0, '127.0.0.1', resolve))
})
afterEach(() => context.close())
afterAll(async () => {
  course.close()
  await Promise.all([server?.stop(), staticHost?.stop()])
})

async function newContext(): Promise<void> {
  context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
}

function openCourse(html: string, host = 'localhost'): Promise<Page> {
  courseHtml = html
  return openPage(context, `http://${host}:${(course.address() as AddressInfo).port}/`)
}

const frameOf = (url: string, attributes = '') =>
  `<iframe width="960" height="540" src="${url}" ${attributes}></iframe>`

describe('the embedded view', () => {
  it('runs a lesson from its snippet without storage, and leaves the host page’s focus, scroll and history alone', async () => {
    await newContext()
    await context.addInitScript({ content: DENY_STORAGE })
    const author = await openPage(context, `${server.url}/#/lab/lesson/1`)
    await author.getByRole('button', { name: 'Embed' }).click()
    await author.getByText('This address works only on this computer').waitFor()
    await author.getByRole('dialog').getByText('Dark', { exact: true }).click()
    const snippet = await author.getByLabel('HTML snippet').inputValue()
    await author.close()

    const page = await openCourse(`<input autofocus><div style="height:900px"></div>${snippet}`)
    const workers: string[] = []
    page.on('worker', worker => workers.push(worker.url()))
    const frame = page.frameLocator('iframe[title^="Quorumble lesson"]')
    const run = frame.getByRole('button', { name: 'Run the simulation' })
    await run.waitFor()
    const historyLength = await page.evaluate(() => history.length)
    expect(await page.evaluate(() => [document.activeElement?.tagName, scrollY])).toEqual(['INPUT', 0])
    expect(await frame.locator('html').getAttribute('data-theme')).toBe('dark')
    expect(await frame.getByRole('navigation').count()).toBe(0)

    await frame.getByRole('radio').first().check()
    await run.click()
    await watchScene(frame)
    await frame.locator('a[href^="#/lab?"]').first().click()
    await frame.getByRole('button', { name: 'Play', exact: true }).waitFor()
    expect(await frame.getByRole('link', { name: 'Open in a new tab' }).getAttribute('href')).toContain(
      `${server.url}/#/lab?`
    )
    await frame.getByRole('button', { name: '‹ Back' }).click()
    await frame.getByRole('heading', { name: 'What happened' }).waitFor()
    expect(await page.evaluate(() => history.length)).toBe(historyLength)
    expect(workers.filter(url => url.includes('node.worker'))).toEqual([])
  })

  it('runs the lab in a sandboxed frame without an origin, with the controls in view', async () => {
    await newContext()
    const page = await openCourse(frameOf(`${server.url}/embed.html#/lab`, 'sandbox="allow-scripts"'))
    const play = page.frameLocator('iframe').getByRole('button', { name: 'Play', exact: true })
    await play.waitFor()
    expect(await play.evaluate(button => innerHeight - button.getBoundingClientRect().bottom)).toBeGreaterThan(0)

    await page.frames()[1]!.evaluate(() => {
      navigator.clipboard.writeText = () => Promise.reject(new Error('Denied.'))
      Object.assign(document, { execCommand: () => false })
    })
    await page.frameLocator('iframe').getByRole('button', { name: 'Copy link' }).click()
    const manualCopy = page.frameLocator('iframe').getByRole('dialog')
    await manualCopy.getByRole('button', { name: 'Close' }).click()
    await manualCopy.waitFor({ state: 'detached' })
  })

  it('runs a lesson by mouse and by Enter in a sandbox that allows only scripts, and explains why it cannot print', async () => {
    await newContext()
    const page = await openCourse(
      frameOf(`${server.url}/embed.html#/lab/lesson/light-clients`, 'sandbox="allow-scripts"')
    )
    const frame = page.frameLocator('iframe')
    await frame.getByRole('radio').first().check()
    await frame.getByRole('button', { name: 'Run the simulation' }).click()
    await watchScene(frame)
    await frame.getByRole('radio', { name: /^Every hash/ }).check()
    await page.keyboard.press('Enter')
    await frame.locator('.player').nth(1).waitFor()
    await watchScene(frame)
    await frame.getByRole('heading', { name: 'Sources' }).waitFor()
    expect(consoleOf(page).filter(line => line.startsWith('error'))).toEqual([])
    await frame.getByRole('button', { name: 'Print' }).click()
    await frame.getByRole('alert').filter({ hasText: 'does not allow printing' }).waitFor()
  })

  it('attacks a protocol in a sandbox that allows only scripts', async () => {
    await newContext()
    const page = await openCourse(frameOf(`${server.url}/embed.html#/lab/workbench`, 'sandbox="allow-scripts"'))
    const frame = page.frameLocator('iframe')
    await frame.getByText('Every check passed in this run').waitFor()
    await frame.getByRole('button', { name: 'Attack', exact: true }).click()
    await frame.getByText(/^Broken in run/).waitFor()
  })

  it('reaches the simulator, the workbench and the course by its tabs and by their released addresses', async () => {
    await newContext()
    const page = await openPage(context, `${server.url}/embed.html#/lab/levels`)
    const tabs = page.getByRole('navigation', { name: 'Lab' })
    const level = page.locator('a[href="#/lab/level/fourth-vote"]').first()
    await level.click()
    await page.getByRole('link', { name: 'All levels' }).first().click()
    await level.waitFor()
    await tabs.getByRole('link', { name: 'Write a protocol' }).click()
    await page.getByRole('button', { name: 'Attack', exact: true }).waitFor()
    await tabs.getByRole('link', { name: 'Simulator' }).click()
    await page.getByRole('button', { name: 'Split' }).waitFor()
    await tabs.getByRole('link', { name: 'Course' }).click()
    await page.getByRole('heading', { name: 'The first hour' }).waitFor()
  })

  it('lets the user type over highlighted code without violating the content security policy', async () => {
    await newContext()
    const page = await openPage(context, `${server.url}/embed.html#/lab`)
    await page.getByRole('button', { name: /^Proposer rule:/ }).click()
    await page.getByRole('button', { name: 'Write a proposer rule' }).click()
    const editor = page.locator('.cm-content')
    await typeOver(editor, 'function rank() {}')
    await page.keyboard.press('Control+a')
    await page.keyboard.type('const a = 1')
    expect(await editor.innerText()).toBe('const a = 1')
    await page.keyboard.press('Control+a')
    const inputMethod = await context.newCDPSession(page)
    await inputMethod.send('Input.imeSetComposition', { text: 'に', selectionStart: 1, selectionEnd: 1 })
    await inputMethod.send('Input.insertText', { text: '日本' })
    expect(await editor.innerText()).toBe('日本')
  })

  it('never shows the teacher’s screen in a frame', async () => {
    await newContext()
    const teacher = '#/class/teacher=secret'
    for (const url of [`${server.url}/${teacher}`, staticHost.url + teacher]) {
      const frame = (await openCourse(frameOf(url))).frameLocator('iframe')
      await frame.getByRole('heading', { name: 'This screen needs its own tab' }).waitFor()
      expect(await frame.getByRole('link', { name: 'Open in a new tab' }).getAttribute('href')).toBe(url)
    }
    // On plain http the server cannot recognise a frame, so the page leaves it by itself.
    const page = await openCourse('', INSECURE_HOST)
    await page.setContent(frameOf(`${server.url.replace('127.0.0.1', INSECURE_HOST)}/${teacher}`))
    await page.frameLocator('iframe').getByRole('heading', { name: 'This screen needs its own tab' }).waitFor()
  })
})
