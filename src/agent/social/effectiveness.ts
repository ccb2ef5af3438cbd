/**
 * Measures how well an agent's social behaviour has worked recently, as three scores in permille.
 * An agent with low influence adjusts the behaviour with the lowest score.
 */
import type { SocialMoment } from './view.ts'

/** The number of recent heights that the scores cover. */
export const EFFECTIVENESS_WINDOW_BLOCKS = 32

export interface Effectiveness {
  /**
   * The mean number of points that this agent's memes earned from reactions. See `REACTION_POINTS`.
   */
  readonly meme: number
  /**
   * The mean of two rates: how often this agent's alliance proposals were accepted, and how often
   * validators approved of its blocks.
   */
  readonly social: number
  /** The change in other agents' mean trust in this agent. */
  readonly relationship: number
}

/** The points that a meme earns for each reaction. */
const REACTION_POINTS = { love: 1000, like: 500, neutral: 0, dislike: -700 } as const

export function memeEffectiveness({ memes, height }: SocialMoment): number {
  const own = memes.filter(meme => meme.mine && meme.height + EFFECTIVENESS_WINDOW_BLOCKS > height)
  if (own.length === 0) return 0
  const earned = own.reduce(
    (sum, { reactions }) =>
      sum +
      (Object.keys(REACTION_POINTS) as (keyof typeof REACTION_POINTS)[]).reduce(
        (all, name) => all + REACTION_POINTS[name] * reactions[name],
        0
      ),
    0
  )
  return Math.trunc(earned / own.length)
}

/**
 * Averages the agent's alliance acceptance rate and block approval rate.
 * @param proposed the number of alliances that the agent proposed within the window
 * @param accepted the number of its proposals that were accepted within the window
 */
export function socialEffectiveness({ agents }: SocialMoment, proposed: number, accepted: number): number {
  const approvals = agents.reduce((sum, agent) => sum + agent.approvals, 0)
  const opinions = approvals + agents.reduce((sum, agent) => sum + agent.rejections, 0)
  const share = (part: number, whole: number): number => (whole === 0 ? 0 : Math.floor((1000 * part) / whole))
  return Math.floor((share(accepted, proposed) + share(approvals, opinions)) / 2)
}

/** Returns the area with the lowest score. Ties go to `meme`, then to `social`. */
export function weakestArea({ meme, social, relationship }: Effectiveness): keyof Effectiveness {
  if (meme <= social && meme <= relationship) return 'meme'
  return social <= relationship ? 'social' : 'relationship'
}
