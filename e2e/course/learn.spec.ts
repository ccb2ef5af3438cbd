/** Tests the Learn section on a static host. */
import { expect, it, onTestFinished } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { openPage } from '../support/page.ts'
import { watchScene } from '../support/scene.ts'
import { startStaticServer } from '../support/staticServer.ts'

async function openLearn() {
  const host = await startStaticServer()
  onTestFinished(() => host.stop())
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  const page = await openPage(context, `${host.url}#/learn`)
  return { context, page, follow: (name: string) => page.getByRole('link', { name, exact: true }).click() }
}

it('continues the course and the levels from stored progress', async () => {
  const { page, follow } = await openLearn()
  await page.getByRole('link', { name: 'Start the course' }).waitFor()
  await page.evaluate(() => {
    localStorage.setItem('quorumble.lessons', JSON.stringify({ 'double-spending': 1 }))
    localStorage.setItem('quorumble.levels', JSON.stringify({ fourthVote: 0 }))
  })
  await page.reload()
  expect(await page.getByRole('link', { name: 'Play level 2' }).getAttribute('href')).toBe('#/lab/level/one-move')
  expect(await audit(page, 'course')).toEqual([])
  await follow('You have solved 1 of 20 levels.')
  const solved = page.getByRole('link', { name: 'Level 1: The fourth vote solved' })
  await page.getByRole('listitem').filter({ hasText: 'Voting for your own block', has: solved }).waitFor()
  expect(await page.locator('main li a[href^="#/lab/level/"]').count()).toBe(20)
  await follow('Continue: 1.2 Voting for your own block')
  await page.getByRole('heading', { name: 'Voting for your own block' }).waitFor()
  await solved.waitFor()
})

it('continues with the first hour’s last step', async () => {
  const { page, follow } = await openLearn()
  const lessons = ['double-spending', 'tear', 'quorum-overlap', 'cheats', 'forks', 'longest-chain-partition']
  const done = Object.fromEntries(lessons.map(name => [name, 1]))
  await page.evaluate(stored => localStorage.setItem('quorumble.lessons', stored), JSON.stringify(done))
  await page.reload()
  await follow('Continue: Split a real network')
  await page.getByRole('heading', { name: 'Split a real network' }).waitFor()
})

