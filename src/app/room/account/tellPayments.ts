/** Connects the inbox to the tab's node, and announces each new payment once. */
import type { Hex } from '#shared/hex'
import { receiptText } from '../../i18n/chain/receipts.ts'
import { browserStorage } from '../../session/browserStorage.ts'
import type { NodeState } from '../../session/nodeState.svelte.ts'
import type { Session } from '../../session/session.svelte.ts'
import type { Announcer } from '../../session/announcer.svelte.ts'
import { appView } from '../../session/appView.svelte.ts'
import { Inbox, MAX_RECEIPTS } from './inbox.ts'
import type { InboxNode } from './inbox.ts'
import { receiptLine } from './receiptLine.ts'

let inbox: Inbox | null = null
let isChecking = false
let isCheckDue = false

function nodeOf(session: Session, ownKey: Hex): InboxNode {
  return {
    paymentsFrom: height => session.tab.ask(api => api.paymentsFrom(ownKey, height)),
    async nameOf(publicKey) {
      const known = session.node.names.get(publicKey)
      if (known !== undefined) return known
      // In a large room, a light node knows only a few agents.
      const account = await session.tab.ask(api => api.account(publicKey))
      return account.ok ? account.value.name : ''
    }
  }
}

function show(node: NodeState, { receipts }: Inbox): void {
  node.receipts = receipts.map(receipt => ({ ...receipt, line: receiptLine(receipt, node) }))
}

function noteOn({ receipts, unreadUpTo }: Inbox): string {
  if (receipts.length === MAX_RECEIPTS) return receiptText.onlyLatest(MAX_RECEIPTS)
  return unreadUpTo === null ? '' : receiptText.unread(unreadUpTo)
}

async function check(session: Session, announcer: Announcer): Promise<void> {
  const { node } = session
  const funds = await session.tab.query(api => api.funds())
  if (funds === null || node.status === null) return
  const { networkId, publicKey } = node.status
  const account = `${networkId}/${publicKey}`
  if (inbox?.account !== account) inbox = new Inbox(account, nodeOf(session, publicKey), browserStorage())
  if (node.receipts.length < inbox.receipts.length) show(node, inbox)
  const found = await inbox.update(funds, node.transactions)
  // The tab may have another key or room by now.
  if (session.node !== node) return
  node.receiptsNote = noteOn(inbox)
  if (found.length === 0) return
  show(node, inbox)
  const paid = found.filter(({ payer }) => payer !== null)
  // A notice would cover an application.
  if (paid.length === 0 || appView.title !== null) return
  announcer.announce(paid.length === 1 ? receiptLine(paid[0]!, node) : receiptText.many(paid.length))
}

/** Looks for new payments now, or after the search that is under way. */
export async function tellPayments(session: Session, announcer: Announcer): Promise<void> {
  isCheckDue = true
  if (isChecking) return
  isChecking = true
  try {
    while (isCheckDue) {
      isCheckDue = false
      await check(session, announcer)
    }
  } finally {
    isChecking = false
  }
}
