/** Decides which queued actions are signed next. */
import type { OutboxEntry } from './outboxStore.ts'

/**
 * Each tab's actions keep their order. The next one always comes from the tab with the fewest signed
 * actions, so a busy tab cannot starve another.
 * @param open all open entries, of which the signed ones count against their tabs
 */
export function signingOrder(queued: readonly OutboxEntry[], open: readonly OutboxEntry[]): OutboxEntry[] {
  const countByTab = new Map<string, number>()
  const takeTurn = (tab: string): number => {
    const turn = countByTab.get(tab) ?? 0
    countByTab.set(tab, turn + 1)
    return turn
  }
  for (const { signed, action, tab } of open) if (signed !== null && action !== null) takeTurn(tab)
  return queued
    .toSorted((a, b) => a.number - b.number)
    .map(entry => ({ entry, turn: takeTurn(entry.tab) }))
    .sort((a, b) => a.turn - b.turn || a.entry.acceptedAt - b.entry.acceptedAt)
    .map(({ entry }) => entry)
}
