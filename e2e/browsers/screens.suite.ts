/**
 * Checks the layout of every screen in every engine, at laptop and phone width. Each test continues
 * from the previous one.
 */
import { afterAll, describe, expect, it } from 'vitest'
import { serverStatus } from '../support/node.ts'
import { operatorUrlOf } from '../support/roomScreens.ts'
import { invitationHashOf, teacherUrlOf } from '../support/teacherUrl.ts'
import { ENGINES, LAPTOP, PHONE } from './support/driver.ts'
import { layoutFaults, waitForStableLayout } from './support/layout.ts'
import { INSECURE_HOST } from './support/proxy.ts'
import { useRoom, type Room } from './support/room.ts'
import { makeContactSheets, takeScreenshots } from './support/screenshots.ts'
import type { Tab } from './support/tab.ts'

interface Screen {
  name: string
  /**
   * How to open this screen: either a URL hash, or a function that navigates here from the previous
   * screen.
   */
  reach: string | ((tab: Tab, room: Room) => Promise<void>)
  /** A selector that matches once the screen has its content. */
  ready: string
}

const FINAL_BLOCK = '.strip a[data-status=final]'
const LAB = '#/lab?r=midnight.lowestHash&n=5&s=7&t=6090&a=split.0-1.5900'

const click = (label: RegExp) => (tab: Tab) => tab.click(label)

/** Adding a query string forces a full page load, which the classroom screens require. */
const load = (tab: Tab, { url }: Room, name: string, hash: string) => tab.open(`${url}?${name}${hash}`)

