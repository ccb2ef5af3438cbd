/** The words inside the drawings of part 2, and the sentences of its activities. */
import { seconds } from '#app/i18n/format'
import { listed } from '../../en.ts'

export const pictureText = {
  sides: {
    noFork: 'no fork',
    reconnected: 'reconnected',
    danger: 'danger: a fork, if both sides finalise',
    tooFew: (quorum: number, all: number) => `That takes ${quorum} + ${quorum} nodes, and there are only ${all}.`,
    protection: 'no fork, because a side without a quorum waits',
    twoThirds: (quorum: number, all: number) => `rule: more than two thirds must vote, so ${quorum} of ${all}`,
    ofArrived: 'rule: count only the votes that arrived',
    ofAll: (quorum: number, all: number) => `rule: ${quorum} of all ${all} validators must vote`,
    task: 'Tap a node to move it across the split. Can you make both sides finalise a block?',
    move: (node: string, isLeft: boolean) => `${node} is on the ${isLeft ? 'left' : 'right'}. Move it`,
    outcome: (larger: number, quorum: number, all: number) =>
      larger < quorum
        ? `Neither side has ${quorum} votes, so both wait. Keep trying.`
        : `One side has a quorum. Two quorums would take ${2 * quorum} nodes, and there are only ${all}.`
  },
  quorums: {
    quorum: 'quorum',
    noQuorum: 'no quorum',
    both: 'voted for both',
    vacancy: ['no honest node', 'votes twice'],
    mustShare: 'two quorums must share an honest node',
    share: (isFork: boolean) => (isFork ? 'over a third are liars' : 'keep liars below a third'),
    final: (block: string) => `${block} is final`,
    notFinal: (block: string) => `${block} is not final`,
    honestRefuses: 'impossible: an honest node never votes for both',
    task: 'You are the attacker. Tap the nodes to move them. Can you give both blocks 3 votes, with only Wren voting twice?',
    move: (node: string, region: number) => `${node} votes for ${['A', 'both blocks', 'B'][region]}. Move it`,
    lacking: (blocks: string[]) =>
      `${listed(blocks, 0)} ${blocks.length === 1 ? 'has' : 'have'} no quorum, so there is no conflict. Keep trying.`,
    refused: (nodes: string) =>
      `Two quorums, but only if ${nodes} voted twice. Any two share an honest node, so one Byzantine node cannot win.`
  },
  voteTable: {
    onlyPhase: 'Votes',
    firstPhase: '1. Votes',
    secondPhase: '2. Commit votes',
    notFinal: 'not final',
    commit: 'commit',
    votedOnce: 'voted once',
    votedTwice: 'voted twice',
    onePhaseRule: (quorum: number) => `rule: ${quorum} votes make a block final`,
    later: 'a later block',
    buildsOn: 'builds on',
    finalToo: 'final too',
    dropped: 'dropped',
    voteAgain: 'timeout: vote again',
    split: (quorum: number) => `no block has ${quorum} votes`,
    fork: (nodes: string) => `fork: ${nodes} voted for both`,
    commitRule: (quorum: number) => `new rule: only ${quorum} commit votes make a block final`,
    forfeited: 'no fork: a node that voted twice may not commit',
    eitherParent: (parent: string, rival: string) => `a new round, which happens to follow ${parent}, not ${rival}`,
    oneChain: 'all voted once, so all commit: one final chain',
    stored: 'each vote is written to disk',
    remembered: (block: string) => `they may vote again, but not commit: ${block} is on disk`,
    paused: (ms: number) => `final, after a pause of ${seconds(ms, 0)}`
  },
  signatures: {
    vote: (height: number) => `Vote, block ${height}`,
    holds: (node: string) => `${node} holds`,
    verified: (node: string) => `Both signatures verify with ${node}’s key.`,
    caught: (node: string) => `anyone can check that, so ${node} is caught`,
    noProof: 'no proof',
    missing: ['no block', 'no vote'],
    silent: 'silent on purpose',
    hearsNothing: 'hears nothing',
    causes: { cheat: 'Silent on purpose', cutOff: 'Honest, but cut off' }
  }
}
