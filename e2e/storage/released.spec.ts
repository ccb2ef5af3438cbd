/** Tests that the page can open the Chromium profiles and saved classes that releases wrote. */
import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { chromium, type BrowserContext, type Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { appIn } from '../support/apps.ts'
import { launchOptions } from '../support/chromium.ts'
import { Classroom, press } from '../support/classroom.ts'
import { hashAt, waitForStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { waitForPlots } from '../support/plots.ts'
import { withReport } from '../support/report.ts'
import { sample, unpackSample } from '../support/samples.ts'
import { startServer } from '../support/server.ts'
import { startStaticServer, type StaticServer } from '../support/staticServer.ts'
import { downloadResults, showPreparedQuestions } from '../support/teacher.ts'
import { scaleTimeout, waitFor } from '../support/wait.ts'

/** Browser storage is tied to an origin, so the page must be served at its original address. */
const ORIGINAL_HOST = '127.0.0.1:8320'
const START_MS = 60_000

const remove = (folder: string) => rm(folder, { recursive: true, force: true, maxRetries: 5 })

/** Starts a browser in which the original address leads to this port. */
async function openProfile(profile: string, port: number, original = ORIGINAL_HOST): Promise<BrowserContext> {
  const options = await launchOptions([`--host-resolver-rules=MAP ${original} 127.0.0.1:${port}`])
  const context = await chromium.launchPersistentContext(profile, options)
  context.setDefaultTimeout(scaleTimeout(START_MS))
  return context
}

/** Starts a release's room, and a browser with that release's profile for the address `original`. */
async function openRoomWithProfile(release: string, room: string, profileName: string, original: string) {
  const folder = await unpackSample(`${release}/server/${room}.tar.gz`)
  onTestFinished(() => remove(folder))
  const profile = await unpackSample(`${release}/browser/${profileName}.tar.gz`)
  onTestFinished(() => remove(profile))
  const server = await startServer({ dataDir: join(folder, 'data') })
  onTestFinished(() => server.stop())
  const context = await openProfile(profile, server.port, original)
  onTestFinished(() => context.close())
  return { server, context }
}

/** Starts a release's room that holds a class, and opens the teacher's screen. */
async function resumeClass(release: string, name: string): Promise<Classroom> {
  const folder = await unpackSample(`${release}/server/${name}.tar.gz`)
  onTestFinished(() => remove(folder))
  // A class that was taught long ago counts as over.
  const file = join(folder, 'data', 'class.json')
  await writeFile(file, (await readFile(file, 'utf8')).replace(/"taughtAt":\d+/, `"taughtAt":${Date.now()}`))
  const server = await startServer({ dataDir: join(folder, 'data') })
  onTestFinished(() => server.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  return room
}

let host: StaticServer
let page: Page

/**
 * Opens the page in a release's profile for the specs of one group.
 * @param reopenedAt a time shortly after the profile was written, so that the result does not depend
 *   on today's date
 */
function useProfile(release: string, reopenedAt: number): void {
  let profile: string
  let context: BrowserContext

  beforeAll(async () => {
    host = await startStaticServer({
      workerPrelude: `const { now } = Date; Date.now = () => now() + ${reopenedAt - Date.now()}`
    })
    profile = await unpackSample(`${release}/browser/profile-static-8320.tar.gz`)
    context = await openProfile(profile, host.port)
    page = await openPage(context, `http://${ORIGINAL_HOST}/`)
  })
  afterAll(async () => {
    await context?.close()
    await host?.stop()
    if (profile) await remove(profile)
  })
}

const report = (name: string, body: () => Promise<void>) =>
  withReport(
    name,
    () => [page],
    () => host.missed.join('\n'),
    body
  )

describe('browser data from release 9675733', () => {
  useProfile('9675733', 1_798_239_600_000)

  it('restores the agent with its key, its chain and its proof-of-space plot', () =>
    report('released-agent', async () => {
      const status = await waitForStatus(page, 'the stored chain', each => each.finalHeight >= 25, START_MS)
      expect(status).toMatchObject({
        name: 'Comet-13',
        agentId: '0322a15ace0748b6f4772043341abf7feb1f7d82',
        family: 'spacetime'
      })
      expect(await hashAt(page, 25)).toBe('4e3ce36c19eaa7052ecce8be1987fa7eff6ee7f364cd19bf031a1cd42dd414a7')
      expect(await waitForPlots(page, 'the stored plot', plot => plot.state === 'whole')).toMatchObject([
        { bytes: 1081344, repairedParts: 0, problem: null }
      ])
      await waitForStatus(page, 'a new final block', each => each.finalHeight > 26, START_MS)
    }))

  it('still shows the user’s solved puzzle and finished lesson in the simulator lab', () =>
    report('released-progress', async () => {
      await showScreen(page, '#/lab/levels')
      await page.getByText(/^You have solved 1 of \d+ levels/).waitFor()
      await showScreen(page, '#/learn')
      await page.locator('a[href="#/lab/lesson/leader-or-lottery"]', { hasText: '✓' }).waitFor()
      expect(await page.locator('a[href^="#/lab/lesson/"]', { hasText: '✓' }).count()).toBe(1)
    }))

  it('opens the saved class', () =>
    report('released-class', async () => {
      await showScreen(page, '#/class/past')
      await page.getByLabel('Open a saved class').setInputFiles(sample('9675733/class/quorumble-class.json'))
      await page.getByText('Replay: the class as it was').waitFor()
      await page.getByRole('slider').press('End')
      await page.getByText('Is block 10 final?').first().waitFor()
    }))
})

describe('browser data from release de6050d3', () => {
  useProfile('de6050d3', 1_798_334_500_000)

  it('restores the testnet with its four nodes, and continues its chain', () =>
    report('released-testnet', async () => {
      const status = await waitForStatus(page, 'the stored chain', each => each.finalHeight >= 5, START_MS)
      expect(status).toMatchObject({ name: 'Fern-62', agentId: '134d0092c94921343547165ce5a9d53dff539efb' })
      expect(await hashAt(page, 5)).toBe('8a93b1c8997d6e89cf0dbc8776ce5fbbec5fdb4063e6bef277c22f0aefe9f200')
      await showScreen(page, '#/testnet')
      for (const name of ['Vole-95', 'Basil-64', 'Otter-69']) await page.getByRole('row', { name }).waitFor()
      await waitForStatus(page, 'new final blocks', each => each.finalHeight > status.finalHeight + 2, START_MS)
    }))

  it('opens the saved class', () =>
    report('released-second-class', async () => {
      await showScreen(page, '#/class/past')
      await page.getByLabel('Open a saved class').setInputFiles(sample('de6050d3/class/quorumble-class.json'))
      await page.getByText('Replay: the class as it was').waitFor()
      await page.getByRole('slider').press('End')
      await page.getByText('Zoë').first().waitFor()
    }))
})

describe('browser data from release 83bdf80b', () => {
  useProfile('83bdf80b', 1_798_583_700_000)
  const DISAGREEMENT = 'Node 0 decided “b1”, but node 1 decided “a1”.'
  const openFile = (name: string) => page.getByLabel('Open file').setInputFiles(sample(`83bdf80b/workbench/${name}`))

  it('restores the chaos room with its bots and the reached goal, and continues its chain', () =>
    report('released-chaos-room', async () => {
      const status = await waitForStatus(page, 'the stored chain', each => each.finalHeight >= 4, START_MS)
      expect(status).toMatchObject({ name: 'Vole-64', family: 'chaos', quorum: { validators: 4 } })
      expect(await hashAt(page, 4)).toBe('f265dc80c1041bde6f229553549c28c46a88a4b423bf49a7a1cf152295813330')
      await showScreen(page, '#/?open=goals')
      await page.locator('li.done[data-goal="ally"]').waitFor()
      await page.keyboard.press('Escape')
      await waitForStatus(page, 'new final blocks', each => each.finalHeight > status.finalHeight + 2, START_MS)
    }))

  it('opens and removes both the chaos room and a testnet that is stored as that release stored it', () =>
    report('released-both-testnets', async () => {
      const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
      const waitForChain = (family: string, height: number) =>
        waitForStatus(
          page,
          `${family} beyond ${height}`,
          each => each.family === family && each.finalHeight > height,
          START_MS
        )
      const chaos = await waitForChain('chaos', 4)
      await showScreen(page, '#/testnet')
      await page.getByRole('row', { name: 'GiggleBot' }).waitFor()
      await press('Start another testnet')
      await press('Start 4 nodes')
      const testnet = await waitForChain('midnight', 1)
      await page.evaluate(key => {
        const { networkId, workers, partition, isRemoved } = JSON.parse(localStorage.getItem(key)!) as Record<
          string,
          unknown
        >
        localStorage.setItem('quorumble.testnet', JSON.stringify({ networkId, workers, partition, isRemoved }))
        localStorage.removeItem(key)
      }, `quorumble.testnet.${testnet.networkId}`)
      await page.reload()

      for (const before of [chaos, testnet]) {
        await press('Open')
        expect((await waitForChain(before.family, before.finalHeight + 2)).agentId).toBe(before.agentId)
        expect(await hashAt(page, before.finalHeight)).toBe(before.finalHash)
      }
      for (const button of ['Remove…', 'Remove the testnet']) {
        await press(button)
        await press('Remove')
      }
      await page.getByRole('button', { name: 'Start 4 nodes' }).waitFor()
      const stored = await page.evaluate(async () => [
        ...Object.keys(localStorage),
        ...(await indexedDB.databases()).map(({ name }) => name ?? '')
      ])
      const traces = [
        'quorumble.testnet',
        'quorumble.chaosRoom',
        ...[chaos, testnet].map(({ networkId }) => networkId.slice(0, 12))
      ]
      expect(stored.filter(name => traces.some(trace => name.includes(trace)))).toEqual([])
    }))

  it('restores the workbench’s draft and its stored counterexample', () =>
    report('released-draft', async () => {
      await showScreen(page, '#/lab/workbench')
      const editor = page.locator('.cm-content')
      await editor.press('ControlOrMeta+End')
      await expect.poll(() => editor.innerText(), { timeout: scaleTimeout(5000) }).toContain('// A draft by Zoë.')
      await showScreen(page, '#/lab/workbench/paxos/broken-promise')
      await page.getByText(/^Replayed the saved counterexample/).waitFor()
      await page.getByText(DISAGREEMENT).first().waitFor()
    }))

  it('replays the counterexamples in the workbench’s files and link', () =>
    report('released-workbench', async () => {
      await showScreen(page, '#/lab/workbench')
      await openFile('counterexample.js')
      await page.getByText(/^Step \d+ of 203/).waitFor()
      await openFile('paxos-broken-promise.js')
      await page.getByText(DISAGREEMENT).first().waitFor()

      await showScreen(page, '#/learn')
      await showScreen(page, (await readFile(sample('83bdf80b/workbench/link.txt'), 'utf8')).trim())
      await page.getByText(/^Step 47 of 47/).waitFor()
      await page.getByText(DISAGREEMENT).first().waitFor()
    }))

  it('opens the saved class', () =>
    report('released-third-class', async () => {
      await showScreen(page, '#/class/past')
      await page.getByLabel('Open a saved class').setInputFiles(sample('83bdf80b/class/quorumble-class.json'))
      await page.getByText('Replay: the class as it was').waitFor()
      await page.getByRole('slider').press('End')
      await page.getByText('Is block 5 final?').first().waitFor()
    }))
})

describe('browser data from release a177de3b', () => {
  useProfile('a177de3b', 1_798_669_500_000)
  const APPLIED_TWICE = 'applied client 1’s append of “b1” twice'
  const link = async (name: string) => (await readFile(sample(`a177de3b/workbench/${name}`), 'utf8')).trim()

  async function expectDraft(ending: string): Promise<void> {
    const editor = page.locator('.cm-content')
    await editor.press('ControlOrMeta+End')
    await expect.poll(() => editor.innerText(), { timeout: scaleTimeout(5000) }).toContain(ending)
  }

  it('restores the testnet, and the browser’s own room with its journal', () =>
    report('released-vision-testnet', async () => {
      const status = await waitForStatus(page, 'the stored chain', each => each.finalHeight >= 4, START_MS)
      expect(status).toMatchObject({ name: 'Zoë Ångström', family: 'vision', room: { rules: 8 } })
      expect(await hashAt(page, 4)).toBe('233f4eb3dbc2ba01ce3a34fae28b413feed6be616b3c7d0166701a4ec04efdfa')
      await waitForStatus(page, 'new final blocks', each => each.finalHeight > status.finalHeight + 2, START_MS)

      await showScreen(page, '#/testnet')
      await page.getByRole('button', { name: 'Back to your room' }).click()
      await waitForStatus(
        page,
        'the own room',
        each => each.networkId !== status.networkId && each.finalHeight > 6,
        START_MS
      )
      expect(await hashAt(page, 6)).toBe('906d5ef5c3968e462f982173ab22712273ab0fbf650603092dc9bc50dfd4fbbf')
      expect(JSON.stringify(await page.evaluate('window.quorumble.transactions()'))).toContain(
        '9d8ffce792f78bed5796334c0b8b5761050b595ab26852bb256c5aa0dd85e151'
      )
    }))

  it('restores the workbench’s draft, its earlier version and the draft for an assignment', () =>
    report('released-drafts', async () => {
      await showScreen(page, '#/lab/workbench')
      await expectDraft('// A draft by Zoë.')
      await page.locator('summary', { hasText: 'Earlier versions' }).click()
      await page.getByRole('button', { name: 'Restore' }).click()
      await expectDraft('// An earlier draft by Zoë.')
      await showScreen(page, await link('assignment-link.txt'))
      await page.getByRole('heading', { name: 'Two-phase commit' }).waitFor()
      await expectDraft('// Homework by Zoë.')
    }))

  it('replays the store’s counterexample from its link and its file', () =>
    report('released-store', async () => {
      await showScreen(page, await link('link.txt'))
      await page.getByText(/^Step 23 of 23/).waitFor()
      await page.getByText(APPLIED_TWICE).first().waitFor()

      await showScreen(page, '#/learn')
      await showScreen(page, '#/lab/workbench/raft')
      await page.getByLabel('Open file').setInputFiles(sample('a177de3b/workbench/counterexample.js'))
      await page.getByText(/^Step \d+ of 23/).waitFor()
    }))

  it('opens the saved class, whose frames are packed', () =>
    report('released-packed-class', async () => {
      await showScreen(page, '#/class/past')
      await page.getByLabel('Open a saved class').setInputFiles(sample('a177de3b/class/quorumble-class.json'))
      await page.getByText('Replay: the class as it was').waitFor()
      await page.getByRole('slider').press('End')
      await page.getByText('Who has a seat?').first().waitFor()
    }))
})

describe('browser data from release b312a0f4', () => {
  const NETWORK_ID = 'a58b9ff9e91d38475d814edc3329b097b7a84c38665fe8b2b87300670a8df1ae'

  /** Starts the room with channels, and a browser with the profile in which the library has stored its node. */
  async function openRoom() {
    const folder = await unpackSample('b312a0f4/server/midnight-channels.tar.gz')
    onTestFinished(() => remove(folder))
    const profile = await unpackSample('b312a0f4/browser/profile-library-8320.tar.gz')
    onTestFinished(() => remove(profile))
    const server = await startServer({ dataDir: join(folder, 'data') })
    onTestFinished(() => server.stop())
    const context = await openProfile(profile, server.port)
    onTestFinished(() => context.close())
    return context
  }

  /** Returns the keys of a database's store. It runs in the page. */
  async function storedKeys([database, store]: readonly [string, string]): Promise<IDBValidKey[]> {
    const opening = indexedDB.open(database)
    await new Promise(resolve => opening.addEventListener('success', resolve))
    const reading = opening.result.transaction(store).objectStore(store).getAllKeys()
    await new Promise(resolve => reading.addEventListener('success', resolve))
    opening.result.close()
    return reading.result
  }

  it('restores the library’s agent, and the auction that its channel cache holds', async () => {
    const context = await openRoom()
    const tab = await openPage(context, `http://${ORIGINAL_HOST}/healthz`)
    const cached = await tab.evaluate(storedKeys, ['quorumble-channels', 'runs'] as const)
    expect(cached).toContainEqual([`${NETWORK_ID}/auction-lots-1`, 2])

    await tab.goto(`http://${ORIGINAL_HOST}/examples/auction.html`)
    // The lot's time is up, so the page soon closes it. "(you)" shows that the page has the bidder's key.
    await tab.getByText(/^(Highest bid:|Sold to) .?<i>Lin<\/i>.? \(you\)$/).waitFor()
    expect(await tab.locator('#title').textContent()).toBe('<img src=x onerror=alert(1)> Café')
    // That takes a new message with the agent's next nonce, which must continue the cached ones.
    await tab.getByText(/^Sold to /).waitFor()
    await tab.reload()
    await tab.getByText(/^Sold to /).waitFor()
    expect(await tab.locator('#bids li').count()).toBe(1)
  })

  it('opens the saved class with its questions', async () => {
    const tab = await openPage(await openRoom(), `http://${ORIGINAL_HOST}/#/class/past`)
    await tab.getByLabel('Open a saved class').setInputFiles(sample('b312a0f4/class/quorumble-class.json'))
    await tab.getByText('Replay: the class as it was').waitFor()
    await tab.getByRole('slider').press('End')
    await tab.getByText('Café or <b>tea</b>?').first().waitFor()
  })
})

describe('browser data from release 7d81f30b', () => {
  const HOST = '127.0.0.1:8330'

  const openRoom = () => openRoomWithProfile('7d81f30b', 'midnight-outbox', 'profile-outbox-8330', HOST)

  it('sends each action of the pixel wall’s outbox once and in order', async () => {
    const { server, context } = await openRoom()
    await openPage(context, `http://${HOST}/examples/pixels.html`)
    const painted = async (): Promise<number[]> => {
      const { messages } = await (await fetch(`${server.url}/api/channels/pixels-1`)).json()
      return messages.slice(1).flatMap(({ text }: { text: string }) => JSON.parse(text).pixels)
    }
    const pixels = await waitFor('the stored actions', painted, all => all.length >= 16, START_MS)
    expect(pixels).toEqual(Array.from({ length: 16 }, (_, i) => i + 1))
  })

  it('opens the saved class', async () => {
    const tab = await openPage((await openRoom()).context, `http://${HOST}/#/class/past`)
    await tab.getByLabel('Open a saved class').setInputFiles(sample('7d81f30b/class/quorumble-class.json'))
    await tab.getByText('Replay: the class as it was').waitFor()
    await tab.getByRole('slider').press('End')
    await tab.getByText('#49').first().waitFor()
  })
})

describe('browser data from release 3deaa5f0', () => {
  const HOST = '127.0.0.1:8260'
  const text = (name: string) => readFile(sample(`3deaa5f0/${name}`), 'utf8')

  it('restores the agent, the private stores of its applications and its place in the course', async () => {
    const { context } = await openRoomWithProfile('3deaa5f0', 'midnight-apps', 'profile-stores-8260', HOST)
    const tab = await openPage(context, `http://${HOST}/#/apps/536fdfd93961`)
    await appIn(tab).getByText('Notes: 2, secret: Å <b>7</b> 🎲').waitFor()
    await appIn(tab).getByText('Sum 2, 0 pending').waitFor()
    await waitForStatus(
      tab,
      'Lin, at a new final block',
      each => each.name === 'Lin' && each.finalHeight > 108,
      START_MS
    )

    await showScreen(tab, '#/learn')
    await tab.getByRole('link', { name: 'Continue: 2.1 A network partition' }).waitFor()
    await showScreen(tab, '#/apps/dice')
    await appIn(tab).getByText('hash 682a69 · secret hidden').waitFor()
    const secret = await appIn(tab)
      .locator('body')
      .evaluate(() => localStorage.getItem(localStorage.key(0)!))
    expect(secret).toBe('c027876554bfb541df2e1ef1ee8650524d446093e463f048f2ac579ad4325800')
    await showScreen(tab, '#/apps/0fde7f0a0c8c')
    await appIn(tab).getByText('11926 rows').waitFor()
  })

  it('gives the teacher the same results, and the drafts in the tab’s session', async () => {
    const { teacher } = await resumeClass('3deaa5f0', 'midnight-class-code')
    await teacher.getByText('2 of 6 asked').waitFor()
    await showPreparedQuestions(teacher)
    await teacher.getByText('Which cell is <u>text</u>?').first().waitFor()
    // That release numbered the columns in the order of asking. The screen lists the second question as the third.
    expect(await downloadResults(teacher)).toBe((await text('class/results.csv')).replaceAll('"Q2', '"Q3'))

    const items = JSON.parse(await text('browser/teacher-session-storage.json')) as Record<string, string>
    await teacher.addInitScript(all => void Object.assign(window === top ? sessionStorage : {}, all), items)
    await teacher.reload()
    const drafts = () =>
      teacher.locator('textarea').evaluateAll(all => all.map(each => (each as HTMLTextAreaElement).value))
    const poll = { timeout: scaleTimeout(START_MS) }
    await expect.poll(drafts, poll).toContainEqual(expect.stringMatching(/^1\. What does this code print\?/))
    await press(teacher, /^Cancel$/)
    await expect.poll(drafts, poll).toContain('Is this draft kept?\n* Yes\nNo')
    expect(await teacher.evaluate('window.ran')).toBeUndefined()
  })

  it('opens the saved class', async () => {
    const room = await resumeClass('3deaa5f0', 'midnight-class-code')
    const tab = await room.visit(`${room.server.url}/#/class/past`)
    await tab.getByLabel('Open a saved class').setInputFiles(sample('3deaa5f0/class/quorumble-class.json'))
    await tab.getByText('Replay: the class as it was').waitFor()
    await tab.getByRole('slider').press('End')
    await tab.getByText('#125').first().waitFor()
    await tab.getByText('Zoë').first().waitFor()
  })
})

describe('browser data from release 6670d1e3', () => {
  const HOST = '127.0.0.1:8290'
  const text = (name: string) => readFile(sample(`6670d1e3/${name}`), 'utf8')
  const openRoom = () => openRoomWithProfile('6670d1e3', 'backed-apps-outbox', 'profile-writers-8290', HOST)

  it('restores both agents, one of which is locked, and the store that both wrote', async () => {
    const { context } = await openRoom()
    const first = await openPage(context, `http://${HOST}/#/apps/bb9aac628a61`)
    await appIn(first).getByText('Kept: last of Lin=constructor Å🎲, last of Maple-38=coffee Å🎲').waitFor()
    await appIn(first).getByText('Counts: constructor=2, tea=1, toString=1; 0 pending').waitFor()
    const lin = await waitForStatus(
      first,
      'Lin, at a new final block',
      each => each.name === 'Lin' && each.finalHeight > 17,
      START_MS
    )

    const second = await openPage(context, `http://${HOST}/`)
    await second.getByText('Maple-38', { exact: true }).waitFor()
    await second.getByRole('button', { name: 'Take part' }).click()
    await second.getByText(/Maple-38.* is locked/).waitFor()
    await second.getByLabel('Passphrase', { exact: true }).fill('correct horse battery staple')
    await second.getByRole('button', { name: 'Unlock and join' }).click()
    const maple = await waitForStatus(second, 'a new final block', each => each.finalHeight > lin.finalHeight, START_MS)
    expect(maple).toMatchObject({ name: 'Maple-38', agentId: 'acf52943fe5027bf6d29bd38cc290cd8eebf5bba' })
  })

  it('returns to the step of a lesson that the tab’s session holds', async () => {
    const { context } = await openRoom()
    const items = JSON.parse(await text('browser/lesson-session-storage.json')) as Record<string, string>
    await context.addInitScript(all => void Object.assign(window === top ? sessionStorage : {}, all), items)
    const tab = await openPage(context, `http://${HOST}/#/lab/lesson/partition`)
    await tab.getByText('Step 3 of 10').waitFor()
  })

  it('gives the teacher the same results, and opens the saved class', async () => {
    const room = await resumeClass('6670d1e3', 'backed-class')
    await room.teacher.getByText('2 of 3 asked').waitFor()
    // That release numbered a prediction like a prepared question.
    expect(await downloadResults(room.teacher)).toBe(
      (await text('class/results.csv')).replaceAll('"Q3', '"Prediction 1')
    )

    const tab = await room.visit(`${room.server.url}/#/class/past`)
    await tab.getByLabel('Open a saved class').setInputFiles(sample('6670d1e3/class/quorumble-class.json'))
    await tab.getByText('Replay: the class as it was').waitFor()
    await tab.getByRole('slider').press('End')
    await tab.getByText('Lent tickets added no votes.').first().waitFor()
    await tab.getByText('Zoë').first().waitFor()
  })
})
