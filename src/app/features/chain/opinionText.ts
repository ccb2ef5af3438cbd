import type { BlockDetail, OpinionView } from '../../../bridge/views/chain'
import { blockText as text } from '../../i18n/chain'

/** Words what follows a validator's verdict: the reasons for it, and then those that it overruled. */
export function opinionText({ judge, verdict, reasons }: OpinionView, block: BlockDetail): string {
  if (judge === block.proposer) return `: ${text.reasons.own![0]}`
  const hasMeme = block.transactionList.some(({ kind }) => kind === 'meme')
  const worded = (isGood: boolean): string =>
    reasons
      .filter(({ points }) => points > 0 === isGood)
      .flatMap(({ name }) => text.reasons[name === 'meme' && !hasMeme ? 'noMeme' : name]?.[isGood ? 0 : 1] ?? [])
      .join(', ')
  const [pro, contra] = [worded(verdict === 'approve'), worded(verdict !== 'approve')]
  return `${pro && `: ${pro}`}${contra && ` (${text.outweighed}: ${contra})`}`
}
