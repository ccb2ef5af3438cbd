/**
 * Tests memes and alliances with three real tabs and a server. Also checks that hostile input in
 * any meme field can neither run code nor trigger a request.
 */
import { mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { deflateSync } from 'node:zlib'
import type { BrowserContext, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { openDisclosure } from '../support/disclosure.ts'
import { status, waitForStatus } from '../support/node.ts'
import { hideTab, openPage, showScreen, showTab, watchRequests } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const BLOCK_INTERVAL_MS = 1000
const JOIN_MS = 40_000
const SOON_MS = 30_000
const TABS = 3

/**
 * Injection payloads that would run code, fetch a URL or break the layout if the page treated them
 * as markup, a URL or code.
 */
const PAYLOADS = [
  '<script>window.pwned=1</script>',
  '"><script>window.pwned=1</script>',
  "'><script>window.pwned=1</script>",
  '<img src=x onerror=window.pwned=1>',
  '<img src="https://evil.example/p.gif">',
  '<svg onload=window.pwned=1>',
  '<svg><script>window.pwned=1</script></svg>',
  '<svg><image href="https://evil.example/x.png"/></svg>',
  '<svg><use href="https://evil.example/x.svg#a"/></svg>',
  '<svg><foreignObject><body onload=window.pwned=1></foreignObject></svg>',
  '<svg><animate onbegin=window.pwned=1 attributeName=x dur=1s>',
  '<math><mtext></form><form><mglyph><style></math><img src onerror=window.pwned=1>',
  '<iframe src="javascript:window.pwned=1"></iframe>',
  '<iframe srcdoc="<script>parent.pwned=1</script>">',
  '<object data="data:text/html,<script>window.pwned=1</script>">',
  '<embed src="https://evil.example/x.swf">',
  '<a href="javascript:window.pwned=1">x</a>',
  '<a ping="https://evil.example/ping" href=#>x</a>',
  '<body onload=window.pwned=1>',
  '<details open ontoggle=window.pwned=1>',
  '<input autofocus onfocus=window.pwned=1>',
  '<video><source onerror=window.pwned=1></video>',
  '<video poster="https://evil.example/v.png">',
  '<audio src=x onerror=window.pwned=1>',
  '<marquee onstart=window.pwned=1>',
  '<link rel=stylesheet href="https://evil.example/x.css">',
  '<style>@import "https://evil.example/x.css";</style>',
  '<div style="background:url(https://evil.example/b.png)">',
  '<meta http-equiv=refresh content="0;url=https://evil.example">',
  '<base href="https://evil.example/">',
  '<form action="https://evil.example"><button autofocus>',
  '<template><script>window.pwned=1</script></template>',
  '<noscript><p title="</noscript><img src=x onerror=window.pwned=1>">',
  '</title><script>window.pwned=1</script>',
  '</textarea><script>window.pwned=1</script>',
  '<!--<img src="--><img src=x onerror=window.pwned=1>',
  '<x onclick=window.pwned=1 tabindex=1 autofocus>click',
  '${window.pwned=1}',
  '{{constructor.constructor("window.pwned=1")()}}',
  '{@html "<img src=x onerror=window.pwned=1>"}',
  'javascript:window.pwned=1',
  'data:text/html,<script>window.pwned=1</script>',
  'url(https://evil.example/u.png)',
  '\u202egnp.<img src=x onerror=window.pwned=1>\u202c',
  'a\u0000<script>window.pwned=1</script>',
  '&lt;script&gt;window.pwned=1&lt;/script&gt;',
  '\\u003cscript\\u003ewindow.pwned=1\\u003c/script\\u003e',
  '__proto__',
  `${'\u0301'.repeat(200)}z`,
  '😀'.repeat(60)
] as const

let server: RunningServer
let context: BrowserContext | undefined
let pages: Page[] = []
const foreignRequests: string[] = []

interface AttackSignals {
  pwned?: unknown
  violations?: string[]
}

beforeAll(async () => {
  server = await startServer({ intervalMs: BLOCK_INTERVAL_MS })
  const opened = (context = await newContext())
  pages = await Promise.all(Array.from({ length: TABS }, () => openAndJoin(opened)))
  // All members vote only in a room of four or more. In a smaller room, wait only until their
  // registrations are final.
  await Promise.all(
    pages.map(page =>
      waitForStatus(
        page,
        'a registered node',
        each => each.reasonCode === 'eligible' || each.reasonCode === 'no-quorum',
        JOIN_MS
      )
    )
  )
})

afterAll(async () => {
  await context?.close()
  await server?.stop()
})

async function newContext(): Promise<BrowserContext> {
  const opened = await (
    await sharedBrowser()
  ).newContext({ viewport: { width: 1280, height: 900 }, reducedMotion: 'reduce', acceptDownloads: true })
  watchRequests(opened, server.url, foreignRequests)
  await opened.addInitScript(() => {
    const globals = globalThis as unknown as AttackSignals
    globals.violations = []
    addEventListener('securitypolicyviolation', event =>
      globals.violations!.push(`${event.violatedDirective}: ${event.blockedURI}`)
    )
  })
  return opened
}

async function openAndJoin(context: BrowserContext): Promise<Page> {
  const page = await openPage(context, `${server.url}/`, 'unseen')
  await showTab(page)
  await page.getByRole('button', { name: 'Take part' }).click()
  await waitForStatus(page, 'a live node', each => each !== null && each.agentId !== '', JOIN_MS)
  return page
}

/** Puts all tabs but these in the background, where they draw nothing. */
const showOnly = (...shown: Page[]) => Promise.all(pages.map(page => (shown.includes(page) ? showTab : hideTab)(page)))

const report = reporter(
  () => pages,
  () => server.output()
)
const recipeId = (page: Page) => page.getByTestId('recipe-id').innerText()
const waitForProgress = (page: Page, what: RegExp) =>
  waitFor(
    `the progress message to match ${what}`,
    () => page.getByTestId('progress').innerText(),
    text => what.test(text),
    SOON_MS
  )

/**
 * Submits a transaction request through the console API. The types are declared inline because the
 * specs do not import product code.
 */
const submit = (page: Page, intent: unknown) =>
  page.evaluate(
    request =>
      (
        globalThis as unknown as { quorumble: { submit(intent: unknown): Promise<{ ok: boolean; message?: string }> } }
      ).quorumble.submit(request),
    intent
  )

describe('memes', () => {
  it('publishes a meme in its author’s next block, and adds it to the open galleries of the other tabs', () =>
    report('attached meme', async () => {
      const [author, ...others] = pages as [Page, Page, Page]
      for (const page of others) await showScreen(page, '#/memes/gallery')
      await showScreen(author, '#/memes')
      await author.getByRole('button', { name: /^The line/ }).click()
      await author.getByRole('button', { name: 'Attach to my next block' }).click()
      await waitForProgress(author, /Final in block/)
      for (const page of others)
        await page.locator('[data-meme] [role="img"][aria-label*="The line"] canvas[data-painted]').waitFor()
      await showOnly(author, others[0])
      await author.getByTestId('progress').getByRole('link', { name: 'See it' }).click()
      const { name } = await status(author)
      await author.getByRole('link', { name: /^block #/ }).click()
      await author.getByRole('link', { name: /publishes a meme \(template\)/ }).waitFor()
      // The meme is in a block proposed by its author, unless that block lost to another.
      expect(await author.locator('main').innerText()).toContain(name)
    }))

  it('shows reactions and remixes on the original meme', () =>
    report('remix', async () => {
      const [author, viewer] = pages as [Page, Page, Page]
      await showScreen(viewer, '#/memes/gallery')
      const original = viewer.locator('[data-meme]').last()
      const id = (await original.getAttribute('data-meme'))!
      await original.getByRole('button', { name: /^Love/ }).click()
      await original.getByRole('button', { name: 'Love: 1' }).waitFor()
      await original.getByRole('link', { name: 'Remix' }).click()
      await viewer.getByText(/^Remix of/).waitFor()
      await viewer.getByText('Sticker', { exact: true }).click()
      await viewer.getByRole('button', { name: 'crown', exact: true }).click()
      await viewer.getByRole('button', { name: 'Publish' }).click()
      await waitForProgress(viewer, /Final in block/)
      await showScreen(author, `#/memes/meme/${id}`)
      await author.getByText('Remixed as').waitFor()
      await author.getByRole('region', { name: 'Reactions' }).getByText('Loves it').waitFor()
    }))

  it('wraps a caption without spaces instead of squeezing it', () =>
    report('a Japanese caption', async () => {
      const [page] = pages as [Page, Page, Page]
      await showOnly(page)
      const caption = '投票が集まらないままネットワークが二つに分かれてしまい次のブロックを待ち続けている'
      const drawn = await page.evaluateHandle(() => {
        const squeezeByLine = new Map<string, number>()
        const { prototype } = OffscreenCanvasRenderingContext2D
        const fillText = Reflect.get(prototype, 'fillText')
        prototype.fillText = function (text, x, y, maxWidth) {
          squeezeByLine.set(text, maxWidth! / this.measureText(text).width)
          fillText.call(this, text, x, y, maxWidth)
        }
        return squeezeByLine
      })
      await showScreen(page, '#/memes')
      await page.getByRole('button', { name: /^“/ }).first().click()
      await page.getByRole('textbox', { name: 'Text', exact: true }).fill(caption)
      const lines = await waitFor(
        'the whole caption to be drawn',
        async () => (await drawn.evaluate(map => [...map])).filter(([line]) => caption.includes(line)),
        found => found.map(([line]) => line).join('') === caption,
        SOON_MS
      )
      expect(Math.min(...lines.map(([, squeeze]) => squeeze))).toBeGreaterThan(0.95)
      await page.getByRole('button', { name: 'Start over' }).click()
    }))

  it('lets a keyboard user move, resize, reorder and delete a layer from the layer list', () =>
    report('layers by keyboard', async () => {
      const [page] = pages as [Page, Page, Page]
      await showScreen(page, '#/memes')
      await page.getByRole('button', { name: 'Start over' }).click()
      const layer = page.getByRole('button', { name: '“When the clock says midnight”', exact: true })
      await layer.focus()
      const changes: [keys: string[], what: string][] = [
        [['ArrowRight', 'ArrowDown'], 'moves'],
        [['+'], 'grows'],
        [['Alt+ArrowUp'], 'moves forward'],
        [['Delete'], 'is deleted']
      ]
      let before = await recipeId(page)
      for (const [keys, what] of changes) {
        await layer.focus()
        for (const key of keys) await page.keyboard.press(key)
        const earlier = before
        before = await waitFor(
          `a new meme ID after the layer ${what}`,
          () => recipeId(page),
          id => id !== earlier && id !== '',
          SOON_MS
        )
      }
      const undone = before
      await page.keyboard.press('Control+z')
      await waitFor(
        'undo to restore the layer',
        () => recipeId(page),
        id => id !== undone,
        SOON_MS
      )
      await layer.waitFor()
    }))

  it('adds a layer for each line that the user draws while the node processes blocks', () =>
    report('drawing', async () => {
      const [page] = pages as [Page, Page, Page]
      const lines = 3
      await page.getByRole('button', { name: 'Start over' }).click()
      await page.getByText('Draw', { exact: true }).click()
      await page.bringToFront()
      const box = (await page.locator('.frame canvas').boundingBox())!
      const { height } = await status(page)
      for (let line = 0; line < lines; line++) {
        const y = box.y + 60 + line * 40
        await page.mouse.move(box.x + 40, y)
        await page.mouse.down()
        await page.mouse.move(box.x + 400, y + 20, { steps: 5 })
        await page.mouse.up()
      }
      await waitForStatus(page, 'another block', each => each.height > height, SOON_MS)
      await page
        .getByText('red line')
        .nth(lines - 1)
        .waitFor()
    }))
})

describe('alliances', () => {
  it('shows an accepted alliance and its proof in a third tab, and warns a member about the penalty for breaking the alliance', () =>
    report('alliance', async () => {
      const [proposer, target, watcher] = pages as [Page, Page, Page]
      await showOnly(...pages)
      const { name } = await status(target)
      for (const page of pages) {
        await showScreen(page, '#/')
        await page.getByRole('link', { name: 'Room', exact: true }).click()
        await page.getByRole('link', { name: 'Allies' }).click()
      }
      await proposer.getByRole('button', { name: `Propose to ${name}`, exact: true }).click()
      await target.getByRole('button', { name: 'Accept' }).click()
      await openDisclosure(watcher, 'Other alliances')
      await watcher.locator('[data-alliance][data-status="active"]').waitFor()
      await watcher.getByRole('region', { name: 'Other alliances' }).getByRole('button', { name: 'Details' }).click()
      const { height } = await status(watcher)
      await waitForStatus(watcher, 'a final block that covers the alliance', each => each.finalHeight > height, SOON_MS)
      await watcher
        .locator('[data-alliance][data-status="active"]')
        .getByRole('link', { name: /this alliance/ })
        .click()
      await watcher.getByRole('heading', { name: 'This proof is valid' }).waitFor()
      await showScreen(watcher, '#/alliances')
      await openDisclosure(watcher, 'Other alliances')
      await target.getByRole('button', { name: 'Break…' }).click()
      const dialog = target.getByRole('dialog', { name: 'Break this alliance?' })
      expect(await dialog.innerText()).toMatch(/Your influence will go from \d+ to \d+/)
      await dialog.getByRole('button', { name: 'Break it' }).click()
      await watcher.locator('[data-alliance][data-status="broken"]').waitFor()
    }))

  it('marks an alliance offer as lapsed once it is declined', () =>
    report('decline', async () => {
      const [proposer, , target] = pages as [Page, Page, Page]
      const { name } = await status(target)
      await proposer.getByRole('button', { name: `Propose to ${name}`, exact: true }).click()
      await target.getByRole('button', { name: 'Decline' }).click()
      await target.locator('[data-alliance][data-status="lapsed"]').waitFor()
    }))
})

/**
 * Builds a decompression bomb: a square white PNG of `side` pixels per side, whose file size is
 * tiny in comparison.
 */
function pngBomb(side: number): Buffer {
  const chunk = (type: string, data: Buffer) => {
    const length = Buffer.alloc(4)
    length.writeUInt32BE(data.length)
    // The CRC is left as zeros, because no decoder gets far enough to check it.
    return Buffer.concat([length, Buffer.from(type, 'latin1'), data, Buffer.alloc(4)])
  }
  const header = Buffer.alloc(13)
  header.writeUInt32BE(side, 0)
  header.writeUInt32BE(side, 4)
  header[8] = 1
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    chunk('IHDR', header),
    chunk('IDAT', deflateSync(Buffer.alloc((side / 8 + 1) * side, 0xff))),
    chunk('IEND', Buffer.alloc(0))
  ])
}

describe('hostile memes', () => {
  const expectNoAttack = async (page: Page) => {
    const globals = await page.evaluate(() => {
      const { pwned, violations } = globalThis as unknown as AttackSignals
      return { pwned: pwned ?? null, violations: violations ?? [] }
    })
    expect(globals).toEqual({ pwned: null, violations: [] })
    expect(foreignRequests).toEqual([])
  }

  /**
   * Enters each payload in turn and lets the page render in between. Playwright's `fill` would take
   * a minute for this.
   */
  const typePayloads = (field: Locator, maxLength: number) =>
    field.evaluate(
      async (node: HTMLInputElement | HTMLTextAreaElement, texts) => {
        for (const text of texts) {
          node.value = text
          node.dispatchEvent(new Event('input', { bubbles: true }))
          await new Promise(resolve => requestAnimationFrame(resolve))
        }
      },
      PAYLOADS.map(payload => payload.slice(0, maxLength))
    )

  it('runs no code and fetches no URL in the author’s or a viewer’s tab when a meme’s text fields contain injection payloads', () =>
    report('payloads', async () => {
      const [author, viewer] = pages as [Page, Page, Page]
      await showOnly(author, viewer)
      // A background tab renders only once a second.
      await author.bringToFront()
      // Leave and reopen the meme editor to reset the drawing tool that earlier tests selected.
      await showScreen(author, '#/')
      await showScreen(author, '#/memes')
      await author.getByRole('button', { name: 'Start over' }).click()
      await author.getByRole('button', { name: '“When the clock says midnight”', exact: true }).click()
      const fields = [
        author.getByLabel('Text', { exact: true }).and(author.locator('textarea')),
        author.getByLabel('Caption'),
        author.getByLabel('Tags')
      ]
      for (const field of fields) await typePayloads(field, 160)
      await author.getByRole('button', { name: 'Add', exact: true }).click()
      for (const kind of ['Text', 'ASCII'] as const) {
        await author.getByRole('radio', { name: kind, exact: true }).first().check({ force: true })
        await typePayloads(author.locator('.side textarea'), 1000)
      }
      await author.getByRole('button', { name: 'Start over' }).click()
      await expectNoAttack(author)
      await showScreen(viewer, '#/memes/gallery')
      await viewer.locator('[data-meme]').first().waitFor()
      let published = 0
      for (const [i, payload] of PAYLOADS.entries()) {
        const layer = {
          kind: 'text',
          x: 500,
          y: 500,
          size: 60,
          turn: 0,
          colour: 0,
          style: 'bold',
          text: `${i} ${payload}`.slice(0, 160)
        }
        const content =
          i % 2 === 0
            ? { format: 'picture', picture: { template: 0, ground: 1, layers: [layer] } }
            : { format: 'text', text: `${i} ${payload}` }
        const draft = {
          content,
          caption: payload.slice(0, 280),
          tags: [payload.slice(0, 24)],
          references: [],
          targets: []
        }
        const sent = await submit(author, { kind: 'meme', draft, attach: false })
        if (sent.ok) published++
        // The mempool holds at most 64 transactions per sender.
        if (i % 20 === 19) await waitForEmptyMempool(author)
      }
      await waitForEmptyMempool(author)
      expect(published).toBeGreaterThanOrEqual(0.8 * PAYLOADS.length)
      await viewer.bringToFront()
      await viewer.locator('[data-meme]').first().waitFor()
      await waitFor(
        'all published memes in the gallery',
        () => viewer.getByTestId('meme-count').innerText(),
        text => Number(/\d+/.exec(text)?.[0]) >= published,
        SOON_MS
      )
      await viewer.getByRole('button', { name: 'Show new memes' }).click()
      // Scroll through the whole gallery so that every meme is painted.
      for (let i = 0; i < 40; i++) {
        await viewer.mouse.wheel(0, 900)
        await viewer.evaluate(() => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))))
      }
      await viewer.locator('[data-meme] canvas[data-painted]').first().waitFor()
      for (const page of [author, viewer]) await expectNoAttack(page)
    }))

  const waitForEmptyMempool = (page: Page) =>
    waitForStatus(page, 'an empty mempool', each => each.mempool === 0, SOON_MS)

  it.each([
    [
      'picture.svg',
      Buffer.from(
        '<svg xmlns="http://www.w3.org/2000/svg" onload="window.pwned=1"><image href="https://evil.example/x.png"/></svg>'
      ),
      /This file is not a picture that can be opened/
    ],
    [
      'page.png',
      Buffer.from('<!doctype html><script>window.pwned=1</script>'),
      /This file is not a picture that can be opened/
    ],
    ['huge.png', pngBomb(20_000), /This picture is too large/],
    ['cut.png', pngBomb(64).subarray(0, 50), /cannot read this picture/],
    ['fat.png', Buffer.concat([pngBomb(64), Buffer.alloc(135_000_000)]), /larger than 128 MB/]
  ] as const)('rejects a hostile picture (%s) with an explanation', (name, buffer, message) =>
    report(`hostile ${name}`, async () => {
      const [page] = pages as [Page, Page, Page]
      await showOnly(page)
      const path = join(await mkdtemp(join(tmpdir(), 'quorumble-picture-')), name)
      await writeFile(path, buffer)
      await showScreen(page, '#/memes')
      await page.getByRole('radio', { name: 'Photo' }).check({ force: true })
      await page.locator('input[type=file]').setInputFiles(path)
      await page.getByRole('alert').filter({ hasText: message }).waitFor()
      await expectNoAttack(page)
    })
  )
})
