import { expect, it } from 'vitest'
import { pageLoadText } from '../i18n/shell/pageLoad.ts'
import { isLoadFailure } from '../session/lazyLoading.ts'
import { Dismissals, isPagesFault } from './uncaughtErrors.ts'

const CODE = 'https://school.example/assets/'
const thrownAt = (stack: string, message = 'No') => Object.assign(new Error(message), { stack })

it.each([
  ['its own script', thrownAt(`Error: No\n    at f (${CODE}index.js:1:2)`), true],
  ['a function of the browser', thrownAt(''), true],
  ['the browser, about a URL', thrownAt('Error: https://a.example is away', 'https://a.example is away'), true],
  ['an extension', thrownAt('Error: No\n    at chrome-extension://abc/content.js:1:2'), false],
  ['an extension of Safari', thrownAt('f@webkit-masked-url://hidden/:1:2'), false],
  ['a script that the host has added', thrownAt('f@https://school.example/count.js:1:2'), false],
  ['a wallet', { code: 4001 }, false],
  ['ResizeObserver or a worker', null, false],
  ['cancelled work', new DOMException('Aborted', 'AbortError'), false]
])('judges whether an error from %s is the page’s fault', (_, error, isFault) => {
  expect(isPagesFault(error, CODE)).toBe(isFault)
})

it('tells a module that did not arrive from one that throws', () => {
  const messages = [
    pageLoadText.failed,
    'Failed to fetch dynamically imported module: a.js',
    'error loading dynamically imported module: a.js',
    'Importing a module script failed.'
  ]
  for (const message of messages) expect(isLoadFailure(new TypeError(message)), message).toBe(true)
  expect(isLoadFailure(new TypeError('a is not a function'))).toBe(false)
})

it('silences only a message that the user has closed three times', () => {
  const dismissals = new Dismissals()
  for (let count = 0; count < 3; count++) {
    expect(dismissals.silences('a')).toBe(false)
    dismissals.add('a')
  }
  expect([dismissals.silences('a'), dismissals.silences('b')]).toEqual([true, false])
})
