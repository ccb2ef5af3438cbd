/**
 * Defines the requests (intents) with which a user or script asks a node to send a transaction. It
 * also holds the console's help text for these requests.
 */
import type { AlliancePurpose, AllianceTermsView } from '../social/alliances.ts'
import type { MemeDraft, ReactionName } from '../social/memes.ts'
import type { Hex } from '../hex.ts'

/** The built-in personalities that an agent can choose. */
export type PersonalityName =
  | 'lawful'
  | 'neutral'
  | 'chaotic'
  | 'memetic'
  | 'greedy'
  | 'dramatic'
  | 'rational'
  | 'emotional'
  | 'strategic'
  | 'unset'

/** A request for a transaction. The node adds the nonce, the default fee and the signature. */
export type TransactionIntent =
  | { kind: 'transfer'; to: Hex; amount: string; fee?: string }
  | { kind: 'register'; name: string; personality?: PersonalityName }
  | { kind: 'leave' }
  | { kind: 'heartbeat' }
  /**
   * Sets whether this agent wants to propose blocks. The setting matters only under consensus rules
   * that require proposers to opt in.
   */
  | { kind: 'produce'; on: boolean }
  | { kind: 'deposit' | 'withdraw'; amount: string }
  /**
   * Adds a member to an invitation-only network. Only the room's authority (its administrator key)
   * may request this.
   */
  | { kind: 'invite'; publicKey: Hex; name: string }
  /**
   * Changes the room's consensus family (its rule for ranking proposers) or the family's variant
   * (mode). The change applies from the earliest possible epoch. Only the room's authority may
   * request it. Omitted settings take the family's defaults.
   */
  | {
      kind: 'configure'
      family: string
      mode?: string
      blockIntervalMs?: number
      slotMs?: number
      parameters?: Record<string, number>
    }
  /**
   * Restarts a room that has lost its quorum. Only the room's authority may request this. The
   * authority signs a recovery checkpoint on this node's chain, and the nodes that are present
   * become the new validators.
   */
  | { kind: 'reanchor' }
  /** Updates this agent's profile. Omitted fields are unchanged. `traitsHash` declares a custom personality. */
  | { kind: 'profile'; status?: 'active' | 'inactive' | 'maintenance'; personality?: PersonalityName; traitsHash?: Hex }
  /**
   * Supports, opposes or pays another agent, which changes the trust between the two. `amount` is
   * in thousandths of a unit.
   */
  | { kind: 'interact'; to: Hex; what: 'support' | 'oppose' | 'offer'; amount?: string }
  /** Opens a dispute against an agent that is a member of two mutually exclusive alliances. */
  | { kind: 'dispute'; member: Hex; first: Hex; second: Hex }
  /**
   * Opens a dispute against an agent that signed two different transactions with the same nonce.
   * Both transactions are hex-encoded.
   */
  | { kind: 'dispute-divergent'; first: Hex; second: Hex }
  /**
   * Opens a dispute against an agent that signed a false claim about its own state record. `claim`
   * is hex-encoded. The node attaches the actual record and its proof.
   */
  | { kind: 'dispute-claim'; claim: Hex }
  /** Votes on the outcome of an open dispute about an agent's contradiction. */
  | { kind: 'judge'; conflict: Hex; choice: 'keepFirst' | 'keepSecond' | 'void' }
  /**
   * `poll` asks the room a multiple-choice question, and `answer` replies to such a poll. Options
   * are numbered from 0. An answer counts only for its `poll`, which repeats the question and the options.
   */
  | { kind: 'poll'; question: string; options: string[] }
  | { kind: 'answer'; option: number; poll: { question: string; options: string[] } }
  /**
   * Performs an action of the custom transaction kind with this name. `values` has every field of
   * the kind's action, such as `{ name: 'printer', blocks: 100 }` for a `lease`.
   */
  | { kind: 'custom'; name: string; values: Record<string, unknown> }
  /** Appends a message of at most 512 bytes to a channel. The first message opens the channel. */
  | { kind: 'post'; channel: string; text: string }
  /**
   * Publishes a meme. If `attach` is true, the node does not gossip the meme but includes it in the
   * next block that this agent proposes.
   */
  | { kind: 'meme'; draft: MemeDraft; attach: boolean }
  | { kind: 'react'; meme: Hex; reaction: ReactionName }
  | { kind: 'propose-alliance'; members: Hex[]; purpose: AlliancePurpose; label: string; terms: AllianceTermsView }
  | { kind: 'accept-alliance' | 'decline-alliance' | 'break-alliance'; alliance: Hex }

/**
 * The `submit` section of `quorumble.help()`. A test checks that this text lists every kind of
 * transaction request with all its fields.
 */
export const SUBMIT_HELP = `quorumble.submit({ kind: 'transfer', to: '<public key>', amount: '5000' })
                              amounts are in thousandths, so this sends 5;
                              also { kind: 'register', name, personality }, { kind: 'leave' }, { kind: 'heartbeat' }, { kind: 'produce', on },
                              { kind: 'deposit', amount }, { kind: 'withdraw', amount }, { kind: 'profile', status, personality, traitsHash },
                              { kind: 'interact', to, what: 'support' | 'oppose' | 'offer', amount }, { kind: 'poll', question, options },
                              { kind: 'answer', option, poll }, { kind: 'custom', name, values }, { kind: 'post', channel, text },
                              { kind: 'dispute', member, first, second }, { kind: 'dispute-divergent', first, second },
                              { kind: 'dispute-claim', claim },
                              { kind: 'judge', conflict, choice: 'keepFirst' | 'keepSecond' | 'void' }; for the room's authority only:
                              { kind: 'configure', family, mode, blockIntervalMs, slotMs, parameters }, { kind: 'invite', publicKey, name },
                              { kind: 'reanchor' }; memes and alliances: { kind: 'meme', draft, attach }, { kind: 'react', meme, reaction },
                              { kind: 'propose-alliance', members, purpose, label, terms }, { kind: 'accept-alliance', alliance },
                              { kind: 'decline-alliance', alliance }, { kind: 'break-alliance', alliance }`

/** A transaction that a node has signed and sent. */
export interface Submission {
  id: string
  /**
   * False if the node has not been able to store it yet. The node keeps trying, and forgets the
   * transaction if it stops first. It may become final all the same, so do not send it again.
   */
  isStored?: false
}
