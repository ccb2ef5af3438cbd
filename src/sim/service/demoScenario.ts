/**
 * Builds the scenario of the on-screen simulation: an endless, fault-free room with the consensus
 * family that the user chose.
 */
import type { SimStart } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { Signer } from '#core/crypto/ed25519'
import { FAMILIES, familyModule } from '#core/families/registry'
import type { NetworkOptions } from '#core/chain/genesis'
import { RULES_VERSION } from '#core/state/version'
import { foundersPlot } from '#node/production/foundersPlot'
import { createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'

/**
 * The sizes of the founders' proof-of-space plots, in leaves. The founders are assigned these sizes
 * in rotation. A founder with a larger plot proposes more often. All plots are small enough to be
 * computed before the first frame is drawn.
 */
const PLOT_LEAVES = [1024, 256, 512] as const

function unknownFamily({ family, mode }: SimStart): ApiFailure {
  const known = FAMILIES.map(({ name, modes }) => `${name} (${modes.join(', ')})`).join('; ')
  return {
    ok: false,
    code: 'unknown-family',
    message: `Unknown family or mode “${[family, mode].join(' ').trim()}”. Choose one of: ${known}.`
  }
}

/**
 * Registers the founders' proof-of-space plots in the genesis. Otherwise no proof would be possible
 * until the waiting period for new plots had passed.
 */
function foundersPlots(signers: readonly Signer[]): Pick<NetworkOptions, 'plots'> {
  const plots = signers.map(({ publicKey }, i) => {
    const leaves = PLOT_LEAVES[i % PLOT_LEAVES.length]!
    return foundersPlot(publicKey, RULES_VERSION, leaves)
  })
  return { plots }
}

/** @returns the scenario, or an `unknown-family` failure that lists the available families */
export function demoScenario(options: SimStart): ApiResult<Scenario> {
  const { seed, nodes, blockIntervalMs, slotMs, latencyMs, family } = options
  const modes = familyModule(family)?.modes ?? []
  const mode = options.mode === undefined ? 0 : modes.indexOf(options.mode)
  if (modes[mode] === undefined) return unknownFamily(options)
  const faultFree = {
    lossMilli: 0,
    duplicateMilli: 0,
    partitionMilli: 0,
    crashMilli: 0,
    freezeMilli: 0,
    extraDelayMs: 0,
    clockOffsetMs: 0,
    clockDriftMilli: 0
  }
  const endless = { virtualMs: Infinity, healAtMs: 0 }
  const chosen = {
    seed,
    family,
    mode,
    nodes,
    blockIntervalMs,
    slotMs,
    latencyMs,
    ...(family === 'spacetime' ? { genesis: foundersPlots } : {})
  }
  // Automatic recovery is disabled. A partition into groups of three and two nodes therefore halts
  // both groups, which is what the app's lessons teach.
  return {
    ok: true,
    value: createScenario('standard', {
      recovery: 'none',
      ...faultFree,
      ...endless,
      ...chosen,
      byzantine: 0,
      transfersPerMinute: 6,
      socialPerMinute: 0,
      taste: false
    })
  }
}
