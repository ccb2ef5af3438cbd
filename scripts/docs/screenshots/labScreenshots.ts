/** Captures the states of the lab for `npm run screenshots`. */
import type { BrowserContext } from 'playwright-core'
import { openPage } from '#e2e/support/page'
import { watchScene } from '#e2e/support/scene'
import type { Camera } from './camera.ts'

const RUN_QUERY = 'r=midnight.lowestHash&s=7'
const NODE_SELECTOR = '.stage .node'

/**
 * For each state: its route, the keys and buttons that lead to it, and a selector that appears when
 * it is ready.
 */
const STATES: readonly { name: string; path: string; keys?: string; buttons?: readonly string[]; ready?: string }[] = [
  { name: 'lab', path: '' },
  { name: 'lab-many', path: `?${RUN_QUERY}&n=50&t=4130` },
  { name: 'lab-twelve', path: `?${RUN_QUERY}&n=12&t=4150` },
  { name: 'touch-node', path: '', keys: 'n' },
  { name: 'touch', path: '', keys: 'm' },
  { name: 'lab-split', path: `?${RUN_QUERY}&n=5&t=7240&a=split.0-1.5900` },
  {
    name: 'whatif',
    path: `?${RUN_QUERY}&n=5&t=6160&a=off.2.4400`,
    keys: 'md',
    buttons: ['Before and after'],
    ready: '.comparison .marker'
  },
  {
    name: 'compare',
    path: `?${RUN_QUERY}&n=5&t=6120&a=off.2.4400.9500`,
    buttons: ['Compare rules'],
    ready: '[aria-label="Time: Vision"]'
  },
  { name: 'longest-chain', path: '/longest-chain', ready: 'input[type=range]' },
  { name: 'both-protocols', path: '/longest-chain/both', ready: 'input[type=range]' },
  { name: 'double-spend', path: '/double-spend', ready: 'text=of 2,000 attempts' },
  { name: 'selfish-mining', path: '/selfish-mining', ready: 'text=Seed 1' },
  { name: 'level-predict', path: '/level/6' },
  {
    name: 'level',
    path: '/level/6',
    buttons: ['The side with three', 'Split', 'Show that moment'],
    ready: '#level-result'
  },
  { name: 'level-map', path: '/levels', ready: 'main h2' },
  { name: 'lessons', path: '/lessons', ready: 'main li' },
  { name: 'rules', path: '/rules', ready: 'main li' },
  { name: 'rule', path: '/rule/votes-not-persisted' },
  { name: 'workbench', path: '/workbench/raft/figure-8', ready: '.viewer canvas' },
  { name: 'exercise', path: '/exercise/majority', ready: '.viewer canvas' }
]

/** Plays the lesson on quorums up to its two runs side by side. */
async function captureLesson(camera: Camera, context: BrowserContext, url: string): Promise<void> {
  if (camera.only?.includes('lesson') === false) return
  const page = await openPage(context, `${url}/#/lab/lesson/quorum-overlap`)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.locator('form').getByRole('radio').first().check()
  await page.getByRole('button', { name: 'Run the simulation' }).click()
  await watchScene(page, () => page.getByRole('button', { name: 'Next', exact: true }).click())
  await page.evaluate(() => scrollTo(0, 0))
  await camera.take(page, 'lesson', '.scene')
  await page.close()
}

export async function captureLab(camera: Camera, context: BrowserContext, url: string): Promise<void> {
  for (const { name, path, keys = '', buttons = [], ready = NODE_SELECTOR } of STATES) {
    if (camera.only?.includes(name) === false) continue
    const page = await openPage(context, `${url}/#/lab${path}`)
    if (keys !== '' || buttons.length > 0) await page.locator(NODE_SELECTOR).first().waitFor()
    for (const key of keys) await page.keyboard.press(key)
    for (const button of buttons) await page.getByRole('button', { name: button }).click()
    await camera.take(page, name, ready)
    await page.close()
  }
  await captureLesson(camera, context, url)
  await context.close()
}
