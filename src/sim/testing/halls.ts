/** Runs of the hall mix, as `npm run sim -- --mix hall` plans them. */
import type { Run } from '../engine/runFile.ts'
import { STANDARD } from '../engine/scenario.ts'
import { hallMixRun } from '../faults/hallMix.ts'
import type { HallMixOptions } from '../faults/hallMix.ts'
import { withUserRequests } from '../workloads/userRequests.ts'

const { family, mode, liars, blockIntervalMs } = STANDARD
const DEFAULTS = {
  family,
  mode,
  liars,
  blockIntervalMs,
  mutant: null,
  nodes: null,
  byzantine: null,
  committeeSize: null
}

export const hallRun = (options: Partial<HallMixOptions> & { seed: number }): Run =>
  withUserRequests(hallMixRun({ ...DEFAULTS, virtualMs: 240_000, ...options }))
