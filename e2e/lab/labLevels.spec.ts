/**
 * Plays every level of the lab by touch on a phone, with a wrong answer and then the right one. Levels
 * that together need every kind of move are also played with only a keyboard.
 */
import { describe, expect, it } from 'vitest'
import type { Page } from 'playwright-core'
import { audit, auditView } from '../support/axe.ts'
import { useLab } from '../support/labControls.ts'
import type { Controls, NodeName } from '../support/labControls.ts'

/** The most steps that a level needs to reach the moment of its solution. */
const MAX_STEPS = 60
/** The number of levels that one test plays by touch. */
const CHAPTER_LENGTH = 5

type Move = (controls: Controls) => Promise<unknown>

interface Play {
  /** A wrong and the right answer to the level's prediction. */
  predictions?: readonly [wrong: string, right: string]
  /** What the user looks up before the first attempt. */
  prepare?: Move
  wrong: readonly Move[]
  /** Part of the reason that the level gives for rejecting the wrong moves. */
  reason: string
  /** The moves that lead from the wrong attempt to the solution. */
  right: readonly Move[]
  result: RegExp
}

const SHORTCUTS = { 'Crash it': 'o', 'Restart it': 'o', 'Isolate it': 't', Equivocate: 'x' }
const onNode =
  (node: NodeName, action: keyof typeof SHORTCUTS): Move =>
  async controls => {
    await controls.choose(node)
    await controls.act(action, SHORTCUTS[action])
  }
const onVote =
  (from: NodeName, to: NodeName, action: 'Drop it' | 'Send it twice'): Move =>
  async controls => {
    await controls.chooseVote(from, to)
    await controls.act(action, action === 'Drop it' ? 'd' : '2')
  }
const press =
  (name: string | RegExp, role?: 'radio'): Move =>
  controls =>
    controls.press(name, role)

const failure = (page: Page) => page.getByRole('status').locator('.failure')
const explanation = (page: Page) => page.locator('[aria-labelledby="level-result"]')
const undo: Move = async controls => {
  await controls.undo()
  await failure(controls.page).waitFor({ state: 'detached' })
}

async function shownTime(page: Page): Promise<number> {
  const text = await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuetext')
  return Math.round(Number.parseFloat(text!) * 1000)
}

const stepUntil =
  (direction: 'forward' | 'back', isThere: (time: number) => boolean): Move =>
  async controls => {
    for (let steps = 0; steps < MAX_STEPS && !isThere(await shownTime(controls.page)); steps++)
      await controls.step(direction)
  }

/** The levels in the order of the course, each as the number in its released address. */
const ADDRESSES = [1, 6, 8, 3, 4, 12, 15, 10, 20, 2, 13, 9, 17, 16, 7, 19, 5, 11, 14, 18]

