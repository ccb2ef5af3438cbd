/**
 * Describes every key of the agent configuration: its meaning, type and bounds, and when a change
 * takes effect. The form, the TOML parser and formatter, and the documentation are all derived from
 * this table.
 *
 * In memory, ratios and amounts are integer thousandths and times are integer milliseconds. In a
 * file they are decimals with at most three places.
 */
import { MAX_BLOCK_BYTES, MAX_BLOCK_TRANSACTIONS } from '#core/limits'
import type { Personality, PersonalityType } from '#core/opinions/personalities'
import { PERSONALITY_TYPES } from '#core/opinions/personalities'
import { MEME_STRATEGIES, RELATIONSHIP_STRATEGIES } from './config.ts'
import type { MemeStrategy, ProducerConfig, RelationshipStrategy } from './config.ts'

/**
 * The longest wait between its own blocks that an agent can configure (one hour). An agent that
 * wants to propose less often can leave the room.
 */
const MAX_INTERVAL_MS = 3_600_000
/** The smallest configurable block size, which still fits a few transactions. */
const MIN_BODY_BYTES = 1024
/** The maximum number of peer addresses, which matches the limit of a server's bootstrap list. */
const MAX_PEERS = 16
/** The maximum length of a multiaddr. Real addresses have fewer than 200 characters. */
const MAX_PEER_LENGTH = 512
/**
 * The highest spending limit that a script can be given: one million currency units, expressed in
 * thousandths.
 */
const MAX_SPEND_THOUSANDTHS = 1_000_000_000

/**
 * When a changed value takes effect: at the agent's next block, at the next height, or when the
 * node next starts.
 */
export type Effect = 'next-block' | 'next-height' | 'next-start'

export type KeyKind =
  | { readonly type: 'text' }
  | { readonly type: 'toggle' }
  /** A decimal number of `unit`, stored in thousandths. The bounds are also in thousandths. */
  | { readonly type: 'milli'; readonly min: number; readonly max: number; readonly unit: '' | 's' | 'units' }
  | { readonly type: 'integer'; readonly min: number; readonly max: number; readonly unit: 'bytes' | '' }
  | { readonly type: 'choice'; readonly options: readonly string[] }
  | { readonly type: 'choices'; readonly options: readonly string[] }
  | { readonly type: 'addresses'; readonly max: number; readonly length: number }
  | { readonly type: 'personality'; readonly options: readonly string[] }

export interface ConfigKey {
  /** The TOML table that contains the key, or '' for the top level. */
  readonly table: '' | 'meme_config' | 'social_config' | 'script_config'
  readonly key: string
  readonly kind: KeyKind
  readonly effect: Effect
  /** A short description, shown in the form and written as a comment in the file. */
  readonly doc: string
  /** Alternative paths that a file may use for this key, as `table.key`. */
  readonly aliases: readonly string[]
  readonly get: (config: ProducerConfig) => unknown
  readonly set: (config: ProducerConfig, value: never) => ProducerConfig
}

const RATIO_KIND = { type: 'milli', min: 0, max: 1000, unit: '' } as const

