import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { RunnerTestCase } from 'vitest'
import { root } from '#scripts/build/runCommand'
import type { RunningServer } from '../../support/server.ts'
import type { Tab } from './tab.ts'

/**
 * Saves the server's output, and each tab's state and picture, if the test has failed.
 * @param tabs by the names of their files
 */
export async function reportFailure(
  test: Readonly<RunnerTestCase>,
  server: RunningServer,
  tabs: Record<string, Tab>
): Promise<void> {
  if (test.result?.state !== 'fail') return
  const folder = join(root, 'test-results', 'browsers', `${test.suite?.name} ${test.name}`.replaceAll(/\W+/g, '-'))
  await mkdir(folder, { recursive: true })
  await writeFile(join(folder, 'server.log'), server.output())
  await Promise.all(Object.entries(tabs).map(([name, tab]) => tab.dump(folder, name)))
  console.log(`Logs and screenshots of the failure: ${folder}`)
}
