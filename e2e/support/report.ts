/** Saves diagnostics when a spec fails, and reports the command that reruns it. */
import { cp, mkdir, writeFile } from 'node:fs/promises'
import { basename, dirname, join, relative } from 'node:path'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { status } from './node.ts'
import { consoleOf } from './page.ts'
import { withinMs } from './wait.ts'
import { root } from '#scripts/build/runCommand'

const results = join(root, 'test-results')

/** How long a page, which may be frozen or dead, gets to return its diagnostics. */
const DUMP_TIMEOUT_MS = 5_000

/** Returns the page's URL, node status, log and console output as one text. */
async function describePage(page: Page): Promise<string> {
  const dump = async (what: string, read: () => Promise<unknown>) => {
    const value = await withinMs(DUMP_TIMEOUT_MS, read()).catch(String)
    return `${what}: ${JSON.stringify(value, null, 2)}`
  }
  return [
    `page ${page.url()}`,
    await dump('status', () => status(page)),
    await dump('log', () => page.evaluate(() => window.quorumble?.log())),
    'console:',
    ...consoleOf(page)
  ].join('\n')
}

/** Quotes the errors that a page shows. They often name the cause, and CI may keep only the log. */
async function alertLines(page: Page, index: number): Promise<string> {
  const texts = await withinMs(DUMP_TIMEOUT_MS, page.getByRole('alert').allInnerTexts()).catch(() => [])
  return texts
    .filter(text => text.trim() !== '')
    .map(text => `\nPage ${index + 1} shows: ${JSON.stringify(text)}`)
    .join('')
}

/**
 * Runs the body of a spec. If it fails, writes each page's state and screenshot and the server's
 * output to `test-results/<name>/`, and rethrows the error with that path appended.
 * @param files returns additional files to save, such as a server's recording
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
    const alerts = (await Promise.all(open.map(alertLines))).join('')
    if (error instanceof Error)
      error.message += `${alerts}\nState of ${open.length} pages: ${folder}\nReplay: ${replayCommand()}`
    throw error
  }
}

/**
 * Returns the command that reruns this group of specs, which may share a room and depend on each
 * other.
 */
function replayCommand(): string {
  const { testPath = '', currentTestName = '' } = expect.getState()
  // A suite's folder has the same name as its command.
  if (testPath.endsWith('.suite.ts'))
    return `npm run test:${basename(dirname(testPath))} -- ${relative(root, testPath)}`
  // The test name becomes a regular expression in a shell command. Cut it at the first character
  // that is special to the shell or to regular expressions.
  const [group = ''] = /^[\w ,’:-]*/.exec(currentTestName) ?? []
  return `npm run test:e2e -- ${relative(root, testPath)}${group.trim() === '' ? '' : ` -t "${group.trim()}"`}`
}

/** Binds `withReport` to the pages and server that a group of specs shares. */
export const reporter =
  (pages: () => readonly Page[], serverOutput: () => string, files?: () => readonly string[]) =>
  <T>(name: string, body: () => Promise<T>): Promise<T> =>
    withReport(name, pages, serverOutput, body, files)

async function reportPage(page: Page, base: string): Promise<void> {
  await writeFile(`${base}.txt`, await describePage(page))
  // Make a hidden tab visible for the screenshot. Errors are ignored, because a crashed tab has no
  // screenshot and its console log records the crash.
  await withinMs(
    DUMP_TIMEOUT_MS,
    page.evaluate(() => window.setSeen?.(true))
  ).catch(() => undefined)
  await page.screenshot({ path: `${base}.png`, timeout: DUMP_TIMEOUT_MS }).catch(() => undefined)
}
