/** The sentences with which the lab describes a moment of a run. */
import type { Fate, LabAction, LabMessageKind } from '#shared/lab/lab'
import { isolate } from '#core/text/direction'
import { capitalise } from '../format.ts'
import { listed, plural } from '../en.ts'
import { labText, MESSAGE, number, possessive, shortDuration } from './lab.ts'

/** A sentence lists up to this many names. Beyond that, it lists two and counts the rest. */
const MAX_NAMES = 4
const names = (all: string[]) => (all.length <= MAX_NAMES ? listed(all, 0) : listed(all.slice(0, 2), all.length - 2))
/** A subject of one or more names, followed by the verb that agrees with it. */
const subject = (all: string[], one: string, many: string) => `${names(all)} ${all.length === 1 ? one : many}`
const counted = (n: number, noun: string) => `${number(n)} ${noun}${n === 1 ? '' : 's'}`
const competing = (kind: LabMessageKind) =>
  kind === 'block' ? 'competing block' : `${MESSAGE[kind]} for a competing block`
const FAILED_DELIVERY: Record<Exclude<Fate, 'arrived'>, string> = {
  lost: 'is lost',
  cut: 'is stopped by the split',
  off: 'reaches a crashed node',
  changed: 'is corrupted and rejected'
}

export const narrationText = {
  block: (proposer: string, height: number) => `${possessive(proposer)} block #${height}`,
  quorum: (needed: number, nodes: number) => `A block needs ${needed} of ${nodes} votes (a quorum).`,

  wait: 'The nodes are waiting for the next round.',
  nextIn: (ms: number) => `The next proposal comes in ${shortDuration(ms)}.`,
  proposals: (blocks: number, height: number) =>
    `${capitalise(number(blocks))} blocks are proposed for height ${height}.`,
  proposal: (name: string, height: number) => `${isolate(name)} has proposed block #${height}.`,
  proposalNote: 'Each node checks the block before it votes.',
  bestRanked: (name: string) =>
    `${possessive(name)} block has the best rank. A node votes for it if it arrives in time.`,
  byArrival: 'Under these rules, a node votes for the blocks in the order in which they reach it.',
  noLeader: (height: number) => `The leader has not proposed block #${height}.`,
  noLeaderNote: 'After a timeout, the nodes accept a block from a backup.',
  undelivered: (block: string) => `${block} does not reach the other nodes.`,
  backup: (name: string, height: number) => `Timeout: the backup, ${isolate(name)}, takes over block #${height}.`,
  wasBackup: (name: string) => `${isolate(name)} was a backup proposer.`,
  backupNote: 'No better-ranked block gained a quorum in time.',

  needs: (node: string, votes: number, block: string) =>
    `${isolate(node)} needs ${number(votes)} more ${votes === 1 ? 'vote' : 'votes'} for ${block}.`,
  hasVotes: (node: string, block: string) => `${isolate(node)} has received a quorum of votes for ${block}.`,
  arrives: (name: string, ms: number) => `${possessive(name)} vote arrives in ${shortDuration(ms)}.`,
  noVoteFrom: (missing: string[]) => `It has none from ${names(missing)}.`,
  retry: 'In a late round, nodes ask their peers for missing votes.',
  twoBlocks: (name: string) => `${isolate(name)} has proposed two different blocks.`,
  splitVote: (blocks: number) => `The votes are split between ${number(blocks)} blocks.`,
  notarised: (block: string, knowing: number, running: number) =>
    `${block} is notarised on ${number(knowing)} of ${counted(running, 'running node')}.`,
  notarisedNote: (needed: number) =>
    `Notarised means that a quorum voted for it. ${capitalise(number(needed))} commit votes make it final.`,
  someFinal: (block: string, knowing: number, running: number) =>
    `${block} is final on ${number(knowing)} of ${counted(running, 'running node')}.`,
  someFinalNote: 'The others have yet to receive a quorum of commit votes.',
  cutOff: (cut: string[]) => `${subject(cut, 'is', 'are')} cut off by the split.`,
  final: (block: string) => `${block} is final on every running node.`,

  split(left: number, right: number, needed: number): string {
    const outcomes = ['neither can finalise a new block', 'only one can finalise blocks', 'both can finalise blocks']
    const outcome = outcomes[Number(left >= needed) + Number(right >= needed)]
    return `Split: the sides have ${Math.max(left, right)} and ${Math.min(left, right)}, so ${outcome}.`
  },
  votersLeft(voters: number, needed: number): string {
    const left = `${plural(voters, 'node')} can vote`
    return voters >= needed ? `${left}, which is enough.` : `Only ${left}, so no new block can become final.`
  },
  onBothSides: (byzantine: string[]) => `${subject(byzantine, 'votes', 'vote')} on both sides.`,
  halted: (absent: string[]) => `There is no quorum without ${names(absent)}.`,
  tentative: (heights: number) => `The nodes have built ${counted(heights, 'tentative block')} on top.`,
  crashed: (down: string[]) => `${subject(down, 'has', 'have')} crashed.`,
  silent: (quiet: string[]) => `${subject(quiet, 'is', 'are')} silent.`,

  caught: (name: string | null) => `${name === null ? 'A node' : isolate(name)} is caught equivocating.`,
  caughtNote: 'It signed two conflicting messages, and another node now holds both as evidence.',
  broken: 'A guarantee of the protocol was violated.',
  fork: 'Two different blocks are final at the same height.',
  forkNote: 'This is a safety violation.',
  forkBlocks: (first: string, block: string, second: string, other: string) =>
    `${isolate(first)} finalised ${block}, but ${isolate(second)} finalised ${block === other ? 'another version of it' : other}.`,
  forkCause: (byzantine: number, nodes: number) =>
    `${capitalise(number(byzantine))} of ${number(nodes)} nodes ${byzantine === 1 ? 'equivocates' : 'equivocate'}.`,

  /** What has just happened. */
  event: {
    proposed: (proposers: string[], height: number) =>
      `${subject(proposers, 'proposes', 'each propose')} a block for height ${height}.`,
    voted: (voters: string[], block: string) => `${subject(voters, 'votes', 'vote')} for ${block}.`,
    votedOwn: (voter: string) => `${isolate(voter)} votes for its own block.`,
    votedLate: (voters: string[], block: string, ms: number) =>
      `After waiting ${shortDuration(ms)}, ${subject(voters, 'votes', 'vote')} for a backup, ${block}.`,
    notarised: (nodes: string[], height: number) => `${subject(nodes, 'notarises', 'notarise')} #${height}.`,
    final: (nodes: string[], height: number) => `${subject(nodes, 'finalises', 'finalise')} #${height}.`,
    due: (height: number) => `Block #${height} is due.`,
    fetchedOne: (node: string, from: string, kind: LabMessageKind, peer: string) =>
      `${isolate(node)} fetches ${possessive(from)} ${MESSAGE[kind]}${peer === from ? '' : ` from ${isolate(peer)}`}.`,
    fetched: (node: string, messages: number, peer: string) =>
      `${isolate(node)} fetches ${counted(messages, 'missed message')} from ${isolate(peer)}.`,
    evidence: 'The evidence is complete.',
    violation: 'It has just happened.',
    delivery: (from: string, kind: LabMessageKind, to: string, fate: Fate, isCompeting: boolean) =>
      fate === 'arrived'
        ? `${possessive(from)} ${isCompeting ? competing(kind) : MESSAGE[kind]} reaches ${isolate(to)}.`
        : `${possessive(from)} ${MESSAGE[kind]} to ${isolate(to)} ${FAILED_DELIVERY[fate]}.`
  },
  faultStarts: (act: LabAction, name: (node: number) => string) => `${labText.act(act, name)}.`,
  faultEnds(act: LabAction, name: (node: number) => string): string {
    if (!('node' in act)) return 'The network is connected again.'
    return `${isolate(name(act.node))} ${act.do === 'slow' ? 'is back to normal speed' : 'restarts'}.`
  },

  /** What the user has just done, and its effect. */
  change: {
    removed: (fault: string) => `Fault removed: ${fault}.`,
    retimed: (fault: string) => `New timing: ${fault}.`,
    undone: 'Your last change is undone.',
    redone: 'Your change is applied again.',
    opened: (rules: string, nodes: number, seed: number) =>
      `New run: ${rules}, ${number(nodes)} nodes, random seed ${seed}.`,
    ownRules: 'your proposer rule',
    simulating: 'Simulating the effect …',
    noEffect: (ms: number) => `Up to ${shortDuration(ms)}, the same blocks become final at the same times.`,
    halts: (height: number, ms: number) =>
      `With this change, block #${height} is not final even at ${shortDuration(ms)}.`,
    resumes: (height: number, ms: number) =>
      `With this change, block #${height} becomes final at ${shortDuration(ms)}.`,
    shifts: (height: number, ms: number) =>
      `With this change, block #${height} is final ${shortDuration(Math.abs(ms))} ${ms < 0 ? 'sooner' : 'later'}.`,
    winner: (height: number, before: string, now: string) =>
      `${isolate(now)} wins block #${height} instead of ${isolate(before)}.`,
    caught: (name: string, ms: number) => `${isolate(name)} is caught equivocating at ${shortDuration(ms)}.`,
    forks: (ms: number) => `Safety is violated at ${shortDuration(ms)}: two conflicting blocks are final.`
  },

  quip: {
    more: (votes: number) => `${capitalise(number(votes))} more!`,
    enough: 'Quorum!',
    mine: 'Mine won!',
    first: 'I am first!'
  }
}
