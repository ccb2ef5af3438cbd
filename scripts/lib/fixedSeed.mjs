// @ts-check
/** Runs before each unit test file: property tests draw the same cases on every run. */
import fc from 'fast-check'

fc.configureGlobal({ seed: Number(process.env.QUORUMBLE_TEST_SEED || 1) })
