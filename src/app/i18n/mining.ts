/** Text for the Turns screen. */
import type { ClaimView, MiningStatus } from '../../bridge/views/production'
import type { CheckName, DeliveryProblem } from '../features/mining/miningStats'
import { duration } from '../ui/format'
import { plural } from './en'
import { isolate } from '../../core/text/direction'

export const miningText = {
  heading: 'Turns',
  lead: 'See who proposes the next block, when it is your turn, and who proposed the recent blocks.',
  notYet: 'This tab is only watching. Join as a node to see your turns to propose blocks.',
  waiting: 'Waiting for your node to report its turns to propose blocks.',
  light:
    'This tab is a light node, which verifies signatures but does not propose blocks or vote. To propose blocks, switch to a full node.',
  next: (height: number) => `Next block, #${height}`,
  winner: 'Ranked first',
  unknownWinner:
    'The node with the best proof of disk space proposes, so the proposer is not known until that proof arrives.',
  backups: 'Backups, in order',
  noBackups: 'There are no backup proposers.',
  backup: (place: number) => (place === 0 ? 'ranked first' : `backup ${place}`),
  mine: 'Your rank',
  myPlace: (slot: number | null) =>
    slot === null ? 'not ranked for this block' : slot === 0 ? 'ranked first' : `backup ${slot}`,
  countdown: 'Your turn',
  noTurn: 'none for this block',
  /** @param isCertain whether the node proposes whatever the nodes ranked above it do */
  turnIn: (ms: number, isCertain: boolean) =>
    `in ${(Math.max(0, ms) / 1000).toFixed(1)} s${isCertain ? '' : ', unless a higher-ranked node proposes first'}`,
  turnNow: (isCertain: boolean) => (isCertain ? 'now' : 'now, unless a higher-ranked node has already proposed'),
  mayNot: 'Your node would skip this turn, because it does not meet all the conditions for proposing.',
  lastResort: 'You propose a block only if every node in the ranking misses its turn.',
  checks: {
    heading: 'Can this node propose blocks?',
    yes: 'Yes. Your node will propose a block on its turn.',
    no: 'Not now.',
    met: 'met',
    notMet: 'not met',
    names: {
      pool: 'In the proposer pool',
      peers: 'Peers responding',
      state: 'In sync',
      lag: 'Not too far behind',
      streak: 'Stable'
    } satisfies Record<CheckName, string>,
    values: {
      pool: ({ eligible_pool_size }: MiningStatus) => `${plural(eligible_pool_size, 'agent')} can be chosen`,
      peers: ({ ready_peers, gate }: MiningStatus) => `${ready_peers} responding, ${gate?.min_ready_peers ?? 0} needed`,
      state: ({ sync_state }: MiningStatus) => sync_state,
      lag: ({ lag_blocks, gate }: MiningStatus) =>
        `${plural(lag_blocks, 'block')} behind, ${gate?.max_desync_blocks ?? 0} allowed`,
      streak: ({ eligible_streak, gate }: MiningStatus) =>
        `in sync for ${Math.min(eligible_streak, gate?.eligible_streak ?? 0)} of ${gate?.eligible_streak ?? 0} consecutive checks`
    } satisfies Record<CheckName, (mining: MiningStatus) => string>,
    todo: {
      pool: 'Keep this tab open. Your node can be chosen to propose once the chain has recorded its registration and a heartbeat. A heartbeat is a transaction that shows that the node is online.',
      peers: 'Invite someone or open another tab. Without peers, your node cannot check whether it is up to date.',
      state:
        'Your node is downloading the blocks that it missed. If this takes long, check its connections on the Node screen.',
      lag: 'Your node will propose blocks again once it has caught up. You do not need to do anything.',
      streak: 'Wait a few seconds. Your node must stay in sync for a short while before it can propose.'
    } satisfies Record<CheckName, string>,
    free: 'The room’s rules set no further conditions for proposing.'
  },
  claims: {
    heading: 'Your turns',
    none: 'You have not had a turn to propose a block yet.',
    totals: (claimed: number, produced: number) =>
      `Since it started, your node has taken ${plural(claimed, 'turn')} as proposer and sent ${plural(produced, 'block')}.`,
    handed: ({ sent, failed, unheard }: { sent: number; failed: number; unheard: number }) =>
      `Your blocks were delivered to peers ${plural(sent, 'time')}${failed === 0 ? '' : `, with ${plural(failed, 'failed attempt')}`}${unheard === 0 ? '' : `; ${plural(unheard, 'block')} reached no peer`}.`,
    lostAsBackup: 'Only one block wins at each height, so a block that is not ranked first normally loses.',
    columns: { height: 'Height', slot: 'Rank', outcome: 'Outcome' },
    outcomes: {
      claimed: 'being built',
      produced: 'sent, not decided yet',
      accepted: 'won',
      lost: 'another block won',
      failed: 'not sent'
    } satisfies Record<ClaimView['status'], string>,
    undelivered: {
      'no-peers':
        'Your blocks cannot be delivered, because no peer is connected. Check your connection, or invite someone.',
      'no-direct-link':
        'Your blocks travel through a relay server and may arrive too late. The Node screen shows why there is no direct connection.',
      'no-relay':
        'No relay server is responding, so other browsers cannot find yours. Reload the page, or ask the teacher for a new link.',
      'lost-turns':
        'You ranked first several times recently, but at least half of those blocks did not win. They may arrive late, or validators may delay their votes for them.'
    } satisfies Record<DeliveryProblem, string>
  },
  history: {
    heading: 'Who proposed the recent blocks',
    none: 'No block has been decided yet.',
    strip: (heights: number) => `The last ${plural(heights, 'block')}, oldest first`,
    win: (height: number, name: string, rank: number) =>
      `#${height}: ${isolate(name)}, ${rank === 0 ? 'ranked first' : `backup ${rank}`}`,
    columns: { agent: 'Agent', blocks: 'Recent blocks', total: 'Total blocks', balance: 'Balance' },
    ranks: 'Wins by rank',
    rank: (rank: number, more: boolean) => (rank === 0 ? 'ranked first' : `backup ${rank}${more ? ' or later' : ''}`),
    fair: 'An equal share would be',
    odds: (pool: number, blocks: number, ms: number) =>
      `${pool === 1 ? 'You are the only eligible proposer' : `You are one of ${pool} eligible proposers`}. With an equal share, you win one block in ${blocks}, or about one every ${duration(ms)}.`,
    dry: (blocks: number, percent: number) =>
      blocks === 0
        ? 'The newest block is yours.'
        : `You did not win ${blocks === 1 ? 'the last block' : `any of the last ${blocks} blocks`}. In a lottery with equal chances, that happens ${percent}% of the time.`,
    outside:
      'Your node is not in the pool of eligible proposers, so it proposes only if all of them miss their turns. The list of conditions on this screen shows what is missing.'
  }
}
