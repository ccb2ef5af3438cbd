/** Runs the examples of docs/CONSOLE.md verbatim. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { openPage } from './support/page'
import { waitForStatus } from './support/node'
import { withoutServer } from './support/withoutServer'

const markdown = readFileSync(new URL('../docs/CONSOLE.md', import.meta.url), 'utf8')
const examples = [...markdown.matchAll(/^```js\n([\s\S]*?)^```$/gm)].map(match => match[1]!)
/** The timeout for a tab to create a network and finalise its first blocks. */
const FIRST_BLOCKS_MS = 30_000

const visit = withoutServer()

it('runs every example in docs/CONSOLE.md without a failed call', () =>
  visit('console', async ({ url, context, pages }) => {
    const tab = await openPage(context, url)
    pages.push(tab)
    await tab.waitForFunction(() => window.quorumble !== undefined)
    expect(examples.length).toBeGreaterThan(4)
    for (const [i, example] of examples.entries()) {
      const failures = await tab.evaluate(async code => {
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
        await (new Function('quorumble', `return (async () => {${code}})()`) as (api: unknown) => Promise<void>)(
          watched
        )
        return answers.filter(answer => (answer as { ok?: boolean } | null)?.ok === false)
      }, example)
      expect(failures, example).toEqual([])
      if (i === 0) await waitForStatus(tab, 'the first final blocks', each => each.finalHeight >= 3, FIRST_BLOCKS_MS)
    }
  }))
