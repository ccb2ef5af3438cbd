/** Controls stay in place while a page loads and people arrive, and no notice covers them. */
import { describe, expect, it } from 'vitest'
import { serverStatus } from '../support/node.ts'
import { invitationHashOf, teacherUrlOf } from '../support/teacherUrl.ts'
import { waitFor } from '../support/wait.ts'
import { LAPTOP, PHONE } from './support/driver.ts'
import { movesDuring } from './support/movesDuring.ts'
import { CLASS_MS } from './support/phoneClass.ts'
import { INSECURE_HOST } from './support/proxy.ts'
import { useRoom } from './support/room.ts'
import type { Tab } from './support/tab.ts'

/** The timeout for a node to report that blocks have stopped. */
const TOAST_MS = 40_000
const chromiums = (count: number) => Array.from({ length: count }, () => 'Chromium' as const)

async function reloadAndCatchUp(tab: Tab): Promise<void> {
  const { finalHeight } = await tab.status()
  await tab.reload()
  await waitFor(
    'new final blocks',
    () => tab.status(),
    now => now.finalHeight > finalHeight + 2,
    CLASS_MS
  )
}

describe('the harness', () => {
  const room = useRoom(['Chromium'], INSECURE_HOST)

  it('names what has moved a control away from a click', async () => {
    const tab = room.tabs[0]!
    await tab.run(() => {
      document.body.innerHTML = '<div>Banner</div><button>Send</button>'
      addEventListener('pointermove', () => (document.querySelector('div')!.style.height = '100px'))
    })
    await expect(tab.click(/^Send$/)).rejects.toThrow(/moved 0 px right and \d+ px down.*"Banner" went from \d+ to 100/)
  })

  it('reports an element that moves', async () => {
    const tab = room.tabs[0]!
    await tab.open(room.url)
    await tab.waitForElement('.brand')
    const push = () => tab.run(() => void (document.body.style.paddingTop = '40px'))
    expect(await movesDuring([tab], '.brand', push)).toEqual([expect.stringContaining('40 px down')])
  })
})

describe('the screens of a room', () => {
  const room = useRoom(chromiums(3), INSECURE_HOST)

  /** Returns a pattern for the new agent's name. */
  async function join(tab: Tab): Promise<RegExp> {
    // A real phone runs a light node, which no one is offered as an ally.
    await tab.driver.resize(PHONE)
    await tab.open(room.url)
    await tab.until('the console', () => 'quorumble' in window)
    await tab.run(() => window.quorumble!.join())
    await tab.until('its account', async () => (await window.quorumble!.status())?.registration.registeredAt != null)
    return new RegExp((await tab.status()).name)
  }

  it('keeps the recipients and Send in place while people arrive', async () => {
    const [zoe, ada] = room.tabs as [Tab, Tab]
    await join(zoe)
    await zoe.show('#/you')
    await zoe.waitForText(new RegExp((await serverStatus(room.server.url)).name))
    const moves = await movesDuring([zoe], 'form .button', async () => zoe.waitForText(await join(ada)))
    expect(moves).toEqual([])
  })

  it('keeps the agents to ask in place while people arrive', async () => {
    const [zoe, , ben] = room.tabs as [Tab, Tab, Tab]
    await zoe.show('#/alliances')
    await zoe.waitForElement('[aria-label^="Propose to"]')
    const moves = await movesDuring([zoe], '[aria-label^="Propose to"]', async () => zoe.waitForText(await join(ben)))
    expect(moves).toEqual([])
  })

  it('keeps Live in place after a reload', async () => {
    const zoe = room.tabs[0]!
    await zoe.show('#/')
    expect(
      await movesDuring([zoe], '.live-screen, .live-screen .beside > .button', () => reloadAndCatchUp(zoe))
    ).toEqual([])
  })
})

describe('the screens of a class', () => {
  // Students vote only once there are three of them.
  const room = useRoom(chromiums(4), INSECURE_HOST, { device: 'phone' })
  const roles = () => ({ teacher: room.tabs[0]!, ada: room.tabs[1]!, ben: room.tabs[2]!, cy: room.tabs[3]! })

  async function join(phone: Tab, name: string): Promise<void> {
    await phone.open('about:blank')
    await phone.open(room.url + (await invitationHashOf(room.server)))
    await phone.fill(/^Your name/, name)
    await phone.click(new RegExp(`^Join as ${name}`))
    await phone.waitForText(/This device votes on blocks/, CLASS_MS)
  }

  it('keeps the teacher’s experiments in place while students arrive', async () => {
    const { teacher, ada, ben, cy } = roles()
    await teacher.driver.resize(LAPTOP)
    await teacher.open(room.url + new URL(await teacherUrlOf(room.server)).hash)
    await teacher.waitForElement('.tile')
    await teacher.run(() => document.fonts.ready.then(() => undefined))
    const arrive = () => Promise.all([join(ada, 'Ada'), join(ben, 'Ben'), join(cy, 'Cy')])
    const moves = await movesDuring([teacher], '.tiles li:first-child .tile, header .button', arrive)
    expect(moves).toEqual([])
  })

  it('keeps the place of the class’s card after a reload', async () => {
    const { ada } = roles()
    const moves = await movesDuring([ada], '.live-screen', async () => {
      await reloadAndCatchUp(ada)
      await ada.waitForText(/This device votes on blocks/, CLASS_MS)
    })
    expect(moves).toEqual([])
  })

  it('neither covers nor moves an answer when the room stalls', async () => {
    const { teacher, ada, ben, cy } = roles()
    await teacher.click(/^Your own questions/)
    await teacher.fill(/^New questions/, 'How many of seven votes are a quorum?\nTwo\nThree\nFour\n*Five\nSix')
    await teacher.click(/^Ask it now/)
    await ada.waitForElement('.options')
    const moves = await movesDuring([ada], '.options button', async () => {
      const others = [await serverStatus(room.server.url), await ada.status()].map(({ peerId }) => peerId)
      for (const phone of [ben, cy]) await phone.run(ids => window.quorumble!.cut(ids), others)
      const readToast = () => ada.run(answersUnderToast)
      const covered = await waitFor('a toast', readToast, answers => answers !== null, TOAST_MS)
      expect(covered).toEqual([])
      await ada.click(/Five/)
      await ada.waitForText(/✓/)
    })
    expect(moves).toEqual([])
  })
})

/** Runs in the page. Returns the answers that the toast covers, or null while none is in sight. */
function answersUnderToast(): string[] | null {
  const toast = document.querySelector('.toast.shown')
  if (!toast?.checkVisibility({ opacityProperty: true })) return null
  const { top, bottom } = toast.getBoundingClientRect()
  return [...document.querySelectorAll('.options button')].flatMap(answer => {
    const box = answer.getBoundingClientRect()
    return box.top < bottom && top < box.bottom ? answer.textContent : []
  })
}
