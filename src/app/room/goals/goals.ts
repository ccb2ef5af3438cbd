/** Orders the goals, describes each for the current room, and picks the user's next step. */
import type { Hex } from '#shared/hex'
import type { DecisiveWin, JudgedBlockView } from '#shared/social/persuasion'
import { castMemberOf } from '#shared/social/bots'
import type { GoalsView } from '#shared/social/standings'
import type { AgentView } from '#shared/views/agents'
import type { LentWin } from '#shared/views/backing'
import type { Status } from '#shared/views/status'
import { committeeText } from '../../i18n/node/committee.ts'
import { companyText } from '../../i18n/room/company.ts'
import { stepsText } from '../../i18n/room/firstSteps.ts'
import { backedGoalText, goalText as text } from '../../i18n/room/goals.ts'
import { GALLERY_HREF } from '../../session/navigation/routes.ts'
import { familyText } from '../../ui/familyText.ts'
import { FIND_ALLY_HREF } from '../alliances/links.ts'
import { hasBacking } from '../backing/hasBacking.ts'
import type { CompanyStep, BotsHost } from '../live/companyStep.ts'
import { voteOutlook } from '../live/newcomerProgress.ts'
import { isHall } from '../live/ringLayout.ts'
import { adviceFor, hasOpinions } from '../live/turnSummary.ts'
import { voteText } from '../node/voteText.ts'
import { waitForOwnBlock } from '../joining/committeeTurn.ts'
import { goalsIn, goalTextIn } from './backedGoals.ts'
import { leaderCutStep, morePlotsStep, plotStep, type FamilyFacts } from './familySteps.ts'
import { type Goal, type Step, type StepAction } from './step.ts'

export interface GoalFacts extends FamilyFacts {
  me: AgentView | null
  agents: readonly AgentView[]
  /** What there is to offer or report about bots, in a room that is too small to vote in. */
  company: { host: BotsHost; step: CompanyStep } | null
  /** The node's measurements. Null on a light node, and until they have arrived. */
  progress: GoalsView | null
  /** The user's last block that validators judged. */
  ownTurn: JudgedBlockView | null
  /** Whether the user has an alliance with an agent, or an offer is open. */
  hasTie: (publicKey: Hex) => boolean
  isAlly: (publicKey: Hex) => boolean
  /** A block that the user's move won, until the user has moved on from it. */
  win: DecisiveWin | null
  /** The same in a room with backing. */
  lentWin?: LentWin | null
  isInChaosTestnet: boolean
  /** Whether the user has reached a goal that only the chaos family offers. */
  hasPlayedChaos: boolean
  isInClass: boolean
  /** Whether the user chose to be a light node, rather than being one by default. */
  onlyWatches: boolean
  /** Whether the state is so large that computers start as light nodes too. */
  isLargeRoom?: boolean
}

/** Among more validators than this, a first block takes too long to be worth waiting for. */
const MAX_VALIDATORS_TO_AWAIT_TURN = 8

const link = (label: string, href: string): StepAction => ({ kind: 'link', label, href })
const TO_ALLIES = link(text.toAllies, FIND_ALLY_HREF)
const TO_STUDIO = link(text.toStudio, '#/memes')
const TO_AGENT = link(text.toAgent, '#/agent')
const ACTIONS: Partial<Record<Goal, StepAction>> = {
  ally: TO_ALLIES,
  allyBlock: TO_ALLIES,
  meme: TO_STUDIO,
  loved: TO_STUDIO,
  agent: TO_AGENT,
  memeBlock: TO_STUDIO,
  lead: TO_ALLIES
}

/** A testnet's plain nodes answer no offers. Only a testnet has a `leaderCut`. */
const lacksBots = ({ leaderCut, isInChaosTestnet, agents }: GoalFacts): boolean =>
  leaderCut !== undefined && !isInChaosTestnet && !agents.some(({ isBot }) => isBot)

/** Memes and alliances are first met where they decide blocks. Afterwards, and in a class, they are used for influence. */
function needsChaos(goal: Goal, facts: GoalFacts): boolean {
  const { status, isInChaosTestnet, isInClass, hasPlayedChaos } = facts
  if (hasBacking(status)) return false
  // A server approves every block, so even in its chaos room an ally may never be needed.
  if (goal === 'allyBlock') return !isInChaosTestnet
  if (goal === 'ally' && hasOpinions(status) && lacksBots(facts)) return true
  if (hasOpinions(status)) return false
  if (goal === 'critic' || goal === 'memeBlock') return true
  // A follower waits for a seat in a large room, which it would miss in a testnet.
  return !isInClass && !status.isFollowing && !hasPlayedChaos && ['ally', 'meme', 'loved', 'lead'].includes(goal)
}
/** A light node proposes no blocks, runs no agent program and does not know the standings. */
const needsFullNode = (goal: Goal, { role }: Status): boolean =>
  role === 'light' && !['ally', 'meme', 'loved'].includes(goal)
