/**
 * The student's journey, on a phone of each engine in one class: join, answer, use each example, take part in an
 * experiment, reload, hide the page and return. Each test continues from the previous one.
 */
import { describe, expect, it } from 'vitest'
import { waitFor } from '../support/wait.ts'
import type { Point } from './support/driver.ts'
import { movesDuring } from './support/movesDuring.ts'
import { CLASS_MS, PhoneClass } from './support/phoneClass.ts'
import { drawnColours } from './support/screenshots.ts'
import type { Tab } from './support/tab.ts'

/** One colour of the wall for each student. */
const COLOURS = { Red: '#E5484D', Blue: '#3E7BFA', Green: '#30A46C', Orange: '#F5862E' }
/** The number of pixels in a row of the wall. */
const WALL_SIZE = 24
const STROKE_LENGTH = 6

/** Runs in the wall's frame. Returns each pixel's final colour, or an empty text for a blank one. */
const finalPixels = () =>
  [...document.querySelectorAll<HTMLElement>('#wall div')].map(({ style }) =>
    style.backgroundColor.startsWith('rgb') ? style.backgroundColor : ''
  )

/** Runs in an application's frame. Returns the selectors whose elements reach below or beside it. */
const outOfSight = (selectors: string[]) =>
  selectors.filter(selector => {
    const { top, right, bottom } = document.querySelector(selector)!.getBoundingClientRect()
    return top < 0 || right > innerWidth || bottom > innerHeight
  })

/** Runs in the page. Returns whether the application's frame is in the viewport with nothing on top of it. */
function isFrameUncovered(): boolean {
  const frame = document.querySelector('.app-frame iframe')!
  const { x, top, width, bottom } = frame.getBoundingClientRect()
  return [top + 1, bottom - 1].every(y => document.elementFromPoint(x + width / 2, y) === frame)
}

async function expectInSight(phone: Tab, ...selectors: string[]): Promise<void> {
  await phone.until('an uncovered application', isFrameUncovered)
  expect(await phone.app.run(outOfSight, selectors), phone.engine).toEqual([])
}

function paintStroke(phone: Tab, row: number, firstColumn: number): Promise<void> {
  const centreOf = (column: number): Point => [(column + 0.5) / WALL_SIZE, (row + 0.5) / WALL_SIZE]
  const offsets = [0, STROKE_LENGTH / 2, STROKE_LENGTH - 1]
  return phone.app.drag(
    '#wall',
    offsets.map(offset => centreOf(firstColumn + offset))
  )
}

