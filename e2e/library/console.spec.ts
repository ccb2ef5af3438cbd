/** Runs the console examples of `docs/guides/using.md` verbatim. */
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { consoleExamples as examples } from '../support/libraryGuide.ts'
import { openPage } from '../support/page.ts'
import { waitForStatus } from '../support/node.ts'
import { withoutServer } from '../support/withoutServer.ts'

/** The timeout for a tab to create a network and finalise its first blocks. */
const FIRST_BLOCKS_MS = 30_000

const visit = withoutServer()

/** Runs an example and returns the results of its calls that failed. */
function failuresOf(tab: Page, example: string): Promise<unknown[]> {
  return tab.evaluate(async code => {
    const answers: unknown[] = []
    const call =
      (fn: (...args: unknown[]) => unknown) =>
      async (...args: unknown[]) => {
        const answer = await fn(...args)
        answers.push(answer)
        return answer
      }
    const real = window.quorumble as unknown as Record<string, (...args: unknown[]) => unknown>
    const watched = Object.fromEntries(
      Object.entries(real).map(([name, fn]) => [name, name === 'subscribe' ? fn : call(fn)])
    )
    // oxlint-disable-next-line typescript/no-implied-eval -- runs each example as if it were pasted into the console
    await (new Function('quorumble', `return (async () => {${code}})()`) as (api: unknown) => Promise<void>)(watched)
    return answers.filter(answer => (answer as { ok?: boolean } | null)?.ok === false)
  }, example)
}

it('runs every console example of the manual on a first and a second visit', () =>
  visit('console', async ({ url, context, pages }) => {
    const tab = await openPage(context, url)
    pages.push(tab)
    expect(examples.length).toBeGreaterThan(4)
    await tab.waitForFunction(() => window.quorumble !== undefined)
    for (const [i, example] of examples.entries()) {
      expect(await failuresOf(tab, example), example).toEqual([])
      if (i === 0) await waitForStatus(tab, 'the first final blocks', each => each.finalHeight >= 3, FIRST_BLOCKS_MS)
    }

    // The page now starts the node by itself. Hold that start until the first example is running.
    let release = (): void => undefined
    const released = new Promise<void>(resolve => (release = resolve))
    const isStarting = new Promise<void>(resolve => {
      void tab.route('**/api/bootstrap', async route => {
        resolve()
        await released
        await route.continue()
      })
    })
    await tab.reload()
    await isStarting
    const first = failuresOf(tab, examples[0]!)
    expect(await tab.evaluate(() => window.quorumble!.status())).toBeNull()
    release()
    expect(await first).toEqual([])
    for (const example of examples.slice(1)) {
      // The poll of the first visit may still be open, as the example says.
      const failures = (await failuresOf(tab, example)) as { message: string }[]
      expect(
        failures.filter(({ message }) => !message.includes('poll is still open')),
        example
      ).toEqual([])
    }
  }))
