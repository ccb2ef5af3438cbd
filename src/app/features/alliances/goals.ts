/** Orders the goals and describes each for the current room. The node judges whether one is reached. */
import type { GoalName, StandingsView } from '../../../bridge/standings'
import { goalText } from '../../i18n/standings'
import { FIND_ALLY_HREF } from './links'

export const GOALS: readonly GoalName[] = ['ally', 'loved', 'critic', 'memeBlock', 'lead']

export interface GoalStep {
  title: string
  how: string
  /** The place to work on the goal, or null if the goal needs a chaos room and this is not one. */
  link: { href: string; text: string } | null
}

type GoalFacts = Pick<StandingsView, 'goals' | 'hasOpinions'>

const isPossible = (goal: GoalName, { hasOpinions }: GoalFacts): boolean =>
  hasOpinions || (goal !== 'critic' && goal !== 'memeBlock')

/** @param mayLeave whether the user can be sent to a chaos room, which a student in a class cannot */
export function nextGoal(reached: readonly GoalName[], facts: GoalFacts, mayLeave: boolean): GoalName | null {
  return GOALS.find(goal => !reached.includes(goal) && (mayLeave || isPossible(goal, facts))) ?? null
}

export function goalStep(goal: GoalName, facts: GoalFacts, nameOf: (publicKey: string) => string): GoalStep {
  const { title, how } = goalText.goals[goal]
  const { critic, lead } = facts.goals
  const toAllies = { href: FIND_ALLY_HREF, text: goalText.toAllies }
  const toStudio = { href: '#/memes', text: goalText.toStudio }
  if (!isPossible(goal, facts)) return { title, how: goalText.needsChaos, link: null }
  if (goal === 'critic' && critic !== null) {
    const name = nameOf(critic.publicKey)
    return {
      title: goalText.critic.title(name),
      how: `${goalText.critic.score(name, critic)} ${goalText.critic.wants[critic.wants]}`,
      link:
        critic.wants === 'fees' ? { href: '#/', text: goalText.toRing } : critic.wants === 'trust' ? toAllies : toStudio
    }
  }
  if (goal === 'lead')
    return {
      title,
      how: `${how} ${goalText.leading(lead.blocks, lead.needed)}`,
      link: { href: '#/agent', text: goalText.toAgent }
    }
  return { title, how, link: goal === 'ally' ? toAllies : toStudio }
}
