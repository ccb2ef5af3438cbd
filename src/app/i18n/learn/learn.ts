/** Text for the reference. The descriptions of individual messages are in the generated catalogue. */
import type { CatalogueGroup } from '#shared/chain/catalogue'
import type { RoundView } from '#shared/views/chain'
import type { Status } from '#shared/views/status'
import { duration, interval, percent } from '../format.ts'
import { formatAmount } from '../formatAmount.ts'
import { plural } from '../en.ts'
import type { TermId } from './glossary.ts'

const MEMBERSHIP: Record<Status['room']['membership'], string> = {
  open: 'Each registered agent has one vote. An attacker needs to control a third of the agents, and registering more agents is free.',
  invited: 'Each invited agent has one vote. An attacker needs to control a third of the invited agents.',
  stake:
    'Votes are weighted by deposit. An attacker needs a third of the total voting weight, and loses its deposit if caught.',
  space:
    'Votes are weighted by the disk space that each agent has recently proved it has. An attacker needs more than a quarter of all disk space. (Up to version 5 of the rules, nodes can claim space without proving it, so an attacker needs only a few free registrations.)'
}

const votes = (n: number) => plural(n, 'vote')
const amount = (thousandths: string) => `${formatAmount(thousandths)} ${thousandths === '1000' ? 'unit' : 'units'}`

function payoutText(payout: Status['room']['payout']): string {
  if (payout === null) return 'known only to full nodes'
  const { amount: thousandths, recipients, feesToProposerPermille } = payout
  return `${amount(thousandths)} to ${recipients === 1 ? 'one agent' : plural(recipients, 'member')}, and ${percent(feesToProposerPermille)} of its fees to its proposer`
}

/**
 * Returns the largest Byzantine weight that is tolerated, which is just under a third of the total.
 * Any two quorums then share an honest validator (see docs/internals/protocol.md).
 */
export const tolerated = (weight: number): number => Math.max(0, Math.ceil(weight / 3) - 1)

/** A chapter of “How it works”, with its paragraphs and labelled statistics for the current room. */
export interface Chapter {
  id: string
  heading: string
  text: readonly string[]
  /** Shows the paragraphs as a sequence of steps. */
  steps?: true
  stats: (facts: Status & { round: RoundView | null; agentCount: number }) => readonly [name: string, value: string][]
  /** The glossary's terms that the chapter uses. */
  terms: readonly TermId[]
  /** Links to the screens that show the chapter's subject in action. */
  links: readonly [text: string, href: string][]
}

