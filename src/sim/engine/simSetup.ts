/** Derives a simulation's keys, rules and nodes from its scenario. */
import type { ChainRules } from '#core/chain/execute'
import type { FastSign, SignatureCheck, Signer } from '#core/crypto/ed25519'
import { createInsecureSigner } from '#core/crypto/insecureSigner'
import { networkIdOf } from '#core/crypto/signing'
import type { VerificationCache } from '#core/crypto/verificationCache'
import { ECVRF } from '#core/crypto/vrfScheme'
import type { VrfScheme } from '#core/crypto/vrfScheme'
import { createFamilyResolver } from '#core/families/registry'
import { AgentIndex } from '#node/base/agentIndex'
import type { FaultPlan } from '../faults/faultPlan.ts'
import { BucketTable } from './bucketTable.ts'
import { ExecutionMemo, memoisedTransactionRules } from './executionMemo.ts'
import { Random, streams } from './random.ts'
import type { Scenario, AdversaryKind } from './scenario.ts'
import { SeenTable } from './seenTable.ts'
import { SimClock } from './simClock.ts'
import { genesisOf, SIM_EPOCH_MS } from './simGenesis.ts'
import { createNode } from './simNode.ts'
import type { SimEnvironment, SimNode } from './simNode.ts'

/** The options of a simulation that affect how its nodes are built. */
export interface NodePlatform {
  fastSign?: FastSign
  /** The network's VRF. Long runs use a cheaper stand-in (modelVrf.ts). */
  vrf?: VrfScheme
  /**
   * Treats signatures from the simulation's own signers as valid without verifying them. This
   * speeds up long runs and does not change their history. Forged signatures are still verified.
   */
  trustOwn?: boolean
  /** Called once for each distinct signature that `trustOwn` accepts. */
  onTrusted?: (check: SignatureCheck) => void
  /** Selects the nodes that announce every proposal at once, even in a large room. */
  announcesAll?: (node: number) => boolean
  /**
   * If false, each receiver decodes its own copy. A test uses this to show that sharing affects
   * only speed.
   */
  shareMessages?: boolean
}

/** Creates each node's signer and the rules of the room that they form. */
export function createRoom(
  scenario: Scenario,
  platform: NodePlatform,
  cache: VerificationCache
): { signers: Signer[]; rules: ChainRules } {
  const { seed, nodes } = scenario
  const keys = new Random(seed, streams.keys)
  const vrf = platform.vrf ?? ECVRF
  const signers = Array.from({ length: nodes }, () => {
    const signer = createInsecureSigner(keys.bytes(32), platform.fastSign, vrf)
    return platform.trustOwn === true ? withTrustedSignatures(signer, platform, cache) : signer
  })
  for (let clone = nodes - scenario.clones; clone < nodes; clone++) signers[clone] = signers[clone - scenario.clones]!
  const genesis = genesisOf(scenario, signers, keys)
  const familyOf = scenario.familyOf?.(genesis) ?? createFamilyResolver(genesis)
  return { signers, rules: { genesis, networkId: networkIdOf(genesis), familyOf, vrf } }
}

/** Wraps a signer so that its signatures are cached as valid. */
function withTrustedSignatures(signer: Signer, platform: NodePlatform, cache: VerificationCache): Signer {
  const { publicKey } = signer
  return {
    ...signer,
    sign: message => {
      const check = { publicKey, message, signature: signer.sign(message) }
      const key = cache.keyOf(check)
      if (!cache.has(key)) platform.onTrusted?.(check)
      cache.set(key, true)
      return check.signature
    }
  }
}

/** Returns the behaviour of each Byzantine node, by node index. */
const behavioursOf = (plan: FaultPlan): Map<number, AdversaryKind> =>
  new Map(plan.flatMap(fault => (fault.kind === 'liar' ? [[fault.node, fault.lie] as const] : [])))

/** Creates the tables and caches that all nodes of a run share. */
export function createEnvironment(
  scenario: Scenario,
  platform: NodePlatform,
  plan: FaultPlan,
  rules: ChainRules,
  signers: readonly Signer[]
): SimEnvironment {
  const { seed, nodes, mutant } = scenario
  const behaviours = behavioursOf(plan)
  return {
    scenario,
    rules: {
      ...rules,
      executions: new ExecutionMemo(scenario.familyOf === undefined && mutant === null, scenario.nodes),
      transactions: memoisedTransactionRules()
    },
    // Do not share the table of seen messages in a `visitors` scenario. It gains nothing there,
    // because only a few of the hundreds of nodes are online at a time.
    seen: platform.shareMessages === false || scenario.visitors ? undefined : new SeenTable(nodes),
    buckets: new BucketTable(nodes),
    agentIndex: new AgentIndex(),
    announcesAll: platform.announcesAll,
    adversaryRandom: new Random(seed, streams.adversaries),
    coalition: {
      signers: signers.filter((signer, i) => behaviours.has(i) && signers.indexOf(signer) === i),
      honest: signers.flatMap((_, i) => (behaviours.has(i) ? [] : [i])),
      latencyMs: scenario.latencyMs
    }
  }
}

export function createNodes(environment: SimEnvironment, plan: FaultPlan, signers: readonly Signer[]): SimNode[] {
  const { scenario } = environment
  const behaviours = behavioursOf(plan)
  const clocks = new Random(scenario.seed, streams.clocks)
  return signers.map((signer, index) => {
    const offset = clocks.between(-scenario.clockOffsetMs, scenario.clockOffsetMs)
    const rate = clocks.between(-scenario.clockDriftMilli, scenario.clockDriftMilli)
    const clock = new SimClock(SIM_EPOCH_MS, offset, rate)
    return createNode(environment, index, signer, clock, behaviours.get(index) ?? null, SIM_EPOCH_MS)
  })
}
