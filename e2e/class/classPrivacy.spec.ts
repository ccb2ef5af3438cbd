/** Tests that typed names stay in the class, and that the teacher's secret does not stay on the screen. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { appIn, openFile } from '../support/apps.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { Classroom, FINAL_MS, press, VOTES_MS } from '../support/classroom.ts'
import { join, joinTab, serverStatus, status, waitForStatus } from '../support/node.ts'
import { readApi, readBrowserStorage, readNode, recordStreams, sourcesWith } from '../support/outsider.ts'
import type { Sources } from '../support/outsider.ts'
import { hideTab, openPage, showScreen, showTab } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { askPrepared, downloadPastClass, prepareQuestions, waitForResult } from '../support/teacher.ts'
import { projectorHashOn } from '../support/teacherUrl.ts'
import { waitFor } from '../support/wait.ts'
import { withoutServer } from '../support/withoutServer.ts'

const NAMES = ['Wilhelmina Quillfeather', 'Þórgunnur Ångströmská', '勅使河原 さくらこ']
/** The name that the teacher gives the last student. */
const RENAMED = 'Ксенофонт'
/** The search is for single words, so that it also finds a shortened name. */
const WORDS = [...NAMES, RENAMED].flatMap(name => name.split(' '))
const NAME_FIELD = 'Your name, shown to the class'
const QUESTION = 'How many of four votes are a quorum?\nTwo\n*Three'

/** With and without a made-up secret. Each reloads the page. */
const CLASS_SCREENS = ['#/class', '#/class/past', '#/class/teacher', '#/class/teacher=guess', '#/', '#/?class=GUESS']
const ROOM_SCREENS = `/ /chain /chain/block/1 /proof /memes /memes/gallery /alliances /apps /agent /match /match/saved
  /you /node /check /testnet /learn /learn/teach /lab`
  .split(/\s+/)
  .map(path => `#${path}`)

/** An application that publishes the name that it knows for its user. */
const GUEST_BOOK = `<title>Guest book</title><output></output><button hidden>Sign</button>
<script type="module">
  import { startNode } from '/quorumble.js'
  const node = await startNode()
  const book = await node.app({ channel: 'book', initial: [], apply: (names, name) => void names.push(name) })
  book.subscribe(names => (document.querySelector('output').value = names.length + ' signed: ' + names))
  Object.assign(document.querySelector('button'), { hidden: false, onclick: () => book.send(node.status().name) })
</script>`

const panelOf = (page: Page) => page.getByRole('region', { name: 'Class', exact: true })
/** The picture of an experiment's result has room only for the first name. */
const authorsNameOn = (page: Page) => page.getByText(WORDS[0]!).filter({ visible: true }).first()

async function publishMeme(student: Page): Promise<void> {
  await showScreen(student, '#/memes')
  await press(student, /^Finish line/)
  await press(student, 'Publish')
  await student.getByTestId('progress').getByRole('link', { name: 'See it' }).waitFor()
  await showScreen(student, '#/')
}

/** Returns the body of each reply that the page gets from the API from now on. */
function recordReplies(page: Page): string[] {
  const bodies: string[] = []
  page.on('response', async response => {
    if (response.url().includes('/api/')) bodies.push(await response.text().catch(() => ''))
  })
  return bodies
}

