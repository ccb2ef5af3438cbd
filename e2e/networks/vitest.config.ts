import { defineConfig } from 'vitest/config'
import suites from '../browsers/vitest.config.ts'

/** Runs the network suites. Use `npm run test:networks`, which provides the namespaces. */
export default defineConfig({ ...suites, test: { ...suites.test, include: ['e2e/networks/*.suite.ts'] } })
