/** The sentences of the scenes of part 4. */
import type { Tally } from '#shared/lab/longestChainAttacks'
import { seconds } from '#app/i18n/format'

const share = (rate: number) => `${Math.round(100 * rate)}\u00A0%`
const count = (value: number) => value.toLocaleString('en-GB')

export const proposersScenes = {
  share: (name: string, wins: number, blocks: number, nodes: number) =>
    `${name} wins ${wins === 0 ? 'none' : wins} of these ${blocks} blocks, where an equal share would be about ${Math.round(blocks / nodes)}.`,
  'same-leader': {
    control: {
      label: 'Leaders are drawn from',
      options: { written: 'Lists of own links', sound: 'A list on the chain' }
    },
    opening: (unlinked: string, isSound: boolean) =>
      `${unlinked} have no link to each other, ${isSound ? 'but every node reads the same list of names from the chain' : 'so each is missing from the other’s list of names'}.`,
    draw: (nodes: number, name: string) =>
      `With the same number and the same list, ${nodes} nodes draw ${name} as the leader, and ${name} proposes a block.`,
    reject: (names: string) =>
      `${names} draw from shorter lists, which gives them an unrelated leader, so they reject that block.`,
    accept: (nodes: number, name: string) =>
      `With equal lists, all ${nodes} nodes draw ${name} and vote for its block.`,
    repeated: (same: number, draws: number, percent: number) =>
      `Moth’s list gives the same leader in ${same} of these ${draws} draws, and in ${Math.round(percent)}\u00A0% of 20,000.`,
    summary: (isSound: boolean) =>
      isSound
        ? 'With the list on the chain, all draw the same leader.'
        : 'With lists of their own, nodes draw different leaders.',
    split: {
      opening: (left: string) =>
        `A partition cuts ${left} off, so each side can reach only some of the five names on its list.`,
      ranked: (first: string) =>
        `Each side still ranks all five, from blocks that it already has, and both put ${first} first.`,
      compared: 'The same network without a partition arrives at exactly the same order.'
    }
  },
  grinding: {
    control: { label: 'The lottery compares', options: { written: 'Hashes of blocks', sound: 'One ticket per key' } },
    opening: (nodes: number) => `Moth builds 1,000 versions of its block, and the other ${nodes} nodes one each.`,
    hashes: 'Every version has a different hash, and Moth proposes only the one with the smallest.',
    tickets: (place: number) =>
      `A ticket depends on the node’s key and a shared random number, not on its block, so every version has Moth’s rank of ${place}.`,
    winner: (name: string, isSound: boolean) =>
      `${name} has the ${isSound ? 'best rank' : 'smallest hash'}, so its block becomes final.`,
    summary: (isSound: boolean, wins: number, blocks: number) =>
      `With ${isSound ? 'one ticket per key' : 'a chance for every version'}, Moth wins ${wins} of ${blocks} blocks.`,
    vrf: {
      opening: (versions: number) =>
        `Moth has won a block, and builds ${versions} versions of it in the hope that one makes it win the next draw too.`,
      sameOutput:
        'Only one random number is valid, so every version leads to the same draw, in which Moth has one ticket like the others.'
    }
  },
  fairness: {
    control: {
      label: 'Validators prefer',
      options: { firstToQuorum: 'First to arrive', lowestHash: 'Smallest ticket' }
    },
    race: 'All five nodes propose at the same moment, and Otter’s block is still on its way when the others have arrived.',
    tooLate: (name: string) =>
      `Validators vote for blocks in order of arrival, so ${name}’s gets a quorum, and Otter’s only its own vote.`,
    awaited: (ms: number) =>
      `Otter has the smallest ticket, so the others wait up to 1.2 s for its block, which arrives after ${seconds(ms, 1)} and wins.`,
    summary: (hasTickets: boolean, wins: number, blocks: number) =>
      `By ${hasTickets ? 'ticket' : 'order of arrival'}, Otter wins ${wins} of ${blocks} blocks.`,
    further: 'Otter has the smallest ticket, but its block has hardly set out when the others have arrived.',
    timedOut: (name: string) =>
      `The timeout of 1.2 s ends before Otter’s block arrives, so the others vote for ${name}’s, which has the next ticket.`
  },
  'proof-of-space': {
    control: { label: 'The proof needs', options: { written: 'Any fingerprint', sound: 'A registered disk' } },
    stored: (name: string) =>
      `Each node with a disk compares its values with the challenge, and one of ${name}’s comes closest.`,
    opening: (storers: string) =>
      `There is a new challenge, and ${storers} search their disks for a match, but Wren stores nothing.`,
    invent: 'Wren invents 1,000 values after seeing the challenge, and the best of them beats every stored value.',
    accepted: 'Wren adds a fingerprint that fits the invented value, so the others vote for its block.',
    register: (storers: string) =>
      `Before the challenge is known, ${storers} put their disks’ fingerprints on the chain, and Wren has none.`,
    rejected:
      'Wren invents values again, but they belong to no registered fingerprint, so the others reject its block.',
    honestWinner: (name: string) => `The closest value from a registered disk is ${name}’s, so its block wins.`,
    storersWin: (blocks: number) =>
      `All of these ${blocks} blocks go to the nodes that really store data, and none to Wren.`,
    summary: (isSound: boolean, wins: number, blocks: number) =>
      `If ${isSound ? 'disks are registered first' : 'any fingerprint will do'}, Wren wins ${wins} of ${blocks} blocks.`,
    unanswered: {
      opening: 'Four honest nodes have a disk each, and only a value inside the inner circle can win.',
      missed: 'Even the best value of each node misses, and a disk cannot try again, so nobody proposes a block.',
      next: (name: string, ms: number) =>
        `After ${seconds(ms, 1)} the clock brings a new challenge, which ${name} can answer, so the block is only late.`
    }
  },
  sybil: {
    control: {
      label: 'The lottery gives a',
      options: { many: 'Chance per key', byPower: 'Chance per computer' }
    },
    opening: (keys: number) =>
      `Five people have one computer each, but Quartz has created ${keys} keys, each of which looks like a separate node.`,
    first: 'One of the keys wins a block, and the others cannot tell that it belongs to Quartz.',
    shared: (keys: number) =>
      `Now chances follow computing power, so Quartz’s ${keys} keys must share the chance of its one computer.`,
    count: (byPower: boolean, keys: number, own: number, all: number) =>
      `${byPower ? 'Each computer has the same chance' : `Each of the ${keys} keys has the same chance`}, and Quartz gets ${own} of the first ${all} blocks.`,
    rate: (byPower: boolean, { hits, total }: Tally) =>
      `Over ${count(total)} blocks one person gets ${share(hits / total)}, because the lottery counts ${byPower ? 'computers, and more keys add none' : 'keys, which are free, and not computers'}.`,
    summary: (byPower: boolean, own: number, all: number) =>
      `With a chance per ${byPower ? 'computer' : 'key'}, Quartz wins ${own} of ${all} blocks.`,
    bought: {
      opening: (computers: number) =>
        `Quartz has only one key now, but ${computers} computers, while the others still have one each.`,
      chances: (own: number, all: number) => `Every computer brings one chance, so Quartz holds ${own} of the ${all}.`,
      count: (own: number, all: number) => `Without breaking any rule, Quartz gets ${own} of the first ${all} blocks.`,
      rate: ({ hits, total }: Tally) =>
        `Over ${count(total)} blocks, half of the computers earn one person ${share(hits / total)} of the chain.`
    }
  }
}
