/** The sentences of the scenes of part 2. */
import { plural } from '../../en'

export const safetyScenes = {
  partition: {
    control: {
      label: 'Move Fern across the split',
      options: { twoAndThree: 'Two and three', oneAndFour: 'One and four' }
    },
    opening: (left: number, right: number, quorum: number) =>
      `The network has split into ${left} and ${right}, and each node has a seat for each of the ${quorum} votes that it needs.`,
    proposal: (proposer: string, cutOff: string) => `${proposer} proposes a block, which never reaches ${cutOff}.`,
    larger: (nodes: number, votes: number, quorum: number) =>
      `The side of ${nodes} votes for it, and ${votes} votes are ${votes < quorum ? 'a majority of five, but not' : 'more than two thirds of five:'} a quorum.`,
    smaller: (nodes: string, votes: number, quorum: number) =>
      `After a timeout, another block gets ${plural(votes, 'vote')} from ${nodes}, which is ${quorum - votes} too few.`,
    bothWait: 'Neither side finalises a block while the split lasts, so the two cannot contradict each other.',
    oneSide: (nodes: number, cutOff: string) =>
      `The side of ${nodes} finalises its block, while ${cutOff} waits and contradicts nobody.`
  },
  'two-phases': {
    control: { label: 'Phases of voting', options: { written: 'One phase', sound: 'Two phases' } },
    opening: (quorum: number) => `Four honest nodes have each proposed a block, and ${quorum} votes are a quorum.`,
    splitVote: (quorum: number) => `Each node votes for its own block, so no block gets ${quorum} votes.`,
    firstQuorum: (voters: string, block: string, node: string) =>
      `Time runs out, so ${voters} vote again, for ${block}, and ${node} counts a quorum and finalises ${block}.`,
    secondQuorum: (voters: string, block: string, node: string) =>
      `${voters} cannot know that and vote again too, for ${block}, so ${node} counts a quorum and finalises ${block}.`,
    fork: (first: string, second: string, both: string) =>
      `${first} and ${second} are both final, because ${both} were allowed to count towards both.`,
    notarised: (blocks: readonly string[]) =>
      `Time runs out and they vote again, so ${blocks.join(' and ')} both get a quorum, but that makes neither final.`,
    noCommit: 'Finality needs a quorum of commit votes, and a node that remembers voting for two blocks sends none.',
    laterBlock: (height: number, block: string) =>
      `The chain grows on top of ${block}, and at block ${height} every node votes only once and so sends a commit vote.`,
    agreed: (block: string, nodes: number) =>
      `That makes ${block} final too, on all ${nodes} nodes, and its rival on none.`
  }
}
