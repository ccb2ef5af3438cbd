/** Runs unit test files in a browser's tab, with Vitest's browser mode on top of this project's drivers. */
import { join } from 'node:path'
import { defineBrowserProvider } from '@vitest/browser'
import type { TestProjectInlineConfiguration } from 'vitest/config'
import { createVitest, type TestModule, type Vitest } from 'vitest/node'
import { root } from '#scripts/build/runCommand'
import { scaleTimeout } from '../../support/wait.ts'
import type { Browser } from '../support/browser.ts'
import { INSECURE_HOST } from '../support/proxy.ts'
import type { Tab } from '../support/tab.ts'

/** The timeout of one test, which only ends a test that hangs. */
const TEST_MS = 30_000

export interface Outcome {
  /** The files in which a test has passed. */
  files: string[]
  passed: number
  /** Each names its file and its test, and gives the error. */
  failures: string[]
}

/** @param port a free port that the browser's proxy forwards */
export async function runInTab(browser: Browser, port: number, files: readonly string[]): Promise<Outcome> {
  const tab = await browser.newTab()
  // Only a project's options reach the server from which the browser loads the tests.
  const project: TestProjectInlineConfiguration = {
    root,
    cacheDir: join(root, '.cache', 'storage-suite'),
    resolve: { alias: { 'fake-indexeddb/auto': join(import.meta.dirname, 'realIndexedDb.ts') } },
    server: { allowedHosts: [INSECURE_HOST] },
    test: {
      include: [...files],
      setupFiles: [join(import.meta.dirname, 'setup.ts')],
      tags: [{ name: 'slow' }],
      name: 'storage',
      provide: { seed: Number(process.env.QUORUMBLE_TEST_SEED || 1) },
      testTimeout: scaleTimeout(TEST_MS),
      hookTimeout: scaleTimeout(TEST_MS),
      allowOnly: false,
      api: { host: '127.0.0.1', port, strictPort: true },
      browser: {
        enabled: true,
        headless: true,
        ui: false,
        screenshotFailures: false,
        connectTimeout: scaleTimeout(TEST_MS),
        commands: { liftQuota: () => browser.liftQuota() },
        provider: providerOf(tab),
        instances: [{ browser: tab.engine }]
      }
    }
  }
  const vitest = await createVitest(
    { config: false, root, watch: false, reporters: [{}] },
    { test: { projects: [project] } }
  )
  try {
    return outcomeOf(await vitest.start())
  } finally {
    await vitest.close()
  }
}

function providerOf(tab: Tab) {
  const name = 'quorumble'
  return defineBrowserProvider({
    name,
    providerFactory: project => {
      // Vitest sets the viewport before each file. These tests draw nothing.
      project.browser?.registerCommand('__vitest_viewport', () => undefined)
      return {
        name,
        supportsParallelism: false,
        getCommandsContext: () => ({}),
        openPage: (_session, url) => tab.open(Object.assign(new URL(url), { hostname: INSECURE_HOST }).href),
        close: () => undefined
      }
    }
  })
}

function outcomeOf({ testModules, unhandledErrors }: Awaited<ReturnType<Vitest['start']>>): Outcome {
  const passedIn = (file: TestModule) => [...file.children.allTests('passed')]
  return {
    files: testModules.filter(file => passedIn(file).length > 0).map(file => file.relativeModuleId),
    passed: testModules.flatMap(passedIn).length,
    failures: [...testModules.flatMap(failuresIn), ...unhandledErrors.map(error => `Unhandled: ${describe(error)}`)]
  }
}

function failuresIn(file: TestModule): string[] {
  const place = file.relativeModuleId
  const outsideTests = [file, ...file.children.allSuites()].flatMap(suite => suite.errors())
  const inTests = [...file.children.allTests('failed')].map(
    test => `${place} > ${test.fullName}: ${test.result().errors?.map(describe).join('\n')}`
  )
  return [...outsideTests.map(error => `${place}: ${describe(error)}`), ...inTests]
}

function describe(error: unknown): string {
  const { name, message, diff, stack } = error as Partial<Record<'name' | 'message' | 'diff' | 'stack', string>>
  const { cause } = error as Error
  return [`${name}: ${message}`, diff ?? stack, cause ? `Caused by ${describe(cause)}` : ''].filter(Boolean).join('\n')
}