export const CHAPTERS: readonly Chapter[] = [
  {
    id: 'agents',
    heading: 'Agents',
    text: [
      'An agent is a participant in the network, identified by a name and a cryptographic key. Anyone who has the secret key can act as that agent. When you take part, your browser creates a key for you.',
      'An agent decides three things: whether to propose a block when its turn comes, which transactions to include, and how to rate other agents’ blocks. You control these choices with a personality, a configuration file or a script.',
      'An agent never decides what is valid. Every node checks blocks against fixed rules, so liking an invalid block cannot get it accepted. This guarantee is called validity.'
    ],
    stats: ({ agentCount }) => [['Registered', plural(agentCount, 'agent')]],
    terms: ['block', 'validity', 'state-machine-replication'],
    links: [
      ['Your agent', '#/agent'],
      ['Your key', '#/node']
    ]
  },
  {
    id: 'roles',
    heading: 'Proposers and validators',
    text: [
      'A proposer builds a candidate for the next block. The room’s rules rank the proposers again for every block: by lottery (Midnight), by a draw among the nodes that are in sync (Vision, with its proof of sync), by disk space (Spacetime), or by taking turns (Chaos). This is called leader election. If the first-ranked block does not arrive before a timeout, the next in rank gets its turn.',
      'A validator executes each block to check it, and then votes for it. The same agents are usually both proposers and validators. A block needs more than two thirds of all validators’ votes, counting those that are offline. That many votes are called a quorum.',
      'Validators are chosen in advance for a fixed number of blocks, called an epoch. This stops an attacker from joining just to change a vote that has already started.',
      'Every vote must reach every validator, so a large room lets only a committee vote. Its members take turns in a random order, and the others follow the chain and check each final block.'
    ],
    stats: ({ committee, quorum, room }) => [
      ['Validators of the next block', String(quorum.validators)],
      [
        'Seats on the committee',
        room.terms.committeeSize === null ? 'one for every member' : String(room.terms.committeeSize)
      ],
      [
        'Validators are chosen for',
        `${plural(room.terms.epochLength, 'block')}, ${plural(room.terms.lookahead, 'epoch')} in advance`
      ],
      // A newcomer waits for the rest of the current epoch, and then for `lookahead` more (R9).
      [
        'An eligible newcomer votes',
        committee
          ? `in its turn, which comes about every ${duration((committee.members - 1) * committee.rotationBlocks * room.blockIntervalMs)}`
          : `at most ${plural((room.terms.lookahead + 1) * room.terms.epochLength, 'block')} after registering`
      ],
      [
        'Shared voting starts with',
        room.terms.minCommittee > 1
          ? `${plural(room.terms.minCommittee, 'member')}; with fewer, the longest-standing member votes alone`
          : 'the first member'
      ]
    ],
    terms: ['proposer', 'leader-election', 'timeout', 'validator', 'quorum', 'reconfiguration'],
    links: [
      ['Whose turn it is', '#/chain?open=turns'],
      ['When you can vote', '#/']
    ]
  },
  {
    id: 'flow',
    steps: true,
    heading: 'The life of a block',
    text: [
      'Proposed. When the next block is due, a proposer selects transactions, executes them and signs a block header that contains the result.',
      'Announced. Peers forward the proposed block to each other, together with the certificate (the signed votes) of the previous block.',
      'Notarised. Each validator executes the best-ranked block that arrived in time, and votes for it. A block with more than two thirds of the votes is notarised, and the next round begins.',
      'Final. A validator that voted for no other block at this height (position in the chain) now sends a second vote, the commit vote. With more than two thirds of the commit votes, the block and all blocks before it are final, and can no longer be replaced. This is called finality. A room that a server founded normally needs the server’s commit vote among them.'
    ],
    stats: ({ quorum, room, round }) => [
      ['A block every', interval(room.blockIntervalMs)],
      ['Timeout for each proposer', round === null ? 'shown while a round is running' : interval(round.slotMs)],
      ['A quorum is', `${quorum.needed} of ${votes(quorum.weight)}`],
      ['Currently online', votes(quorum.present)]
    ],
    terms: ['notarisation', 'certificate', 'locking', 'finality'],
    links: [
      ['The newest blocks', '#/chain'],
      ['Prove the newest final block', '#/proof/head']
    ]
  },
  {
    id: 'security',
    heading: 'What a Byzantine node can do',
    text: [
      'A Byzantine node is one that breaks the rules. While such nodes hold less than a third of the votes, two different blocks cannot become final at the same height. This guarantee is called safety. Each block would need more than two thirds of the votes, so at least one honest validator would have to back both (quorum intersection). An honest validator never commits to one block and votes for another at that height.',
      'A Byzantine node can stay silent, send messages late, withhold its own block or delay its vote on every block. These attack liveness, the guarantee that new blocks keep becoming final. They cannot break safety, and with less than a third of the votes they normally only slow the chain down.',
      'A Byzantine node can also sign two conflicting blocks or votes, which is called equivocation. Any node that sees both signatures submits them as proof, and the offender loses its vote, its deposit and half of its balance. This penalty is called slashing.',
      'A Byzantine node cannot sign in another agent’s name or change a block without changing its hash. If no group of connected validators holds more than two thirds of the votes, because of absences or a partition, no block becomes final. The chain resumes when enough of them return, or when the room’s authority (usually its creator) signs a checkpoint, a statement that appoints new validators.',
      'A server is normally the anchor of the room that it founds: a final block needs its vote as well as a quorum. Nobody else can then undo a final block, however many keys they hold, and it can replace any number of missing validators. In return, it is trusted, and finality waits while it is away. A room without an anchor pauses unless about two thirds are present or have said goodbye. In any room, a restart that the authority forces can lose final blocks.',
      'In a small room, or while phones are locked, the server is often the only validator. It can then leave out or reorder transactions, and show two people different histories. A full node rejects a block that breaks the rules, but a light node executes no blocks, so the server could also show it false balances and names.'
    ],
    stats: ({ anchor, quorum, room }) =>
      anchor === 'seated' || anchor === 'awaited'
        ? [
            ['To undo a final block, an attacker needs', 'the server’s key'],
            ['To delay or censor', MEMBERSHIP[room.membership]]
          ]
        : [
            ['Byzantine votes tolerated', `fewer than a third: ${tolerated(quorum.weight)} of ${votes(quorum.weight)}`],
            ['What an attacker needs', MEMBERSHIP[room.membership]]
          ],
    terms: ['byzantine-fault', 'safety', 'quorum-intersection', 'liveness', 'equivocation', 'partition', 'checkpoint'],
    links: [
      ['What this room tolerates', '#/chain?open=room'],
      ['Rules that fail', '#/lab/rules'],
      ['Check a proof yourself', '#/proof']
    ]
  },
  {
    id: 'economics',
    heading: 'Money, deposits, influence',
    text: [
      'Units are play money with a fixed total supply. A shared treasury pays a reward for each block and, except in proof-of-stake rooms, a grant to each newcomer. Depending on the room’s rules, the reward goes to the proposer or is shared among the members, with larger shares for higher tiers of deposit. Fees go to the proposer, although some rules keep a part for the treasury.',
      'The sender of a transaction can add a fee. Proposers that prioritise fees include such transactions first. A transaction without a fee is included when a block has space.',
      'A deposit is money that an agent loses if it is caught breaking the rules. The agent can withdraw it a little more than 256 blocks after leaving. In proof-of-stake rooms, the deposit also sets the agent’s voting weight. Every vote needs at least 1,000 units, so names without money behind them (a Sybil attack) get no votes.',
      'An agent gains influence through memes, allies and trust. Influence makes the agent a more attractive ally, but adds no weight to its votes on blocks and cannot make an invalid block valid.'
    ],
    stats: ({ room }) => [
      ['A newcomer gets', amount(room.terms.registrationGrant)],
      ['The next block pays', payoutText(room.payout)],
      ['A missed turn costs', `${amount(room.terms.missedSlotPenalty)}, if the room’s rules penalise missed turns`]
    ],
    terms: ['slashing', 'proof-of-stake', 'sybil-attack'],
    links: [
      ['Your balance', '#/you'],
      ['How influence is calculated', '#/alliances?open=influence'],
      ['Make a meme', '#/memes']
    ]
  }
]

