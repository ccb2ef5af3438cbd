/** The words inside the drawings of part 4, and the sentences of its activities. */
import { plural } from '../../en.ts'

const count = (value: number | string) => value.toLocaleString('en-GB')

export const pictureText = {
  lists: {
    number: (number: number | string) => `Shared random number: ${count(number)}`,
    others: 'The other six',
    leaves: (names: number, remainder: number) => `÷ ${names} leaves ${remainder}`,
    names: (names: number) => `${names} names`,
    stance: (accepts: boolean, leader: string) => `${accepts ? 'votes for' : 'rejects'} ${leader}`,
    leaders: (draws: number) => `The leaders of ${draws} draws`,
    byList: (node: string, isFromChain: boolean) =>
      `By ${node}’s list, from ${isFromChain ? 'the chain' : 'its own links'}`,
    byFullList: 'By the list of the other six',
    same: (same: number, draws: number) => `the same leader in ${same} of ${draws}`,
    fromLinks: 'Each node lists only those that it has a link to',
    fromChain: 'Every node reads the list from the chain',
    onChain: 'List and random number are on the chain',
    side: (nodes: number) => `Side of ${nodes}`,
    noPartition: 'No partition',
    ranking: 'ranking',
    sameOrder: 'the same order'
  },
  lottery: {
    tries: (versions: number) => `${count(versions)} versions of its block`,
    percent: (share: number) => `${Math.round(100 * share)}\u00A0%`,
    oneEach: 'one block each',
    smallest: 'smallest hash wins',
    large: 'large hash',
    oneTicketEach: 'one ticket each',
    perKey: 'one ticket for all versions',
    sameOutput: 'all contain the same random number',
    captions: {
      manyTries: ['every version', 'counts'],
      oneTicket: ['only one', 'ticket counts'],
      slowWins: (wins: number) => ['slow Otter', `wins ${wins}`]
    },
    wins: 'wins',
    won: (blocks: number) => `Who won ${blocks} blocks`,
    equalShare: 'equal share',
    arrived: 'arrived',
    quorum: 'gets a quorum of votes',
    rules: { ticket: 'The smallest ticket wins', speed: 'Votes go to early blocks' },
    tooLate: 'too late'
  },
  keys: {
    keys: (keys: number) => plural(keys, 'key'),
    seen: (keys: number) => `The network sees ${keys} nodes`,
    unseen: 'It cannot see who owns them',
    perKey: 'One chance for each key',
    perComputer: 'One chance for each computer',
    chance: (computers: number) => `1/${computers}`,
    captions: { keys: ['keys', 'are free'], computers: ['computers', 'cost money'] },
    computers: 'Its share of the computers',
    blocks: (blocks: number) => `Its share of ${count(blocks)} blocks`
  },
  plots: {
    challenge: 'Challenge: the closest value wins',
    wins: 'wins',
    noDisk: 'no disk',
    invents: (node: string, values: number) => `${node} invents ${count(values)} values`,
    closest: 'closest',
    rejected: 'rejected',
    before: 'First, each disk is registered',
    noChallenge: 'no challenge yet',
    registered: 'fingerprints on the chain',
    forged: 'fingerprint made afterwards',
    captions: { after: ['made after', 'the challenge'], before: ['fixed before', 'the challenge'] },
    numbered: (number: number) => `Challenge ${number}`,
    closeEnough: 'close enough',
    noWinner: 'no winner'
  }
}
