/** The sentences of the scenes of part 3. */
import { seconds } from '../../../ui/format'
import { plural } from '../../en'

const time = (ms: number) => seconds(ms, 1)

export const livenessScenes = {
  roles: { leader: 'leader', backup: 'backup', first: 'first', critic: 'critic' },
  waited: (ms: number) => `waited ${time(ms)}`,
  'leader-failure': {
    control: { label: 'The leader', options: { crashed: 'Has crashed', slow: 'Is 0.6 s slow' } },
    opening: (height: number, hasCrashed: boolean) =>
      `Block ${height} is due, and the lottery has chosen Moth as its leader, but Moth ${hasCrashed ? 'has crashed' : 'is slow'}.`,
    silence: (ms: number) =>
      `The others cannot see the cause, and know only that no block has arrived after ${time(ms)}.`,
    backup: (name: string) => `That is the timeout, so ${name}, the first backup, proposes a block instead.`,
    inTime: (ms: number) =>
      `Moth’s block arrives after ${time(ms)}, which is before the timeout, so no backup proposes.`,
    quorum: (name: string, quorum: number) => `${name}’s block gets a quorum, which is at least ${quorum} votes.`,
    final: (name: string) => `${name}’s block becomes final, so no block that arrives later can replace it.`
  },
  'leader-or-lottery': {
    control: { label: 'Who proposes', options: { all: 'All nodes', leader: 'A leader', healthy: 'All, no crash' } },
    opening: (name: string, height: number, hasCrashed: boolean) =>
      `Every node can compute that ${name} is ranked first for block ${height}, ${hasCrashed ? `but ${name} has crashed` : 'and no node has crashed'}.`,
    propose: (senders: number, others: number) =>
      `${senders === 1 ? 'The backup sends its block' : `${senders} nodes each send a block`} to the ${others} others, which takes ${senders} × ${others} = ${senders * others} messages.`,
    wait: (ms: number, hasBlocks: boolean) =>
      `${hasBlocks ? 'They have blocks, but Fern’s better one' : 'Fern’s block'} might still be on its way, so the nodes wait for the timeout of ${time(ms)}.`,
    vote: (senders: number, others: number, name: string) =>
      `${senders} nodes each send a vote for ${name}’s block to the ${others} others, which takes another ${senders} × ${others} = ${senders * others} messages.`,
    final: (ms: number, hasWaited: boolean) =>
      `The block is final ${time(ms)} after it was due, ${hasWaited ? 'and most of that was the timeout, which both protocols need' : 'because there was no timeout to wait for'}.`
  },
  'fault-threshold': {
    control: { label: 'Faults', options: { one: 'One crash', byzantine: 'One Byzantine', two: 'Two crashes' } },
    opening: (nodes: number, faulty: string, isByzantine: boolean) =>
      `A block is due in a network of ${nodes} validators, with ${faulty} ${isByzantine ? 'Byzantine' : 'crashed'}.`,
    propose: (name: string, faulty: string) => `${name} proposes a block, but no vote will come from ${faulty}.`,
    equivocate: (first: string, second: string) =>
      `Fern signs two different blocks, and sends one to ${first} and the other to ${second}.`,
    vote: (nodes: number, quorum: number, votes: number, name: string) =>
      `A quorum is still ${quorum}, more than two thirds of all ${nodes}, and the ${votes} nodes without a fault vote for ${name}’s block.`,
    result: (faults: number, nodes: number, isFinal: boolean) =>
      `${isFinal ? 'It becomes' : 'No block becomes'} final, because ${plural(faults, 'fault')} in ${nodes} is ${isFinal ? 'less' : 'not less'} than a third: surviving f faults takes 3f + 1 validators.`
  },
  'slow-or-dead': {
    control: { label: 'Fern', options: { slow: 'Is 6 s slow', crashed: 'Has crashed' } },
    opening: (hasCrashed: boolean) =>
      `Fern ${hasCrashed ? 'has crashed' : 'is healthy but very slow'}, and the other nodes know only what they receive.`,
    missing: (height: number) =>
      `Fern’s vote for block ${height} is missing, which a crash and a delay would both explain.`,
    timeout: (height: number, ms: number) =>
      `Fern is ranked first for block ${height}, and the timeout expires after ${time(ms)}, as it would in either case.`,
    final: (name: string) =>
      `${name}’s block becomes final instead: giving up on Fern costs time but not safety, because a block still needs a quorum.`,
    alive: (at: number) =>
      `Only at ${time(at)} does a delayed block from Fern arrive, and show that Fern did not crash.`,
    unknown: (at: number) =>
      `At ${time(at)} nothing has come from Fern, but the others still cannot rule out a longer delay.`,
    verdict: (isAlive: boolean) => (isAlive ? 'Fern is slow' : 'slow or dead?')
  },
  veto: {
    control: { label: 'A critic may refuse', options: { written: 'For ever', sound: 'For a limited time' } },
    opening: (name: string, critics: string) => `${name}’s block is ranked first, but ${critics} dislike it.`,
    loyal: (voters: string, quorum: number) =>
      `${voters} follow the ranking and vote for it, but a quorum is ${quorum} votes.`,
    critics: (critics: string, name: string) =>
      `After a timeout, ${critics} vote for ${name}’s block, but the other two will not vote for a worse-ranked one.`,
    deadlock: (at: number) =>
      `No rule makes either pair give in, so after ${seconds(at, 0)} there is still no final block.`,
    limit: (ms: number, critics: string) =>
      `After ${time(ms)} their limit runs out, and ${critics} must vote for the best-ranked block too.`,
    final: (name: string) => `${name}’s block becomes final, so the critics could delay it but not stop it.`
  }
}