const needsOwnBlock = (goal: Goal): boolean => ['block', 'allyBlock', 'critic', 'memeBlock'].includes(goal)
const hasAlly = ({ agents, isAlly }: GoalFacts): boolean => agents.some(each => !each.mine && isAlly(each.publicKey))
const nameIn = ({ names }: GoalFacts, key: Hex): string => names.get(key) ?? '?'

function companyStepOf(
  { host, step }: NonNullable<GoalFacts['company']>,
  { status, me, isLargeRoom }: GoalFacts
): Step {
  const { quorum, role, validator, registration } = status
  const serverAlone = role !== 'light' && me?.blocksFinal ? companyText.onlyProposes : companyText.serverVotesAlone
  const alone = host === 'server' ? serverAlone : companyText.youVoteAlone
  const problem = (quorum.validators === 1 ? alone : companyText.tooFew)(registration.membersNeeded)
  const title = validator ? companyText.findCompany : text.goals.vote.title
  switch (step.kind) {
    case 'offer':
      return {
        title,
        how: `${problem} ${role === 'light' ? companyText.dataUse : companyText.pitch}`,
        action: { kind: 'addBots', label: validator ? companyText.add : companyText.addAndVote, host }
      }
    case 'invite': {
      const inviteVoters = isLargeRoom === true ? companyText.inviteVoters : companyText.inviteOthers
      const remedy = role === 'light' ? inviteVoters : companyText.invite(step.missing)
      const how = `${problem} ${companyText.unavailable} ${remedy}`
      return hasBacking(status) ? { title, how } : { title, how, action: { kind: 'openChaos' } }
    }
    case 'joining':
      return { title: companyText.joining(step.members, registration.membersNeeded), how: companyText.runs[host] }
    case 'waiting': {
      const own = step.blocks === null ? companyText.votesSoon : companyText.votesIn(step.blocks)
      return { title: validator ? companyText.othersVoteSoon : own, how: companyText.inAdvance }
    }
    case 'voting':
      return {
        title: companyText.voting,
        how: companyText.quorum(quorum.needed, quorum.validators, status.anchor === 'seated')
      }
  }
}

function voteStep(facts: GoalFacts): Step {
  const { status, me, agents, company } = facts
  const { title } = text.goals.vote
  const { registration, room } = status
  if (company !== null) return companyStepOf(company, facts)
  if (status.role === 'light') {
    const how = isHall(status) ? `${text.lightVote} ${committeeText.isFull}` : text.lightVote
    return { title, how, action: { kind: 'becomeFull' } }
  }
  if (registration.registeredAt === null && room.membership === 'invited')
    return { title, how: stepsText.uninvited(room.authority?.name ?? ''), action: { kind: 'copyKey' } }
  const outlook = voteOutlook(status, me)
  if (outlook.kind === 'voting') return { title, how: status.reason }
  if (outlook.kind === 'from' && outlook.height > status.height)
    return { title: companyText.votesIn(outlook.height - status.height), how: companyText.inAdvance }
  const how = voteText(status, me, agents)
  if (outlook.kind === 'needs-deposit') return { title, how, action: link(text.toDeposit, '#/you?open=deposit') }
  return outlook.kind === 'needs-space'
    ? { title, how, action: link(text.toSpace, '#/node?open=plots') }
    : { title, how }
}

/** Leads to the bot that weighs trust most, because an alliance with it decides a block soonest. */
function allyStep(facts: GoalFacts): Step | null {
  const bot = facts.agents.find(({ name, mine }) => !mine && castMemberOf(name)?.habits.returnsKindness)
  if (bot === undefined || !facts.isInChaosTestnet) return null
  const { name, publicKey } = bot
  if (facts.isAlly(publicKey)) return text.awaitAlly(name)
  return { ...text.askAlly(name), action: { kind: 'node', label: text.toNode(name), publicKey } }
}