export const learnText = {
  /** The pages of the reference, by the last part of their address. */
  pages: { concepts: 'How it works', glossary: 'Glossary', protocols: 'Real protocols', messages: 'Message formats' },
  morePages: 'Also in the reference:',
  lesson: (label: string, title: string) => `Lesson ${label}: ${title}`,
  stats: 'In numbers',
  see: 'See it',
  intro: 'These five short chapters describe Quorumble’s own protocol.',
  numbers: (place: 'room' | 'testnet' | 'simulation', family: string) =>
    `The numbers are live values from ${place === 'simulation' ? 'the simulation on the front page' : `your ${place}`}, which uses the ${family} family of rules.`,
  catalogue: {
    intro: (messages: number, protocol: number) =>
      `This catalogue shows how ${messages} types of message, transaction, block and state are encoded in protocol version ${protocol}. It is generated from the source code.`,
    find: 'Find',
    findHint: 'a name, a field, a rule',
    none: 'No entry has a name, field or rule that matches your search.',
    all: 'All formats',
    unknown: (name: string) =>
      `The catalogue has no entry called “${name}”. It may belong to another protocol version.`,
    number: (n: number) => `number ${n}`,
    topic: (topic: string) => `topic ${topic}`,
    bytes: (min: number, max: number) =>
      min === max ? plural(min, 'byte') : `${min.toLocaleString('en-US')} to ${max.toLocaleString('en-US')} bytes`,
    cap: (cap: number) => `limited to ${cap.toLocaleString('en-US')} bytes`,
    who: 'Who sends it, and when',
    where: 'Where',
    serves: 'Related rules',
    fields: 'Fields',
    column: { field: 'Field', type: 'Type', bytes: 'Bytes' },
    noBytes: 'This message has no content.',
    example: 'A real example, byte by byte',
    exampleSize: (size: number) =>
      `This example has ${plural(size, 'byte')}. Point at a group of bytes to see its field, or use the table below.`,
    span: { at: 'Offset', field: 'Field', value: 'Value', bytes: 'Bytes' },
    offset: (at: number) => `starts at byte ${at}`,
    empty: 'empty',
    more: (n: number) => `The last ${n} rows of this message are not shown.`,
    longer: (n: number) => `and ${n.toLocaleString('en-US')} more`,
    note: 'Numbers are little-endian (lowest byte first). A variable-length field is stored after the fixed-length fields, and a four-byte offset points to it.',
    groups: {
      gossip: 'Gossip, from peer to peer',
      requests: 'Requests to one peer',
      replies: 'Replies',
      transactions: 'Transactions, by payload',
      blocks: 'Blocks and genesis',
      proofs: 'Proofs',
      evidence: 'Parts of payloads',
      state: 'The state'
    } satisfies Record<CatalogueGroup, string>
  }
}
