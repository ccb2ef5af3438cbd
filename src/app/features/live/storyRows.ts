/** Sorts the room's events and memes into what concerns the user and what else has happened. */
import type { MemeView } from '../../../bridge/memes'
import type { EventView } from '../../../bridge/views/events'

export type StoryRow = { key: string; height: number } & ({ meme: MemeView } | { event: EventView })

/** The most rows in each list. Older activity can be found in the chain and in the gallery. */
const MAX_ROWS = 24
/** The most pictures in each list. An agent can publish one in every block. */
const MAX_OWN_MEMES = 2
const MAX_OTHER_MEMES = 6

const isAboutBlock = ({ kind }: EventView): boolean =>
  kind === 'final' || kind === 'won' || kind === 'lost' || kind === 'opinion'

const membersOf = ({ agents }: EventView): string => agents.toSorted().join()

/**
 * Routine blocks are left to the strip, reactions to the row of their meme, and an offer to its
 * answer. Turns come round
 * every few seconds, so each list has only the latest one that is worth telling.
 * @param events oldest first
 * @param memes newest first
 * @returns both lists, newest first
 */
export function storyRows(
  events: readonly EventView[],
  memes: readonly MemeView[]
): Record<'yours' | 'room', StoryRow[]> {
  let height = 0
  const dated = events.map(event => ({ key: `${event.seq}`, height: (height = event.height ?? height), event }))
  const answeredAt = new Map(
    events
      .filter(({ topic }) => topic === 'alliance' || topic === 'declined')
      .map(event => [membersOf(event), event.seq])
  )
  const hasOwnRow = (event: EventView): boolean =>
    event.topic === 'offer'
      ? (answeredAt.get(membersOf(event)) ?? 0) <= event.seq
      : !isAboutBlock(event) && event.aside !== true && event.topic !== 'meme'
  function list(mine: boolean, maxMemes: number): StoryRow[] {
    const rows = dated.filter(({ event }) => (event.mine ?? false) === mine)
    const turn = rows.findLast(({ event }) => isAboutBlock(event) && event.topic !== undefined)
    const told = rows.filter(row => row === turn || hasOwnRow(row.event))
    const pictures = memes
      .filter(meme => meme.mine === mine)
      .slice(0, maxMemes)
      .map(meme => ({ key: meme.id, height: meme.height, meme }))
    const all = [...pictures, ...told.reverse()].sort((a, b) => b.height - a.height)
    // The user's last turn would otherwise keep displacing the answers to what the user did.
    return (mine && turn ? [...all.filter(row => row !== turn).slice(0, MAX_ROWS - 1), turn] : all).slice(0, MAX_ROWS)
  }
  return { yours: list(true, MAX_OWN_MEMES), room: list(false, MAX_OTHER_MEMES) }
}