const SCREENS: Screen[] = [
  { name: 'first', reach: (tab, { url }) => tab.open(`${url}?seed=5eed`), ready: FINAL_BLOCK },
  { name: 'help', reach: click(/^Help/), ready: 'dialog[open] kbd' },
  { name: 'lab', reach: LAB, ready: '.stage .node' },
  { name: 'lab-rules', reach: click(/^Proposer rule:/), ready: '.lab-options' },
  { name: 'lab-compare', reach: click(/^Compare rules/), ready: '[aria-label="Time: Vision"]' },
  { name: 'level', reach: '#/lab/level/6', ready: '.stage .node' },
  { name: 'course', reach: '#/learn', ready: 'main li' },
  {
    name: 'lesson',
    async reach(tab) {
      await tab.show('#/lab/lesson/quorum-overlap')
      await tab.waitForElement('.scene svg')
      await tab.click(/^In both/)
      await tab.click(/^Run the simulation/)
    },
    ready: '.scene .steps'
  },
  { name: 'longest-chain', reach: '#/lab/longest-chain', ready: 'main input[type=range]' },
  { name: 'both-protocols', reach: '#/lab/longest-chain/both', ready: 'main input[type=range]' },
  { name: 'double-spend', reach: '#/lab/double-spend', ready: 'main table' },
  { name: 'flawed-rule', reach: '#/lab/rule/votes-not-persisted', ready: '.stage .node' },
  { name: 'workbench', reach: '#/lab/workbench', ready: '.viewer canvas' },
  { name: 'exercise', reach: '#/lab/exercise/majority', ready: '.viewer canvas' },
  { name: 'teach', reach: '#/learn/teach', ready: 'main table' },
  { name: 'concepts', reach: '#/learn/concepts', ready: 'main section' },
  { name: 'protocols', reach: '#/learn/protocols', ready: 'main table' },
  { name: 'messages', reach: '#/learn/messages', ready: 'main h2' },
  {
    name: 'invited',
    async reach(tab, { server }) {
      const { relays } = (await (await fetch(`${server.url}/api/bootstrap`)).json()) as { relays: string[] }
      await tab.show(`#/room/${(await serverStatus(server.url)).networkId}?relay=${encodeURIComponent(relays[0]!)}`)
    },
    ready: '.room .button.primary'
  },
  {
    name: 'live',
    async reach(tab) {
      await tab.show('#/')
      await tab.click(/^Take part$/)
      await tab.waitForElement('[aria-label="Next step"]')
    },
    ready: FINAL_BLOCK
  },
  { name: 'invite', reach: click(/^Invite/), ready: '.qr img' },
  { name: 'studio', reach: '#/memes', ready: '.studio canvas' },
  {
    name: 'studio-published',
    async reach(tab) {
      await tab.click(/^Finish line/)
      await tab.click(/^Publish/)
    },
    ready: '[data-testid=progress] a'
  },
  {
    name: 'meme',
    reach: click(/^See it/),
    ready: 'canvas[data-painted]'
  },
  { name: 'gallery', reach: '#/memes/gallery', ready: 'canvas[data-painted]' },
  { name: 'chain', reach: '#/chain', ready: '.chain svg, .chain table' },
  { name: 'block', reach: '#/chain/block/2', ready: 'main section' },
  { name: 'proof', reach: '#/proof/block/2', ready: 'main section' },
  { name: 'agent', reach: '#/agent', ready: 'main section' },
  { name: 'agent-form', reach: click(/^Form$/), ready: '[data-setting]' },
  { name: 'agent-toml', reach: click(/^TOML$/), ready: '.editor' },
  { name: 'match', reach: '#/match', ready: 'main ol li' },
  { name: 'alliances', reach: '#/alliances', ready: 'main section' },
  { name: 'apps', reach: '#/apps', ready: 'main li.card' },
  { name: 'turns', reach: '#/chain?open=turns', ready: 'main details[open]' },
  { name: 'account', reach: '#/you', ready: 'main form' },
  { name: 'testnet', reach: '#/testnet', ready: 'main section' },
  { name: 'node', reach: '#/node', ready: 'main section' },
  { name: 'node-storage', reach: '#/node?open=storage', ready: 'main details[open]' },
  {
    name: 'class-wall',
    async reach(tab, room) {
      await invitationHashOf(room.server)
      await load(tab, room, 'wall', '#/class')
    },
    ready: '.projector h1'
  },
  {
    name: 'class-teacher',
    reach: async (tab, room) => load(tab, room, 'teacher', new URL(await teacherUrlOf(room.server)).hash),
    ready: '.teacher h1'
  },
  {
    name: 'class-student',
    async reach(tab, room) {
      await tab.click(/^Split the room/)
      await tab.click(/^Ask the class/)
      // Leaving the page would cancel a request that the browser has not sent yet.
      await tab.until('the server to have the question', async () => {
        const { board } = (await (await fetch('/api/class')).json()) as { board: { question: object | null } }
        return board.question
      })
      await load(tab, room, 'student', await invitationHashOf(room.server))
    },
    ready: '.options'
  },
  {
    name: 'rooms-operator',
    reach: async (tab, room) => load(tab, room, 'operator', new URL(await operatorUrlOf(room.server)).hash),
    ready: 'main table'
  },
  { name: 'rooms-manage', reach: click(/^Manage/), ready: 'dialog[open] dl' },
  { name: 'rooms-form', reach: '#/rooms/new', ready: 'main form' },
  {
    name: 'rooms-links',
    async reach(tab) {
      await tab.fill(/^Title/, 'Distributed Systems')
      await tab.click(/^Make the room/)
    },
    ready: '.qr img'
  },
  { name: 'rooms-mine', reach: '#/rooms', ready: 'main li' },
  {
    name: 'rooms-owner',
    async reach(tab) {
      await tab.click(/^Distributed Systems/)
      await tab.click(/^This room/)
    },
    ready: '.teacher input[type=password]'
  }
]

const folder = process.env.QUORUMBLE_SCREENSHOTS

describe.each(ENGINES)('the screens in %s', engine => {
  const room = useRoom([engine], INSECURE_HOST)

  it.each(SCREENS.map(screen => [screen.name, screen] as const))(
    'the screen "%s" fits both a laptop and a phone',
    async (name, { reach, ready }) => {
      const tab = room.tabs[0]!
      await tab.driver.resize(LAPTOP)
      await tab.run(() => document.querySelector<HTMLDialogElement>('dialog[open]')?.close())
      await (typeof reach === 'string' ? tab.show(reach) : reach(tab, room))
      for (const size of [LAPTOP, PHONE]) {
        await tab.driver.resize(size)
        await tab.waitForElement(ready)
        await waitForStableLayout(tab)
        if (folder) await takeScreenshots(tab, folder, name, size)
        expect.soft((await tab.run(layoutFaults)).join(' '), `at ${size.width} px`).toBe('')
      }
    }
  )
})

if (folder) afterAll(() => makeContactSheets(folder))
