import { defineConfig } from 'vitest/config'
import browsers, { SUITE_OPTIONS } from '../browsers/vitest.config.ts'

/** Runs the network suites, one at a time. Use `npm run test:networks`, which provides the namespaces. */
export default defineConfig({
  root: browsers.root,
  test: {
    ...SUITE_OPTIONS,
    globalSetup: browsers.test?.globalSetup,
    include: ['e2e/networks/*.suite.ts'],
    fileParallelism: false,
    passWithNoTests: false
  }
})
