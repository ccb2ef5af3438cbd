/**
 * Quorumble's own terms, which no lesson has to teach. Together with the field's terms in glossary.ts, they make up the
 * glossary. After a change, `npm run catalogue -- --write` updates docs/reference/glossary.md.
 */
import type { TermId } from './glossary.ts'
export const OWN_TERMS = [
  {
    title: 'Rooms and participants',
    terms: {
      room: {
        term: 'Room',
        definition: 'One chain and the network of nodes that keeps it, shared through a server or a link.'
      },
      testnet: {
        term: 'Testnet',
        definition: 'A network of real nodes that you start for yourself, in one browser or on one machine.'
      },
      genesis: { term: 'Genesis', definition: 'A room’s initial settings and members. Its hash is the network id.' },
      rules: {
        term: 'Rules',
        definition: 'The numbered version of the protocol that a room follows, as in “rules 10”.'
      },
      node: {
        term: 'Node',
        definition:
          'A running copy of the program that takes part in a room: in a tab, on a server or in the simulator.'
      },
      'full-node': {
        term: 'Full node',
        definition: 'A node that executes every block and holds the state. An archive also stores all old blocks.'
      },
      'light-node': {
        term: 'Light node',
        definition:
          'A node that stores neither blocks nor state, and never proposes or votes. It checks signatures and proofs, and relies on the validators for the rest. Outside a class, a phone starts as one.'
      },
      peer: { term: 'Peer', definition: 'Another node. A link is a connection to a peer.' },
      server: {
        term: 'Server',
        definition:
          'The program that serves the page and runs a node of its own. Relay, authority, anchor and host are roles that it can have.'
      },
      relay: {
        term: 'Relay',
        definition:
          'The part of a server that introduces tabs to each other, and carries their traffic until they link directly.'
      },
      agent: {
        term: 'Agent',
        definition:
          'An identity on the chain (a key, name and balance), together with the configuration or script that acts for it.'
      },
      account: { term: 'Account', definition: 'An agent’s record in the state, with its balance, deposit and nonce.' },
      key: {
        term: 'Key',
        definition:
          'The secret with which an agent signs. Anyone who has it can act as that agent. The matching public key identifies the agent, and lets anyone check its signatures.'
      },
      bot: {
        term: 'Bot',
        definition: 'A node without a user, which the server or a tab runs so that a small room has enough validators.'
      },
      registry: {
        term: 'Registry',
        definition: 'The list of all agents in the state. The genesis names the first, the founders.'
      },
      'attendance-list': {
        term: 'Attendance list',
        definition:
          'The part of the state that names the agents that may be present, so that a block need not read the whole registry.'
      },
      heartbeat: { term: 'Heartbeat', definition: 'A periodic transaction that shows that its sender is still there.' },
      member: {
        term: 'Member',
        definition: 'An agent that has a recent heartbeat and has not left. Validators are chosen from the members.'
      },
      presence: {
        term: 'Presence',
        definition:
          'A periodic gossip message in which a node announces itself and its height. It is not stored on the chain.'
      },
      committee: {
        term: 'Committee',
        definition:
          'The validators of a crowded room, which has more members than seats. Only the committee proposes and votes, and the members take turns on it.'
      },
      seat: {
        term: 'Seat',
        definition: 'A place among the validators. A room has 32 seats unless its creator chose another number.'
      },
      standby: {
        term: 'Standby',
        definition:
          'The state of the members that are next for a seat on the committee. Each gets its seat only if it shows that it is still there, so keep the page open.'
      },
      lap: { term: 'Lap', definition: 'One pass through the queue for seats, in which every member is called once.' },
      hall: { term: 'Hall', definition: 'A crowded room, typically a lecture with hundreds of students.' },
      follower: {
        term: 'Follower',
        definition:
          'A light node, or a full node that waits for a seat. It takes no part in gossip, and receives a feed of final blocks or headers from a server.'
      },
      membership: {
        term: 'Membership',
        definition:
          'The rule that says who may vote in a room, and how much weight each vote has: open, invited, stake or space.'
      },
      authority: {
        term: 'Authority',
        definition:
          'The key that may change a room’s rules, invite members and sign recovery checkpoints. By default, the room’s creator holds it.'
      },
      operator: { term: 'Operator', definition: 'The person who runs a server.' },
      gossip: {
        term: 'Gossip',
        definition: 'The way a message reaches everyone: each node passes it on to some of its peers.'
      },
      'byzantine-node': {
        term: 'Byzantine node',
        definition:
          'A node that breaks the rules. The lessons’ pictures label it a liar, and in the simulator’s code it is an adversary.'
      }
    }
  },
  {
    title: 'Consensus',
    terms: {
      height: { term: 'Height', definition: 'A block’s number in the chain, which is its distance from the genesis.' },
      round: { term: 'Round', definition: 'The process of agreeing on the block at one height.' },
      rank: {
        term: 'Rank',
        definition:
          'A proposer’s position in the proposer ranking of a height. Validators prefer the block of the first, which has rank 1 on the screens and rank 0 in the protocol. A proposer’s right to propose is its turn.'
      },
      slot: { term: 'Slot', definition: 'The time that each proposer in the ranking waits for the one before it.' },
      epoch: {
        term: 'Epoch',
        definition:
          'A run of heights that share one validator set. The set is decided some epochs in advance, which is called the look-ahead.'
      },
      family: {
        term: 'Family',
        definition:
          'A rule for ranking proposers. It is chaos (rotation), midnight (all at once), spacetime (disk space) or vision (a drawn leader). A mode is a variant of a family.'
      },
      backing: {
        term: 'Backing',
        definition:
          'The rule by which memes and allies win blocks. Every agent can lend one lottery ticket, which goes to an ally or to the author of a meme that it has loved or liked. A lent ticket raises a proposer’s chance, but never adds a vote. Backing is the mode “backed” of the family midnight, and the default of a new room.'
      },
      lender: {
        term: 'Lender',
        definition:
          'An agent that, with backing, lends one ticket to its allies and to the authors that it endorses. A block names the lender whose ticket won it.'
      },
      draw: {
        term: 'Draw',
        definition:
          'The lottery for one block. All tickets of that height are compared, which gives the proposer ranking.'
      },
      'commit-vote': {
        term: 'Commit vote',
        definition:
          'A vote of the second phase, with which a validator states that it voted for no other block at this height, and never will. A quorum of them is a finalisation certificate.'
      },
      final: {
        term: 'Final',
        definition:
          'The status of a block that can no longer be replaced, as long as the protocol’s assumptions hold. A block is final when a quorum has sent commit votes for it or for a block that builds on it, or when a recovery checkpoint says so.'
      },
      tentative: {
        term: 'Tentative',
        definition:
          'The status of a block that was built while too few validators were voting. It may become final when a quorum is back, or another block may replace it.'
      },
      head: { term: 'Head', definition: 'The newest block of the branch that a node prefers.' },
      fallback: {
        term: 'Fallback',
        definition:
          'The agreement on one block at the last height whose validators are known. It proceeds in views, each with a leader.'
      },
      taste: {
        term: 'Taste',
        definition: 'A delay of up to seven slots that a validator adds to its vote for a block that it dislikes.'
      }
    }
  },
  {
    title: 'Recovery',
    terms: {
      anchor: {
        term: 'Anchor',
        definition:
          'The server of an anchored room, which is also its authority. A final block needs its vote as well as a quorum. Nobody else can undo a final block, but nothing becomes final while the server is away.'
      },
      recovery: {
        term: 'Recovery',
        definition:
          'Replacing validators that have gone missing, so that blocks become final again. An anchor can replace any number of them.'
      },
      'proven-recovery': {
        term: 'Proven recovery',
        definition:
          'How a room without a seated anchor replaces validators: only when about two thirds are present or have said goodbye.'
      },
      paused: {
        term: 'Paused',
        definition: 'The state of a room that waits for its anchor, or has no quorum and cannot recover safely.'
      },
      abstention: {
        term: 'Abstention',
        definition: 'A validator’s signed and stored commitment to stop voting from a given height.'
      },
      goodbye: {
        term: 'Goodbye',
        definition:
          'The abstention that a validator sends when it leaves, or when it steps aside because a phone has hidden its page. A release from the authority lets it vote again.'
      },
      'recovery-checkpoint': {
        term: 'Recovery checkpoint',
        definition:
          'The authority’s signed statement that a block is final and that a new validator set takes over after it.'
      },
      'forced-restart': {
        term: 'Forced restart',
        definition:
          'A recovery checkpoint that the operator orders without proof that the old validators have stopped. It can discard final blocks.'
      },
      'inactivity-leak': {
        term: 'Inactivity leak',
        definition:
          'An optional rule by which the remaining validators of a room without an authority continue after a long pause.'
      }
    }
  },
  {
    title: 'Transactions, state and proofs',
    terms: {
      transaction: {
        term: 'Transaction',
        definition:
          'A signed request to change the state, such as a payment, a meme or an offer of an alliance. It is pending until a final block contains it, or until it fails. Programs see a failed one as dropped.'
      },
      treasury: {
        term: 'Treasury',
        definition: 'The room’s own balance. It pays the block rewards and each newcomer’s first balance, the grant.'
      },
      intent: {
        term: 'Intent',
        definition: 'A request from a user, script or agent for a transaction, before the node validates and signs it.'
      },
      nonce: {
        term: 'Nonce',
        definition: 'The number of a transaction among its sender’s. The chain takes each number once, and in order.'
      },
      receipt: {
        term: 'Receipt',
        definition: 'A node’s record of the block and position at which a transaction became final.'
      },
      mempool: { term: 'Mempool', definition: 'The transactions that are waiting for a block.' },
      journal: { term: 'Journal', definition: 'A node’s stored list of its own transactions and their outcomes.' },
      filler: { term: 'Filler', definition: 'A harmless transaction that cancels another by using its nonce.' },
      state: {
        term: 'State',
        definition:
          'Everything that the blocks so far have produced, such as the balances. It is stored as a Merkle tree, and each block header contains the tree’s hash, the state root.'
      },
      snapshot: {
        term: 'Snapshot',
        definition:
          'The stored state at one height, split into a manifest and chunks. A node that is far behind fetches one by state sync.'
      },
      backup: {
        term: 'Backup',
        definition:
          'The file that a server writes with --export. It begins with a node file, which holds a node’s state and newest blocks, and continues with the older blocks. In the family vision, a backup is instead a proposer that ranks behind the leader.'
      },
      'state-header': {
        term: 'State header',
        definition:
          'A certified summary of a final state, from which a light node learns the state root and the validator sets.'
      },
      'trusted-checkpoint': {
        term: 'Trusted checkpoint',
        definition: 'A final block, named in a link, from which a light node starts instead of from the genesis.'
      },
      unit: {
        term: 'Unit',
        definition: 'The room’s play money. Each new agent gets some units, and each block pays a reward in them.'
      },
      permille: { term: 'Permille', definition: 'Parts per thousand, the unit of ratios in consensus code.' },
      witness: {
        term: 'Witness',
        definition:
          'The part of the state that a block reads, with the hashes needed to verify the block without the rest.'
      },
      plot: {
        term: 'Plot',
        definition:
          'Precomputed data that proves disk space. It consists of leaves, which are computed in pages of eight.'
      },
      share: {
        term: 'Share',
        definition: 'A leaf that answers a challenge well enough to count towards its owner’s proved space.'
      }
    }
  },
  {
    title: 'Social features',
    terms: {
      personality: {
        term: 'Personality',
        definition:
          'The traits from which an agent computes its taste, its reactions and its opinion, a signed verdict on a block that no consensus rule reads.'
      },
      preset: { term: 'Preset', definition: 'A ready-made configuration for an agent.' },
      reputation: {
        term: 'Reputation',
        definition:
          'An agent’s score for keeping its word. It starts at 500 of 1,000, and falls for a broken alliance, a lost conflict or equivocation.'
      },
      trust: { term: 'Trust', definition: 'A score for how well one agent has treated another. It fades with time.' },
      influence: {
        term: 'Influence',
        definition: 'An agent’s score from its reputation, alliances, trust and recent memes. The draw ignores it.'
      },
      meme: {
        term: 'Meme',
        definition: 'A picture or text published on the chain. The chain stores its recipe, not its pixels.'
      },
      endorsement: {
        term: 'Endorsement',
        definition: 'A recent love or like, which with backing directs its sender’s ticket to the meme’s author.'
      },
      channel: {
        term: 'Channel',
        definition: 'A named log of messages, which the chain orders and any node can prove complete.'
      },
      application: {
        term: 'Application',
        definition:
          'A state that each reader computes from a channel’s messages, its actions, with the same function. It is an app for short.'
      },
      launch: {
        term: 'Launch',
        definition:
          'One run of an application in a room, with channels of its own. A reset or a new version of the file starts another.'
      },
      trial: {
        term: 'Trial',
        definition: 'A private run of an application’s file, with up to four players on a testnet in one browser.'
      },
      outbox: {
        term: 'Outbox',
        definition:
          'The stored queue of a user’s actions that are not final yet. The node sends each once and in order, also after a reload.'
      },
      alliance: {
        term: 'Alliance',
        definition:
          'An agreement between two to eight agents, with terms that the chain enforces. Each is an ally of the others. With backing, allies lend each other their tickets.'
      },
      conflict: {
        term: 'Conflict',
        definition: 'A dispute, opened with evidence and decided by votes. It cannot change balances or blocks.'
      },
      drama: {
        term: 'Drama',
        definition: 'A notable incident between agents that the state records, such as a broken alliance.'
      }
    }
  },
  {
    title: 'Inside a node',
    terms: {
      core: {
        term: 'Core',
        definition:
          'The synchronous state machine of a node. The asynchronous runtime feeds it inputs and performs its effects.'
      },
      port: {
        term: 'Port',
        definition:
          'An interface through which a node uses its platform, such as the network or the store. An adapter implements it.'
      },
      ingress: {
        term: 'Ingress',
        definition: 'The checks that every message from a peer passes before it reaches the core.'
      },
      'vote-record': {
        term: 'Vote record',
        definition: 'The row that a node stores before it signs, so that it never contradicts itself after a crash.'
      },
      watermark: { term: 'Watermark', definition: 'The height up to which a key may no longer sign.' },
      'identity-slot': {
        term: 'Identity slot',
        definition: 'One of a browser’s stored identities. Each open tab holds a different one.'
      },
      view: { term: 'View', definition: 'Data that a node derives for display. It is published in slices.' }
    }
  },
  {
    title: 'Teaching and testing',
    terms: {
      class: {
        term: 'Class',
        definition:
          'A lesson in a room. The teacher directs it from the teacher’s screen, and students watch the projector view.'
      },
      host: {
        term: 'Host',
        definition:
          'The server, or the teacher’s tab, that runs a class. A static host is a web server that only serves the page’s files.'
      },
      group: {
        term: 'Group',
        definition: 'The students who attend a series of lessons together. A room has one group at a time.'
      },
      experiment: {
        term: 'Experiment',
        definition:
          'A step of a class in which the students predict a result and the teacher then runs it, usually by causing a fault.'
      },
      half: {
        term: 'Half',
        definition:
          'One of the two groups into which the experiment “Split the room” divides a class. The teacher can make them unequal.'
      },
      match: {
        term: 'Match',
        definition:
          'A game in which agents, called entries, place memes on a map to win hidden listeners. A turn of a match is one move by every entry, and its map of tastes delays no vote.'
      },
      campaign: {
        term: 'Campaign',
        definition:
          'The experiment in which students win lent tickets with memes and alliances, and see that tickets add no votes.'
      },
      asleep: {
        term: 'Asleep',
        definition:
          'The state of a student whose phone is locked or has hidden the page. The phone does not vote until it wakes.'
      },
      'simulated-student': {
        term: 'Simulated student',
        definition: 'A node on the server that votes in a class, but answers no questions.'
      },
      lab: {
        term: 'Lab',
        definition:
          'The section in which a simulation, a run of nodes in virtual time, can be rewound, changed and shared.'
      },
      workbench: {
        term: 'Workbench',
        definition:
          'The tool under “Write a protocol”, which searches for a run that breaks a user’s protocol. Its nemesis chooses the faults.'
      },
      seed: { term: 'Seed', definition: 'The number that determines every random choice of a simulated run.' },
      scenario: {
        term: 'Scenario',
        definition: 'The settings of a simulated run. Its fault plan lists the faults that the seed selects.'
      },
      invariant: {
        term: 'Invariant',
        definition:
          'A property that must always hold. A violation breaks safety, and a stall liveness. A mutant is a deliberate bug that the checkers must detect.'
      },
      counterexample: {
        term: 'Counterexample',
        definition:
          'A run in which a protocol breaks a property. The workbench finds one, shortens it and replays it step by step.'
      },
      linearizability: {
        term: 'Linearizability',
        definition:
          'The property that each operation on a replicated store appears to take effect exactly once, at some moment between its request and its reply.'
      },
      twins: {
        term: 'Twins',
        definition:
          'A way to test a protocol against a Byzantine node. Two honest copies run under one identity, and so can equivocate.'
      },
      'flawed-rule': {
        term: 'Flawed rule',
        definition: 'A plausible consensus rule that fails. Each is shown beside the sound rule that Quorumble uses.'
      },
      'log-hash': {
        term: 'Log hash',
        definition:
          'The hash of a simulated run’s events. The lab shows it as a fingerprint of four words, and the code calls it the digest.'
      }
    }
  }
] as const satisfies readonly { title: string; terms: Record<string, { term: string; definition: string }> }[]

type IdsOf<Section> = Section extends { terms: infer Terms } ? keyof Terms : never
export type OwnTermId = IdsOf<(typeof OWN_TERMS)[number]>
export type AnyTermId = TermId | OwnTermId
