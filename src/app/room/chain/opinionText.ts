import type { BlockDetail, OpinionView } from '#shared/views/chain'
import { blockText as text } from '../../i18n/chain/chain.ts'

/** Words what follows a validator's verdict: the reasons for it, and then those that it overruled. */
export function opinionText({ judge, verdict, reasons }: OpinionView, block: BlockDetail): string {
  if (judge === block.proposer) return `: ${text.reasons.own![0]}`
  const hasMeme = block.transactionList.some(({ kind }) => kind === 'meme')

  function listReasons(areInFavour: boolean): string {
    const chosen = reasons.filter(({ points }) => (areInFavour ? points > 0 : points <= 0))
    const phrases = chosen.flatMap(({ name }) => {
      const key = name === 'meme' && !hasMeme ? 'noMeme' : name
      const [praise, complaint] = text.reasons[key] ?? []
      return (areInFavour ? praise : complaint) ?? []
    })
    return phrases.join(', ')
  }

  const deciding = listReasons(verdict === 'approve')
  const overruled = listReasons(verdict !== 'approve')
  let ending = ''
  if (deciding !== '') ending += `: ${deciding}`
  if (overruled !== '') ending += ` (${text.outweighed}: ${overruled})`
  return ending
}
