/** Text for the Turns section of the Blocks screen. */
import { duration } from '../format.ts'
import { plural } from '../en.ts'

export const miningText = {
  heading: 'Turns',
  summary: 'Who proposes the next block, and who proposed the recent ones',
  waiting: 'Waiting for your node to report its turns.',
  light: 'Only a full node follows the turns, and this tab is a light node.',
  toNode: 'Open the Node screen',
  next: (height: number) => `In line for block #${height}`,
  unknownWinner:
    'The node with the best proof of disk space proposes, so the proposer is not known until that proof arrives.',
  toPlots: 'Add disk space',
  noTurn: 'You have no turn for this block.',
  /** @param isCertain whether the node proposes whatever the nodes ranked above it do */
  turn: (inMs: number, isCertain: boolean) =>
    `Your turn is ${inMs > 0 ? `in ${(inMs / 1000).toFixed(1)} s` : 'now'}${isCertain ? '' : ', unless a node ahead of you proposes first'}.`,
  mayNot: 'Your node skips its turns until it is in sync with its peers (proof of sync).',
  toAttempts: 'See what became of your own turns',
  history: {
    heading: (blocks: number) => `Who proposed the last ${blocks === 1 ? 'block' : `${blocks} blocks`}`,
    columns: { agent: 'Proposer', blocks: 'Blocks', total: 'All time', balance: 'Balance in units' },
    odds: (pool: number, ms: number) =>
      pool === 1
        ? 'You are the only eligible proposer.'
        : `You are one of ${pool} eligible proposers. With an equal share, you win a block about every ${duration(ms)}.`,
    dry: (blocks: number, percent: number) =>
      blocks === 0
        ? 'The newest block is yours.'
        : `You did not win ${blocks === 1 ? 'the last block' : `any of the last ${blocks} blocks`}. In a lottery with equal chances, that happens ${percent}% of the time.`,
    ranks: (first: number, all: number) =>
      `Since your node started, the first in line has proposed ${first} of ${plural(all, 'final block')}.`
  }
}
