/**
 * Node avatars: coloured outlines that help users recognise each other. A room assigns avatars in
 * join order, so a class of thirty has no duplicates. The outline and the name identify a node, and
 * the colour is only an additional cue.
 */
import type { Hex } from '../../../bridge/hex'
import { OUTLINES } from './outlines'
import type { Outline } from './outlines'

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

/** @param joinIndex the node's zero-based position in the room's join order */
export const avatarAt = (joinIndex: number): Avatar => AVATARS[joinIndex % AVATARS.length]!

/**
 * Returns the avatar of a node in a simulation. The first avatar of a real room is its server's, so
 * the first simulated node gets another outline in the same colour.
 */
export const simulatedAvatarAt = (index: number): Avatar => (index === 0 ? FIRST_SIMULATED_AVATAR : avatarAt(index))

const FIRST_SIMULATED_AVATAR = AVATARS.find(({ outline, fill }) => outline.name === 'moth' && fill === HUES[0]!.fill)!

/**
 * Derives an avatar from the public key of a node that is unknown in this room, so that it looks
 * the same on every device.
 * @param publicKey an Ed25519 key in lower-case hex; a value that is not hex gets the first avatar
 */
export function fallbackAvatar(publicKey: Hex): Avatar {
  // The last bits of an Ed25519 public key are effectively random.
  const tail = Number.parseInt(publicKey.slice(-8), 16)
  return avatarAt(Number.isNaN(tail) ? 0 : tail)
}