describe('a class on a server', () => {
  let server: RunningServer
  let room: Classroom
  let streams: Sources
  const listening = new AbortController()
  /** The address and the headers of each request by a student's page, which a proxy can log. */
  const requests: string[] = []
  /** The pages of outsiders, which are open throughout the lesson. */
  const onlookers: { name: string; page: Page; replies: string[] }[] = []

  const get = async (path: string) => (await fetch(`${server.url}/api/${path}`)).json()

  /** Both forms of the class's code, as they are sent and as the projector shows them. */
  async function codes(): Promise<string[]> {
    const { code, secret } = (await room.teach()).invitation
    return [code, `${code.slice(0, 4)}-${code.slice(4)}`, secret]
  }

  async function enter(name: string): Promise<void> {
    const student = await room.visit('about:blank', {}, 'unseen')
    room.students.push(student)
    student.context().on('request', request => requests.push(request.url(), JSON.stringify(request.headers())))
    await student.goto(await room.link())
    await room.asStudent(student, async () => {
      await student.getByLabel(NAME_FIELD).fill(name)
      await press(student, /^Join as/)
      await panelOf(student).getByText(name).waitFor()
    })
  }

  /** Returns the values for the routes that have a parameter: every agent, block, transaction, meme and application. */
  async function everythingInTheRoom(): Promise<Parameters<typeof readApi>[1]> {
    const { finalHeight } = await serverStatus(server.url)
    const heights = Array.from({ length: finalHeight }, (_, index) => index + 1)
    const transactions: { id: string; subject: string }[] = []
    for (const height of heights)
      for (const [index, { id }] of (await get(`blocks/${height}`)).transactionList.entries())
        transactions.push({ id, subject: `transaction/${height}/${index}` })
    const agents = (await get('agents')).items.map(({ publicKey }) => publicKey)
    const [app] = (await get('apps')).items
    return {
      '/api/agents/{agent}': agents,
      '/api/trust/{agent}': agents,
      '/api/custom/{name}': ['lease', 'poll'],
      '/api/channels/{name}': [`${app.launch}.book`],
      '/api/apps/{app}': [app.id],
      '/api/transactions/{id}': transactions.map(({ id }) => id),
      '/api/blocks/{block}': heights,
      '/api/witness/{block}': ['final', ...heights],
      '/api/proof/{subject}': [
        'head',
        ...heights.map(height => `block/${height}`),
        ...transactions.map(({ subject }) => subject),
        ...agents.map(key => `agent/${key}`),
        ...(await get('memes')).items.map(({ id }) => `meme/${id}`)
      ]
    }
  }

  beforeAll(async () => {
    server = await startServer({ intervalMs: 2000 })
    room = await Classroom.open(server)
    streams = await recordStreams(server.url, listening.signal)
    for (const [name, hash] of Object.entries({ visitor: '', 'plain projector': '#/class' })) {
      const page = await room.visit('about:blank')
      onlookers.push({ name, page, replies: recordReplies(page) })
      await page.goto(`${server.url}/${hash}`)
    }
  })
  afterAll(async () => {
    listening.abort()
    await room?.close()
    await server?.stop()
  })
  const report = reporter(
    () => [...room.pages, ...onlookers.map(({ page }) => page)],
    () => server.output()
  )

  it('shows typed names to the teacher, the teacher’s projector and classmates throughout a lesson', () =>
    report('privacy lesson', async () => {
      const { projector, students, teacher } = room
      for (const name of NAMES) await enter(name)
      const [author, classmate] = students as [Page, Page]
      await room.waitForStates('voting', NAMES.length)
      for (const screen of [teacher, projector])
        for (const name of NAMES) await screen.getByText(name).first().waitFor()
      await press(teacher, `More about ${NAMES[2]}`)
      await teacher.getByRole('textbox', { name: NAMES[2] }).fill(RENAMED)
      await teacher.keyboard.press('Enter')
      await room.waitForProjector('the name from the teacher', RENAMED)

      await prepareQuestions(teacher, QUESTION)
      await askPrepared(teacher, 1)
      for (const student of students) await room.asStudent(student, () => press(student, /Three/))
      await room.waitForProjector('all answers', '3 of 3 have answered')
      await press(teacher, 'Show the results')
      await press(teacher, 'Done')

      await room.asStudent(author, async () => {
        await publishMeme(author)
        await showScreen(author, '#/apps')
        await openFile(author, GUEST_BOOK)
        await press(author, 'Offer to the teacher')
        await author.getByText('Offered.').waitFor()
        await showScreen(author, '#/')
      })
      await press(teacher, 'Show: Guest book')
      await room.waitForProjector('the credit', `Guest book, by ${NAMES[0]}`)
      await room.asStudent(classmate, async () => {
        await appIn(classmate).getByRole('button', { name: 'Sign' }).click()
        await appIn(projector)
          .getByText(`1 signed: ${(await status(classmate)).name}`)
          .waitFor()
      })

      await press(teacher, /^Disconnect one/)
      await teacher.getByRole('checkbox', { name: NAMES[0] }).check()
      await press(teacher, 'Run it now')
      await room.asStudent(classmate, async () => {
        await press(classmate, 'Class details')
        await panelOf(classmate).getByText(NAMES[0]!).first().waitFor()
      })
      await waitForResult(teacher)
      await press(teacher, 'Back to normal')
      await room.waitForProjector('the result', 'The others carried on')
    }))

  it('gives an outsider none in any reply, stream, block, export, page or log', () =>
    report('privacy search', async () => {
      const outsider = await room.visit(server.url)
      onTestFinished(() => outsider.context().close())
      const replies = recordReplies(outsider)
      await join(outsider)
      await outsider.getByText('A class is meeting in this room.').waitFor()
      const { finalHeight } = await serverStatus(server.url)
      await waitForStatus(outsider, 'the whole chain', each => each.finalHeight >= finalHeight, VOTES_MS)

      const api = await readApi(server.url, await everythingInTheRoom())
      expect(api.failed).toEqual([])
      const sources: Sources = {
        ...api.replies,
        ...streams,
        ...(await readNode(outsider)),
        'node storage': await readBrowserStorage(outsider),
        'students’ requests': requests.join('\n'),
        'server output': server.output()
      }
      for (const each of [...onlookers, { name: 'outsider', page: outsider, replies }]) {
        sources[`${each.name} page`] = await each.page.content()
        sources[`${each.name} replies`] = each.replies.join('\n')
      }
      expect(sourcesWith(WORDS, sources)).toEqual([])
      const { 'students’ requests': _withCode, ...readable } = sources
      expect(sourcesWith(await codes(), readable)).toEqual([])

      // The same search finds the student under her generated name, so it can read these sources.
      const found = sourcesWith([(await status(room.students[0]!)).name], sources)
      const routes = ['agents', 'memes', 'apps', 'class', 'class?wall=0', 'class/past'].map(path => `/api/${path}`)
      const pages = ['visitor replies', 'plain projector replies', 'plain projector page']
      const node = ['node export', 'node blocks', 'node storage']
      const raw = expect.stringMatching(/^\/api\/proof\/transaction\//)
      expect(found).toEqual(expect.arrayContaining([...routes, ...pages, ...node, raw, 'stream /api/blocks/stream']))
      expect(sources['students’ requests']).toContain(`${server.url}/api/class`)
    }))

  it('takes them from the teacher’s projector and from classmates while the teacher hides them', () =>
    report('privacy hidden', async () => {
      const { projector, teacher } = room
      const classmate = room.students[1]!
      await authorsNameOn(projector).waitFor()
      await teacher.getByLabel('Hide names on the projector and from classmates').check()
      await authorsNameOn(projector).waitFor({ state: 'detached' })
      const nextBoardOn = async (page: Page) =>
        (
          await page.waitForResponse(async reply => (await reply.text().catch(() => '')).includes('"namesHidden":true'))
        ).text()
      const [projected, told] = await Promise.all([nextBoardOn(projector), nextBoardOn(classmate)])
      const names = [NAMES[0]!, NAMES[1]!, RENAMED]
      const namesIn = (text: string) => names.filter(name => text.includes(name))
      expect([namesIn(projected), namesIn(told)]).toEqual([[], [NAMES[1]]])
      expect(namesIn(await teacher.locator('body').innerText())).toEqual(names)
      await teacher.getByLabel('Hide names on the projector and from classmates').uncheck()
    }))

  it.each([
    ['teacher’s secret', async () => room.address, '#/class/teacher'],
    ['projector’s key', async () => `${server.url}/${await projectorHashOn(room.teacher)}`, '#/class']
  ])('takes the %s out of the address and the tab’s history, and keeps it through a reload', (what, urlOf, hash) =>
    report(`privacy ${what}`, async () => {
      const url = await urlOf()
      const bareUrl = new URL(hash, url).href
      const page = await room.visit(url)
      onTestFinished(() => page.context().close())
      await authorsNameOn(page).waitFor()
      expect(page.url()).toBe(bareUrl)
      await page.reload()
      await authorsNameOn(page).waitFor()

      const { entries } = await (await page.context().newCDPSession(page)).send('Page.getNavigationHistory')
      expect(entries.map(entry => entry.url)).toEqual(['about:blank', bareUrl])

      // Someone who copies the address from the screen gets nothing with it, even in the same browser.
      const copy = await openPage(page.context(), bareUrl)
      await copy.getByText(/not the teacher’s address|For the class code and the typed names/).waitFor()
      expect(await authorsNameOn(copy).count()).toBe(0)
    })
  )
})

describe('a stranger who visits every screen', () => {
  let server: RunningServer
  let room: Classroom
  let stranger: Page
  let replies: string[]
  const seen: Sources = {}
  const publicBoard = async () => (await (await fetch(`${server.url}/api/class`)).json()).board

  /** Opens the class's own screens, and then the others as a member of the room. */
  async function visitEverything(moment: string): Promise<void> {
    for (const hash of CLASS_SCREENS) {
      await stranger.goto('about:blank')
      const reply = stranger.waitForResponse(/api\/class/)
      await stranger.goto(`${server.url}/${hash}`)
      // Without any secret, the teacher's screen has nothing to ask.
      await (hash === '#/class/teacher' ? void reply.catch(() => undefined) : reply)
      await stranger.getByRole('heading').first().waitFor()
      seen[`${moment} ${hash}`] = await stranger.content()
    }
    await stranger.goto('about:blank')
    await stranger.goto(server.url)
    await join(stranger)
    const { finalHeight } = await serverStatus(server.url)
    await waitForStatus(stranger, 'the whole chain', each => each.finalHeight >= finalHeight, VOTES_MS)
    for (const hash of ROOM_SCREENS) {
      await showScreen(stranger, hash)
      await stranger.evaluate(() => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))))
      await stranger.locator('main h1').first().waitFor({ state: 'attached' })
      seen[`${moment} ${hash}`] = await stranger.content()
    }
    seen[`${moment} storage`] = await readBrowserStorage(stranger)
  }

  /** What the teacher has of the class, without what changes with every block. */
  async function classState(): Promise<unknown> {
    const { board, invitation, results } = await room.teach({ kind: 'results' })
    return [board.pupils.map(({ name }) => name), board.question, board.isOver, invitation, results]
  }

  async function expectNothingLearnedOrChanged(moment: string): Promise<void> {
    const before = await classState()
    await visitEverything(moment)
    expect(await classState()).toEqual(before)
    const { code, secret } = (await room.teach()).invitation
    const secrets = [...WORDS, code, `${code.slice(0, 4)}-${code.slice(4)}`, secret]
    expect(sourcesWith(secrets, { ...seen, replies: replies.join('\n') })).toEqual([])
    expect(await stranger.context().cookies()).toEqual([])
  }

  beforeAll(async () => {
    server = await startServer({ intervalMs: 2000 })
    stranger = await openPage(await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' }), 'about:blank')
    replies = recordReplies(stranger)
  })
  afterAll(async () => {
    await stranger?.context().close()
    await room?.close()
    await server?.stop()
  })
  const report = reporter(
    () => [stranger, ...(room?.pages ?? [])],
    () => server.output()
  )

  it('opens no class before the lesson', () =>
    report('stranger before', async () => {
      await visitEverything('before')
      expect(await publicBoard()).toBeNull()
    }))

  it('learns no name and no code during the lesson, and changes nothing', () =>
    report('stranger during', async () => {
      room = await Classroom.open(server)
      await room.teach({ kind: 'ask', text: 'Tea?', options: ['Yes', 'No'], correct: 0 })
      const student = await room.enter(NAMES[0]!, { watches: true })
      await room.asStudent(student, async () => {
        await press(student, /Yes$/)
        await student.getByText('✓ your answer').waitFor()
      })
      await waitFor('the answer on the board', publicBoard, board => board.question.answers === 1, FINAL_MS)
      await expectNothingLearnedOrChanged('during')
      expect(sourcesWith([(await status(student)).name], seen), 'the search reads these pages').not.toEqual([])
    }))

  it('does neither after the lesson', () =>
    report('stranger after', async () => {
      await room.teach({ kind: 'reveal' })
      await room.teach({ kind: 'end' })
      await expectNothingLearnedOrChanged('after')
    }))
})

