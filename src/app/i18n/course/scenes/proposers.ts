/** The sentences of the scenes of part 4. */
import type { Tally } from '#bridge/lab/longestChainAttacks'
import { seconds } from '#app/ui/format'

const share = (rate: number) => `${Math.round(100 * rate)}\u00A0%`
const count = (value: number) => value.toLocaleString('en-GB')

export const proposersScenes = {
  share: (name: string, wins: number, blocks: number, nodes: number) =>
    `${name} wins ${wins === 0 ? 'none' : wins} of these ${blocks} blocks, where an equal share would be about ${Math.round(blocks / nodes)}.`,
  'same-leader': {
    control: { label: 'The list of names comes from', options: { written: 'A node’s own links', sound: 'The chain' } },
    opening: (unlinked: string, isSound: boolean) =>
      `${unlinked} have no link to each other, ${isSound ? 'but every node reads the same list of names from the chain' : 'so each is missing from the other’s list of names'}.`,
    draw: (nodes: number, name: string) =>
      `With the same number and the same list, ${nodes} nodes draw ${name} as the leader, and ${name} proposes a block.`,
    reject: (names: string) =>
      `${names} draw from shorter lists, which gives them an unrelated leader, so they reject that block.`,
    accept: (nodes: number) =>
      `All ${nodes} vote for it, because the draw needs no messages, but only blocks that they all have.`,
    repeated: (same: number, draws: number, percent: number) =>
      `Moth’s list gives the same leader in ${same} of these ${draws} draws, and in ${Math.round(percent)}\u00A0% of 20,000.`
  },
  grinding: {
    control: { label: 'The lottery compares', options: { written: 'Hashes of blocks', sound: 'Tickets' } },
    opening: (nodes: number) => `Moth builds 1,000 versions of its block, and the other ${nodes} nodes one each.`,
    hashes: 'Every version has a different hash, and Moth proposes only the one with the smallest.',
    tickets: (place: number) =>
      `A ticket depends on the node’s key and a shared random number, not on its block, so every version has Moth’s rank of ${place}.`,
    winner: (name: string, isSound: boolean) =>
      `${name} has the ${isSound ? 'best rank' : 'smallest hash'}, so its block becomes final.`
  },
  fairness: {
    control: {
      label: 'Validators prefer',
      options: { lowestHash: 'Smallest ticket', firstToQuorum: 'First to arrive' }
    },
    race: 'All five nodes propose at the same moment, and Otter’s block is still on its way when the others have arrived.',
    tooLate: (name: string) =>
      `Validators vote for blocks in order of arrival, so ${name}’s gets a quorum, and Otter’s only its own vote.`,
    awaited: (ms: number) =>
      `Otter has the smallest ticket, so the others wait up to 1.2 s for its block, which arrives after ${seconds(ms, 1)} and wins.`,
    summary: (hasTickets: boolean, wins: number, blocks: number) =>
      `By ${hasTickets ? 'ticket' : 'order of arrival'}, Otter wins ${wins} of ${blocks} blocks.`
  },
  'proof-of-space': {
    control: { label: 'A fingerprint is', options: { written: 'Taken on trust', sound: 'Registered first' } },
    stored: (name: string) =>
      `Each node with a disk compares its values with the challenge, and one of ${name}’s comes closest.`,
    opening: (storers: string) =>
      `There is a new challenge, and ${storers} search their disks for a match, but Wren stores nothing.`,
    invent: 'Wren invents 1,000 values after seeing the challenge, and the best of them beats every stored value.',
    accepted: 'Wren adds a fingerprint that fits the invented value, so the others vote for its block.',
    rejected: 'Wren did not register that value’s fingerprint before the challenge, so the others reject its block.',
    late: (ms: number, name: string) =>
      `No stored value is a close match and a disk cannot try again, but time moves on: after ${seconds(ms, 1)}, ${name}’s is good enough.`
  },
  sybil: {
    control: {
      label: 'Quartz’s keys, and what the lottery counts',
      options: { many: '16 keys', few: '4 keys', byPower: '4 keys, by power' }
    },
    opening: (keys: number) =>
      `Five people have one computer each, but Quartz has created ${keys} keys, each of which looks like a separate node.`,
    first: 'One of the keys wins a block, and the others cannot tell that it belongs to Quartz.',
    count: (byPower: boolean, keys: number, own: number, all: number) =>
      `${byPower ? 'Chances now follow computing power, which Quartz’s keys must share' : `Each of the ${keys} keys has the same chance`}, and Quartz gets ${own} of the first ${all} blocks.`,
    rate: (byPower: boolean, { hits, total }: Tally) =>
      `Over ${count(total)} blocks one person gets ${share(hits / total)}, because the lottery counts ${byPower ? 'computers, and more keys add none' : 'keys, which are free, and not computers'}.`
  }
}
