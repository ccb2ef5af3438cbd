/** Text for the payments that the user has received. */
import { isolate } from '#core/text/direction'

export const receiptText = {
  units: (amount: string) => `${amount} ${amount === '1' ? 'unit' : 'units'}`,
  payer(name: string, publicKey: string, tag?: string): string {
    if (name === '') return `The key ${publicKey.slice(0, 8)}…`
    return tag === undefined ? isolate(name) : `${isolate(name)} (${tag})`
  },
  sent: (payer: string, units: string) => `${payer} sent you ${units}.`,
  paidForTrust: (payer: string, units: string) => `${payer} paid you ${units} for your trust.`,
  untraced: (units: string, height: number) =>
    `${units} reached you in or before block #${height}, as payments or rewards. This device could not read those blocks, so it cannot say from whom.`,
  unread: (height: number) =>
    `Payments up to block #${height} may be missing, because this device has not read those blocks. Your balance includes them.`,
  onlyLatest: (count: number) => `Only the latest ${count} are listed.`,
  many: (count: number) => `You have received ${count} payments. “Received” under You lists them.`
}
