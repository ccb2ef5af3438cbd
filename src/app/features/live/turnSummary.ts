/** Condenses the stances on a block into a few lines, and picks one thing for its proposer to try. */
import type { JudgedBlockView, Objection, StanceView } from '../../../bridge/persuasion'
import type { Hex } from '../../../bridge/hex'
import { t } from '../../i18n'
import { persuasionText as text } from '../../i18n/persuasion'
import { GALLERY_HREF } from '../../shell/routes'

export interface StanceLine {
  liked: boolean
  who: string
  why: string
}

/** The card has room for this many lines, however many validators there are. */
const MAX_LINES = 3
/** How many validators a line names before it counts the rest. */
const MAX_NAMES = 2

export function stanceLines(stances: readonly StanceView[], nameOf: (key: Hex) => string): StanceLine[] {
  const namesOf = (group: readonly StanceView[]): string => {
    const named = group.length > MAX_NAMES + 1 ? group.slice(0, MAX_NAMES) : group
    return t.listed(
      named.map(({ judge }) => nameOf(judge)),
      group.length - named.length
    )
  }
  const likers = stances.filter(({ objection }) => objection === null)
  const objections = [...new Set(stances.flatMap(({ objection }) => objection ?? []))]
  const groups = objections.map(each => stances.filter(({ objection }) => objection === each))
  const room = MAX_LINES - (likers.length > 0 ? 1 : 0)
  const merged = groups.length > room ? [...groups.slice(0, room - 1), groups.slice(room - 1).flat()] : groups

  const lines = merged.map((group): StanceLine => {
    const { objection, swayedBy } = group[0]!
    const reason = group.every(each => each.objection === objection) ? text.objection(objection!) : text.mixed
    const sway = swayedBy.find(each => group.every(other => other.swayedBy.includes(each)))
    return {
      liked: false,
      who: text.heldBack(namesOf(group), Math.max(...group.map(({ delayMs }) => delayMs))),
      why: sway === undefined ? reason : `${reason}; ${text.shortened(sway)}`
    }
  })
  if (likers.length === 0) return lines
  const wonOver = (['meme', 'ally', 'trust'] as const).flatMap(sway => {
    const group = likers.filter(({ swayedBy }) => swayedBy[0] === sway)
    return group.length === 0 ? [] : [text.wonOver(sway, namesOf(group))]
  })
  return [...lines, { liked: true, who: text.liked(namesOf(likers)), why: wonOver.join('; ') }]
}

/** A suggestion, with the screen or the node's dialog in which the user can follow it. */
export type Advice = { text: string } & ({ href: string } | { node: Hex })

const AGENT_SETTINGS = '#/agent?open=editor'

/**
 * Addresses the validator that is easiest to win over: one that only misses a meme, or else the one
 * with the shortest delay.
 * @param hasTie whether the user has an alliance with an agent, or an offer is open
 */
export function adviceFor(
  { stances }: JudgedBlockView,
  nameOf: (key: Hex) => string,
  hasTie: (key: Hex) => boolean
): Advice {
  const critic =
    stances.findLast(({ objection }) => objection === 'noMeme') ??
    stances.findLast(({ objection }) => objection !== null)
  if (critic === undefined) return { text: text.advice.goal, href: '#/alliances?open=goals' }
  const name = nameOf(critic.judge)
  const praise = { text: text.advice.praise(name), href: GALLERY_HREF }
  const specific: Partial<Record<Objection, Advice>> = {
    noMeme: { text: text.advice.meme(name), href: '#/memes' },
    weakMeme: { text: text.advice.betterMeme(name), href: '#/memes' },
    distrust: praise,
    rival: praise,
    fees: { text: text.advice.pay(name), node: critic.judge },
    technical: { text: text.advice.transactions, href: AGENT_SETTINGS },
    record: { text: text.advice.turns, href: AGENT_SETTINGS },
    slight: { text: text.advice.personality, href: AGENT_SETTINGS }
  }
  return (
    specific[critic.objection!] ??
    (hasTie(critic.judge) ? praise : { text: text.advice.ally(name), node: critic.judge })
  )
}
