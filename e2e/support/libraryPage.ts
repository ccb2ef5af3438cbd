/** Uses the browser library from a developer's page, as a script of that page would. */
import type { BrowserContext, Page } from 'playwright-core'
import { recordConsole } from './page.ts'
import { scaleTimeout, withinMs } from './wait.ts'

/** The timeout of one script, which may wait for several blocks or for a lookup to give up. */
const SCRIPT_MS = 90_000

/**
 * Defines what the scripts of a test may use. `start` sets `node`, and `pay` resolves to the status
 * of a payment to the server once it has an outcome.
 */
const libraryHelpers = (server: string): string => `
window.start = async options => {
  const { startNode } = await import('${server}/quorumble.js')
  window.node = await startNode({ join: '${server}', ...options })
  return node.status().publicKey
}
window.registered = () => node.until(status => status.registration.registeredAt !== null)
window.send = amount => node.submit({ kind: 'transfer', to: node.status().room.authority.publicKey, amount })
window.outcome = id => node.waitForTransaction(id).then(result => result.value?.status ?? result.message)
window.pay = async amount => {
  await registered()
  const sent = await send(amount)
  return sent.ok ? outcome(sent.value.id) : sent.code
}
window.spent = async () => node.status().room.terms.registrationGrant - (await node.account()).value.balance
window.failure = promise => promise.then(() => 'no failure', ({ code, message }) => ({ code, message }))
`

export async function openLibraryPage(context: BrowserContext, url: string, server: string): Promise<Page> {
  const page = await context.newPage()
  recordConsole(page)
  await page.addInitScript({ content: libraryHelpers(server) })
  await page.goto(url)
  return page
}

/** Evaluates an expression, in which `await` may be used. */
export const run = <T = unknown>(page: Page, expression: string): Promise<T> =>
  withinMs(scaleTimeout(SCRIPT_MS), page.evaluate<T>(`(async () => (${expression}))()`))
