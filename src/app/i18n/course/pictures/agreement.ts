/** The words inside the drawings of part 1, and the sentences of its activities. */
import { seconds } from '#app/i18n/format'

const count = (value: number | string) => value.toLocaleString('en-GB')

export const pictureText = {
  ledgers: {
    names: { alice: 'Alice', bob: 'Bob', carol: 'Carol' },
    ledger: (node: string) => `${node}’s ledger`,
    to: (payee: string) => `to ${payee}`,
    first: '1.',
    second: '2.',
    off: 'switched off',
    spentTwice: 'one coin, two owners',
    stages: { proposed: '1. Propose', voted: '2. Vote', final: '3. Finalise', applied: 'One coin, one owner' },
    blockOf: (node: string) => `${node}’s block`,
    refused: 'refused',
    task: 'Without voting, the first payment counts. Tap a node to swap the order in which they reach it. Can you make all five ledgers match?',
    swap: (node: string, payee: string) => `${node} gets ${payee}’s payment first. Swap the order`,
    outcome: (bob: number, carol: number) =>
      Math.min(bob, carol) > 1
        ? `Bob owns the coin on ${bob} nodes, and Carol on ${carol}. Keep trying.`
        : `Four match, but Alice herself gave ${bob === 1 ? 'Otter' : 'Wren'} the other payment first. No network can mend that: the nodes must agree on an order.`
  },
  ballot: {
    ranked: (proposer: string, rank: number) => `${rank === 0 ? 'Best' : 'Second'}: ${proposer}’s block`,
    stuck: (ms: number) => `still stuck after ${seconds(ms, 0)}`,
    mine: ['I built it,', 'so I vote'],
    notMine: ['Not mine,', 'so no vote'],
    valid: ['Not mine, but', 'valid: I vote'],
    never: 'never final',
    voteFor: 'I vote for',
    counts: (node: string) => `${node}’s count`,
    anyVotes: (needed: number) => `any ${needed} votes will do`,
    twoFinal: 'fork: two different blocks are final'
  },
  rewards: {
    usual: 'A usual block',
    of: (node: string) => `${node}’s block`,
    pays: (times: number) => `pays ${count(times)}× the reward`,
    unchecked: 'nobody checks',
    checked: 'every node checks',
    invalid: 'invalid',
    rejected: 'rejected',
    invalidButFinal: 'invalid, but final',
    keeps: (node: string) => `${node} keeps it`,
    voteFates: { damaged: 'damaged vote', discarded: 'discarded', replaced: 'a valid copy from its peers' }
  }
}
