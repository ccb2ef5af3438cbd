/** Tries applications with two players on the Apps screen. */
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { appIn, openFile, releasedExample, repaintFirstPixel, waitAcrossRestart } from '../support/apps.ts'
import { audit } from '../support/axe.ts'
import { firstApplication } from '../support/libraryGuide.ts'
import { openPage, showScreen } from '../support/page.ts'
import { withoutServer } from '../support/withoutServer.ts'

const AUCTION = firstApplication('http://127.0.0.1:8080')
const lineOf = (html: string, text: string) => html.split('\n').findIndex(line => line.includes(text)) + 1

const visit = withoutServer()
const visitBareHost = withoutServer({ isBare: true })

function screenOf(page: Page) {
  const region = (name: string) => page.getByRole('region', { name, exact: true })
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click()
  return { page, click, ada: appIn(region('Ada')), ben: appIn(region('Ben')), log: region('Actions') }
}

const onScreen = (name: string, hash: string, body: (screen: ReturnType<typeof screenOf>) => Promise<void>) =>
  visit(name, async ({ url, context, pages }) => {
    pages.push(await openPage(context, `${url}${hash}`))
    await body(screenOf(pages[0]!))
  })

it('runs the guide’s first application after a drop, through a split and a reset', () =>
  onScreen('trial', '#/', async ({ page, click, ada, ben, log }) => {
    const dataTransfer = await page.evaluateHandle(html => {
      const transfer = new DataTransfer()
      transfer.items.add(new File([html], 'auction.html', { type: 'text/html' }))
      return transfer
    }, AUCTION)
    await page.dispatchEvent('main', 'drop', { dataTransfer })
    await ada.getByRole('button').click()
    await ben.getByText('1 from Ada').waitFor()
    await log.getByText('{"price":1,"winner":"Ada"}').waitFor()

    await click('Split')
    for (const player of [ada, ben]) await player.getByRole('button').click()
    await page.getByText('1 action pending').nth(1).waitFor()
    expect(await audit(page, 'trial')).toEqual([])
    expect(await log.getByRole('listitem').count()).toBe(1)
    await click('Reconnect')
    await log.getByText('Refused: The bid is too low.').waitFor()
    await page.getByText('The application says: The bid is too low.').waitFor()
    expect(await log.getByRole('alert').count()).toBe(0)

    await click('Reset')
    await waitAcrossRestart(ada.getByText('0 from nobody'))
    await log.getByText('No action is final yet.').waitFor()
  }))

it('starts a new game for another application', () =>
  onScreen('another file', '#/apps', async ({ page, ada, log }) => {
    await openFile(page, AUCTION)
    await ada.getByRole('button').click()
    await log.getByText('{"price":1,"winner":"Ada"}').waitFor()
    await page.getByLabel('Open the edited file').setInputFiles('public/examples/pixels.html')
    await log.getByText('No action is final yet.').waitFor()
    expect(await page.getByText('will be replayed').count()).toBe(0)
  }))

it('continues the game for an edit under another name, and starts a new one for each file without a title', () =>
  onScreen('other names', '#/apps', async ({ page, ada, log }) => {
    const untitled = AUCTION.replace(/<title>.*<\/title>/, '')
    const open = (name: string, html: string) => openFile(page, html, undefined, name)
    await open('bids.html', `<title>Bids</title>${untitled}`)
    await ada.getByRole('button').click()
    await log.getByText('1 final').waitFor()
    await open('bids (1).html', `<title>Bids</title><p>Edited</p>${untitled}`)
    await waitAcrossRestart(ada.getByText('Edited'))
    await waitAcrossRestart(ada.getByText('1 from Ada'))

    for (const name of ['first.html', 'second.html']) {
      await open(name, untitled)
      await log.getByText('No action is final yet.').waitFor()
      await waitAcrossRestart(ada.getByText('0 from nobody'))
      await ada.getByRole('button').click()
      await log.getByText('1 final').waitFor()
    }
  }))