/** One entry for each level, in the order of the released addresses. */
const PLAYS: readonly Play[] = [
  {
    wrong: [press('Check this moment')],
    reason: 'Go forward',
    right: [stepUntil('forward', time => time >= 6138), press('Check this moment')],
    result: /Otter had a quorum first, at 6.138 s/
  },
  { wrong: [press('Moth')], reason: '4 nodes are later', right: [press('Otter')], result: /Otter finalised it last/ },
  {
    wrong: [onNode('Moth', 'Crash it')],
    reason: 'may not crash a node',
    right: [undo, onVote('Quartz', 'Fern', 'Drop it')],
    result: /Block #3 took 2.0 s instead of 266 ms/
  },
  {
    wrong: [onVote('Quartz', 'Fern', 'Drop it')],
    reason: 'Fern needed that vote',
    right: [undo, onVote('Fern', 'Moth', 'Drop it')],
    result: /No node finalised block #3 any later/
  },
  {
    wrong: [onNode('Wren', 'Restart it')],
    reason: 'too late to catch up',
    right: [undo, stepUntil('back', time => time < 8000), onNode('Wren', 'Restart it')],
    result: /Wren’s vote counted/
  },
  {
    predictions: ['The side with three', 'Neither side'],
    wrong: [onNode('Moth', 'Crash it')],
    reason: 'The chain continues',
    right: [undo, press('Split')],
    result: /No block became final/
  },
  {
    predictions: ['Three', 'Two'],
    wrong: [onNode('Moth', 'Crash it')],
    reason: 'The chain continues',
    right: [onNode('Fern', 'Crash it')],
    result: /No block became final/
  },
  {
    predictions: ['Three', 'Four'],
    wrong: [press('Split')],
    reason: 'neither side has a quorum',
    right: [undo, onNode('Moth', 'Isolate it')],
    result: /The side with 4 nodes/
  },
  {
    wrong: [onNode('Moth', 'Isolate it')],
    reason: 'still reaches enough nodes',
    right: [undo, onNode('Quartz', 'Isolate it')],
    result: /Wren won block #4/
  },
  {
    wrong: [onNode('Fern', 'Equivocate')],
    reason: 'vote for better-ranked blocks',
    right: [undo, onNode('Moth', 'Equivocate')],
    result: /both of Moth’s blocks/
  },
  {
    wrong: [press('Reconnect')],
    reason: 'Otter is still down',
    right: [onNode('Otter', 'Restart it')],
    result: /All five nodes had finalised/
  },
  {
    wrong: [onVote('Moth', 'Otter', 'Send it twice')],
    reason: 'a second copy counts for nothing',
    right: [undo, onVote('Moth', 'Fern', 'Send it twice')],
    result: /Block #3 took 266 ms/
  },
  { wrong: [press('Fern')], reason: 'Fern is honest', right: [press('Quartz')], result: /Quartz signed two/ },
  { wrong: [press('Fern')], reason: 'Fern is not slow', right: [press('Otter')], result: /A block now takes 251 ms/ },
  {
    predictions: ['One', 'Two'],
    wrong: [onNode('Moth', 'Restart it')],
    reason: 'still not a quorum',
    right: [onNode('Fern', 'Restart it')],
    result: /The chain resumed/
  },
  {
    predictions: ['Both need the same', 'All nodes propose at the same time'],
    wrong: [({ page }) => page.getByRole('combobox').selectOption('vrf')],
    reason: 'needs 60 messages per block',
    right: [press(/Spacetime/, 'radio')],
    result: /45 messages instead of 60/
  },
  {
    prepare: async controls => {
      await controls.press('Compare the rules')
      await controls.page.getByText('drawn from the nodes recently online').first().waitFor()
    },
    wrong: [press(/Chaos/, 'radio')],
    reason: 'Under “Chaos”, Fern can still be ranked first',
    right: [press(/Vision/, 'radio')],
    result: /None of blocks #11 to #\d+ waited/
  },
  {
    wrong: [
      onNode('Moth', 'Crash it'),
      ({ page }) => page.getByText('does not allow new faults').first().waitFor(),
      undo,
      press(/Spacetime/, 'radio')
    ],
    reason: 'leaves each share to luck',
    right: [press(/Chaos/, 'radio')],
    result: /Otter proposed 2 of the first 10/
  },
  {
    predictions: ['Five nodes', 'Seven nodes'],
    wrong: [press('5', 'radio')],
    reason: 'only 3 nodes vote',
    right: [press('7', 'radio')],
    result: /7 nodes finalise blocks/
  },
  {
    wrong: [onNode('Otter', 'Equivocate'), onNode('Wren', 'Equivocate')],
    reason: 'still receive each other’s votes',
    right: [onNode('Moth', 'Isolate it')],
    result: /finalised different blocks/
  }
]

async function waitForLevel(page: Page, number: number): Promise<void> {
  await page
    .locator('.lab-head')
    .getByText(new RegExp(`^Level ${number}\\b`))
    .waitFor()
  await page.getByRole('slider', { name: 'Time' }).waitFor()
}

/** The distance from the top of the page to the diagram. */
const diagramTop = (page: Page) =>
  page.locator('.stage').evaluate(stage => Math.round(stage.getBoundingClientRect().top + scrollY))

async function playLevel(controls: Controls, number: number, predictsWrongly: boolean): Promise<void> {
  const { page } = controls
  const { predictions, prepare, wrong, reason, right, result } = PLAYS[ADDRESSES[number - 1]! - 1]!
  await waitForLevel(page, number)
  if (predictions !== undefined) await controls.press(predictions[predictsWrongly ? 0 : 1])
  expect((await failure(page).count()) + (await explanation(page).count()), `level ${number} at its start`).toBe(0)

  await prepare?.(controls)
  const top = await diagramTop(page)
  for (const move of wrong) await move(controls)
  await failure(page).filter({ hasText: reason }).waitFor()
  // A verdict can arrive just before the next tap, so it must not move what the user aims at.
  expect.soft(await diagramTop(page), `the diagram's position in level ${number}`).toBe(top)
  expect(await explanation(page).count()).toBe(0)

  for (const move of right) await move(controls)
  await explanation(page).getByRole('heading', { name: result }).waitFor()
  const text = await explanation(page).innerText()
  expect(text).toContain('✓ Solved')
  const [stage, panel] = [(await page.locator('.stage').boundingBox())!, (await explanation(page).boundingBox())!]
  if (panel.x === 0)
    expect.soft(stage.y + stage.height, `the panel of level ${number}`).toBeLessThanOrEqual(panel.y + 1)
  if (predictions !== undefined)
    expect(text).toContain(predictsWrongly ? `The answer is “${predictions[1]}”.` : 'Correct.')
  expect(await auditView(page, `level ${number}`)).toEqual([])
}

