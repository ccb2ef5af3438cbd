/** Opens every screen address and shortcut, and checks what the page shows. */
import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { joinTab, waitForStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { operatorUrlOf } from '../support/roomScreens.ts'
import { startServer, type RunningServer } from '../support/server.ts'
import { teacherUrlOf } from '../support/teacherUrl.ts'
import { waitFor } from '../support/wait.ts'

const SHOWN_MS = 30_000

const LESSONS = `double-spending own-block validity partition quorum-size quorum-overlap two-phases accountability
  leader-failure leader-or-lottery fault-threshold slow-or-dead veto same-leader grinding fairness sybil proof-of-space
  forks longest-chain-partition confirmations selfish-mining light-clients forced-recovery real-protocols`.split(/\s+/)
const EXERCISES = [
  'leader',
  'backup',
  'majority',
  'restart',
  'equivocation',
  'second-phase',
  'lock',
  'log',
  'once',
  'replicate'
]
const upTo = (last: number) => Array.from({ length: last }, (_, i) => i + 1)
const sample = (name: string) => readFileSync(new URL(`../../vectors/released/${name}`, import.meta.url), 'utf8')
const hashesIn = (text: string) => text.match(/#\/\S+/g)!

/** An address, the tab that must be current, and what must be in the heading, dialog or opened section. */
type Row = [address: string, tab: string, shown: RegExp]

const SCREENS: Row[] = [
  ['#/', 'Live', /block #\d+/],
  ['#/chain', 'Blocks', /^Blocks/],
  ['#/chain/block/1', 'Blocks', /^Block #1/],
  ['#/proof', 'Blocks', /^Proof/],
  ['#/proof/example', 'Blocks', /^Proof/],
  ['#/proof/block/1', 'Blocks', /^Proof/],
  ['#/memes', 'Memes', /^Memes/],
  ['#/memes/gallery', 'Memes', /^Memes/],
  [`#/memes/meme/${'ab'.repeat(32)}`, 'Memes', /^Memes/],
  [`#/memes/remix/${'ab'.repeat(32)}`, 'Memes', /^Memes/],
  ['#/alliances', 'Allies', /^Allies/],
  ['#/apps', 'Apps', /^Apps/],
  ['#/agent', 'Agent', /^Agent/],
  ['#/match', 'Agent', /^Play a match/],
  ['#/match/saved', 'Agent', /^Saved match/],
  ['#/node', 'Node', /^Node/],
  ['#/check', 'Node', /^Connection check/],
  ['#/testnet', 'Testnet', /^Testnet/],
  ['#/learn', 'Course', /^A course in consensus/],
  ['#/learn/concepts', 'Reference', /^How it works/],
  ['#/learn/glossary', 'Reference', /^Glossary/],
  ['#/learn/glossary/quorum', 'Reference', /^Glossary/],
  ['#/learn/protocols', 'Reference', /^Real protocols/],
  ['#/learn/messages', 'Reference', /^Message formats/],
  ['#/learn/messages/vote', 'Reference', /^Message formats/],
  ['#/learn/teach', 'Teach', /^How to run a class/],
  ['#/lab/levels', 'Course', /^A course in consensus/],
  ...[...LESSONS, ...upTo(12)].map((name): Row => [`#/lab/lesson/${name}`, 'Course', /^(?!A course in)./]),
  ...upTo(20).map((level): Row => [`#/lab/level/${level}`, 'Course', /^(?!A course in)./]),
  ...EXERCISES.map((id): Row => [`#/lab/exercise/${id}`, 'Course', /^(?!A course in)./]),
  ['#/lab', 'Simulator', /block/],
  ['#/lab/room', 'Simulator', /./],
  ['#/lab/rules', 'Simulator', /rules/i],
  ['#/lab/rule/leader-only', 'Simulator', /./],
  ['#/lab/rule/leader-only/19', 'Simulator', /./],
  ['#/lab/longest-chain', 'Simulator', /./],
  ['#/lab/longest-chain/both', 'Simulator', /./],
  ['#/lab/double-spend?q=30&z=2', 'Simulator', /./],
  ['#/lab/selfish-mining?q=30&g=50', 'Simulator', /./],
  ...hashesIn(sample('9675733/links/lab-links.tsv')).map((link): Row => [link, 'Simulator', /./]),
  ['#/lab/workbench', 'Write a protocol', /^Write a protocol/],
  [hashesIn(sample('83bdf80b/workbench/link.txt'))[0]!, 'Write a protocol', /^Write a protocol/],
  [hashesIn(sample('a177de3b/workbench/link.txt'))[0]!, 'Write a protocol', /^Write a protocol/],
  [hashesIn(sample('a177de3b/workbench/assignment-link.txt'))[0]!, 'Write a protocol', /Two-phase commit/],
  ['#/lab/assignment', 'Write a protocol', /assignment/],
  ['#/lab/workbench/store', 'Write a protocol', /^Write a protocol/],
  ['#/lab/workbench/store/applied-twice', 'Write a protocol', /^Write a protocol/],
  ['#/lab/workbench/raft', 'Write a protocol', /^Write a protocol/],
  ['#/lab/workbench/raft/figure-8', 'Write a protocol', /^Write a protocol/]
]

const SECTIONS: Row[] = [
  ['#/?open=goals', 'Live', /Goals/],
  ['#/chain?open=turns', 'Blocks', /Turns/],
  ['#/agent?open=editor', 'Agent', /^Agent/],
  ['#/agent?open=attempts', 'Agent', /Attempts/],
  ['#/agent?open=social', 'Agent', /Strategy/],
  ['#/agent?open=presets', 'Agent', /^Agent/],
  ['#/alliances?open=standings', 'Allies', /Who may win the next block/],
  ['#/alliances?open=influence', 'Allies', /[Ii]nfluence/],
  ['#/alliances?open=suggestions', 'Allies', /whom to ask/],
  ['#/alliances?open=reasons', 'Allies', /whom to ask/],
  ['#/alliances?open=answers', 'Allies', /whom to ask/],
  ['#/alliances?open=alliances', 'Allies', /alliances/],
  ['#/alliances?open=conflicts', 'Allies', /Conflicts/],
  ['#/alliances?open=trust', 'Allies', /trust/],
  ['#/chain?open=room', 'Blocks', /rules/i],
  ['#/you', 'Account', /^Account/],
  ['#/you?open=deposit', 'Account', /^Account/],
  ['#/node?open=membership', 'Node', /Membership/],
  ['#/node?open=peers', 'Node', /Connections/],
  ['#/node?open=storage', 'Node', /Storage/],
  ['#/node?open=diagnostics', 'Node', /Diagnostics/],
  ['#/node?open=stop', 'Node', /Stop or erase/],
  ['#/lab/workbench?open=reference', 'Write a protocol', /API reference/],
  ['#/lab/workbench?open=search', 'Write a protocol', /Search settings/]
]

const SHORTCUTS: Row[] = [
  ['2', 'Blocks', /^Blocks/],
  ['1', 'Live', /block #\d+/],
  ['3', 'Node', /^Node/],
  ['4', 'Memes', /^Memes/],
  ['5', 'Allies', /^Allies/],
  ['6', 'Blocks', /^Proof/],
  ['7', 'Blocks', /Turns/],
  ['8', 'Agent', /^Agent/],
  ['9', 'Course', /^A course in consensus/],
  ['t', 'Testnet', /^Testnet/],
  ['y', 'Account', /^Account/],
  ['0', 'Simulator', /block/],
  ['e', 'Simulator', /block/]
]

let server: RunningServer
let page: Page
const report = reporter(
  () => [page],
  () => server.output()
)

beforeAll(async () => {
  server = await startServer()
  page = await joinTab(await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' }), server.url)
  await waitForStatus(page, 'a registration', ({ reasonCode }) => reasonCode === 'eligible', SHOWN_MS)
})
afterAll(async () => {
  await page?.context().close()
  await server?.stop()
})

/** Reads the current tab, and the titles of the screen and of whatever the address has opened. */
const readScreen = (from: Page) =>
  from.evaluate(() => {
    const current = [...document.querySelectorAll('.head [aria-current]')].at(-1)
    const titles = [
      ...document.querySelectorAll('main h1, dialog[open] h2, main details[open] > summary h2'),
      document.activeElement?.closest('main section')?.querySelector('h2')
    ]
    return {
      tab: current?.textContent?.trim(),
      shown: titles.flatMap(title => title?.textContent?.trim() ?? []).join(' | ')
    }
  })

const waitForScreen = ([what, tab, shown]: Row, on = page) =>
  waitFor(
    `${what} to show ${shown} under ${tab}`,
    () => readScreen(on),
    found => found.tab === tab && shown.test(found.shown) && !/not found|could not be loaded/.test(found.shown),
    SHOWN_MS
  )

/** Shows an address that does not exist, so that the previous screen cannot satisfy the next check. */
async function leaveScreen(): Promise<void> {
  await showScreen(page, '#/nowhere')
  await page.getByRole('heading', { name: 'Screen not found' }).waitFor()
}

describe('an address', () => {
  it.each([...SCREENS, ...SECTIONS])('%s opens under %s', (...row) =>
    report(`address ${row[0].slice(0, 40)}`, async () => {
      await leaveScreen()
      await showScreen(page, row[0])
      expect((await waitForScreen(row)).tab).toBe(row[1])
    })
  )

  it('of a room, a class or the server’s rooms opens its own page', async () => {
    const context = await (await sharedBrowser()).newContext()
    for (const [url, ready] of [
      [`${server.url}/#/room/${'ab'.repeat(32)}`, '.room h1'],
      [await teacherUrlOf(server), '.teacher h1'],
      [`${server.url}/#/class`, '.projector h1'],
      [`${server.url}/#/class/past`, 'input[type=file]'],
      [`${server.url}/#/rooms`, 'h2:text-is("Your rooms")'],
      [`${server.url}/#/rooms/new`, 'h1:text-is("Make a room")'],
      [await operatorUrlOf(server), 'main table']
    ] as const) {
      const visitor = await openPage(context, url)
      await visitor.locator(ready).first().waitFor({ state: 'attached' })
      expect(await visitor.getByText('Screen not found').count()).toBe(0)
      await visitor.close()
    }
    await context.close()
  })
})

it.each(SHORTCUTS)('the shortcut %s opens %s', (...row) =>
  report(`shortcut ${row[0]}`, async () => {
    await leaveScreen()
    await page.keyboard.press(row[0])
    expect((await waitForScreen(row)).tab).toBe(row[1])
  })
)
