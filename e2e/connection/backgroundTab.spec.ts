/** Checks the emulation of background tabs, on which the tests with many tabs rely. */
import { expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { openPage } from '../support/page.ts'

it('runs a held animation frame once when the tab is shown, unless the page cancels it first', async () => {
  const context = await (await sharedBrowser()).newContext()
  onTestFinished(() => context.close())
  const page = await openPage(context, 'data:text/html,', 'unseen')
  const ran = await page.evaluate(async () => {
    const names: string[] = []
    requestAnimationFrame(() => names.push('kept'))
    const cancelled = requestAnimationFrame(() => names.push('cancelled'))
    window.setSeen!(true)
    window.setSeen!(true)
    cancelAnimationFrame(cancelled)
    await new Promise(resolve => requestAnimationFrame(resolve))
    return names
  })
  expect(ran).toEqual(['kept'])
})