/** Plays from the open level `first` to `last`. Every other prediction is wrong. */
async function playLevels(controls: Controls, first: number, last: number): Promise<void> {
  for (let number = first; number <= last; number++) {
    if (number > first) await controls.press(/^Next level/, 'link')
    await playLevel(controls, number, number % 2 === 0)
  }
}

describe('the lab’s levels', () => {
  const { visit, report } = useLab()

  it.each([1, 6, 11, 16])('reject wrong answers and accept right ones by touch, from level %i', first =>
    report(`levels from ${first} by touch`, async () => {
      const controls = await visit(`#/lab/level/${ADDRESSES[first - 1]}`, 'by touch')
      const { page } = controls
      await playLevels(controls, first, first + CHAPTER_LENGTH - 1)
      await controls.press('Close')
      await controls.press('All levels', 'link')
      await page.getByText(`You have solved ${CHAPTER_LENGTH} of 20 levels`).waitFor()
    })
  )

  it.each([
    [1, 1],
    [4, 6],
    [9, 10],
    [16, 18]
  ])('reject wrong answers and accept right ones by keyboard, from level %i to %i', (first, last) =>
    report(`levels from ${first} by keyboard`, async () => {
      await playLevels(await visit(`#/lab/level/${ADDRESSES[first - 1]}`, 'by keyboard'), first, last)
    })
  )

  it('explain a wrong prediction, show the moment that proves it and lead to the lesson', () =>
    report('a linked solution', async () => {
      const { page } = await visit('#/lab/level/6?r=midnight.lowestHash&n=5&s=7&t=5900&a=split.0-1.5900', 'by keyboard')
      await page.getByRole('heading', { name: /Which side can finalise blocks/ }).waitFor()
      expect(await audit(page, 'a prediction')).toEqual([])
      await page.keyboard.press('1')
      await page.getByText('Three of five is a majority, but a quorum needs more than two thirds.').waitFor()
      await page.getByRole('button', { name: 'Show that moment' }).click()
      expect(await shownTime(page)).toBe(7245)
      expect(await explanation(page).locator('a[href="#/lab/lesson/partition"]').count()).toBe(1)
      expect(await audit(page, 'a solved level')).toEqual([])
      expect(await page.evaluate(() => localStorage.getItem('quorumble.levels')), 'the link solved it').toBeNull()
    }))

  it('name the Byzantine node only on request, which does not count as solving the level', () =>
    report('a hidden fault', async () => {
      const controls = await visit('#/lab/level/13', 'by keyboard')
      const { page } = controls
      await waitForLevel(page, 11)
      // The other nodes have just obtained the evidence.
      await stepUntil('back', time => time <= 4142)(controls)
      await controls.choose('Quartz')
      await page.getByRole('region', { name: 'Received by Quartz' }).getByRole('listitem').nth(3).waitFor()
      await controls.press('Moth')
      await controls.press('Hint')
      await page.getByText('compare the hashes').waitFor()
      expect(await page.locator('main').innerText()).not.toMatch(/Quartz (sends|signed|equivocates)|broke the rules/)
      expect(page.url()).not.toContain('lie')
      expect(await audit(page, 'a failed attempt with a hint')).toEqual([])
      await controls.press('Show a solution')
      await explanation(page).getByText('A solution').waitFor()
      await controls.press('All levels', 'link')
      await page.getByText('You have solved 0 of 20 levels.').waitFor()
      expect(await audit(page, 'the course page')).toEqual([])
    }))

  it('does not count a shown solution as solved after a reload', () =>
    report('a shown solution', async () => {
      const controls = await visit('#/lab/level/5', 'by keyboard')
      const { page } = controls
      await waitForLevel(page, 17)
      await controls.press('Hint')
      await controls.press('Show a solution')
      await explanation(page).getByText('A solution').waitFor()
      await page.reload()
      await waitForLevel(page, 17)
      await page.getByRole('button', { name: 'Hint' }).waitFor()
      expect(await page.evaluate(() => localStorage.getItem('quorumble.levels'))).toBeNull()
    }))
})
