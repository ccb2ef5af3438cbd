/** Runs before each file of browser tests, and fails a test if one of its pages had an error that it did not allow. */
import { afterAll, afterEach, beforeAll, beforeEach } from 'vitest'
import { checkPageErrors, forgetAllowedErrors } from './pageErrors.ts'
import './watchPlaywright.ts'

// An error stays allowed while its test cleans up.
beforeAll(() => forgetAllowedErrors())
beforeEach(() => forgetAllowedErrors())
// Vitest runs these after the file's own hooks, which may close pages.
afterEach(() => checkPageErrors())
afterAll(() => checkPageErrors())
