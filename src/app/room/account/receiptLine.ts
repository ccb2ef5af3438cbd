/** Says who has sent how much, or as much of that as the node knows. */
import { receiptText as text } from '../../i18n/chain/receipts'
import type { NodeState } from '../../session/nodeState.svelte'
import { formatBalance } from '../../i18n/formatAmount'
import type { Receipt } from '../../session/receipt'

export function receiptLine({ amount, height, payer }: Receipt, node: Pick<NodeState, 'namesakeTagOf'>): string {
  const units = text.units(formatBalance(amount))
  if (payer === null) return text.untraced(units, height)
  const who = text.payer(payer.name, payer.publicKey, node.namesakeTagOf(payer.publicKey))
  return payer.buysTrust ? text.paidForTrust(who, units) : text.sent(who, units)
}
