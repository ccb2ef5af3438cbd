/** The sentences of the scenes of part 2. */
import { seconds } from '#app/i18n/format'
import { plural } from '../../en.ts'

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
    bothWait:
      'Neither side finalises a block while the split lasts, and that waiting protects them from a fork: two final blocks that conflict.',
    oneSide: (nodes: number, cutOff: string) =>
      `The side of ${nodes} finalises its block, while ${cutOff} waits, because five nodes are too few for two quorums.`,
    twoThirds: (votes: number) =>
      `The larger side has ${votes} votes, which is exactly two thirds and so one too few, and neither side finalises a block.`,
    resumed: (nodes: number) =>
      `After the network is repaired, the missing votes arrive, and all ${nodes} nodes finalise the same block.`
  },
  'two-phases': {
    control: { label: 'Phases of voting', options: { written: 'One phase', sound: 'Two phases' } },
    opening: (quorum: number) =>
      `Four honest nodes have each proposed a block, and ${quorum} votes make a block final.`,
    splitVote: (quorum: number) =>
      `Each node votes for its own block, which it saw first, so no block gets ${quorum} votes.`,
    firstQuorum: (voters: string, block: string, node: string) =>
      `Time runs out, so ${voters} vote again, for ${block}, and with the proposer’s earlier vote ${node} counts a quorum and finalises ${block}.`,
    fork: (voters: string, block: string, both: string) =>
      `Meanwhile ${voters} vote again too, for ${block}, which also becomes final, because ${both} count towards both blocks.`,
    secondPhase: (quorum: number) =>
      `Now a block also needs ${quorum} commit votes, and a node may cast one only if it has voted for no other block.`,
    noCommit: (blocks: readonly string[]) =>
      `Again ${blocks.join(' and ')} both get a quorum, but every node has voted twice, so none casts a commit vote and neither block is final.`,
    laterBlock: (parent: string, block: string) =>
      `The chain happens to grow on ${parent}, and at a later block, ${block}, every node votes only once.`,
    agreed: (block: string, parent: string, rival: string) =>
      `All four cast a commit vote, which makes ${block} final, and with it the blocks before it, so ${parent} is final and ${rival} is dropped.`,
    summary: (isFork: boolean) =>
      isFork
        ? 'With votes alone, two rival blocks can both become final.'
        : 'With commit votes, both wait until a later block decides.',
    stored: (voters: string, block: string, node: string) =>
      `In the partition, ${voters} vote for ${block}, but only ${node} sees that quorum and casts its commit vote.`,
    crashed: (nodes: string) => `${nodes} crash, and lose everything that is not on their disks.`,
    remembered: (rival: string, block: string) =>
      `They restart on the other side and vote for ${rival}, but their disks show a vote for ${block}, so they cast no commit vote.`,
    paused: (ms: number, block: string) =>
      `Nothing is final for ${seconds(ms, 0)}, until a later block gets its commit votes and makes ${block} final too.`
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
    newRule: (quorum: number) =>
      `Now a quorum is counted out of all four validators, so a block needs ${quorum} votes, however few arrive.`,
    waiting: (quorum: number) =>
      `Each pair votes for its own block, but neither has ${quorum} of all 4 votes, so both wait.`,
    reconnected: (block: string) => `Only after they reconnect does ${block} get a quorum, and all four finalise it.`,
    summary: (isFork: boolean) =>
      isFork
        ? 'Counting the votes that arrived, both pairs finalise.'
        : 'Counting all validators, both wait, and nothing conflicts.',
    crashed: (nodes: string, quorum: number) =>
      `${nodes} have crashed, but a block still needs ${quorum} of all 5 votes.`,
    oneShort: (votes: number) => `The other ${votes} all vote for the same block, and are one vote short.`,
    stillWaiting: (ms: number) =>
      `After ${seconds(ms, 0)} they are still waiting, because no timeout can tell a crash from a partition.`
  },
  'quorum-overlap': {
    control: { label: 'The four nodes', options: { one: 'One Byzantine', two: 'Two Byzantine' } },
    opening: (byzantine: string, quorum: number, nodes: number) =>
      `A partition splits the honest nodes, but ${byzantine} can reach both sides, and ${quorum} of the ${nodes} votes are a quorum.`,
    count: (node: string, block: string, voters: string, isQuorum: boolean) =>
      `${node} counts votes for block ${block} from ${voters}, which is ${isQuorum ? 'a' : 'no'} quorum.`,
    safe: (shared: number, both: string, block: string) =>
      `Two quorums would have to share ${shared} nodes, but no honest node joins ${both} in voting twice, so only ${block} becomes final.`,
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
    quiet: 'Quartz stays online, but sends no block and no vote.',
    alike: 'To the other nodes, that looks exactly like an honest node whose connection has failed.',
    honest: 'This time Quartz is honest and signs one block, but its connection has failed.',
    lost: 'Its block reaches no other node.',
    silence: 'Its vote is lost too, so the others notice only silence, which does not tell them why.',
    noProof: 'They finalise another block without Quartz, and hold no signed message that proves anything against it.'
  }
}