export const CONFIG_KEYS: readonly ConfigKey[] = [
  {
    table: '',
    key: 'name',
    kind: { type: 'text' },
    effect: 'next-start',
    doc: 'Name of a new agent, 1 to 64 characters. The chain stores the first 32 bytes. An agent that is already registered keeps its name.',
    aliases: [],
    get: config => config.name,
    set: (config, name: string | null) => ({ ...config, name })
  },
  {
    table: '',
    key: 'personality',
    kind: { type: 'personality', options: PERSONALITY_TYPES },
    effect: 'next-block',
    doc: 'How the agent scores blocks: one of nine types, or a table of custom weights. By default it is derived from the key.',
    aliases: [],
    get: config => config.personality,
    set: (config, personality: Personality | null) => ({ ...config, personality })
  },
  {
    table: '',
    key: 'block_interval',
    kind: { type: 'milli', min: 0, max: MAX_INTERVAL_MS, unit: 's' },
    effect: 'next-block',
    doc: 'Minimum seconds between starting one block and starting the next. 0 uses every turn.',
    aliases: [],
    get: config => config.blockIntervalMs,
    set: (config, blockIntervalMs: number) => ({ ...config, blockIntervalMs })
  },
  {
    table: '',
    key: 'max_block_size',
    kind: { type: 'integer', min: MIN_BODY_BYTES, max: MAX_BLOCK_BYTES, unit: 'bytes' },
    effect: 'next-block',
    doc: 'Maximum bytes of transactions in each block that the agent proposes.',
    aliases: [],
    get: config => config.maxBlockSize,
    set: (config, maxBlockSize: number) => ({ ...config, maxBlockSize })
  },
  {
    table: '',
    key: 'max_transactions',
    kind: { type: 'integer', min: 1, max: MAX_BLOCK_TRANSACTIONS, unit: '' },
    effect: 'next-block',
    doc: 'Maximum transactions in each block that the agent proposes. The mempool holds ten times as many.',
    aliases: [],
    get: config => config.maxTransactions,
    set: (config, maxTransactions: number) => ({ ...config, maxTransactions })
  },
  {
    table: '',
    key: 'peers',
    kind: { type: 'addresses', max: MAX_PEERS, length: MAX_PEER_LENGTH },
    effect: 'next-start',
    doc: 'Relay addresses (multiaddrs) to connect to when the node starts.',
    aliases: [],
    get: config => config.peers,
    set: (config, peers: readonly string[]) => ({ ...config, peers })
  },
  {
    table: 'meme_config',
    key: 'enabled',
    kind: { type: 'toggle' },
    effect: 'next-height',
    doc: 'Attach memes to the blocks that the agent proposes.',
    aliases: ['meme.enabled'],
    get: config => config.meme.enabled,
    set: (config, enabled: boolean) => ({ ...config, meme: { ...config.meme, enabled } })
  },
  {
    table: 'meme_config',
    key: 'quality_threshold',
    kind: RATIO_KIND,
    effect: 'next-height',
    doc: 'Minimum quality of an attached meme, from 0 to 1.',
    aliases: ['meme.quality_threshold', 'meme.threshold'],
    get: config => config.meme.qualityThreshold,
    set: (config, qualityThreshold: number) => ({ ...config, meme: { ...config.meme, qualityThreshold } })
  },
  {
    table: 'meme_config',
    key: 'creation_strategy',
    kind: { type: 'choice', options: MEME_STRATEGIES },
    effect: 'next-height',
    doc: 'How the agent creates memes.',
    aliases: ['meme.creation_strategy', 'meme.strategy'],
    get: config => config.meme.creationStrategy,
    set: (config, creationStrategy: MemeStrategy) => ({ ...config, meme: { ...config.meme, creationStrategy } })
  },
  {
    table: 'meme_config',
    key: 'target_personalities',
    kind: { type: 'choices', options: PERSONALITY_TYPES },
    effect: 'next-height',
    doc: 'Personalities that memes target and allies are chosen from. Empty means all.',
    // A file may put this key in either `meme_config` or `social_config`, because the project's
    // original specification uses both tables for it.
    aliases: [
      'social_config.target_personalities',
      'meme.targets',
      'meme.target_personalities',
      'social.target_personalities'
    ],
    get: config => config.meme.targetPersonalities,
    set: (config, targetPersonalities: readonly PersonalityType[]) => ({
      ...config,
      meme: { ...config.meme, targetPersonalities }
    })
  },
  {
    table: 'social_config',
    key: 'alliance_formation',
    kind: { type: 'toggle' },
    effect: 'next-height',
    doc: 'Propose alliances and accept suitable offers.',
    aliases: ['social.alliance_formation', 'social.alliances'],
    get: config => config.social.allianceFormation,
    set: (config, allianceFormation: boolean) => ({ ...config, social: { ...config.social, allianceFormation } })
  },
  {
    table: 'social_config',
    key: 'influence_threshold',
    kind: RATIO_KIND,
    effect: 'next-height',
    doc: 'Minimum influence of an ally, from 0 to 1. The agent also adjusts its strategy when its own influence is lower.',
    aliases: ['social.influence_threshold'],
    get: config => config.social.influenceThreshold,
    set: (config, influenceThreshold: number) => ({ ...config, social: { ...config.social, influenceThreshold } })
  },
  {
    table: 'social_config',
    key: 'relationship_strategy',
    kind: { type: 'choice', options: RELATIONSHIP_STRATEGIES },
    effect: 'next-height',
    doc: 'How the agent treats other agents.',
    aliases: ['social.relationship_strategy', 'social.relationship'],
    get: config => config.social.relationshipStrategy,
    set: (config, relationshipStrategy: RelationshipStrategy) => ({
      ...config,
      social: { ...config.social, relationshipStrategy }
    })
  },
  {
    table: 'script_config',
    key: 'spend_limit',
    kind: { type: 'milli', min: 0, max: MAX_SPEND_THOUSANDTHS, unit: 'units' },
    effect: 'next-block',
    doc: 'Total that a script may spend, also across restarts. 0 forbids spending.',
    aliases: ['script.spend_limit'],
    get: config => config.script.spendLimit,
    set: (config, spendLimit: number) => ({ ...config, script: { spendLimit } })
  }
]

/** Returns a key's full path, such as `meme_config.enabled`. A top-level key has no prefix. */
export function configKeyPath({ table, key }: Pick<ConfigKey, 'table' | 'key'>): string {
  return table === '' ? key : `${table}.${key}`
}
