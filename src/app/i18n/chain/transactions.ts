/** Text about the outcomes of this node's own transactions. */
import { isolate } from '#core/text/direction'
import { listed, plural } from '../en.ts'

const ANSWERS = {
  accepts: 'accepts an alliance with',
  declines: 'declines an alliance with',
  withdraws: 'withdraws the offer to',
  breaks: 'breaks the alliance with'
}

export const transactionText = {
  post: (sender: string, channel: string) => `${isolate(sender)} posts to ${channel}`,
  emptyMessage: 'The message is empty.',
  pending: 'Pending.',
  failed: 'Failed.',
  final: 'Confirmed.',
  finalIn: 'Final in',
  block: (height: number) => `block #${height}`,
  prove: 'Prove it',
  waiting: 'Waiting for a block.',
  tentative: (height: number) => `In block #${height}, not final yet.`,
  noQuorum: 'Too few validators are reachable for a quorum.',
  noPeers: 'This node has no peers.',
  doNotRepeat: 'Do not send it again: your node keeps trying.',
  answer: (sender: string, answer: keyof typeof ANSWERS, others: string[]) =>
    `${isolate(sender)} ${ANSWERS[answer]} ${listed(others, 0)}`,
  list: {
    title: 'Your transactions',
    empty: 'Transfers, memes, offers and poll answers that you send from this browser appear here.',
    scope: 'Only your latest transactions from this browser are listed.',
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
