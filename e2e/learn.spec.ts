/** Tests the reference pages of the Learn screen on a static host. */
import { expect, it, onTestFinished } from 'vitest'
import { audit } from './support/axe'
import { sharedBrowser } from './support/chromium'
import { openPage } from './support/page'
import { startStaticServer } from './support/staticServer'

it('finds a term and its run, compares a protocol on a phone, and lists the syllabus', async () => {
  const host = await startStaticServer()
  onTestFinished(() => host.stop())
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  const page = await openPage(context, `${host.url}#/learn`)
  const follow = (name: string) => page.getByRole('link', { name, exact: true }).click()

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

  await follow('For teachers')
  await page.getByRole('link', { name: /^Level 20:/ }).waitFor()
  expect(await audit(page, 'syllabus')).toEqual([])
})
