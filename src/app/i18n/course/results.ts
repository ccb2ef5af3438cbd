/** The names of the lessons' runs, and the sentences that report their results. */
import { seconds } from '../format.ts'
import { plural } from '../en.ts'

const percent = (rate: number) => `${(100 * rate).toFixed(1)} %`
const count = (value: number) => value.toLocaleString('en-GB')

export const runNames = {
  split: (left: number, right: number) => `Split ${left} and ${right}`,
  crashed: (nodes: number, of: number) => `${nodes} of ${of} crashed`,
  byzantine: (nodes: number, of: number) => `${nodes} of ${of} Byzantine`,
  nodes: (nodes: number) => `${nodes} nodes`,
  crashedNode: 'One node crashed',
  slowNode: 'One node is slow',
  equivocation: 'One node signs twice',
  withLeader: 'With a leader',
  allPropose: 'All nodes propose',
  smallestTicket: 'Smallest ticket',
  orderOfArrival: 'Order of arrival',
  slower: (ms: number) => `Messages ${ms < 1000 ? `${ms} ms` : `${ms / 1000} s`} slower`,
  usual: 'Usual network'
}

export const facts = {
  progress: (run: string, blocks: number) =>
    `${run}: ${blocks === 0 ? 'no block' : plural(blocks, 'block')} became final after the fault began.`,
  fork: (run: string, at: number | null) =>
    `${run}: ${at === null ? 'no conflicting blocks became final' : `two conflicting blocks were final at ${seconds(at)}`}.`,
  evidence: (name: string, at: number) =>
    `At ${seconds(at)}, a node held two conflicting messages signed by ${name}. There was no evidence against any other node.`,
  noEvidence: 'No node obtained evidence against any other.',
  backup: (name: string, height: number, ms: number) =>
    `${name}, the first backup, proposed block ${height}. It became final ${seconds(ms)} after it was due.`,
  wait: (run: string, height: number, ms: number) =>
    `${run}: the crashed node was first for block ${height}, which became final ${seconds(ms)} after it was due.`,
  messages: (run: string, messages: number) => `${run}: ${Math.round(messages)} messages per block.`,
  indistinguishable: (messages: number, at: number, name: string) =>
    `After the fault began, the other nodes received the same ${count(messages)} messages at the same times in both runs. The first difference, at ${seconds(at)}, was a message from ${name}.`,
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
  latency: (run: string, ms: number) =>
    `${run}: a block became final ${Math.round(ms)} ms after it was proposed, on average.`
}