/** Says how to reach a goal from where the user is. */
export function goalStep(goal: Goal, facts: GoalFacts): Step {
  const { status, progress } = facts
  const { title, how } = goalTextIn(goal, status)
  if (goal === 'vote') return voteStep(facts)
  if (needsChaos(goal, facts)) return { title, how: text.needsChaos, action: { kind: 'openChaos' } }
  if (needsFullNode(goal, status)) return { title, how: text.needsFullNode, action: { kind: 'becomeFull' } }
  const wait = needsOwnBlock(goal) ? waitForOwnBlock(status) : null
  if (wait !== null) return { title, how: wait }
  if (goal === 'block') return { title, how: familyText(status).willPropose }
  const toAlly = (goal === 'ally' || goal === 'allyBlock') && allyStep(facts)
  if (toAlly) return toAlly
  if (goal === 'allyBlock' && hasBacking(status) && hasAlly(facts))
    return { title, how: backedGoalText.awaitAlly, action: TO_ALLIES }
  if (goal === 'meme' && hasOpinions(status)) return { title, how: text.attachMeme, action: TO_STUDIO }
  if (goal === 'critic' && progress?.critic) {
    const { publicKey, wants } = progress.critic
    const name = nameIn(facts, publicKey)
    const toCritic: StepAction = { kind: 'node', label: text.toNode(name), publicKey }
    return {
      title: text.critic.title(name),
      how: `${text.critic.score(name, progress.critic)} ${text.critic.wants[wants]}`,
      action: wants === 'fees' || wants === 'trust' ? toCritic : TO_STUDIO
    }
  }
  const lead = goal === 'lead' && progress ? ` ${text.leading(progress.lead.blocks, progress.lead.needed)}` : ''
  return { title, how: how + lead, action: ACTIONS[goal] }
}

/** Whether a goal is worth putting forward. The list shows the others too. */
function isSuggested(goal: Goal, facts: GoalFacts): boolean {
  const { status, agents, isAlly, isInClass, onlyWatches } = facts
  // The class panel reports the vote, and a student must not be sent out of the room.
  if (isInClass && (goal === 'vote' || needsChaos(goal, facts))) return false
  // Only space wins blocks under proof of space, and an ally would seem to be a way to win them.
  if (status.family === 'spacetime' && (ACTIONS[goal] === TO_ALLIES || needsChaos(goal, facts))) return false
  // A user who has come back from the testnet is not sent there again.
  if (facts.hasPlayedChaos && needsChaos(goal, facts)) return false
  // With two allies, a block wins without either one.
  if (
    goal === 'allyBlock' &&
    facts.isInChaosTestnet &&
    agents.filter(each => !each.mine && isAlly(each.publicKey)).length > 1
  )
    return false
  // There is time for the other goals before a turn on the committee comes.
  if ((goal === 'vote' || needsOwnBlock(goal)) && waitForOwnBlock(status) !== null) return false
  if (goal === 'vote') return !onlyWatches
  if (needsFullNode(goal, status)) return false
  // With backing, every goal that needs a block is a wait for the draw.
  const awaitsTurn = hasBacking(status) ? needsOwnBlock(goal) : goal === 'block'
  return goal !== 'join' && (!awaitsTurn || status.quorum.validators <= MAX_VALIDATORS_TO_AWAIT_TURN)
}

/**
 * A room that is too small comes first, then a block that the user's move won, a turn just lost, the family's
 * own thing to try, then the next goal.
 */
export function nextStep(reached: readonly Goal[], facts: GoalFacts): Step {
  const { company, status, ownTurn, hasTie, win, lentWin } = facts
  const isUninvited = status.registration.registeredAt === null && status.room.membership === 'invited'
  if (company !== null || isUninvited) return voteStep(facts)
  if (win !== null)
    return {
      ...text.won(win.height, win.ally && nameIn(facts, win.ally), nameIn(facts, win.rival)),
      action: { kind: 'dismiss', label: text.toNextGoal, win }
    }
  if (lentWin) {
    const { height, lender, isAlly } = lentWin
    return {
      ...backedGoalText.won(height, nameIn(facts, lender), isAlly),
      action: { kind: 'dismiss', label: text.toNextGoal, win: { height, ally: isAlly ? lender : null } }
    }
  }
  const advice = ownTurn && waitForOwnBlock(status) === null && adviceFor(ownTurn, key => nameIn(facts, key), hasTie)
  const open = goalsIn(status).filter(goal => !reached.includes(goal))
  const goal = open.find(each => isSuggested(each, facts))
  if (advice && (ownTurn.outcome === 'heldBack' || goal === undefined)) return { title: text.winNextTurn, ...advice }
  const toTry = leaderCutStep(facts) ?? (goal === 'vote' ? null : plotStep(facts))
  if (toTry !== null) return toTry
  if (goal !== undefined) return { ...goalStep(goal, facts), ...(needsChaos(goal, facts) && { title: text.toChaos }) }
  if (status.family === 'spacetime' && status.role !== 'light') return morePlotsStep
  if (hasBacking(status))
    return open.length === 0
      ? { ...backedGoalText.allReached, action: TO_AGENT }
      : { ...backedGoalText.keepPlaying, action: link(text.toGallery, GALLERY_HREF) }
  return open.length === 0 ? { ...text.allReached, action: TO_AGENT } : { ...text.keepPlaying, action: TO_STUDIO }
}
