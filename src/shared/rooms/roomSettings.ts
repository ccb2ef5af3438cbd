/** What the maker of a room chooses. */

export const ROOM_FAMILIES = ['midnight', 'chaos', 'spacetime', 'vision'] as const
export type RoomFamily = (typeof ROOM_FAMILIES)[number]

/** The block intervals that a room's maker or its teacher can choose, from the shortest. */
export const BLOCK_INTERVALS_MS = [1000, 2000, 4000, 8000]

/** The most characters in a room's title, or in the label of a maker's link. It fits a course's name and its term. */
export const MAX_TITLE_LENGTH = 64

export interface RoomSettings {
  title: string
  /** If omitted, the room gets the rules that a server has by default. */
  family?: RoomFamily
  /** One of `BLOCK_INTERVALS_MS`. If omitted, the family's default applies. */
  blockIntervalMs?: number
  /** Whether the server is the room's anchor. The default is true. */
  isAnchored?: boolean
}