it('keeps a split’s pending bid through an edit, another player and another screen, and applies it once', () =>
  onScreen('pending bid', '#/apps', async ({ page, click, ada, ben, log }) => {
    const pendingCounts = () => page.getByText(/actions? pending/).allInnerTexts()
    async function expectBidToWait(): Promise<void> {
      await page.getByText('The two sides cannot reach each other.').waitFor()
      await waitAcrossRestart(ada.getByText('1 from Ada'))
      await log.getByText('1 final').waitFor()
      expect(await pendingCounts()).toEqual(['1 action pending'])
    }
    await openFile(page, AUCTION)
    await ada.getByRole('button').click()
    await ben.getByText('1 from Ada').waitFor()
    await click('Split')
    await ben.getByRole('button').click()
    await page.getByText('1 action pending').waitFor()

    await openFile(page, `${AUCTION}<p>Edited</p>`)
    await waitAcrossRestart(ada.getByText('Edited'))
    await expectBidToWait()
    await click('Add a player')
    await expectBidToWait()
    await showScreen(page, '#/learn')
    await log.waitFor({ state: 'detached' })
    await page.goBack()
    await expectBidToWait()

    await click('Reconnect')
    await ada.getByText('2 from Ben').waitFor()
    await ben.getByText('2 from Ben').waitFor()
    // A second copy of the bid would come before this one.
    await ben.getByRole('button').click()
    await log.getByText('{"price":3}').waitFor()
    await log.getByText('3 final').waitFor()
    await page.getByText(/actions? pending/).waitFor({ state: 'detached' })
  }))

it('deletes a pending bid together with the later actions', () =>
  onScreen('deleted bid', '#/apps', async ({ page, click, ada, ben, log }) => {
    await openFile(page, AUCTION)
    await ada.getByRole('button').click()
    await ben.getByText('1 from Ada').waitFor()
    await click('Split')
    await ben.getByRole('button').click()
    await page.getByText('1 action pending').waitFor()
    await click('Show this moment, after action 0')
    await click('Step back')
    await click('Delete later actions')
    await log.getByText('No action is final yet.').waitFor()
    expect(await page.getByText(/actions? pending/).count()).toBe(0)
  }))

it('names the cause and the line of each mistake', () =>
  onScreen('mistakes', '#/apps', async ({ page, ada, log }) => {
    await openFile(page, 'const notHtml = true')
    await page.getByText('mine.html has no <script> element.').waitFor()

    await openFile(page, AUCTION.replace('winner: name', 'winner: Math.random()'))
    await ada.getByRole('button').click()
    await log
      .getByRole('alert')
      .filter({ hasText: /Line \d+:.*apply\(\) called Math.random/s })
      .waitFor()

    const ownKey = 'node.status().publicKey'
    await openFile(page, AUCTION.replace('winner: name', `winner: bid.price > 1 ? state.lot.title : ${ownKey}`))
    await log.getByText('The players’ copies differ after action 0.').waitFor()
    await waitAcrossRestart(ada.getByText(/^1 from /))
    await ada.getByRole('button').click()
    const mistake = await log.getByRole('alert').filter({ hasText: 'TypeError' }).innerText()
    expect(mistake).toMatch(new RegExp(`^Line ${lineOf(AUCTION, 'winner: name')}: return .*state.lot.title`))

    const scripts = [
      '<script src="http://127.0.0.1:9/chart.js"></script>',
      '<script>sessionStorage.score = 1</script>',
      '<script>const = 1</script>',
      '<script type="module">import { startNode } from "quorumble/browser"; (await startNode()).submit({})</script>',
      '<script>crypto.subtle?.digest</script>'
    ]
    await openFile(page, scripts.join('\r\n'))
    for (const problem of [
      /cannot load http:..127/,
      /Line 2:.*no sessionStorage/s,
      /Line 3:.*SyntaxError/s,
      /Line 4:.*money/s,
      /Line 5:.*plain http, which has no crypto.subtle/s
    ])
      await log.getByRole('alert').filter({ hasText: problem }).waitFor()
  }))

it('closes an application that is in an endless loop, and runs the corrected file', () =>
  onScreen('endless loop', '#/apps', async ({ page, ada, ben, log }) => {
    await openFile(page, AUCTION.replace('return { price', 'while (bid.price > 0); return { price'))
    await ada.getByRole('button').click()
    await page.getByText('It may be in an endless loop.').nth(1).waitFor()
    expect(await log.getByRole('listitem').innerText()).toMatch(/{"price":1}\s+Not applied yet/)
    await openFile(page, AUCTION)
    await ben.getByText('1 from Ada').waitFor()
  }))