it('returns to an open answer from its terms and from the block’s details, on a phone', async () => {
  const { page, follow } = await openLearn()
  await page.setViewportSize({ width: 390, height: 664 })
  await follow('Room')
  const latest = page.getByRole('region', { name: 'Latest block' })
  await latest.getByText(/won block/).waitFor()
  await latest.getByRole('button', { name: 'Why?' }).click()
  const answer = page.getByRole('dialog')
  const details = answer.getByRole('link', { name: 'Block details' })
  const blockAddress = await details.getAttribute('href')
  await answer.getByText('The block is therefore final.').waitFor()
  await answer.getByText('The numbers').first().click()
  expect(await audit(page, 'an answer with links')).toEqual([])
  const reading = () => answer.evaluate(dialog => [dialog.scrollTop, (dialog as HTMLElement).innerText])

  for (const [link, heading] of [
    [answer.getByRole('link', { name: 'quorum', exact: true }), /^Quorum$/],
    [answer.getByRole('link', { name: /^commit vote/ }), /^Commit vote$/],
    [details, /^Block #/]
  ] as const) {
    await link.scrollIntoViewIfNeeded()
    const before = await reading()
    await link.click()
    await page.getByRole('heading', { name: heading }).waitFor()
    expect(await answer.count()).toBe(0)
    await page.goBack()
    expect(await details.getAttribute('href')).toBe(blockAddress)
    expect(await reading()).toEqual(before)
  }

  // Each history entry has its own answer.
  await details.click()
  await page.getByRole('heading', { name: /^Block #/ }).waitFor()
  const blockWhy = page.locator('main').getByRole('button', { name: 'Why?' })
  await blockWhy.click()
  await details.click()
  await answer.waitFor({ state: 'detached' })
  await blockWhy.click()
  await details.waitFor()
  await page.goBack()
  await answer.locator('details[open]').waitFor()

  // A closed answer stays closed.
  await answer.getByRole('button', { name: 'Close' }).click()
  await follow('Learn')
  await page.getByRole('link', { name: 'Start the course' }).waitFor()
  await page.goBack()
  await latest.getByRole('button', { name: 'Why?' }).click()
  await details.waitFor()
  expect(await answer.locator('details[open]').count()).toBe(0)
})

it('leads back from a lesson’s link, and continues the lesson that was begun', async () => {
  const { page, follow } = await openLearn()
  await follow('Start the course')
  await page.getByRole('radio').first().check()
  await page.getByRole('button', { name: /^Run/ }).click()
  await watchScene(page)
  await page.getByText(/^Terms: /).click()
  await page.locator('article a[href^="#/learn/glossary"]').first().click()
  await follow('Back to lesson 1.1')
  await page.locator('article a[href^="#/lab"]:not([href*="/lesson/"])').first().click()
  await follow('Back to lesson 1.1')
  await follow('Learn')
  await page.getByRole('link', { name: /^Continue: 1\.1/ }).waitFor()
  await page.getByText('The whole course').click()
  await follow('Play level 1')
  await page.getByRole('slider', { name: 'Time' }).waitFor()
  expect(await page.getByRole('link', { name: /Back to lesson/ }).count()).toBe(0)
})

it('keeps the focus in the block strip when the focused block leaves it', async () => {
  const { page, follow } = await openLearn()
  await follow('Room')
  const strip = page.getByRole('region', { name: 'Newest blocks' })
  const card = await strip.getByRole('link').last().elementHandle()
  await card!.focus()
  await page.waitForFunction(element => !element!.isConnected, card)
  expect(await strip.evaluate(element => element === document.activeElement)).toBe(true)
})

it('finds a term and its run, and compares a protocol on a phone', async () => {
  const { page, follow } = await openLearn()
  await follow('Reference')
  await follow('Glossary')
  const search = page.getByLabel('Find a term')
  await search.fill('prevote')
  await page.getByText('1 term found.').waitFor()
  await follow('See it happen: Notarisation')
  await page.waitForURL(/#\/lab\?/)
  await search.waitFor({ state: 'detached' })
  await page.goBack()
  expect(await search.inputValue()).toBe('prevote')
  await follow('Notarisation')
  await page.getByRole('heading', { name: 'Notarisation', level: 2 }).waitFor()
  expect(await audit(page, 'glossary term')).toEqual([])

  await follow('‹ All terms')
  await search.fill('seats committee')
  await follow('Committee')
  await follow('Standby')
  await page.getByRole('heading', { name: 'Standby', level: 2 }).waitFor()

  await follow('Real protocols')
  await page.setViewportSize({ width: 390, height: 844 })
  await page.getByRole('radio', { name: 'PBFT' }).press('ArrowRight')
  await page.getByRole('heading', { name: 'How to start reading about Tendermint' }).waitFor()
  const section = (name: string) => page.getByRole('region', { name })
  const columns = await section('What each protocol calls it').getByRole('columnheader').allInnerTexts()
  expect(columns).toEqual(['Concept', 'Quorumble', 'Tendermint'])
  const costsLink = section('Measured under the same faults').getByRole('link', { name: 'Tendermint' }).first()
  expect(await costsLink.getAttribute('href')).toBe('#/lab/workbench/tendermint')
  expect(await audit(page, 'protocols')).toEqual([])
})

it('tells a teacher how to open a class, lists the syllabus, and opens a class in the browser', async () => {
  const { context, page, follow } = await openLearn()
  await follow('Teach')
  await page.getByText('npm start -- --host 0.0.0.0 --teacher-url').waitFor()
  await page.getByText('Installed package', { exact: true }).click()
  await page.getByText('npx quorumble --host 0.0.0.0 --teacher-url').waitFor()
  await page.getByRole('link', { name: /^Level 20:/ }).waitFor()
  expect(await audit(page, 'teach')).toEqual([])

  await page.getByRole('button', { name: 'Start a room in this tab' }).click()
  const [teacher] = await Promise.all([context.waitForEvent('page'), follow('Open the teacher’s screen')])
  await teacher.getByRole('heading', { name: 'Choose an experiment' }).waitFor()
  await teacher.getByRole('link', { name: 'Main page' }).click()
  await teacher.getByRole('link', { name: 'Learn', exact: true }).waitFor()
})
