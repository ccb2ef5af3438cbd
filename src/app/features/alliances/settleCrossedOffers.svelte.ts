/** Sends the answers that make one alliance of two crossed offers. */
import { untrack } from 'svelte'
import type { Hex } from '#bridge/hex'
import type { OwnTransaction } from '#bridge/chain/lookups'
import type { Session } from '../../session/session.svelte'
import { answersToCrossedOffers } from './crossedOffers'

const answers = ({ transaction: { kind, fields } }: OwnTransaction, alliance: Hex): boolean =>
  (kind === 'accept-alliance' || kind === 'break-alliance') && fields.alliance === alliance

/** Call it while a component that shows the user's offers is being initialised. */
export function settleCrossedOffers({ node, tab }: Session): void {
  /** The node lists a transaction only some time after it was requested. */
  let requested: Hex[] = []
  $effect(() => {
    const due = answersToCrossedOffers(node.social?.alliances ?? [], node.status?.height ?? 0)
    untrack(() => {
      for (const answer of due) {
        const isAnswered = node.transactions.some(sent => answers(sent, answer.alliance))
        if (!isAnswered && !requested.includes(answer.alliance)) void tab.submit(answer)
      }
    })
    requested = due.map(({ alliance }) => alliance)
  })
}
