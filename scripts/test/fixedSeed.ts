/**
 * Fixes the fast-check seed before each unit test file, so that property tests use the same cases
 * on every run.
 */
import * as fc from 'fast-check'

fc.configureGlobal({ seed: Number(process.env.QUORUMBLE_TEST_SEED || 1) })
