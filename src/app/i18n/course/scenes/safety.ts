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
    summary: (nodes: number, isFinal: boolean) =>
      `A side of ${nodes} ${isFinal ? 'is a quorum, and carries on' : 'is no quorum, and must wait'}.`,
    bothWait: 'Neither side finalises a block while the split lasts, so the two cannot contradict each other.',
    oneSide: (nodes: number, cutOff: string) =>
      `The side of ${nodes} finalises its block, while ${cutOff} waits and contradicts nobody.`
  },
  'two-phases': {
    control: { label: 'Phases of voting', options: { written: 'One phase', sound: 'Two phases' } },
    opening: (quorum: number, isSound: boolean) =>
      `Four honest nodes have each proposed a block, and ${quorum} votes are a quorum${isSound ? ', but now finality takes a second phase, of commit votes' : ''}.`,
    splitVote: (quorum: number) =>
      `Each node votes for its own block, which it saw first, so no block gets ${quorum} votes.`,
    firstQuorum: (voters: string, block: string, node: string) =>
      `Time runs out, so ${voters} vote again, for ${block}, and with the proposer’s earlier vote ${node} counts a quorum and finalises ${block}.`,
    secondQuorum: (voters: string, block: string, node: string) =>
      `Before those votes arrive, ${voters} vote again too, for ${block}, so ${node} counts a quorum and finalises ${block}.`,
    fork: (first: string, second: string, both: string) =>
      `${first} and ${second} are both final, because ${both} were allowed to count towards both.`,
    notarised: (blocks: readonly string[]) =>
      `Time runs out and they vote again, so ${blocks.join(' and ')} both get a quorum, but that makes neither final.`,
    noCommit:
      'A commit vote is a promise to support no other block, so a node that remembers voting for two blocks sends none.',
    laterBlock: (height: number, block: string) =>
      `The next blocks happen to be built on top of ${block}, and at block ${height} every node votes only once and so sends a commit vote.`,
    agreed: (block: string, nodes: number) =>
      `A final block settles those under it, which makes ${block} final too, on all ${nodes} nodes, and its rival on none.`
  },
  'quorum-size': {
    control: {
      label: 'A quorum is counted out of',
      options: { written: 'Votes that arrived', sound: 'All validators' }
    },
    opening: 'Four honest nodes are split into two pairs that cannot communicate.',
    silence: (pair: string) =>
      `${pair} vote for block A and hear nothing from the other two, exactly as if those had crashed.`,
    running: (pair: string) => `But ${pair} are running, hear the same silence, and vote for block B.`,
    fork: 'Each pair has 2 of the 2 votes that arrived, so both A and B become final: the chain has forked.',
    waiting: (quorum: number) =>
      `Neither pair has ${quorum} of all 4 votes, and no timeout can tell a crash from a partition, so both keep waiting.`,
    reconnected: (block: string) => `Only after they reconnect does ${block} get a quorum, and all four finalise it.`
  },
  'quorum-overlap': {
    control: { label: 'The four nodes', options: { one: 'One Byzantine', two: 'Two Byzantine' } },
    opening: (byzantine: string, quorum: number, nodes: number) =>
      `A partition splits the honest nodes, but ${byzantine} can reach both sides, and ${quorum} of the ${nodes} votes are a quorum.`,
    count: (node: string, block: string, voters: string, isQuorum: boolean) =>
      `${node} counts votes for block ${block} from ${voters}, which is ${isQuorum ? 'a' : 'no'} quorum.`,
    safe: (shared: number, both: string, block: string) =>
      `Two quorums would have to share ${shared} nodes, but only ${both} votes twice, so only ${block} becomes final.`,
    fork: (both: string) => `${both} fill the whole overlap, so one honest node finalises A, and another finalises B.`,
    summary: (byzantine: number, isFork: boolean) =>
      `With ${plural(byzantine, 'Byzantine node')}, ${isFork ? 'two conflicting blocks are' : 'one block is'} final.`
  },
  accountability: {
    control: { label: 'Quartz', options: { two: 'Signs two blocks', cut: 'Loses its connection' } },
    opening: 'Quartz signs two different blocks, A and B, for the same place in the chain.',
    sent: (a: string, b: string) => `Quartz sends A to ${a}, and B to ${b}.`,
    votes: (witness: string) => `Meanwhile it signs a commit vote for each block, and both of those reach ${witness}.`,
    proof: (witness: string) =>
      `Only Quartz can make its signature, and no honest node signs both, so ${witness} can show the pair to anyone as proof.`,
    honest: 'This time Quartz is honest and signs one block, but its connection has failed.',
    lost: 'Its block reaches no other node.',
    silence: 'Its vote is lost too, so the others notice only silence, which does not tell them why.',
    noProof: 'They finalise another block without Quartz, and hold no signed message that proves anything against it.'
  }
}
