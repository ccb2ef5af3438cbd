/** The transaction requests that a node accepts, as a type and as help text for the console. */
import type { AlliancePurpose, AllianceTermsView } from './alliances'
import type { MemeDraft, ReactionName } from './memes'
import type { Hex } from './views'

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
   * Sets whether this agent wants to propose blocks. It matters only in consensus families that
   * require proposers to opt in.
   */
  | { kind: 'produce'; on: boolean }
  | { kind: 'deposit' | 'withdraw'; amount: string }
  /** Authority only. Adds a member to an invitation-only network. */
  | { kind: 'invite'; publicKey: Hex; name: string }
  /**
   * Changes the room's consensus family or its mode (variant) from the earliest possible epoch.
   * Only the room's authority may request it. Omitted settings take the family's defaults.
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
   * Restarts a room that has lost its quorum. Only the room's authority may request it. It signs a
   * recovery checkpoint on this node's chain and makes the nodes that are present the new
   * validators.
   */
  | { kind: 'reanchor' }
  /** Updates this agent's profile. Omitted fields are unchanged. */
  | { kind: 'profile'; status?: 'active' | 'inactive' | 'maintenance'; personality?: PersonalityName }
  /**
   * Supports, opposes or pays another agent, which changes the trust between the two. `amount` is
   * in thousandths of a unit.
   */
  | { kind: 'interact'; to: Hex; what: 'support' | 'oppose' | 'offer'; amount?: string }
  /** Presents evidence that a member is in two mutually exclusive alliances. */
  | { kind: 'dispute'; member: Hex; first: Hex; second: Hex }
  /** Presents two hex-encoded signed transactions that have the same sender and nonce. */
  | { kind: 'dispute-divergent'; first: Hex; second: Hex }
  /**
   * Disputes an agent's hex-encoded signed claim about its own record. The node attaches the actual
   * record and its proof.
   */
  | { kind: 'dispute-claim'; claim: Hex }
  /** Votes on an open conflict. */
  | { kind: 'judge'; conflict: Hex; choice: 'keepFirst' | 'keepSecond' | 'void' }
  /** `poll` puts a question to the room and `answer` answers it. Options are numbered from 0. */
  | { kind: 'poll'; question: string; options: string[] }
  | { kind: 'answer'; option: number }
  /**
   * Publishes a meme. With `attach`, the meme is held for this agent's next block instead of being
   * gossiped.
   */
  | { kind: 'meme'; draft: MemeDraft; attach: boolean }
  | { kind: 'react'; meme: Hex; reaction: ReactionName }
  | { kind: 'propose-alliance'; members: Hex[]; purpose: AlliancePurpose; label: string; terms: AllianceTermsView }
  | { kind: 'accept-alliance' | 'decline-alliance' | 'break-alliance'; alliance: Hex }

/** The `submit` section of `quorumble.help()`. A test checks that it lists every kind and field. */
export const SUBMIT_HELP = `quorumble.submit({ kind: 'transfer', to: '<public key>', amount: '5000' })
                              amounts are in thousandths, so this sends 5;
                              also { kind: 'register', name, personality }, { kind: 'leave' }, { kind: 'heartbeat' }, { kind: 'produce', on },
                              { kind: 'deposit', amount }, { kind: 'withdraw', amount }, { kind: 'profile', status, personality },
                              { kind: 'interact', to, what: 'support' | 'oppose' | 'offer', amount }, { kind: 'poll', question, options },
                              { kind: 'answer', option }, { kind: 'dispute', member, first, second }, { kind: 'dispute-divergent', first, second },
                              { kind: 'dispute-claim', claim },
                              { kind: 'judge', conflict, choice: 'keepFirst' | 'keepSecond' | 'void' }; for the room's authority only:
                              { kind: 'configure', family, mode, blockIntervalMs, slotMs, parameters }, { kind: 'invite', publicKey, name },
                              { kind: 'reanchor' }; memes and alliances: { kind: 'meme', draft, attach }, { kind: 'react', meme, reaction },
                              { kind: 'propose-alliance', members, purpose, label, terms }, { kind: 'accept-alliance', alliance },
                              { kind: 'decline-alliance', alliance }, { kind: 'break-alliance', alliance }`
