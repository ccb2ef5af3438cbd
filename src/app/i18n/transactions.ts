/** Text about the outcomes of this node's own transactions. */
import { plural } from './en'

export const transactionText = {
  pending: 'Pending.',
  failed: 'Failed.',
  final: 'Confirmed.',
  finalIn: 'Final in',
  block: (height: number) => `block #${height}`,
  waiting: 'Waiting for a block.',
  tentative: (height: number) => `In block #${height}, not final yet.`,
  noQuorum: 'Too few validators are reachable for a quorum.',
  noPeers: 'This node has no peers.',
  doNotRepeat: 'Do not send it again: your node keeps trying.',
  list: {
    title: 'Your transactions',
    empty: 'You have not sent a transaction yet. Transfers, memes, offers and poll answers will appear here.',
    byAgent: (count: number) => `Sent by your agent (${count})`,
    all: (count: number) => `Show all ${count}`,
    fewer: 'Show fewer'
  },
  notice: {
    failed: (what: string, why: string) => `Failed: “${what}”. ${why}`,
    final: (what: string, height: number) => `Final in block #${height}: ${what}.`,
    manyFailed: (count: number) =>
      `${plural(count, 'transaction')} failed. “Your transactions” under You gives the reasons.`,
    manyFinal: (count: number) => `${plural(count, 'transfer')} became final.`
  }
}
