/** What is kept of a specification that fails, and how to run it again. */
import { cp, mkdir, writeFile } from 'node:fs/promises'
import { basename, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { status } from './node'
import { consoleOf } from './page'
import { withinMs } from './wait'

const root = fileURLToPath(new URL('../..', import.meta.url))
const results = join(root, 'test-results')

/** What a page that may be frozen or dead gets to say about itself. */
const DUMP_TIMEOUT_MS = 5_000

/** Everything that helps to understand why a specification failed, as one text. */
async function describePage(page: Page): Promise<string> {
  const ask = async (what: string, read: () => Promise<unknown>) => {
    const value = await withinMs(DUMP_TIMEOUT_MS, read()).catch(String)
    return `${what}: ${JSON.stringify(value, null, 2)}`
  }
  return [
    `page ${page.url()}`,
    await ask('status', () => status(page)),
    await ask('log', () => page.evaluate(() => window.quorumble?.log())),
    'console:',
    ...consoleOf(page)
  ].join('\n')
}

/**
 * Runs the body of a specification. When it fails, writes the state of every page, a picture of it, and the output of the server to
 * `test-results/<name>/`, and throws the same error with that path added.
 * @param files that are kept, too, such as the recorded life of a server
 */
export async function withReport<T>(
  name: string,
  pages: () => readonly Page[],
  serverOutput: () => string,
  body: () => Promise<T>,
  files: () => readonly string[] = () => []
): Promise<T> {
  try {
    return await body()
  } catch (error) {
    const folder = join(results, name.replaceAll(/[^\w-]+/g, '-'))
    await mkdir(folder, { recursive: true })
    await writeFile(join(folder, 'server.log'), serverOutput())
    for (const file of files()) await cp(file, join(folder, basename(file)), { recursive: true })
    const open = pages().filter(page => !page.isClosed())
    await Promise.all(open.map((page, index) => reportPage(page, join(folder, `page-${index + 1}`))))
    if (error instanceof Error) error.message += `\nState of ${open.length} pages: ${folder}\nReplay: ${replay()}`
    throw error
  }
}

/** The command that runs this group of specs, which may share a room and build on each other. */
function replay(): string {
  const { testPath = '', currentTestName = '' } = expect.getState()
  // The name is a pattern: it ends before the first character that means something in one, or in a shell.
  const [group = ''] = /^[\w ,’:-]*/.exec(currentTestName) ?? []
  return `npm run test:e2e -- ${relative(root, testPath)}${group.trim() === '' ? '' : ` -t "${group.trim()}"`}`
}

/** `withReport` for the steps of one specification. */
export const reporter =
  (pages: () => readonly Page[], serverOutput: () => string, files?: () => readonly string[]) =>
  <T>(name: string, body: () => Promise<T>): Promise<T> =>
    withReport(name, pages, serverOutput, body, files)

async function reportPage(page: Page, base: string): Promise<void> {
  await writeFile(`${base}.txt`, await describePage(page))
  // A dead tab has no picture; its console says so.
  await withinMs(
    DUMP_TIMEOUT_MS,
    page.evaluate(() => window.setSeen?.(true))
  ).catch(() => undefined)
  await page.screenshot({ path: `${base}.png`, timeout: DUMP_TIMEOUT_MS }).catch(() => undefined)
}
