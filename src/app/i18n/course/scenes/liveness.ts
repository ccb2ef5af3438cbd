/** The sentences of the scenes of part 3. */
import { seconds } from '#app/i18n/format'

const time = (ms: number) => seconds(ms, 1)

export const livenessScenes = {
  roles: { leader: 'leader', slowLeader: 'slow leader', backup: 'backup', silent: 'silent' },
  waited: (ms: number, isOver: boolean) => `${isOver ? 'timeout' : 'waited'} ${time(ms)}`,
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
    final: (name: string) => `${name}’s block becomes final, so no block that arrives later can replace it.`,
    lateOpening: 'Moth, the leader, proposes its block on time, but its messages are slow.',
    tooLate: (ms: number, name: string) =>
      `Moth’s block arrives after ${time(ms)}, when ${name}’s is already final, so it changes nothing.`,
    ignored: 'too late'
  },
  'leader-or-lottery': {
    control: { label: 'The first-ranked node', options: { crashed: 'Has crashed', healthy: 'Is healthy' } },
    protocols: { leader: 'One leader', all: 'All propose' },
    opening: (hasCrashed: boolean) =>
      `A block is due in both protocols, and the node that is ranked first ${hasCrashed ? 'has crashed' : 'is healthy'}.`,
    wait: (ms: number) =>
      `The spare blocks do not help, because the best one might still come, so both wait for the timeout of ${time(ms)}.`,
    atOnce: 'The best block is sent at once in both, so there is no timeout, and the spare blocks are not needed.',
    result: (leaderMs: number, allMs: number, leaderMessages: number, allMessages: number) =>
      `If all propose, a block is final after ${seconds(allMs, 2)} instead of ${seconds(leaderMs, 2)}, but the proposals take ${allMessages} messages instead of ${leaderMessages}.`,
    tradeOff:
      'It is a trade-off: spare proposals save very little time, and a single leader saves most of their messages.',
    nodes: (nodes: number) => `${nodes} nodes`,
    everyoneToAll: 'In both networks, every node sends its vote to every other node.',
    votes: (nodes: number, messages: number) =>
      `${nodes} nodes each send a vote to ${nodes - 1} others, which takes ${messages} messages.`
  },
  'fault-threshold': {
    control: {
      label: 'Faults',
      options: { one: 'One crash', byzantine: 'One Byzantine', two: 'Two crashes', seven: 'Two crashes, 7 nodes' }
    },
    opening: (faulty: string, isByzantine: boolean, quorum: number, nodes: number) =>
      `With ${faulty} ${isByzantine ? 'signing conflicting blocks' : 'crashed'}, a block still needs ${quorum} of the ${nodes} votes.`,
    result: (votes: number, isFinal: boolean, isByzantine: boolean) =>
      isFinal
        ? `The other ${votes} are a quorum, so a block becomes final${isByzantine ? ', whatever the Byzantine node signs' : ''}.`
        : `The other ${votes} are no quorum, and they cannot know that the silent nodes have crashed, so nothing becomes final.`,
    summary: (nodes: number, faults: number, isByzantine: boolean, isFinal: boolean) => {
      if (isByzantine) return 'They tolerate a Byzantine node too.'
      if (!isFinal) return 'Two crashes are too many.'
      return `${nodes} nodes tolerate ${faults === 1 ? 'one crash' : 'two crashes'}.`
    },
    crashes: (faults: number) => `${faults} validators have crashed, and the others must fill the seats.`,
    size: (nodes: number, quorum: number, votes: number) =>
      `${nodes} validators need ${quorum} votes and have ${votes}, so ${votes < quorum ? 'the chain halts' : 'the block becomes final'}.`
  },
  'slow-or-dead': {
    control: { label: 'The slow Fern’s delay', options: { six: '6 s', nine: '9 s' } },
    runs: { crashed: 'Fern crashes', slow: 'Fern is slow' },
    opening: (ms: number) => `In one run Fern crashes, and in the other its messages take ${seconds(ms, 0)} longer.`,
    silence: 'Moth receives the same messages in both runs, so it cannot tell whether Fern is slow or dead.',
    alive: (at: number) =>
      `Only at ${time(at)} does a delayed message show the difference, and from a crashed node none ever comes.`,
    rules: { quorum: 'Wait for a quorum, not for everyone', timeout: 'Wait for a timeout, not for ever' },
    quorum: (quorum: number) =>
      `So the others never wait to find out: their ${quorum} votes are a quorum without Fern’s.`,
    timeout: (height: number, ms: number) =>
      `When Fern is ranked first, for block ${height}, they wait only ${time(ms)} and then finalise the next-best block.`,
    missing: (height: number) => `no block ${height}`,
    either: 'The same blocks become final in both runs, and nobody had to know whether Fern was slow or dead.',
    slowNetwork: (ms: number) =>
      `Two blocks become final on time, and then every message starts to take ${time(ms)} longer.`,
    late: (ms: number) => `Blocks now take up to ${time(ms)}, but only one becomes final at each height.`,
    recovered: 'When the network has recovered, blocks become final on time again.'
  },
  veto: {
    control: { label: 'Critics may', options: { written: 'Refuse for ever', sound: 'Refuse for a while' } },
    opening: (name: string, critics: string) => `${name}’s block is ranked first, but ${critics} dislike it.`,
    loyal: (voters: string, quorum: number) =>
      `${voters} follow the ranking and vote for the best block, but a quorum is ${quorum} votes.`,
    critics: (critics: string, name: string) =>
      `After a timeout, ${critics} vote for ${name}’s block, but the other two will not vote for a worse-ranked one.`,
    deadlock: (at: number) =>
      `No rule makes either pair give in, so after ${seconds(at, 0)} there is still no final block.`,
    sameSplit: (ms: number) =>
      `The votes split in the same way, but now a critic may refuse the best block for at most ${time(ms)}.`,
    limit: (ms: number, critics: string) =>
      `After ${time(ms)} their limit runs out, and ${critics} must vote for the best-ranked block too.`,
    final: (name: string) =>
      `${name}’s block becomes final once a later block has its commit votes, so the critics could delay it but not stop it.`,
    summary: (hasLimit: boolean) =>
      hasLimit ? 'With a limit, they only delay one block.' : 'Without a limit, two critics halt the chain.',
    loneCritic: (name: string) => `${name}’s block is ranked first, and Moth will never vote for it.`,
    enough: (voters: string) => `${voters} are a quorum without Moth.`,
    onTime: (ms: number) => `The block is final after only ${time(ms)}, because one validator of four has no veto.`
  }
}
