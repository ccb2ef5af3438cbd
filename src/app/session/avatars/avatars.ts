/**
 * Node avatars: coloured outlines that help users recognise each other. shared/social/faces.ts chooses
 * them for the members of a room, and a simulation takes them in order.
 */
import { faceOf } from '#shared/social/faces'
import { OUTLINES } from './outlines.ts'
import type { Outline } from './outlines.ts'

interface Hue {
  /** The fill colour, which is the same in the light and dark themes. */
  fill: string
  /** A darker shade for lines on a light background, where some fill colours are barely visible. */
  deep: string
}

export interface Avatar extends Hue {
  outline: Outline
  /**
   * Whether the mouth is open. When two nodes have the same outline, the mouth tells them apart.
   */
  mouth: boolean
}

const HUES: readonly Hue[] = [
  { fill: '#ea7019', deep: '#c2570c' },
  { fill: '#feee88', deep: '#857414' },
  { fill: '#aab0ff', deep: '#5a5fd0' },
  { fill: '#9b74dd', deep: '#7b4fc9' },
  { fill: '#7fe9d8', deep: '#1f8577' },
  { fill: '#ffa79f', deep: '#c94a3e' },
  { fill: '#c4e27a', deep: '#5f7f17' },
  { fill: '#eabb6b', deep: '#94661a' }
]

/** Every outline in every colour, with the mouth closed and open. */
export const AVATARS: readonly Avatar[] = HUES.flatMap((_, rotation) =>
  [false, true].flatMap(mouth =>
    OUTLINES.map((outline, i): Avatar => ({
      outline,
      mouth,
      ...HUES[(i + 3 * rotation + Number(mouth)) % HUES.length]!
    }))
  )
)

/** Lab links and saved classes store faces, so the order of `AVATARS` must not change. */
export const avatarAt = (face: number): Avatar => AVATARS[face % AVATARS.length]!

/** The avatar of an agent with this name, unless an earlier member of its room has it. */
export const avatarNamed = (name: string): Avatar => avatarAt(faceOf(name))

/**
 * Returns the avatar of a node in a simulation. The first avatar of a room is its server's, so
 * the first simulated node gets another outline in the same colour.
 */
export const simulatedAvatarAt = (index: number): Avatar => (index === 0 ? FIRST_SIMULATED_AVATAR : avatarAt(index))

const FIRST_SIMULATED_AVATAR = AVATARS.find(({ outline, fill }) => outline.name === 'moth' && fill === HUES[0]!.fill)!

/** Stands for a node whose name has not arrived yet. No member is grey. */
export const UNKNOWN_AVATAR: Avatar = { outline: OUTLINES.at(-1)!, mouth: false, fill: '#b9bcc6', deep: '#6b6f7b' }
