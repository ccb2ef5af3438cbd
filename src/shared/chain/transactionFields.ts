/**
 * The contents of each kind of transaction, as plain data. Amounts are decimal strings in
 * thousandths of a unit. A field that an intent also has keeps the intent's name.
 */
import type { AlliancePurpose, AllianceTermsView } from '../social/alliances.ts'
import type { ConflictChoice, ConflictKind } from '../social/conflicts.ts'
import type { Hex } from '../hex.ts'
import type { PersonalityName } from './intents.ts'
import type { MemeContentView, ReactionName } from '../social/memes.ts'

interface DeclaredPersonality {
  personality: PersonalityName | 'custom'
  /** The hash of a custom personality's traits, and otherwise null. */
  traitsHash: Hex | null
}

interface RegisterFields extends DeclaredPersonality {
  name: string
}

interface ProfileFields extends DeclaredPersonality {
  status: 'active' | 'inactive' | 'maintenance'
}

interface AmountFields {
  /** In thousandths of a unit. */
  amount: string
}

interface TransferFields extends AmountFields {
  /** The recipient's public key. */
  to: Hex
}

/** Names a recent block that the sender knows. */
interface HeartbeatFields {
  height: number
  blockHash: Hex
}

/** Evidence that `offender` signed two conflicting blocks or votes at one height. */
interface EvidenceFields {
  signed: 'blocks' | 'votes'
  offender: Hex
  height: number
  /** The hashes of the two blocks that were proposed or voted for. */
  blockHashes: Hex[]
}

interface ProduceFields {
  /** Whether the sender wants to propose blocks. */
  on: boolean
}

interface PlotFields {
  seed: Hex
  leaves: number
  leafFunction: number
  /** The plot's Merkle root. */
  root: Hex
}

interface InviteFields {
  publicKey: Hex
  name: string
}

interface ConfigureFields {
  /** The epoch from which the change applies. */
  epoch: number
  family: string
  mode: string
  blockIntervalMs: number
  slotMs: number
  parameters: Record<string, number>
  /** The validators that have signed the change. The authority needs none. */
  approvers: Hex[]
}

/** A recovery checkpoint: the block that it makes final, and the next validators. */
interface ReanchorFields {
  height: number
  blockHash: Hex
  validators: { publicKey: Hex; weight: number }[]
}

interface MemeFields {
  /** The id of the new meme. */
  meme: Hex
  content: MemeContentView
  caption: string
  tags: string[]
  references: Hex[]
  targets: Hex[]
}

interface ReactFields {
  meme: Hex
  reaction: ReactionName
}

interface AllianceFields {
  /** The id of the alliance. */
  alliance: Hex
}

interface ProposeAllianceFields extends AllianceFields {
  /** All members, including the sender. */
  members: Hex[]
  purpose: AlliancePurpose
  label: string
  terms: AllianceTermsView
}

interface InteractFields extends AmountFields {
  to: Hex
  what: 'support' | 'oppose' | 'offer'
}

interface DisputeFields {
  /** The id of the new dispute. */
  conflict: Hex
  contradiction: ConflictKind
  /** The agent that has contradicted itself. */
  subject: Hex
  /** `first` and `second` are the ids of the two transactions, records or alliances. */
  first: Hex
  second: Hex
}

interface JudgeFields {
  conflict: Hex
  choice: ConflictChoice
}

/**
 * A question to the room, an answer to it, or an action of another custom kind. Options are numbered
 * from 0. Only an invalid block can contain an unreadable action.
 */
type CustomFields =
  | { action: 'poll'; question: string; options: string[] }
  | { action: 'answer'; option: number }
  | { action: 'custom'; name: string; values: Record<string, unknown> }
  | { action: 'unreadable' }

interface UpgradeFields {
  /** The new version of the rules. */
  version: number
}

/** Proofs of space for the challenge of `height`. */
interface SharesFields {
  height: number
  /** The first bytes of the beacon value from which the challenge was derived. */
  seed: Hex
  shares: { plot: number; page: number }[]
}

/** A message to a channel. */
interface PostFields {
  channel: string
  text: string
}

export interface TransactionFields {
  register: RegisterFields
  transfer: TransferFields
  heartbeat: HeartbeatFields
  leave: object
  evidence: EvidenceFields
  deposit: AmountFields
  withdraw: AmountFields
  produce: ProduceFields
  plot: PlotFields
  invite: InviteFields
  configure: ConfigureFields
  reanchor: ReanchorFields
  profile: ProfileFields
  meme: MemeFields
  react: ReactFields
  'propose-alliance': ProposeAllianceFields
  'accept-alliance': AllianceFields
  /** Also declines an offer. */
  'break-alliance': AllianceFields
  interact: InteractFields
  dispute: DisputeFields
  judge: JudgeFields
  custom: CustomFields
  upgrade: UpgradeFields
  shares: SharesFields
  post: PostFields
}

/** A transaction's kind, with the fields of that kind. */
export type TransactionContent = {
  [Kind in keyof TransactionFields]: { kind: Kind; fields: TransactionFields[Kind] }
}[keyof TransactionFields]
