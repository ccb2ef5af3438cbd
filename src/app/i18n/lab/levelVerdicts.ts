/** The verdicts on attempts at the lab's levels. Their numbers come from the run being checked. */
import type { LabAction } from '#shared/lab/lab'
import { seconds } from '../format.ts'
import { listed, plural } from '../en.ts'

const span = (ms: number) => (ms < 1000 ? `${Math.round(ms)} ms` : seconds(ms, 1))
const time = (ms: number) => seconds(ms, 3)
const list = (names: string[]) => listed(names, 0)

const FAULTS: Record<LabAction['do'], string> = {
  lose: 'drop a message',
  late: 'delay a message',
  twice: 'send a message twice',
  change: 'corrupt a message',
  off: 'crash a node',
  forget: 'wipe a node',
  slow: 'slow a node down',
  lie: 'make a node Byzantine',
  split: 'partition the network'
}

export const verdictText = {
  chooseNode: 'Choose a node as your answer.',
  notFinal: (height: number) => `Block #${height} does not become final in this run.`,
  nothingFinal: 'No new block becomes final in this run.',

  rules: {
    otherSettings: 'This run does not have the level’s settings, so it does not count. Start again.',
    faultRemoved: 'You removed or moved one of the level’s own faults, so this run does not count. Undo that.',
    faultEnded: 'You ended a fault that has to stay in this level. Undo that.',
    noFaults: 'This level does not allow new faults. Undo yours.',
    notAllowed: (kind: LabAction['do']) => `In this level you may not ${FAULTS[kind]}. Undo that.`,
    tooManyMoves: (moves: number, max: number) =>
      `You have made ${moves} moves, and this level allows ${max}. Undo a move or start again.`
  },

  observe: {
    tooEarly: (at: number, votes: number, quorum: number) =>
      `At ${time(at)}, no node has more than ${votes} of the ${quorum} votes. Go forward.`,
    tooLate: (at: number, nodes: number) => `At ${time(at)}, ${nodes} nodes already have enough votes. Go back.`,
    firstQuorum: (name: string, at: number) => `${name} had a quorum first, at ${time(at)}.`,
    firstQuorumWhy: (quorum: number, nodes: number) =>
      `A quorum is more than two thirds of the votes: ${quorum} of ${nodes}. Each node counts for itself, and messages take different times, so the others do not have one yet. The block is now notarised. A second round of votes, the commit votes, makes it final.`,

    notLast: (name: string, at: number, later: number) =>
      `${name} finalises it at ${time(at)}, but ${plural(later, 'node')} ${later === 1 ? 'is' : 'are'} later.`,
    last: (name: string, ms: number, first: string) => `${name} finalised it last, ${span(ms)} after ${first}.`,
    lastWhy: (name: string, quorum: number, at: number) =>
      `A node finalises a block when ${quorum} commit votes have reached it, which for ${name} was at ${time(at)}. Nodes learn of finality at different times, but they all finalise the same block.`,

    dropVote: (height: number) => `The dropped message must be a vote for block #${height}.`,
    toCrashed: (name: string) => `That vote was for ${name}, which has crashed and would never have received it.`,
    onlyReceiverWaits: (name: string, ms: number) =>
      `Only ${name} has to wait for that commit vote. Another node still finalises the block after ${span(ms)}.`,
    delayed: (height: number, ms: number, before: number) =>
      `Block #${height} took ${span(ms)} instead of ${span(before)}.`,
    delayedWhy: (sender: string, receiver: string, quorum: number) =>
      `Only ${quorum} nodes are running, so a quorum needs every one of them. Without ${sender}’s vote, ${receiver} could not send its commit vote, and all the others waited for it until it had caught up.`,

    needed: (receiver: string, delayed: string, ms: number) =>
      `${receiver} needed that vote and had to wait for another, so ${delayed} finalises the block ${span(ms)} later.`,
    harmless: (height: number) => `No node finalised block #${height} any later.`,
    harmlessWhy: (sender: string, receiver: string, at: number, quorum: number, nodes: number) =>
      `${receiver} had a quorum at ${time(at)} without ${sender}’s vote. A node waits for only ${quorum} of the ${nodes} votes, so the protocol does not depend on the slowest one.`,

    stillDown: 'The crashed node has not been restarted.',
    restartedLate: (name: string, at: number, height: number) =>
      `${name} restarts at ${time(at)}. That is too late to catch up before the others decide block #${height}.`,
    voteCounted: (name: string, height: number) => `${name}’s vote counted for block #${height}.`,
    voteCountedWhy: (name: string, restartedAt: number, receiver: string, at: number) =>
      `${name} restarted at ${time(restartedAt)}, and its vote reached ${receiver} at ${time(at)}. A node that recovers from a crash must first fetch any blocks that it missed, because it can check a new block only against the current state.`
  },

  break: {
    continues: (ms: number, quorum: number) =>
      `The chain continues after at most ${span(ms)}, because ${quorum} nodes can still exchange votes.`,
    halted: (ms: number) => `No block became final for ${span(ms)}.`,
    partitionWhy: (quorum: number, larger: number, smaller: number) =>
      `A quorum is ${quorum} votes, and your partition left ${larger} nodes on one side and ${smaller} on the other. The chain loses liveness (no new block becomes final) but keeps safety (no two final blocks conflict).`,
    tooManyCrashes: (crashed: number) => `Finality halts, but you crashed ${crashed} nodes, and fewer are enough.`,
    crashesWhy: (quorum: number, nodes: number, running: number) =>
      `A quorum is ${quorum} of all ${nodes} nodes, running or not, and only ${running} are left. They cannot tell a crash from a partition, so they give up liveness (progress) and wait.`,

    addPartition: 'The network is not partitioned.',
    neitherSide: (larger: number, smaller: number) =>
      `With ${larger} nodes on one side and ${smaller} on the other, neither side has a quorum.`,
    partitionTooShort: 'The partition ends before one side has proposed and finalised a block by itself.',
    oneSide: (nodes: number, height: number) => `The side with ${nodes} nodes finalised block #${height} by itself.`,
    oneSideWhy: (quorum: number, others: string[]) =>
      `That side has the ${quorum} votes of a quorum, while ${list(others)} can only wait. Any two quorums share a node, so both sides cannot have one unless Byzantine nodes vote on both.`,

    haltedInstead: (height: number) =>
      `Block #${height} no longer becomes final at all. The other nodes still need a quorum among themselves.`,
    firstRankedWon: (name: string, height: number) =>
      `${name} is ranked first for block #${height}, and its block still reaches enough nodes in time.`,
    turnStolen: (name: string, height: number, place: number) =>
      `${name} won block #${height} from place ${place} in the ranking.`,
    turnStolenWhy: (ms: number, before: number) =>
      `The first-ranked block did not get a quorum in time, so after a timeout the nodes voted for a lower-ranked one. The block took ${span(ms)} instead of ${span(before)}. Other protocols call such a change of leader a view change.`,

    noEquivocation: 'That Byzantine node still proposes at most one block per height.',
    equivocatesLate: (name: string, height: number) =>
      `${name} has already proposed its block #${height} when it starts to equivocate. Undo that and go back.`,
    equivocationIgnored: (name: string, height: number) =>
      `${name} equivocates, but at height ${height} the honest nodes vote for better-ranked blocks and ignore both of its own.`,
    votesSplit: (name: string, height: number) =>
      `Honest nodes voted for both of ${name}’s blocks at height ${height}.`,
    votesSplitWhy: (name: string, one: string, other: string) =>
      `${name} signed two blocks for one height, which is called equivocation. ${one} voted for one and ${other} for the other. One Byzantine node of five can delay the chain this way, but it cannot make both blocks final.`
  },

  repair: {
    stillPartitioned: (larger: number, quorum: number) =>
      `The network is still partitioned. Its larger side has ${larger} running nodes, and a quorum is ${quorum}.`,
    stillBehind: (name: string) => `Blocks become final again, but ${name} is still down and has none of them.`,
    agreed: (height: number, at: number) => `All five nodes had finalised block #${height} by ${time(at)}.`,
    agreedWhy: (ms: number) =>
      `That was ${span(ms)} after your last repair. Neither side had a quorum during the partition, so there was nothing to undo. Liveness (progress) returns by itself once messages arrive again.`,

    sendTwice: 'Choose a message and send it twice.',
    copyToCrashed: (name: string, height: number, ms: number) =>
      `${name} has crashed and receives neither copy. Block #${height} still takes ${span(ms)}.`,
    copyIgnored: (name: string, height: number, ms: number) =>
      `${name} receives that message anyway, and a second copy counts for nothing. Block #${height} still takes ${span(ms)}.`,
    saved: (height: number, ms: number, before: number) =>
      `Block #${height} took ${span(ms)} instead of ${span(before)}.`,
    savedWhy: (sender: string, receiver: string) =>
      `With one node down, ${receiver} needs ${sender}’s vote for a quorum, and the second copy delivered it. Sending a vote again is always safe, because a node counts each signer only once.`,

    honest: (name: string) => `${name} is honest. In each round, it sent the same block to every node.`,
    caught: (name: string, height: number) => `${name} signed two different blocks at height ${height}.`,
    caughtWhy: (name: string, one: string[], other: string[], at: number) =>
      `It sent one to ${list(one)}, and the other to ${list(other)}. This is equivocation. At ${time(at)}, a node held both. The two signatures prove that ${name} broke the rules, so it can be penalised, which is called slashing.`,

    crashedNotSlow: (name: string) => `${name} has crashed. It sends nothing at all, early or late.`,
    notSlow: (name: string, ms: number) => `${name} is not slow. Its fastest message for block #3 took ${span(ms)}.`,
    faster: (ms: number, before: number) => `A block now takes ${span(ms)} instead of ${span(before)}.`,
    fasterWhy: (name: string, ms: number, quorum: number) =>
      `${name} was the slow node: every message to or from it took ${span(ms)} longer, until its speed was restored. With only ${quorum} nodes running, every quorum needs ${name}, so the slowest node sets the pace for all.`,

    tooFewRunning: (running: number) => `${running} nodes are running, which is still not a quorum.`,
    tooManyRestarts: 'Blocks become final again, but fewer restarts are enough.',
    resumed: (height: number, at: number) => `The chain resumed with block #${height} at ${time(at)}.`,
    resumedWhy: (quorum: number, nodes: number) =>
      `A quorum is ${quorum} of all ${nodes} nodes, and exactly ${quorum} are running again. The quorum does not shrink when nodes crash. If it did, both sides of a partition could finalise their own blocks.`
  },

  design: {
    tooManyMessages: (rules: string, messages: number, proposals: number) =>
      `“${rules}” needs ${messages} messages per block, with ${plural(proposals, 'proposal')} in each round.`,
    fewerMessages: (messages: number, before: number) => `A block now takes ${messages} messages instead of ${before}.`,
    fewerMessagesWhy: (rules: string, nodes: number) =>
      `Under “${rules}”, usually one node proposes instead of all ${nodes}. The rest are votes: every node sends two to every other, so the message complexity is still quadratic in the number of nodes.`,

    timedOut: (rules: string, height: number, ms: number, crashed: string) =>
      `Under “${rules}”, ${crashed} can still be ranked first. The nodes wait for it at block #${height}, which takes ${span(ms)}.`,
    votesScattered: (rules: string, height: number, ms: number) =>
      `Under “${rules}”, block #${height} takes ${span(ms)}, because the nodes vote for different blocks.`,
    steady: (first: number, last: number) => `None of blocks #${first} to #${last} waited for a timeout.`,
    steadyWhy: (rules: string, crashed: string) =>
      `“${rules}” draws its leader only from nodes with a heartbeat in the last eight blocks. ${crashed} sends none, so it drops out of the draw. Heartbeats are recorded on the chain, so all nodes agree on the list. The other rules keep ${crashed} in the draw, and lose a timeout whenever it comes first.`,

    slowNever: (name: string, blocks: number) =>
      `${name} proposed none of the ${blocks} final blocks, because faster blocks collected the votes first.`,
    leftToLuck: (rules: string, name: string, first: number, last: number) =>
      `“${rules}” ignores speed, but leaves each share to luck: ${name} proposed none of blocks #${first} to #${last}.`,
    slowWon: (name: string, won: number, blocks: number) =>
      `${name} proposed ${won} of the first ${blocks} blocks, like every other node.`,
    slowWonWhy: (rules: string, name: string) =>
      `Under “${rules}”, every node gets one turn before any node gets a second (round robin). The nodes wait for the block whose turn it is, so ${name} only has to beat a timeout, not the other proposers. A lottery ignores speed too, but evens out the shares only in the long run.`,

    tooSmall: (nodes: number, honest: number, quorum: number) =>
      `With ${nodes} nodes, a quorum is ${quorum} votes, and only ${honest} nodes vote.`,
    tooLarge: (nodes: number) => `Blocks become final with ${nodes} nodes, but fewer are enough.`,
    largeEnough: (nodes: number, faulty: number) => `${nodes} nodes finalise blocks although ${faulty} are silent.`,
    largeEnoughWhy: (nodes: number, quorum: number, faulty: number) =>
      `A quorum is now ${quorum} votes, exactly the number of honest nodes. In general, tolerating f Byzantine nodes takes n ≥ 3f + 1 nodes. Here, 3 × ${faulty} + 1 = ${nodes}.`,

    tooFewHonest: 'Safety is a promise to honest nodes, so at least two must stay honest.',
    honestOverlap: (quorum: number, overlap: number, equivocators: number) =>
      `Safety holds. Any two quorums of ${quorum} share ${overlap} nodes, and ${equivocators === 0 ? 'no node votes' : `only ${equivocators} node votes`} for conflicting blocks.`,
    honestConnected: 'Safety holds so far, because the honest nodes still receive each other’s votes.',
    noForkYet:
      'Safety holds so far. A node must already equivocate when the partition starts, and a fork may take several rounds.',
    forked: (one: string, other: string, height: number) =>
      `${one} and ${other} finalised different blocks at height ${height}.`,
    forkedWhy: (quorum: number, nodes: number, overlap: number) =>
      `Two quorums of ${quorum} among ${nodes} nodes share ${overlap} nodes. Here both were Byzantine and voted on each side, which violates safety. The protocol guarantees safety only while less than a third of the votes are Byzantine.`
  }
}
