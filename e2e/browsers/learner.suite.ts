/** The learner's journey, on a phone of each engine: the course's first lessons, a level, an exercise and the workbench. */
import { readFile } from 'node:fs/promises'
import { beforeAll, describe, expect, it } from 'vitest'
import { ENGINES } from './support/driver.ts'
import { counterexampleInNode } from './support/nodeSearch.ts'
import { INSECURE_HOST } from './support/proxy.ts'
import { useRoom } from './support/room.ts'
import type { Tab } from './support/tab.ts'

/** Raft draws random timeouts, so its runs also depend on `node.random()`. */
const FLAWED_RAFT = '#/lab/workbench/raft/votes-for-any-log'
/** The check that this bug removes from the reference. */
const REMOVED_CHECK = 'if (isBehind) return'

/** It is one line, because the editor would indent further ones and close their brackets. */
const LEADER_SOLUTION = [
  "export const model = 'crash', nodes = 3, goal = 'value';",
  "export function start(node) { if (node.id === 0) node.broadcast({ type: 'go', value: node.nextValue() }) };",
  'export function receive(node, from, message) { node.decide(0, message.value) }'
].join(' ')

/** The positions of a lesson's two questions among its sections. The explanation is between them. */
const QUESTION_SECTIONS = [1, 3]

let counterexample: string[]

beforeAll(async () => {
  const raft = await readFile(new URL('../../public/protocols/raft.js', import.meta.url), 'utf8')
  counterexample = await counterexampleInNode(raft.replace(REMOVED_CHECK, ''))
})

/** Chooses the answer that the teacher's notes give for a question of the open lesson, and watches its run. */
async function answerCorrectly(tab: Tab, question: number): Promise<void> {
  const note = await tab.until(
    'the notes',
    at => document.querySelectorAll('details dd > b')[at]?.textContent,
    question
  )
  const choice = note.slice(0, -1).replaceAll(/\W/g, '\\$&')
  await tab.click(new RegExp(`^${choice}$`))
  await tab.click(/^Run the simulation/)
  const card = `article > section.card:nth-of-type(${QUESTION_SECTIONS[question]})`
  await tab.waitForElement(`${card} .steps .primary`)
  while ((await tab.text(`${card} .steps .primary`)) === 'Next') await tab.click(/^Next$/, card)
  expect(await tab.text(card)).toContain('You were right')
}

/** Runs in the page. The editor is in a shadow tree. */
function focusEditor(): boolean {
  const host = [...document.querySelectorAll('.workbench *')].find(({ shadowRoot }) => shadowRoot !== null)
  const editor = host?.shadowRoot!.querySelector<HTMLElement>('.cm-content')
  editor?.focus()
  return editor != null
}

describe.each(ENGINES)('a learner with a phone in %s', engine => {
  const room = useRoom([engine], INSECURE_HOST, { device: 'phone', reducesMotion: false })

  async function playLesson(tab: Tab, step: number): Promise<void> {
    await tab.waitForText(new RegExp(`The first hour: ${step} of 6`))
    await answerCorrectly(tab, 0)
    await answerCorrectly(tab, 1)
    await tab.click(/^Next lesson|^Split a real network/)
  }

  it('finds the course on the front page, and plays its first lesson', async () => {
    const tab = room.tabs[0]!
    await tab.open(room.url)
    await tab.click(/^New to consensus/)
    await tab.click(/^Start the course/)
    await playLesson(tab, 1)
    // The next lesson's scene pushes the link down when it appears.
    await tab.until('the next scene', () => document.querySelector('main')!.textContent.includes('Two and three'))
    await tab.click(/^All lessons/)
    await tab.waitForText(/✓\sdone/)
  })

  // labLessons.spec.ts takes the same path in Chromium.
  it.runIf(engine === 'WebKit')('continues through the first hour, and splits a testnet', async () => {
    const tab = room.tabs[0]!
    await tab.click(/^Continue: 2\.1/)
    for (const step of [2, 3, 4, 5, 6]) await playLesson(tab, step)
    await tab.click(/^Start 4 nodes/)
    await tab.waitForText(/Blocks are becoming final:/)
    await tab.click(/^Split in half/)
    await tab.waitForText(/No block can become final:/)
    await tab.click(/^Reconnect/)
    await tab.waitForText(/completes the first hour[^]*Blocks are becoming final:/)
    await tab.click(/^Leave the testnet/)
    await tab.waitForText(/Your testnets/)
  })

  it('solves a level after a wrong attempt', async () => {
    const tab = room.tabs[0]!
    await tab.open(`${room.url}#/lab/level/6`)
    await tab.click(/^Neither side/)
    await tab.click(/^Moth/)
    await tab.click(/^Crash it/)
    await tab.waitForText(/The chain continues/)
    await tab.click(/^Close/)
    await tab.click(/^Undo/)
    await tab.click(/^Split$/)
    await tab.waitForText(/✓ Solved[^]*No block became final/)
  })

  it('types the solution of an exercise, which is still solved after a reload', async () => {
    const tab = room.tabs[0]!
    await tab.open(`${room.url}#/lab/exercise/leader`)
    await tab.click(/^Attack$/)
    await tab.waitForText(/It fails without any fault/)
    await tab.until('the editor', focusEditor)
    // On an iPhone the editor expects Command, which the display lacks, so use the menu's *Select all*.
    if (engine === 'WebKit') await tab.run(() => document.execCommand('selectAll'))
    else await tab.driver.press('Control', 'a')
    await tab.type(LEADER_SOLUTION)
    await tab.click(/^Attack$/)
    await tab.waitForText(/No violation in 500 runs/)
    await tab.reload()
    await tab.waitForElement('.verdict a[href="#/lab/exercise/backup"]')
  })

  it('gets the counterexample from the workbench that Node finds', async () => {
    const tab = room.tabs[0]!
    await tab.open(room.url + FLAWED_RAFT)
    await tab.waitForElement('.viewer canvas')
    const shown = await tab.run(() => document.querySelector('.workbench')!.textContent)
    for (const text of counterexample) expect(shown).toContain(text)
  })
})