describe('a class of WebKit, Firefox and Chromium phones', () => {
  const room = new PhoneClass({ Wendy: 'WebKit', Finn: 'Firefox', Chen: 'Chromium', Clara: 'Chromium' })
  const teach = (label: RegExp) => room.teacher.click(label)
  const screens = () => [room.projector, ...room.phones]

  /** Marks the documents of the running application. A restart loses the mark. */
  const markApplications = () => Promise.all(screens().map(({ app }) => app.run(() => (window.name = 'marked'))))
  async function expectNoRestart(): Promise<void> {
    for (const { app, engine } of screens()) expect(await app.run(() => window.name), engine).toBe('marked')
  }

  async function expectSamePicture(strokes: number): Promise<void> {
    const readPictures = () => Promise.all(screens().map(({ app }) => app.run(finalPixels)))
    const summarise = async () => {
      const pictures = await readPictures()
      return {
        painted: pictures.map(each => each.filter(Boolean).length),
        versions: new Set(pictures.map(String)).size
      }
    }
    await waitFor(
      `the same ${strokes} final strokes on every screen`,
      summarise,
      ({ painted, versions }) => versions === 1 && painted[0] === strokes * STROKE_LENGTH,
      CLASS_MS
    )
  }

  it('lets every phone join and vote', async () => {
    for (const phone of room.phones) {
      const device = await phone.run(() => ({ isSecureContext, innerWidth, innerHeight }))
      expect(device, phone.engine).toEqual({ isSecureContext: false, innerWidth: 390, innerHeight: 664 })
    }
    await room.photograph('1-join')
    const arrive = () => room.join().then(() => room.waitForAllVotes())
    expect(await movesDuring([room.teacher], '.tiles li:first-child .tile', arrive)).toEqual([])
    await room.projector.waitForText(/4 of 4 devices vote on blocks/)
    await room.everyone(({ phone }) => phone.waitForText(/This device votes on blocks/))
  })

  it('rolls Fair dice with everyone’s secret, although a question comes in between', async () => {
    await teach(/^Show: Fair dice/)
    await room.everyone(({ phone }) => phone.app.click(/^Commit to a secret/))
    await room.everyone(({ phone }) => phone.app.waitForElement('#players li:nth-child(4)'))
    await markApplications()

    await teach(/^Your own questions/)
    await room.teacher.fill(/^New questions/, 'How many of seven votes are a quorum?\nFour\n*Five')
    await teach(/^Ask it now/)
    await room.everyone(({ phone }) => phone.waitForText(/How many of seven/))
    await room.photograph('2-question')
    expect(await movesDuring(room.phones, '.app-frame iframe', () => room.answer('Five', 'Four'))).toEqual([])
    await teach(/^Show the results/)
    await room.projector.waitForText(/✓\scorrect/)
    await teach(/^Done$/)

    await room.phones[0]!.app.click(/^Close the round/)
    const rolls = await Promise.all(screens().map(({ app }) => app.waitForText(/The last roll was .*/)))
    expect(rolls).toEqual(screens().map(() => expect.stringMatching(/All 4 secrets match/)))
    expect(new Set(rolls).size).toBe(1)
    await expectNoRestart()
    await room.everyone(({ phone }) => expectInSight(phone, '#roll', '#commit'))
    await room.photograph('3-dice')
  })

  it('takes a bid from every phone in the auction', async () => {
    const seller = room.phones[0]!
    await teach(/^Show: Auction/)
    await seller.app.fill(/^What is for sale/, 'A biscuit')
    await seller.app.run(() => (document.querySelector('select')!.value = '120'))
    await seller.app.click(/^Open the lot/)
    // An application knows only the names on the chain.
    const names = await room.everyone(async ({ phone }) => (await phone.status()).name)
    for (const [index, phone] of room.phones.entries()) {
      await phone.app.click(new RegExp(`^Bid ${index + 1}$`))
      await room.projector.app.waitForText(new RegExp(`Highest bid: .${names[index]}`))
    }
    await room.everyone(({ phone }) => phone.app.waitForText(new RegExp(`4 coins\\s+Highest bid: .?${names.at(-1)}`)))
    await room.everyone(({ phone }) => expectInSight(phone, '#lot', '#status'))
    await room.photograph('4-auction')
  })

  it('shows the whole wall with its colours, and paints it', async () => {
    await teach(/^Show: Pixel wall/)
    await room.everyone(async ({ phone }, index) => {
      await phone.app.click(new RegExp(`^${Object.keys(COLOURS)[index]}$`))
      await expectInSight(phone, '#wall', '#palette', '#status')
      await paintStroke(phone, 2, index * STROKE_LENGTH)
    })
    await expectSamePicture(4)
    // A wall with the right styles may still be invisible. The projector has no palette, so these are the strokes.
    const colours = Object.values(COLOURS)
    const readProjector = () => drawnColours(room.projector, colours)
    await waitFor('the strokes on the projector', readProjector, drawn => drawn.length === colours.length, CLASS_MS)
    await room.photograph('5-wall')
  })

  it('paints through “Split the room”, and ends with the projector’s picture', async () => {
    await markApplications()
    await room.waitForAllVotes()
    await teach(/^Split the room/)
    await teach(/^Ask the class/)
    await room.answer('Neither half', 'The bigger half')
    await teach(/^Run it now/)
    await room.everyone(async ({ phone }, index) => {
      await phone.waitForText(/(left|right) half/i)
      // All but the first paint the same pixels, so only the chain's order can make the pictures agree.
      await paintStroke(phone, index === 0 ? 8 : 12, 9)
      await phone.app.waitForText(/6 pixels of yours wait/)
      await expectInSight(phone, '#wall', '#palette')
    })
    await room.projector.until('waiting actions in both halves', () => {
      const counts = [...document.querySelectorAll<HTMLElement>('.halves .waiting')]
      return counts.filter(({ innerText }) => parseInt(innerText) > 0).length === 2
    })
    await room.photograph('6-split')
    await room.teacher.waitForText(/You can end the experiment now/, CLASS_MS)
    await teach(/^Back to normal/)
    await room.everyone(({ phone }) => phone.app.waitForText(/Every pixel that you see is final/, CLASS_MS))
    await expectSamePicture(6)
    await room.projector.waitForText(/Neither half finalised a block/)
    await teach(/^Compare/)
    await room.projector.waitForText(/✓\scorrect/)
    await room.photograph('7-compare')
    await teach(/^Done$/)
    await expectNoRestart()
  })

  it('returns each student to the wall after a reload', async () => {
    const moves = await movesDuring(room.phones, '.app-frame iframe', async () => {
      for (const { name, phone } of room.students) {
        const { agentId } = await phone.status()
        await phone.reload()
        expect((await phone.status()).agentId, name).toBe(agentId)
      }
      await expectSamePicture(6)
      await room.waitForAllVotes()
    })
    expect(moves).toEqual([])
  })

  it('carries on while pages are hidden, and catches them up when they return', async () => {
    const [wendy, finn, chen, clara] = room.students
    await markApplications()
    await wendy!.browser.whileHidden(wendy!.phone, () =>
      finn!.browser.whileHidden(finn!.phone, () =>
        chen!.browser.whileHidden(chen!.phone, async () => {
          await paintStroke(clara!.phone, 16, 0)
          await room.projector.app.until('the new stroke', () =>
            document.querySelector<HTMLElement>(`#wall div:nth-child(${16 * 24 + 1})`)!.style.color.startsWith('rgb')
          )
        })
      )
    )
    await room.everyone(({ phone }, index) => paintStroke(phone, 20, index * STROKE_LENGTH))
    await expectSamePicture(11)
    await expectNoRestart()
    await room.waitForAllVotes()
    await room.photograph('8-picture')
  })

  it('gives each student a summary', async () => {
    await teach(/^End the class/)
    const scores = await room.everyone(({ phone }) => phone.waitForText(/I answered \d of \d/))
    expect(scores).toEqual([2, 0, 0, 0].map(right => `I answered ${right} of 2`))
    await room.photograph('9-summary')
  })
})
