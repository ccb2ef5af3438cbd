/** The words inside the drawings of part 4, and the sentences of its activities. */
import { plural } from '../../en'

const count = (value: number | string) => value.toLocaleString('en-GB')

export const pictureText = {
  lists: {
    number: (number: number | string) => `Shared random number: ${count(number)}`,
    others: 'The other six',
    leaves: (names: number, remainder: number) => `÷ ${names} leaves ${remainder}`,
    names: (names: number) => `${names} names`,
    stance: (accepts: boolean, leader: string) => `${accepts ? 'votes for' : 'rejects'} ${leader}`,
    leaders: (draws: number) => `The leaders of ${draws} draws`,
    byList: (node: string) => `By ${node}’s list`,
    byFullList: 'By the list of the other six',
    same: (same: number, draws: number) => `the same in ${same} of ${draws}`
  },
  lottery: {
    tries: (versions: number) => `${count(versions)} versions of its block`,
    percent: (share: number) => `${Math.round(100 * share)}\u00A0%`,
    oneEach: 'one block each',
    smallest: 'smallest hash wins',
    large: 'large hash',
    oneTicket: 'one ticket for all versions',
    wins: 'wins',
    won: (blocks: number) => `Who won ${blocks} blocks`,
    equalShare: 'equal share',
    share: (node: string, wins: number, blocks: number) => `${node} wins ${wins} of ${blocks}`,
    arrived: 'arrived',
    rules: { ticket: 'The smallest ticket wins', speed: 'The first to arrive wins' },
    tooLate: 'too late'
  },
  keys: {
    keys: (keys: number) => plural(keys, 'key'),
    seen: (keys: number) => `The network sees ${keys} nodes`,
    unseen: 'It cannot see who owns them',
    computers: 'Its share of the computers',
    blocks: (blocks: number) => `Its share of ${count(blocks)} blocks, from many runs`
  },
  plots: {
    challenge: 'Challenge: the closest value wins',
    wins: 'wins',
    noDisk: 'no disk',
    invents: (values: number) => `invents ${count(values)}`,
    closest: 'closest',
    rejected: 'unregistered'
  }
}
