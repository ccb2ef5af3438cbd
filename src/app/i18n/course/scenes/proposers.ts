/** The sentences of the scenes of part 4. */
import { seconds } from '../../../ui/format'

export const proposersScenes = {
  wins: (blocks: number) => `${blocks} won`,
  rank: (place: number) => `rank ${place}`,
  share: (name: string, wins: number, blocks: number, nodes: number) =>
    `${name} wins ${wins === 0 ? 'none' : wins} of these ${blocks} blocks, where an equal share would be about ${Math.round(blocks / nodes)}.`,
  'same-leader': {
    control: { label: 'The list of names comes from', options: { written: 'A node’s own links', sound: 'The chain' } },
    names: (names: number) => `${names} names`,
    stance: (hasVoted: boolean) => (hasVoted ? 'votes' : 'rejects'),
    blocks: (blocks: number) => `${blocks} final`,
    opening: (unlinked: string, isSound: boolean) =>
      `${unlinked} have no link to each other, ${isSound ? 'but every node reads the same list of names from the chain' : 'so each is missing from the other’s list of names'}.`,
    draw: (nodes: number, name: string) =>
      `With the same number and the same list, ${nodes} nodes draw ${name} as the leader, and ${name} proposes a block.`,
    reject: (names: string) =>
      `${names} draw from shorter lists, which gives them an unrelated leader, so they reject that block.`,
    accept: (nodes: number) =>
      `All ${nodes} vote for it, because the draw needs no messages, but only blocks that they all have.`,
    behind: (blocks: number, names: string) => `The others have soon finalised ${blocks} blocks, and ${names} none.`,
    together: (blocks: number) =>
      `All nodes have soon finalised the same ${blocks} blocks, because they always draw the same leader.`
  },
  grinding: {
    control: { label: 'The lottery compares', options: { written: 'Hashes of blocks', sound: 'Tickets' } },
    tries: (isGrinder: boolean) => (isGrinder ? '1,000 tries' : '1 try'),
    opening: (nodes: number, isSound: boolean) =>
      `Moth builds 1,000 versions of its block, and the other ${nodes} nodes one each${isSound ? ', but now ranks come from a shared random number, the beacon' : ''}.`,
    hashes:
      'Every version has a different hash, shown here as a number, and Moth proposes only the one with the smallest.',
    tickets: (place: number) =>
      `Each beacon is a VRF of the last: one valid output, whatever the block holds, so no version changes Moth’s rank of ${place} or the next draw.`,
    winner: (name: string, isSound: boolean) =>
      `${name} has the ${isSound ? 'best rank' : 'smallest hash'}, so its block becomes final.`
  },
  fairness: {
    control: {
      label: 'Validators prefer',
      options: { firstToQuorum: 'The first to arrive', lowestHash: 'The smallest ticket' }
    },
    held: (blocks: number) => `has ${blocks} of 5`,
    opening: 'All five nodes propose a block at the same moment, but Otter’s messages take 0.4 s longer.',
    race: 'The other blocks have reached Moth while Otter’s is still on its way.',
    tooLate: (name: string) =>
      `Validators vote for blocks in order of arrival, so ${name}’s gets a quorum, and Otter’s only its own vote.`,
    awaited: (ms: number) =>
      `Otter has the smallest ticket, so the others wait for its block, but for 1.2 s at most, and it arrives after ${seconds(ms, 1)}.`,
    inTime: 'That is before the timeout, so they vote for Otter’s block and not for the next best.'
  },
  'proof-of-space': {
    control: { label: 'A fingerprint is', options: { written: 'Taken on trust', sound: 'Registered first' } },
    stores: (hasDisk: boolean) => (hasDisk ? 'full disk' : 'no disk'),
    rejects: 'rejected',
    opening: (storers: string) =>
      `There is a new challenge, and ${storers} search their disks for a match, but Wren stores nothing.`,
    invent: 'Wren invents 1,000 values after seeing the challenge, and the best of them beats every stored value.',
    accepted: 'Wren adds a fingerprint that fits the invented value, so the others vote for its block.',
    rejected: 'Wren did not register that value’s fingerprint before the challenge, so the others reject its block.',
    late: (ms: number, name: string) =>
      `No stored value is a close match and a disk cannot try again, but time moves on: after ${seconds(ms, 1)}, ${name}’s is good enough.`
  }
}
