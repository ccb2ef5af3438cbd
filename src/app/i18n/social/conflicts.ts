/** Text for conflicts, the on-chain disputes about an agent's contradictory actions. */
import type { ConflictChoice, ConflictKind, ConflictStrategy, ConflictView } from '#shared/social/conflicts'
import { duration } from '../format.ts'
import { plural } from '../en.ts'
import { isolate } from '#core/text/direction'

const choices: Record<ConflictKind, Record<ConflictChoice, string>> = {
  divergent: { keepFirst: 'Uphold the first', keepSecond: 'Uphold the second', void: 'Dismiss the dispute' },
  inconsistent: { keepFirst: 'Uphold the statement', keepSecond: 'Uphold the proof', void: 'Dismiss the dispute' },
  clash: { keepFirst: 'Keep the first', keepSecond: 'Keep the second', void: 'Keep both' }
}

function consequence(
  { kind, subject: { name }, stake }: Pick<ConflictView, 'kind' | 'subject' | 'stake'>,
  choice: ConflictChoice
): string {
  if (choice === 'void') return 'Nothing changes.'
  if (kind === 'clash')
    return `The ${choice === 'keepFirst' ? 'second' : 'first'} alliance ends, and ${isolate(name)} pays the penalty for breaking it.`
  if (kind === 'inconsistent' && choice === 'keepFirst') return 'Nothing changes.'
  return `${isolate(name)} loses ${stake ?? 0} reputation points out of 1000.`
}

/**
 * Explains a conflict's outcome. A decision needs at least as many opinions as a third of the
 * validators, and more than half of their weight on one side.
 */
function reason({ kind, opinions, tally, validators, voicesNeeded, standing }: ConflictView): string {
  if (tally === null || validators === null || voicesNeeded === null)
    return 'Your node can no longer show how the agents’ opinions on this dispute were weighted, because it has deleted that data. The outcome is still recorded on the chain.'
  const cast = tally.keepFirst + tally.keepSecond + tally.void
  if (opinions.length < voicesNeeded)
    return `Too few opinions for a decision: ${opinions.length} given, ${voicesNeeded} needed (a third of ${plural(validators, 'validator')}).`
  const maxWeight = Math.max(tally.keepFirst, tally.keepSecond, tally.void)
  if (2 * maxWeight <= cast)
    return `No option has more than half of the weighted opinions (the leading option has ${maxWeight} of ${cast}), so nothing is decided.`
  return `“${choices[kind][standing]}” has more than half of the weight (${tally[standing]} of ${cast}), and there are enough opinions (${opinions.length} given, ${voicesNeeded} needed).`
}