it('replays the game after an edit, marks the first changed verdict, steps back and adds players', () =>
  onScreen('replay', '#/apps', async ({ page, click, ada, ben, log }) => {
    const copyOf = (name: string) => appIn(page.getByRole('region', { name, exact: true }))
    const pastOf = (name: string) => appIn(page.getByRole('region', { name, exact: true }).locator('.past'))
    await openFile(page, AUCTION)
    for (const [index, player] of [ada, ben, ada].entries()) {
      await player.getByText(`${index} from`).waitFor()
      await player.getByRole('button').click()
    }
    await log.getByText('3 final').waitFor()

    await openFile(page, AUCTION.replace('return { price', 'return { price price'))
    await log.getByText('SyntaxError').waitFor()
    const stricter = "console.log('bid', bid); if (name === 'Ben') throw new Error('Not you.'); return { price"
    await openFile(page, AUCTION.replace('return { price', stricter))
    await log.getByText('Replayed 3 actions. Action 1 is the first whose verdict has changed.').waitFor()
    await log
      .getByRole('listitem')
      .filter({ hasText: /Not you.*Before the edit, it was accepted/s })
      .waitFor()
    await log.getByRole('log').getByText('bid {"price":3}').first().waitFor()

    await click('Show that moment')
    for (const name of ['Ada', 'Ben']) await waitAcrossRestart(pastOf(name).getByText('1 from Ada'))
    await page.getByText('their localStorage does not step back').waitFor()
    await click('Step forward')
    await waitAcrossRestart(pastOf('Ben').getByText('3 from Ada'))
    expect(await audit(page, 'rewound trial')).toEqual([])
    await click('Step back')
    await click('Delete later actions')
    await log.getByText('2 final').waitFor()

    for (const name of ['Cleo', 'Dev']) {
      await click('Add a player')
      await copyOf(name).getByText('1 from Ada').waitFor()
    }
    await click('Show the projector')
    await copyOf('Dev').getByRole('button').click()
    await ada.getByText('2 from Dev').waitFor()
    await ada.getByRole('button').click()
    await copyOf('Projector').getByText('3 from Ada').waitFor()
    expect(await page.getByText('The application says').count()).toBe(0)
    await click('Show this moment, after action 0')
    await page.getByText('Projector, which does not step back').waitFor()
    const stepBack = await page.getByRole('button', { name: 'Step back' }).boundingBox()
    expect(stepBack.y, 'the page scrolls up from the list of actions').toBeGreaterThanOrEqual(0)
  }))

it('shows the application’s title, and runs each javascript: link once', () =>
  onScreen('links', '#/apps', async ({ page, ada, log }) => {
    const links = {
      plain: `href="javascript:note('é%20' + 7 % 4)"`,
      handler: `href="javascript:void(0)" onclick="note('b')"`,
      cancelled: `href="javascript:note('never')" onclick="return false"`,
      stopped: `href="JavaScript:note('c')" onclick="event.stopPropagation()"`,
      broken: `href="javascript:missing()"`
    }
    const anchors = Object.entries(links).map(([name, attributes]) => `<a ${attributes}>${name}</a>`)
    await openFile(
      page,
      `<title>Zo&euml;&rsquo;s links</title><output></output><p>${anchors.join(' ')}</p>
      <script>const note = text => (document.querySelector('output').value += text)</script>`
    )
    await page.getByRole('heading', { name: 'Zoë’s links', level: 1 }).waitFor()
    for (const name of Object.keys(links)) await ada.getByRole('link', { name }).click()
    await log.getByText('missing is not defined').waitFor()
    expect(await ada.locator('output').innerText()).toBe('é 3bc')
    expect(await page.getByText('An application cannot').count()).toBe(0)
  }))

