/**
 * How the entries of a match look. An entry keeps its shape. No two have the same colour, so in a large field only the
 * entries in the standings have one, and the others are grey.
 */
import type { Entrant } from '#shared/contest/contest'
import { faceOf } from '#shared/social/faces'
import { matchText } from '../../i18n/agent/match.ts'
import { avatarAt, simulatedAvatarAt, UNKNOWN_AVATAR } from '../../session/avatars/avatars.ts'
import type { Avatar } from '../../session/avatars/avatars.ts'
import { orderOf } from './turnFacts.ts'

export interface EntryLook extends Avatar {
  readonly name: string
  readonly isHouse: boolean
  readonly hasColour: boolean
}

/** They lie further apart than a room's colours, because a listener shows whom it loves in a few pixels. */
const COLOURS = [
  { fill: '#ff8f1f', deep: '#c25e00' },
  { fill: '#fff06b', deep: '#8a7d00' },
  { fill: '#57b0ff', deep: '#0f63c9' },
  { fill: '#b07cf2', deep: '#8a35d6' },
  { fill: '#7af0dc', deep: '#008c8c' },
  { fill: '#ffaedb', deep: '#d6409f' },
  { fill: '#56bd45', deep: '#1d6b1a' },
  { fill: '#f2525c', deep: '#a8122a' }
]

/** The number of entries that have a colour at one time, and so the rows of the standings. */
export const MAX_COLOURED = COLOURS.length

/** The entry that has each colour, in the order of the colours. */
export type Colouring = readonly number[]

/** The user and the house have the first shapes. Any other follows from the name, so a student keeps their own. */
export function shapesOf(entrants: readonly Entrant[]): Avatar[] {
  let supplied = 0
  return entrants.map(({ kind, name }) => {
    if (kind === 'own' || kind === 'hand') return simulatedAvatarAt(0)
    return avatarAt(kind === 'house' || kind === 'idle' ? ++supplied : faceOf(name))
  })
}

/** Returns the leaders, of which the last give way to the `pinned` entries. */
function leadersOf(scores: readonly number[], pinned: readonly (number | null)[]): number[] {
  const order = orderOf(scores)
  const kept = order.filter(entry => pinned.includes(entry))
  return [...kept, ...order.filter(entry => !kept.includes(entry))].slice(0, MAX_COLOURED)
}

/** Those of `entries` that had a colour keep it, and the others take over the colours that are free. */
function recolour(before: Colouring, entries: readonly number[]): Colouring {
  const newcomers = entries.filter(entry => !before.includes(entry)).toSorted((a, b) => a - b)
  const kept = before.map(entry => (entries.includes(entry) ? entry : newcomers.shift()!))
  return [...kept, ...newcomers]
}

/**
 * An entry keeps its colour for as long as it stays among the leaders, however the user has reached this turn.
 * @param history the scores after each turn so far
 * @param own has the first colour throughout
 * @param followed borrows the colour of the last leader if it has none
 */
export function colouringOf(
  history: readonly (readonly number[])[],
  own: number | null,
  followed: number | null = null
): Colouring {
  let colouring: Colouring = own === null ? [] : [own]
  for (const scores of history) colouring = recolour(colouring, leadersOf(scores, [own]))
  return recolour(colouring, leadersOf(history.at(-1)!, [own, followed]))
}

export function looksOf(entrants: readonly Entrant[], colouring: Colouring, shapes = shapesOf(entrants)): EntryLook[] {
  return entrants.map((entrant, entry) => {
    const hasColour = colouring.includes(entry)
    const { fill, deep } = COLOURS[colouring.indexOf(entry)] ?? UNKNOWN_AVATAR
    const [name, isHouse] = [matchText.nameOf(entrant), entrant.kind === 'house']
    return { ...shapes[entry]!, fill, deep, hasColour, name, isHouse }
  })
}

/** Returns the entry of the user who has played or saved this match, or null. */
export function ownEntryOf(entrants: readonly Entrant[]): number | null {
  const own = entrants.findIndex(({ kind }) => kind === 'own' || kind === 'hand')
  return own < 0 ? null : own
}
