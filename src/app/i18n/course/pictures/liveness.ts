/** The words inside the drawings of part 3, and the sentences of its activities. */
import { seconds } from '#app/i18n/format'
import { plural } from '../../en.ts'

const time = (ms: number) => seconds(ms, 1)

export const pictureText = {
  waiting: {
    first: '1st',
    mayStillCome: (ms: number) => `wait ${time(ms)}: the 1st may still come`,
    messages: 'messages',
    finalAfter: (ms: number) => `final after ${seconds(ms, 2)}`,
    product: (nodes: number, messages: number) => `${nodes} × ${nodes - 1} = ${messages}`,
    votesFor: 'votes for'
  },
  tradeOff: {
    time: 'Time until a block is final',
    sameWait: 'about the same wait either way',
    messages: 'Messages that carry proposals',
    fewer: (factor: number) => `a leader needs only 1/${factor} of the messages`
  },
  silence: {
    time: 'time',
    fromOthers: 'from others',
    from: (node: string) => `from ${node}`,
    doubt: 'slow or dead?',
    onlySlow: 'only slow',
    finalBlocks: 'final blocks',
    waits: 'How long each block takes',
    elapsed: time,
    slowNetwork: ['slow', 'network']
  },
  faults: {
    halts: 'halts',
    nodes: (nodes: number) => `${nodes} nodes`,
    crashed: (nodes: number) => `${nodes} crashed`,
    enough: (faults: number) => `f = ${faults} faults need 3f + 1 = ${3 * faults + 1} nodes`,
    formula: (nodes: number) => `${nodes} nodes = 3f + 1`
  },
  quorumSlider: {
    liars: (liars: number) => plural(liars, 'liar'),
    ifSilent: (liars: number) => (liars === 1 ? 'If the liar stays silent' : 'If the liars stay silent'),
    ifTwoFaced: (liars: number) => `If the ${liars === 1 ? 'liar votes' : 'liars vote'} for two blocks`,
    bothFinal: 'both final',
    notFinal: 'not final',
    sizes: 'Votes in a quorum',
    outcomes: { untried: 'untried', halts: 'halts', forks: 'forks', works: 'works' },
    slider: 'Quorum:',
    quorum: (quorum: number, nodes: number) => `${quorum} of ${nodes} votes`,
    fewer: 'Remove a node',
    more: 'Add a node',
    changeLiars: (liars: number) => `Change to ${plural(liars, 'liar')}`,
    task: 'One of these 3 nodes is a Byzantine liar. Slide the quorum’s size. Is there one that neither halts nor forks?',
    halts: (quorum: number, honest: number) =>
      `With a quorum of ${quorum}, the chain can halt: only ${honest} nodes are sure to vote.`,
    forks: (quorum: number, liars: number) =>
      `With a quorum of ${quorum}, the chain can fork: two quorums may share only ${liars === 1 ? 'the liar' : 'liars'}.`,
    hopeless: (nodes: number) => `No size works with ${nodes} nodes, so add one with +.`,
    found: (quorum: number, nodes: number, liars: number) =>
      `Only a quorum of ${quorum} works, and with fewer nodes none does. So f = ${plural(liars, 'liar')} ${liars === 1 ? 'needs' : 'need'} 3f + 1 = ${nodes} nodes.`,
    spare: (quorum: number) => `A quorum of ${quorum} neither halts nor forks. Would fewer nodes do?`
  },
  veto: {
    stances: {
      loyal: ['I follow', 'the ranking'],
      critic: ['I dislike the', 'best block'],
      limited: ['I refuse', 'for a while'],
      givesIn: ['Time is up:', 'I give in'],
      never: ['I will never', 'vote']
    },
    limit: (ms: number) => `new rule: refuse for at most ${time(ms)}`,
    ignoresLimit: 'ignores the limit',
    never: 'never give in',
    giveIn: (ms: number) => `give in after ${time(ms)}`
  }
}
