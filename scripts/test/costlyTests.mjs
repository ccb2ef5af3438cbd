// @ts-check
/**
 * The unit test files that `npm test` leaves to `npm test -- --thorough`, which CI runs for every commit.
 * Together they take about half of the unit tests' time. Each has quicker tests of its feature beside it,
 * or checks the repository rather than the product.
 */
export const COSTLY_TESTS = [
  'scripts/docs/generateCatalogue.test.ts',
  'scripts/docs/limitsPage.test.ts',
  'scripts/test/repository/publicNames.test.ts',
  'scripts/test/repository/uiText.test.ts',
  'server/released.test.ts',
  'server/releasedRuns.test.ts',
  'src/core/consensus/seats.test.ts',
  'src/core/crypto/verificationCache.test.ts',
  'src/core/crypto/vrf.test.ts',
  'src/core/crypto/wasmCurve.test.ts',
  'src/core/encoding/wire.test.ts',
  'src/core/families/midnight/rounds.test.ts',
  'src/core/state/packedWitness.test.ts',
  'src/core/state/properties.test.ts',
  'src/core/state/witness.test.ts',
  'src/node/light/recentBlocks.test.ts',
  'src/node/plots/plotRecord.test.ts',
  'src/node/production/payout.test.ts',
  'src/node/production/production.test.ts',
  'src/node/runtime/agent/producerLifecycle.test.ts',
  'src/node/runtime/driver/liveNode.test.ts',
  'src/node/runtime/plots/plotFile.test.ts',
  'src/node/social/socialAgent.test.ts',
  'src/node/views/arrivalLog.test.ts',
  'src/node/voting/opinions.test.ts',
  'src/platform/sandbox/quickjs.test.ts',
  'src/sim/checkers/mutants.test.ts',
  'src/sim/engine/simulation.test.ts',
  'src/sim/faults/roomMix.test.ts',
  'src/sim/lab/links.test.ts',
  'src/sim/scenarios/baseline.test.ts',
  'src/sim/scenarios/lockedPhones.test.ts',
  'src/sim/scenarios/lookAhead.test.ts',
  'src/sim/scenarios/recovery.test.ts',
  'src/workbench/search.test.ts'
]
