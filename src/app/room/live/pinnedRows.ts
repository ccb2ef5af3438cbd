/** Orders the activity list's rows that have buttons, so that none moves and none takes another's place. */
import type { AllianceView, PollView } from '#shared/social/alliances'

type OpenRow = { key: string } & ({ offer: AllianceView } | { poll: PollView })

/** `endedAt` is the height at which the offer or the poll was first seen to be over, or null while it is open. */
export type PinnedRow = OpenRow & { endedAt: number | null }

export interface Requests {
  /** The offers that wait for the user's answer, newest first. */
  offers: readonly AllianceView[]
  poll: PollView | null
  height: number
}

/** The blocks for which an ended row keeps its place, so that a late click lands on nothing. */
const LINGER_BLOCKS = 3
/** The most ended rows that keep their places above an open one. Beyond that, the list closes up. */
export const MAX_ENDED_ROWS = 8

export const pollKey = ({ until }: PollView): string => `poll ${until}`

/** New rows go below the others, and an ended row stays for as long as a later one would move into its place. */
export function pinnedRows(previous: readonly PinnedRow[], { offers, poll, height }: Requests): PinnedRow[] {
  const open: OpenRow[] = offers.map(offer => ({ key: offer.id, offer })).reverse()
  if (poll !== null && poll.until > height) open.push({ key: pollKey(poll), poll })

  const placed = previous.map((row): PinnedRow => {
    const current = open.find(({ key }) => key === row.key)
    if (current !== undefined) return { ...current, endedAt: null }
    // A poll's last answers can arrive together with its end.
    const latest = poll !== null && row.key === pollKey(poll) ? { key: row.key, poll } : row
    return { ...latest, endedAt: row.endedAt ?? height }
  })
  const lastNeeded = placed.findLastIndex(({ endedAt }) => endedAt === null || height < endedAt + LINGER_BLOCKS)
  const kept = placed.slice(0, lastNeeded + 1)
  const surplus = kept.filter(({ endedAt }) => endedAt !== null).slice(0, -MAX_ENDED_ROWS)
  const added = open.filter(({ key }) => !previous.some(row => row.key === key))
  return [...kept.filter(row => !surplus.includes(row)), ...added.map(row => ({ ...row, endedAt: null }))]
}
