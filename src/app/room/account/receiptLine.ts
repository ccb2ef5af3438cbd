/** Says who has sent how much, or as much of that as the node knows. */
import { receiptText as text } from '../../i18n/chain/receipts.ts'
import type { NodeState } from '../../session/nodeState.svelte.ts'
import { formatBalance } from '../../i18n/formatAmount.ts'
import type { Receipt } from '../../session/receipt.ts'

export function receiptLine({ amount, height, payer }: Receipt, node: Pick<NodeState, 'namesakeTagOf'>): string {
  const units = text.units(formatBalance(amount))
  if (payer === null) return text.untraced(units, height)
  const who = text.payer(payer.name, payer.publicKey, node.namesakeTagOf(payer.publicKey))
  return payer.buysTrust ? text.paidForTrust(who, units) : text.sent(who, units)
}
