/**
 * The parsed agent configuration and its defaults. All numbers are integers: ratios are in
 * permille, amounts in thousandths of a unit and times in milliseconds.
 */
import { MAX_BLOCK_BYTES } from '#core/limits'
import type { Personality, PersonalityType } from '#core/opinions/personalities'

export const MEME_STRATEGIES = ['template', 'targeted', 'trending', 'remix', 'experimental', 'adaptive'] as const
export type MemeStrategy = (typeof MEME_STRATEGIES)[number]

export const RELATIONSHIP_STRATEGIES = [
  'reciprocal',
  'cooperative',
  'opportunistic',
  'loyal',
  'rival',
  'hermit'
] as const
export type RelationshipStrategy = (typeof RELATIONSHIP_STRATEGIES)[number]

export interface ProducerConfig {
  /** The name under which a new agent registers, or null to let the node choose. */
  readonly name: string | null
  /** Multiaddrs to dial when the node starts. */
  readonly peers: readonly string[]
  /** Null selects the default personality for the agent's key. */
  readonly personality: Personality | null
  /**
   * The minimum time between the starts of two attempts to propose a block. With zero, the agent
   * proposes whenever it may.
   */
  readonly blockIntervalMs: number
  /** The maximum size, in bytes, of the encoded transaction list in this agent's blocks. */
  readonly maxBlockSize: number
  readonly maxTransactions: number
  readonly meme: {
    readonly enabled: boolean
    /** The minimum quality of a published meme, in permille. */
    readonly qualityThreshold: number
    readonly creationStrategy: MemeStrategy
    /**
     * The personality types that the agent targets with its memes and considers as allies. An empty
     * list means all types.
     */
    readonly targetPersonalities: readonly PersonalityType[]
  }
  readonly social: {
    readonly allianceFormation: boolean
    /**
     * The minimum influence score, in permille, that another agent needs to become an ally. This
     * agent also adjusts its strategy while its own influence is below this value.
     */
    readonly influenceThreshold: number
    readonly relationshipStrategy: RelationshipStrategy
  }
  readonly script: {
    /**
     * The total that a script may spend, also across restarts, in thousandths of a unit.
     */
    readonly spendLimit: number
  }
}

/**
 * What controls an agent: a configuration file and an optional script. The script makes its
 * decisions within the limits that the configuration sets.
 */
export interface AgentProgram {
  readonly toml: string
  readonly script: string | null
}

/** The maximum length of a script in characters. The examples have about 2,000. */
export const MAX_SCRIPT_LENGTH = 32_768

export const DEFAULT_CONFIG: ProducerConfig = {
  name: null,
  peers: [],
  personality: null,
  blockIntervalMs: 0,
  maxBlockSize: MAX_BLOCK_BYTES,
  // The default limit on transactions per block is a round number just below the chain's maximum.
  maxTransactions: 500,
  meme: { enabled: true, qualityThreshold: 500, creationStrategy: 'template', targetPersonalities: [] },
  social: { allianceFormation: false, influenceThreshold: 300, relationshipStrategy: 'reciprocal' },
  script: { spendLimit: 0 }
}
