/** In every engine, the user sees an uncaught error, and the harness fails the test. */
import { describe, expect, it } from 'vitest'
import { breakAppsScreen } from '../support/brokenScreen.ts'
import { checkPageErrors, pageErrors } from '../support/pageErrors.ts'
import { waitFor } from '../support/wait.ts'
import { COMMAND_MS, ENGINES } from './support/driver.ts'
import { INSECURE_HOST } from './support/proxy.ts'
import { useRoom } from './support/room.ts'

describe.each(ENGINES)('errors in %s', engine => {
  const room = useRoom([engine], INSECURE_HOST)

  it('are shown and reported, also after a reload', async () => {
    const tab = room.tabs[0]!
    await tab.open(`${room.url}#/learn`)
    await tab.waitForElement('.screen h1')
    await tab.run(breakAppsScreen)
    await tab.show('#/apps')
    await tab.waitForText(/This page has a bug[^]*Broken screen/)
    await tab.run(() => {
      setTimeout(() => void Promise.reject(new Error('Rejected')))
      document.body.append(Object.assign(new Image(), { src: 'http://localhost/picture.png' }))
    })
    const expected = [/Broken screen[^]*assets\//, /Unhandled rejection/, /img-src blocked/]
    const hasAll = (text: string) => expected.every(pattern => pattern.test(text))
    await waitFor('three reports', async () => pageErrors().join('\n'), hasAll, COMMAND_MS)
    await tab.reload()
    expect(checkPageErrors).toThrow('Broken screen')
  })
})
