/** Condenses the stances on a block into a few lines, and picks one thing for its proposer to try. */
import type { JudgedBlockView, Objection, StanceView } from '#shared/social/persuasion'
import type { Hex } from '#shared/hex'
import type { Status } from '#shared/views/status'
import { commonText } from '../../i18n/index.ts'
import { goalText } from '../../i18n/room/goals.ts'
import { persuasionText as text } from '../../i18n/social/persuasion.ts'
import { GALLERY_HREF } from '../../session/navigation/routes.ts'
import type { Step, StepAction } from '../goals/step.ts'

/** Whether validators judge blocks under the room's current rules, as they do in the chaos family. */
export const hasOpinions = (status: Status | null): boolean =>
  (status?.room.families.find(({ name }) => name === status.family)?.parameters.tasteSlots ?? 0) > 0

export interface StanceLine {
  liked: boolean
  who: string
  why: string
}

/** The list has room for this many lines, however many validators there are. */
const MAX_LINES = 3
/** How many validators a line names before it counts the rest. */
const MAX_NAMES = 2

const isAlly = ({ swayedBy }: StanceView): boolean => swayedBy.includes('ally')

/**
 * Groups validators by their objection, and merges the last groups if there are too many. Those
 * whose wait an alliance shortened are a group of their own, so that none is given a stranger's wait.
 */
function criticGroups(critics: readonly StanceView[], maxGroups: number): StanceView[][] {
  const allies = critics.filter(isAlly)
  const others = critics.filter(each => !isAlly(each))
  const objections = [...new Set(others.map(({ objection }) => objection))]
  const groups = objections.map(each => others.filter(({ objection }) => objection === each))
  const room = maxGroups - (allies.length > 0 ? 1 : 0)
  const merged = groups.length > room ? [...groups.slice(0, room - 1), groups.slice(room - 1).flat()] : groups
  return allies.length > 0 ? [...merged, allies] : merged
}

export function stanceLines(stances: readonly StanceView[], nameOf: (key: Hex) => string): StanceLine[] {
  const namesOf = (group: readonly StanceView[]): string => {
    const named = group.length > MAX_NAMES + 1 ? group.slice(0, MAX_NAMES) : group
    return commonText.listed(
      named.map(({ judge }) => nameOf(judge)),
      group.length - named.length
    )
  }
  const likers = stances.filter(({ objection }) => objection === null)
  const critics = stances.filter(({ objection }) => objection !== null)
  const groups = criticGroups(critics, MAX_LINES - (likers.length > 0 ? 1 : 0))

  const lines = groups.map((group): StanceLine => {
    const { objection, swayedBy } = group[0]!
    const reason = group.every(each => each.objection === objection) ? text.objection(objection!) : text.mixed
    const sway = isAlly(group[0]!) ? 'ally' : swayedBy.find(each => group.every(other => other.swayedBy.includes(each)))
    const who = text.heldBack(namesOf(group), Math.max(...group.map(({ delayMs }) => delayMs)))
    // The alliance has raised an ally's trust, so a lack of trust would contradict the credit.
    if (sway === 'ally' && group.every(each => each.objection === 'lowTrust'))
      return { liked: false, who, why: text.shortened(sway) }
    return { liked: false, who, why: sway === undefined ? reason : `${reason}; ${text.shortened(sway)}` }
  })
  if (likers.length === 0) return lines
  const wonOver = (['meme', 'ally', 'trust'] as const).flatMap(sway => {
    const group = likers.filter(({ swayedBy }) => swayedBy[0] === sway)
    return group.length === 0 ? [] : [text.wonOver(sway, namesOf(group))]
  })
  return [...lines, { liked: true, who: text.liked(namesOf(likers)), why: wonOver.join('; ') }]
}

type Advice = Omit<Step, 'title'>

const TO_STUDIO: StepAction = { kind: 'link', label: goalText.toStudio, href: '#/memes' }
const TO_AGENT: StepAction = { kind: 'link', label: goalText.toAgent, href: '#/agent' }

/**
 * Addresses the validator that is easiest to win over: one that only misses a meme, or else the one
 * with the shortest delay.
 * @param hasTie whether the user has an alliance with an agent, or an offer is open
 * @returns null if no validator objected
 */
export function adviceFor(
  { stances }: JudgedBlockView,
  nameOf: (key: Hex) => string,
  hasTie: (key: Hex) => boolean
): Advice | null {
  const critic =
    stances.findLast(({ objection }) => objection === 'noMeme') ??
    stances.findLast(({ objection }) => objection !== null)
  if (critic === undefined) return null
  const name = nameOf(critic.judge)
  const toCritic: StepAction = { kind: 'node', label: goalText.toNode(name), publicKey: critic.judge }
  const praise: Advice = {
    how: text.advice.praise(name),
    action: { kind: 'link', label: goalText.toGallery, href: GALLERY_HREF }
  }
  const specific: Partial<Record<Objection, Advice>> = {
    noMeme: { how: text.advice.meme(name), action: TO_STUDIO },
    weakMeme: { how: text.advice.betterMeme(name), action: TO_STUDIO },
    distrust: praise,
    rival: praise,
    fees: { how: text.advice.pay(name), action: toCritic },
    technical: { how: text.advice.transactions, action: TO_AGENT },
    record: { how: text.advice.turns, action: TO_AGENT },
    slight: { how: text.advice.personality, action: TO_AGENT }
  }
  return (
    specific[critic.objection!] ?? (hasTie(critic.judge) ? praise : { how: text.advice.ally(name), action: toCritic })
  )
}
