/** Text for the list of flawed rules and for their runs. */
import { isolate } from '#core/text/direction'
import { seconds } from '../format.ts'
import { listed, plural } from '../en.ts'

export const flawText = {
  properties: {
    safety: { name: 'Safety', meaning: 'honest nodes never finalise different blocks at one height' },
    liveness: {
      name: 'Liveness',
      meaning: 'new blocks keep becoming final on every honest node'
    },
    efficiency: { name: 'Efficiency', meaning: 'nodes do not wait or propose needlessly' },
    fairness: { name: 'Fairness', meaning: 'no node can win more than its share of the blocks' },
    validity: { name: 'Validity', meaning: 'only blocks that follow the rules become final' }
  },
  breaks: (property: string) => `Breaks ${property.toLowerCase()}`,
  promise: (property: string, meaning: string) => `${property} means that ${meaning}.`,
  consequences: {
    'received-votes-only': 'In a partition, each side sees all the votes it expects and finalises its own chain.',
    'tally-all-hashes': 'A split vote looks like a quorum, so each node finalises its own choice.',
    'revote-without-lock': 'Two blocks each collect a quorum, although every node is honest.',
    'votes-not-persisted': 'Restarted nodes forget their votes and vote for a conflicting block.',
    'forced-restart': 'The missing validators were only cut off, and have finalised other blocks.',
    'own-block-only': 'Each block gets at most one vote, so none reaches a quorum.',
    'leader-only': 'The chain halts the first time that an offline node is the leader.',
    'veto-for-ever': 'Two validators refuse the best block, the others refuse the rest, and the chain halts.',
    'height-tried-once': 'One unlucky draw of offline proposers halts the chain permanently.',
    'challenge-only-from-blocks': 'If no miner wins a challenge, there is never another one.',
    'local-pool': 'Nodes with different peers choose different leaders and are left behind.',
    'rerolls-with-replacement': 'An offline leader can be its own backup, which wastes more time slots.',
    'slot-from-notice': 'Time slots overlap, so a backup proposes although the leader already has.',
    'lowest-block-hash': 'A node tries many variants of its block (grinding) and almost always wins.',
    'challenge-is-block-hash': 'The winner shapes its block so that it also wins the next challenge.',
    'plot-not-bound': 'A node with no disk space invents proofs and wins nearly every block.',
    'personality-approves-invalid': 'A node pays itself a thousand times the reward, and the block becomes final.'
  } as Record<string, string>,
  soundVersionOf: (rule: string) => `The sound replacement for “${rule}”`,
  symptom: 'How this rule fails',

  failures: {
    fork: (height: number) => `Two different blocks are final at #${height}.`,
    finalised: (node: string, proposer: string | null) =>
      `${isolate(node)} has finalised ${proposer === null ? 'its own' : `${isolate(proposer)}’s`} block`,
    forkNote: (first: string, second: string) => `${first}, and ${second}. This is a safety violation.`,
    conflictNote: (node: string) =>
      `${isolate(node)} finalises a block that conflicts with one that is already final. This is a safety violation.`,
    noQuorum: (height: number) => `The chain has halted: no block for #${height} gets a quorum.`,
    noProposal: (height: number) => `The chain has halted: no node proposes #${height}.`,
    haltNote: (since: number, until: number) =>
      `No block becomes final ${since === 0 ? 'before' : `between ${seconds(since)} and`} the end of the run at ${until / 1000} s.`,
    behind: (names: string[]) => `${listed(names, 0)} ${names.length === 1 ? 'is' : 'are'} left behind.`,
    behindNote: (top: number, all: number) =>
      `The other nodes reach #${all} by the end of the run. A node that draws a different leader rejects their blocks, and finalises ${top === 0 ? 'none' : `none after #${top}`}.`,
    wasted: (height: number, slots: number) => `Block #${height} is proposed ${slots} time slots late.`,
    wastedNote: (name: string) =>
      `Only ${isolate(name)} is offline, but it was drawn as the leader and again as a backup. The sound rule loses at most one slot.`,
    competing: (height: number) => `Two nodes propose block #${height}.`,
    competingNote: (first: string, second: string, ms: number) =>
      `${isolate(second)} proposes ${ms} ms after ${isolate(first)}, without having noticed that block.`,
    dominates: (name: string, wins: number, blocks: number) =>
      `${isolate(name)} has won ${wins === blocks ? 'all' : wins} of the first ${blocks} blocks.`,
    grindingNote: (name: string, nodes: number) =>
      `A fair share is one in ${nodes}. ${isolate(name)} tries many variants of each block and publishes the one that suits it best.`,
    forgingNote: (name: string) =>
      `${isolate(name)} has no disk space, so its fair share is none. It invents its proofs.`,
    invalid: (height: number) => `An invalid block is final at #${height}.`,
    invalidNote: (name: string) =>
      `${isolate(name)} pays itself a thousand times the block reward, and the other nodes approve.`
  },

  moments: {
    noProposal: 'No block has been proposed yet.',
    proposed: (blocks: number, height: number) =>
      `Block #${height} has ${plural(blocks, 'proposal')} and is not final.`,
    notarised: (height: number, nodes: number, all: number) =>
      `${nodes} of ${all} nodes ${nodes === 1 ? 'has' : 'have'} seen a quorum of votes at #${height}.`,
    final: (proposer: string, height: number, nodes: number, all: number) =>
      `${isolate(proposer)}’s block #${height} is final on ${nodes} of ${all} nodes.`,
    forked: (height: number, blocks: number) => `${blocks} different blocks are final at #${height}.`,
    noFailure: 'The failure does not occur in this run.',
    failsAt: (ms: number) => `The failure shows at ${seconds(ms)}.`,
    failedAt: (ms: number, headline: string) => `At ${seconds(ms)}: ${headline}`
  }
}
