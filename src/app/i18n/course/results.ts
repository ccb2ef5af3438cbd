/** The names of the lessons' runs, and the sentences and figures that report their results. */
import { seconds } from '../../ui/format'
import { plural } from '../en'

const percent = (rate: number) => `${(100 * rate).toFixed(1)} %`
const count = (value: number) => value.toLocaleString('en-GB')
const list = (names: readonly string[]) => new Intl.ListFormat('en-GB').format(names)

export const runNames = {
  split: (left: number, right: number) => `Split ${left} and ${right}`,
  crashed: (nodes: number, of: number) => `${nodes} of ${of} crashed`,
  byzantine: (nodes: number, of: number) => `${nodes} of ${of} Byzantine`,
  nodes: (nodes: number) => `${nodes} nodes`,
  crashedNode: 'One node crashed',
  slowNode: 'One node is slow',
  equivocation: 'One node signs twice',
  silence: 'One node is silent',
  damagedVote: 'One damaged vote',
  withLeader: 'With a leader',
  allPropose: 'All nodes propose',
  smallestTicket: 'Smallest ticket',
  orderOfArrival: 'Order of arrival',
  slower: (ms: number) => `Messages ${ms < 1000 ? `${ms} ms` : `${ms / 1000} s`} slower`,
  usual: 'Usual network',
  flawed: 'Flawed rule',
  sound: 'Sound rule'
}

export const facts = {
  damagedVote: (name: string, arrivedAt: number, quorumAt: number) =>
    `Both votes had reached ${name} at ${seconds(arrivedAt)}, but it had a valid quorum only at ${seconds(quorumAt)}.`,
  progress: (run: string, blocks: number) =>
    `${run}: ${blocks === 0 ? 'no block' : plural(blocks, 'block')} became final after the fault began.`,
  resumed: (repairedAt: number, finalAt: number) =>
    `The network was repaired at ${seconds(repairedAt)}. The first block since the partition began became final at ${seconds(finalAt)}.`,
  fork: (run: string, at: number | null) =>
    `${run}: ${at === null ? 'no conflicting blocks became final' : `two conflicting blocks were final at ${seconds(at)}`}.`,
  evidence: (name: string, at: number) =>
    `At ${seconds(at)}, a node held two conflicting messages signed by ${name}. There was no evidence against any other node.`,
  noEvidence: 'No node obtained evidence against any other.',
  backup: (name: string, height: number, ms: number) =>
    `${name}, the first backup, proposed block ${height}. It became final ${seconds(ms)} after it was due.`,
  twoProposals: (height: number, leader: string, backup: string) =>
    `${leader} and ${backup} both proposed a block ${height}, and only ${backup}’s became final.`,
  wait: (run: string, height: number, ms: number) =>
    `${run}: the crashed node was first for block ${height}, which became final ${seconds(ms)} after it was due.`,
  messages: (run: string, messages: number) => `${run}: ${Math.round(messages)} messages per block.`,
  indistinguishable: (messages: number, at: number, name: string) =>
    `After the fault began, the other nodes received the same ${count(messages)} messages at the same times in both runs. The first difference, at ${seconds(at)}, was a message from ${name}.`,
  delayed: (slowestMs: number, lastMs: number) =>
    `The slowest block became final ${seconds(slowestMs)} after it was due, and the last one after ${seconds(lastMs)}. No conflicting blocks became final.`,
  ranking: (names: readonly string[]) => `With and without the partition, the order is ${list(names)}.`,
  share: (run: string, name: string, blocks: number, all: number) =>
    `${run}: ${name} proposed ${blocks} of ${plural(all, 'final block')}.`,
  bestTickets: (name: string, tickets: number) => `${name} had the best ticket ${plural(tickets, 'time')}.`,
  identities: (identities: number, rate: number, blocks: number) =>
    `With ${identities} identities, the attacker proposed ${percent(rate)} of ${count(blocks)} blocks.`,
  stale: (intervalMs: number, stale: number, mined: number) =>
    `With a block every ${intervalMs / 1000} s, ${count(stale)} of ${count(mined)} blocks became stale (${percent(stale / mined)}).`,
  sides: (two: number, three: number, dropped: number, confirmations: number) =>
    `The two nodes mined ${plural(two, 'block')} during the partition and the three mined ${three}. Afterwards ${dropped} of these were dropped, one of them with ${plural(confirmations, 'confirmation')}.`,
  doubleSpend: (hits: number, total: number, theory: number) =>
    `${count(hits)} of ${count(total)} attempts succeeded (${percent(hits / total)}). The exact formula gives ${percent(theory)}.`,
  selfish: (rate: number, blocks: number, theory: number) =>
    `The selfish miner got ${percent(rate)} of ${count(blocks)} blocks. The formula gives ${percent(theory)}.`,
  proofSize: (accounts: number, hashes: number) =>
    `The proof for one of ${count(accounts)} accounts had ${hashes} hashes, and it led to the root.`,
  forgedProof: (different: number, all: number) =>
    `${different} of the ${all} hashes that the phone computed were different.`,
  caughtUpAfterPartition: (blocks: number) =>
    `The five finalised ${plural(blocks, 'block')} during the partition. The two finalised the same blocks afterwards.`,
  latency: (run: string, ms: number) =>
    `${run}: a block became final ${Math.round(ms)} ms after it was proposed, on average.`,
  tentative: (heights: number) =>
    `The three nodes built blocks at ${plural(heights, 'more height')}, and finalised none of them.`
}

export const figureText = {
  flawedRule: { measurement: 'Measurement', label: 'The same run under the flawed and the sound rule' }
}
