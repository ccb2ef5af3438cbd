import { defineConfig } from 'vitest/config'
import { BROWSER_TEST_OPTIONS } from '../../scripts/test/browserOptions.ts'
import browsers from '../browsers/vitest.config.ts'

/** Runs the network suites, one at a time. Use `npm run test:networks`, which provides the namespaces. */
export default defineConfig({
  root: browsers.root,
  test: {
    ...BROWSER_TEST_OPTIONS,
    globalSetup: browsers.test?.globalSetup,
    reporters: browsers.test?.reporters,
    include: ['e2e/networks/*.suite.ts'],
    fileParallelism: false
  }
})
