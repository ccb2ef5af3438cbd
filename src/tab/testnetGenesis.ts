/** Builds the genesis of a browser testnet, whether it is stored or only lasts for an application's trial. */
import { CHAOS_ROOM } from '#shared/social/bots'
import { TESTNET_HEARTBEAT_TTL } from '#shared/testnet'
import type { TestnetChoice, TrialNode } from '#shared/testnet'
import { createGenesis, playgroundConfig } from '#core/chain/genesis'
import { publicKeyOf } from '#core/crypto/ed25519'
import { networkIdOf } from '#core/crypto/signing'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { familyModule } from '#core/families/registry'
import { Genesis } from '#core/schema'
import type { ChainConfig } from '#core/schema'
import { RULES_VERSION } from '#core/state/version'
import { CONFLICT_STRATEGIES } from '#node/base/conflictStrategies'
import type { Identity } from '#node/ports'
import { foundersPlot } from '#node/production/foundersPlot'
import type { ChosenNetwork } from './network/originNetwork.ts'
import { StartFailure } from './startFailure.ts'

type GenesisChoice = Pick<TestnetChoice, 'rules' | 'conflicts'> & { time: number; salt: Uint8Array }

/** @throws StartFailure `bad-config` */
export function testnetGenesis(
  identities: readonly Identity[],
  { rules, conflicts, time, salt }: GenesisChoice
): Genesis {
  const founders = identities.map(identity => ({ publicKey: publicKeyOf(identity.secretKey), name: identity.name }))
  return createGenesis({
    name: 'Testnet',
    config: configOf(rules),
    time,
    salt,
    founders,
    plots: rules.family === 'spacetime' ? founders.map(({ publicKey }) => foundersPlot(publicKey, RULES_VERSION)) : [],
    conflictStrategy: CONFLICT_STRATEGIES[conflicts],
    // No checkpoint can restart a chain that runs out of decided validator sets, so decide them
    // further ahead than a room does.
    epochLength: 4,
    lookahead: 3,
    heartbeatTtl: TESTNET_HEARTBEAT_TTL,
    // With a higher minimum, the first node would vote alone once few others are left.
    minCommittee: 1
  })
}

/** The keys protect nothing, because only this page's workers ever see the network. */
export function trialNetwork({ seed, time, names, ownName }: TrialNode): ChosenNetwork {
  const identities = names.map((name, index) => ({ name, secretKey: seed.with(0, index) }))
  const rules = { family: 'midnight', mode: 'lowestHash' }
  const genesis = testnetGenesis(identities, { rules, conflicts: 'majority', time, salt: seed })
  return {
    networkId: toHex(networkIdOf(genesis)),
    genesis: encode(Genesis, genesis),
    founder: identities.find(({ name }) => name === ownName) ?? null
  }
}

function configOf(rules: TestnetChoice['rules']): ChainConfig {
  const module = familyModule(rules.family)
  const mode = module?.modes.indexOf(rules.mode) ?? -1
  if (module === null || mode < 0)
    throw new StartFailure('bad-config', `There are no rules named “${rules.family}:${rules.mode}”. Choose others.`)
  return { ...playgroundConfig(module.defaultConfig(mode)), ...(rules.family === 'chaos' && CHAOS_ROOM) }
}
