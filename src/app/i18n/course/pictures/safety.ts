/** The words inside the drawings of part 2, and the sentences of its activities. */
import { listed } from '../../en'

export const pictureText = {
  sides: {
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
    conflict: 'conflict',
    final: (block: string) => `${block} is final`,
    notFinal: (block: string) => `${block} is not final`,
    honestRefuses: 'an honest node will not vote for both',
    task: 'You are the attacker. Tap the nodes to move them. Can you give both blocks 3 votes, with only Wren voting twice?',
    move: (node: string, region: number) => `${node} votes for ${['A', 'both blocks', 'B'][region]}. Move it`,
    lacking: (blocks: string[]) =>
      `${listed(blocks, 0)} ${blocks.length === 1 ? 'has' : 'have'} no quorum, so there is no conflict. Keep trying.`,
    refused: (nodes: string) =>
      `Two quorums, but only with ${nodes} in both. Any two share an honest node, so one Byzantine node cannot win.`
  },
  voteTable: {
    voteFor: 'Votes',
    needed: (votes: number) => `${votes} needed`,
    quorum: 'quorum',
    twice: 'voted for both',
    noCommits: 'No commit votes: each voted twice',
    commits: (height: number) => `Commit votes for block ${height}`
  },
  signatures: {
    vote: (height: number) => `Vote, block ${height}`,
    holds: (node: string) => `${node} holds`,
    noProof: 'no proof'
  }
}