describe('a class that a tab hosts', () => {
  const visit = withoutServer()

  it('keeps typed names out of every node, and keeps the results through “New group” and a reopened room', () =>
    visit('privacy of tabs', async ({ url, context, pages }) => {
      const founder = await joinTab(context, url, 'unseen')
      const projector = await openPage(context, `${url}#/class`)
      await showTab(founder)
      const teacherHash = await founder.getByRole('link', { name: 'Teacher’s screen' }).getAttribute('href')
      await hideTab(founder)
      const teacher = await openPage(context, url + teacherHash!)
      pages.push(founder, projector, teacher)
      await prepareQuestions(teacher, QUESTION)
      await askPrepared(teacher, 1)

      const students: Page[] = []
      for (const name of NAMES) {
        const student = await joinTab(context, url, 'unseen')
        pages.push(student)
        students.push(student)
        await showTab(student)
        await student.getByLabel(NAME_FIELD).fill(name)
        await press(student, 'That’s me')
        await press(student, /Three/)
        await student.getByText('✓ your answer').waitFor()
        await hideTab(student)
      }
      await press(teacher, 'Show the results')
      await press(teacher, 'Done')
      const author = students[0]!
      await showTab(author)
      await publishMeme(author)
      await hideTab(author)

      async function expectNamesOnlyInTheClass(): Promise<void> {
        for (const screen of [teacher, projector])
          for (const name of NAMES) await screen.getByText(name).first().waitFor()
        for (const student of students) await waitForStatus(student, 'a vote', each => each.validator, VOTES_MS)
        const generated = (await status(author)).name
        for (const tab of [founder, ...students]) {
          const sources = await readNode(tab)
          expect(sourcesWith(WORDS, sources)).toEqual([])
          expect(sourcesWith([generated], sources)).toEqual(expect.arrayContaining(['node export', 'node blocks']))
        }
      }
      await expectNamesOnlyInTheClass()

      const { networkId } = await status(founder)
      await press(teacher, 'New group…')
      await press(teacher, 'Open a new room')
      const readRooms = () => Promise.all([founder, ...students].map(async tab => (await status(tab)).networkId))
      await waitFor('all tabs in the next room', readRooms, rooms => !rooms.includes(networkId), FINAL_MS)
      expect((await status(founder)).room.authority.mine, 'the same tab hosts the new group').toBe(true)
      await expectNamesOnlyInTheClass()
      const results = await downloadPastClass(teacher)
      for (const name of NAMES) expect(results).toContain(`"${name}",1,1,1,"Three","Three","correct"`)

      await founder.close()
      await teacher.getByText('The tab that hosted this class was closed.').waitFor()
      pages.push(await joinTab(context, url, 'unseen'))
      await teacher.reload()
      expect(await downloadPastClass(teacher)).toBe(results)
    }))
})
