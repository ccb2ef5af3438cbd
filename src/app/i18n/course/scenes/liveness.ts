/** The sentences of the scenes of part 3. */
import { seconds } from '#app/ui/format'

const time = (ms: number) => seconds(ms, 1)

export const livenessScenes = {
  roles: { leader: 'leader', backup: 'backup' },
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
    final: (name: string) => `${name}’s block becomes final, so no block that arrives later can replace it.`
  },
  'leader-or-lottery': {
    control: { label: 'Who proposes', options: { leader: 'One leader', all: 'All propose', healthy: 'No crash' } },
    opening: (name: string, height: number, hasCrashed: boolean) =>
      `Every node can compute that ${name} is ranked first for block ${height}, ${hasCrashed ? `but ${name} has crashed` : 'and no node has crashed'}.`,
    propose: (senders: number, others: number) =>
      `${senders === 1 ? 'The backup sends its block' : `${senders} nodes each send a block`} to the ${others} others, which takes ${senders} × ${others} = ${senders * others} messages.`,
    wait: (ms: number, hasBlocks: boolean) =>
      `${hasBlocks ? 'They have blocks, but Fern’s better one' : 'Fern’s block'} might still be on its way, so the nodes wait for the timeout of ${time(ms)}.`,
    summary: (hasLeader: boolean, ms: number) =>
      `${hasLeader ? 'With one leader' : 'If all propose'}, it takes ${time(ms)}.`,
    final: (ms: number, hasWaited: boolean) =>
      `The block is final ${time(ms)} after it was due, ${hasWaited ? 'and most of that was the timeout' : 'because there was no timeout to wait for'}.`
  },
  'fault-threshold': {
    control: { label: 'Faults', options: { one: 'One crash', byzantine: 'One Byzantine', two: 'Two crashes' } },
    opening: (faulty: string, isByzantine: boolean, quorum: number) =>
      `With ${faulty} ${isByzantine ? 'signing conflicting blocks' : 'crashed'}, a block still needs ${quorum} of the 4 votes.`,
    result: (votes: number, isFinal: boolean, isByzantine: boolean) =>
      isFinal
        ? `The other ${votes} are a quorum, so a block becomes final${isByzantine ? ', whatever the Byzantine node signs' : ''}.`
        : `The other ${votes} are no quorum, and they cannot know that the silent nodes have crashed, so nothing becomes final.`,
    summary: (faults: number, isByzantine: boolean, isFinal: boolean) =>
      `${faults > 1 ? 'Two crashes are' : `One ${isByzantine ? 'Byzantine node' : 'crash'} is`} ${isFinal ? 'tolerated' : 'too many'}.`
  },
  'slow-or-dead': {
    control: { label: 'The fault', options: { crashed: 'Fern crashes', slow: 'Fern is slow' } },
    opening: (hasCrashed: boolean) =>
      `Fern ${hasCrashed ? 'has crashed' : 'is healthy but very slow'}, and the other nodes know only what they receive.`,
    missing: (height: number) => `Fern’s vote for block ${height} is missing.`,
    timeout: (height: number, ms: number) =>
      `Fern is ranked first for block ${height}, and the timeout expires after ${time(ms)}.`,
    summary: (isAlive: boolean) =>
      isAlive ? 'A slow node causes the same silence, until its messages arrive.' : 'A crashed node causes silence.',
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
      `${voters} follow the ranking and vote for the best block, but a quorum is ${quorum} votes.`,
    critics: (critics: string, name: string) =>
      `After a timeout, ${critics} vote for ${name}’s block, but the other two will not vote for a worse-ranked one.`,
    deadlock: (at: number) =>
      `No rule makes either pair give in, so after ${seconds(at, 0)} there is still no final block.`,
    limit: (ms: number, critics: string) =>
      `After ${time(ms)} their limit runs out, and ${critics} must vote for the best-ranked block too.`,
    final: (name: string) => `${name}’s block becomes final, so the critics could delay it but not stop it.`
  }
}