it('prints each line of `apply` once for each player, with the words that were sent, and warns of a copied object', () =>
  onScreen('words', '#/apps', async ({ page, ada, ben, log }) => {
    await openFile(
      page,
      `<output></output><button>constructor</button><button>cat</button>
      <script type="module">
        import { startNode } from '/quorumble.js'
        const [a, b] = [{}, {}]
        const app = await (await startNode()).app({
          channel: 'words',
          initial: { counts: {}, players: [a, b], order: [a, b, b, a] },
          apply(state, word, { isPending }) {
            if (!isPending) console.log('got', word)
            state.counts = { ...state.counts, [word]: (state.counts[word] ?? 0) + 1 }
          }
        })
        app.subscribe(({ counts }) => (document.querySelector('output').value = JSON.stringify(counts)))
        for (const button of document.querySelectorAll('button')) button.onclick = () => app.send(button.textContent)
      </script>`
    )
    await ada.getByText('{}').waitFor()
    for (const name of ['constructor', 'cat']) await ada.getByRole('button', { name }).click()
    for (const player of [ada, ben]) await player.getByText('{"constructor":1,"cat":1}').waitFor()
    const printed = log.getByRole('log')
    await printed.getByText('got cat').nth(1).waitFor()
    const lines = (await printed.innerText()).match(/got \w+/g)
    expect(lines.sort()).toEqual(['got cat', 'got cat', 'got constructor', 'got constructor'])
    expect(await log.getByText('does not reach initial.players[0]').count()).toBe(1)
  }))

it('takes a stroke off the pixel wall if the page around the frame refuses it', () =>
  onScreen('full wall', '#/apps', async ({ page, click, ada }) => {
    await click('Try: Pixel wall')
    await ada.getByText('The wall is empty.').waitFor()
    await click('Split')
    const wall = ada.locator('#wall')
    // The room closes a frame that is busy for too long, so the strokes come in bursts.
    const burst = 16
    const limit = 256
    for (let sent = 0; sent < limit; sent += burst) await repaintFirstPixel(wall, burst)
    await page.getByText(`${limit} actions pending`).waitFor()
    await wall.click()
    await ada.getByText('Not painted: Too many of your strokes are waiting.').waitFor()
    expect(await wall.locator('.pending, .drawn').count()).toBe(1)
  }))

it('rolls the dice only once both players have revealed their secrets', () =>
  onScreen('dice', '#/apps', async ({ page, click, ada, ben, log }) => {
    await click('Try: Fair dice')
    for (const player of [ada, ben]) await player.getByRole('button', { name: 'Commit' }).click()
    await ada.getByText('2 committed').waitFor()
    await ben.locator('body').evaluate(() => location.reload())
    await ada.getByRole('button', { name: 'Close the round' }).click()
    await waitAcrossRestart(ben.getByText(await ada.getByText('All 2 secrets match').innerText()))
    await log.getByText('5 final').waitFor()
    await log.getByText('state.round: 1 → 2').waitFor()
    await log.getByText(/nothing → {"sender":"‹Ada’s key›"/).waitFor()
    const kinds = (await log.innerText()).match(/(?<="kind":")\w+/g)
    expect(kinds).toEqual(['reveal', 'reveal', 'close', 'commit', 'commit'])
    expect(await page.getByRole('alert').count()).toBe(0)
  }))

it('runs an auction that was downloaded from release 0.6.0, with its deadline', () =>
  onScreen('released auction', '#/apps', async ({ page, ada, ben }) => {
    await openFile(page, releasedExample('auction', 'http://127.0.0.1:8080'))
    for (const player of [ada, ben]) await player.getByRole('button', { name: 'Join' }).click()
    await ada.getByLabel('What is for sale').fill('Cake')
    await ada.getByLabel('Bidding lasts').selectOption('15')
    await ada.getByRole('button', { name: 'Open the lot' }).click()
    await ben.getByText('Not sold').waitFor()
    expect(await page.getByRole('alert').count()).toBe(0)
  }))

it('runs no file in a frame that another page has embedded without a sandbox', () =>
  visitBareHost('unsandboxed frame', async ({ url, context, pages }) => {
    const page = await openPage(context, `${url}#/apps`)
    pages.push(page)
    await page.evaluate(async () => {
      const frame = document.body.appendChild(
        Object.assign(document.createElement('iframe'), { src: 'app-frame.html' })
      )
      await new Promise(resolve => (frame.onload = resolve))
      frame.contentWindow!.postMessage({ html: '<p>Hello', title: 'Hello' }, '*')
    })
    await page.frameLocator('iframe').getByText('Applications run on the Apps screen').waitFor()
    expect(page.frames()).toHaveLength(2)
  }))