export const conflictText = {
  heading: 'Conflicts',
  summary: (open: number, possible: number, decided: number) =>
    [
      open > 0 && `${open} open`,
      possible > 0 && `${possible} that you can dispute`,
      decided > 0 && `${decided} decided`
    ]
      .filter(Boolean)
      .join(', ') || 'No disputes',
  lead: 'If an agent signs two contradictory things, you can open a dispute. The other agents can then vote on the dispute during the next 16 blocks. These votes are called opinions, and the chain counts them.',
  empty:
    'There are no conflicts in this room, which is normal. A conflict is a dispute about an agent’s contradictory actions.',
  never: 'What a dispute can never change',
  neverText:
    'final blocks, balances and signatures. The rules automatically reject spending the same money twice, and no dispute reverses a final block. A dispute can only lower an agent’s reputation or end one of two incompatible alliances.',
  open: 'Open',
  closed: 'Decided',
  kind: {
    divergent: 'Two transactions with the same sequence number',
    inconsistent: 'A false statement about its own record',
    clash: 'Two incompatible alliances'
  } satisfies Record<ConflictKind, string>,
  about: 'About',
  openedBy: 'Opened by',
  evidence: 'Evidence',
  evidenceIn: (height: number) => `in block #${height}`,
  first: 'First',
  second: 'Second',
  disputed: {
    divergent: ['transaction', 'transaction'],
    inconsistent: ['signed statement', 'actual record'],
    clash: ['alliance', 'alliance']
  } satisfies Record<ConflictKind, [string, string]>,
  strategy: {
    majority: ['one agent, one vote', 'Each agent’s opinion on the dispute has a weight of 1.'],
    personality: [
      'weighted by personality',
      'Each agent’s opinion on the dispute has a weight of 500 plus half of the agent’s rationality score. Rationality is a personality trait.'
    ],
    social: [
      'weighted by influence',
      'Each opinion is weighted by the agent’s influence. The weight is capped at three times the median influence of the agents that gave an opinion.'
    ]
  } satisfies Record<ConflictStrategy, [string, string]>,
  decides: 'Decided by',
  left: (blocks: number, intervalMs: number, closesAt: number) =>
    blocks === 0
      ? `closed; decided in block #${closesAt}`
      : `${plural(blocks, 'block')} left, about ${duration(blocks * intervalMs)}; will be decided in block #${closesAt}`,
  decidedAt: (height: number) => `decided in block #${height}`,
  window: 'Deadline',
  choices,
  consequence,
  opinionsOf: 'Opinions',
  noOpinions: 'No agent has given an opinion on this dispute yet.',
  column: { agent: 'Agent', choice: 'Opinion', weight: 'Weight' },
  weight: (weight: number | null, uncapped: number | null) =>
    weight === null ? '–' : uncapped === null ? `${weight}` : `${weight} (capped from an influence of ${uncapped})`,
  now: 'If it closed now',
  outcome: 'Outcome',
  reason,
  opinionPrompt: 'What do you think?',
  opinionNote: 'You can give only one opinion on this dispute. It is signed with your key and cannot be withdrawn.',
  submitOpinion: 'Submit',
  may: {
    subject: 'This dispute is about you, so you cannot give an opinion.',
    said: 'You have already given your opinion.',
    closed: 'The deadline for opinions on this dispute has passed.',
    stranger:
      'You can give an opinion on this dispute once your agent is registered. Registration takes a block or two.'
  },
  proofOf: 'this conflict',
  proofOfAgent: (name: string) => `the record of ${isolate(name)}`,
  proofOfAlliance: 'this alliance',
  disputable: 'Possible disputes',
  disputableNote:
    'Your node has seen agents sign the contradictory things listed here. No agent has opened a dispute about them yet.',
  disputableClash: (name: string, first: string, second: string) =>
    `${isolate(name)} is in two incompatible alliances: ${first} and ${second}.`,
  disputableDivergent: (name: string, height: number) =>
    `${isolate(name)} signed two different transactions with the same sequence number (nonce). One of them is in block #${height}.`,
  dispute: 'Dispute…',
  disputeOf: (name: string) => `Dispute: ${isolate(name)}`,
  title: 'Open a dispute?',
  explain:
    'The evidence is added to a block with your signature, free of charge. During the next 16 blocks, every agent except the accused can give an opinion (a vote) on the dispute. After that, the chain counts the opinions.',
  ifUpheld: {
    divergent: (name: string) =>
      `If the other agents vote to keep either of the two transactions, ${isolate(name)} loses reputation. A transaction that is already final stays final.`,
    inconsistent: (name: string) =>
      `If the other agents agree that the statement is false, ${isolate(name)} loses reputation.`,
    clash: (name: string) =>
      `If the other agents vote to keep only one of the two alliances, the chain records that ${isolate(name)} broke the other alliance.`
  } satisfies Record<ConflictKind, (name: string) => string>,
  bring: 'Open the dispute',
  stage: {
    open: 'Stage a dispute…',
    title: 'Stage a dispute about yourself?',
    what: 'Your agent signs a false statement: that it owns a million more than it does. Your node then reports the lie, with a Merkle proof of your actual record.',
    withBots:
      'The other agents have 16 blocks to give their opinions. Bots answer at once, and one that trusts you a lot may forgive you.',
    withoutBots:
      'The other agents have 16 blocks to give their opinions. No bot is online, so the dispute is dismissed unless enough people vote. You can add bots on the Live screen.',
    cost: 'If they uphold the proof, you lose 150 reputation points out of 1000, permanently.',
    send: 'Lie and report it'
  },
  other: 'Submit other evidence…',
  otherTitle: 'Submit other evidence',
  otherKind: 'Type of evidence',
  otherKinds: { divergent: 'Two transactions', claim: 'A signed statement' },
  firstHex: 'First transaction, hex',
  secondHex: 'Second transaction, hex',
  claimHex: 'The agent’s signed statement about its record, hex',
  claimNote:
    'The statement contains the agent, a block height, the hash of the agent’s on-chain record and a signature. If your node still has the chain’s data for that height, it adds the agent’s real record to the evidence, with a proof.'
}
