/** Looks for payments to the user after each final block. The code for that loads once the user is registered. */
import { untrack } from 'svelte'
import { wasServedToClass } from '../../session/declaredServer.ts'
import type { Session } from '../../session/session.svelte.ts'
import type { Announcer } from '../../session/announcer.svelte.ts'
import { recipientOf } from '../transactions/outcomeNotices.ts'
import type { tellPayments } from './tellPayments.ts'

/** Keeps the node's `receipts` up to date. Call it while a component initialises. */
export function watchPayments(session: Session, announcer: Announcer): void {
  let isNeeded = $state(false)
  let tell = $state.raw<typeof tellPayments | null>(null)
  const progress = $derived.by(() => {
    const { status, me } = session.node
    return status && me && `${status.finalHeight} ${me.balance}`
  })

  /** A class shares its Wi-Fi, so a student's page waits until units have moved. */
  async function checkNeed(): Promise<void> {
    const funds = await session.tab.query(api => api.funds())
    if (funds === null) return
    const hasPaid = session.node.transactions.some(({ transaction }) => recipientOf(transaction) !== null)
    isNeeded ||= !wasServedToClass() || hasPaid || funds.balance !== funds.opening?.balance
  }

  $effect(() => {
    // After a failure, this effect runs again once the server responds.
    if (isNeeded) import('./tellPayments.ts').then(loaded => (tell = loaded.tellPayments)).catch(() => undefined)
  })
  $effect(() => {
    const loaded = tell
    if (progress) untrack(() => void (loaded === null ? checkNeed() : loaded(session, announcer)))
  })
}
