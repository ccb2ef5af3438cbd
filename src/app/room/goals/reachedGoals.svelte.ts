/** Notices the goals that the user reaches, and remembers them across reloads and rooms. */
import { untrack } from 'svelte'
import type { MemeView } from '#shared/social/memes'
import { browserStorage, loadFields, loadJson, onStorageChange, saveJson } from '../../session/browserStorage.ts'
import type { NodeState } from '../../session/nodeState.svelte.ts'
import type { Session } from '../../session/session.svelte.ts'
import { blockMemes } from '../live/blockMemes.svelte.ts'
import { isVoting } from '../why/isVoting.ts'
import { GOALS, type Goal, type ReportedWin } from './step.ts'

const STORAGE_KEY = 'quorumble.goals'
const GUIDE_STORAGE_KEY = 'quorumble.guide'

/** What releases up to 0.4.0 stored about their guide to a first agent. Only `passed` is read. */
interface GuideProgress {
  passed?: Partial<Record<GuideStep, 'done' | 'skipped'>> | null
  block?: string | null
  meme?: string | null
  ally?: { members: string[] } | { id: string } | null
}
type GuideStep = 'start' | 'block' | 'votes' | 'meme' | 'ally'
/** The guide's step for each goal. Its step `ally` needed only an offer, so it proves no alliance. */
const GUIDE_STEPS: Partial<Record<Goal, GuideStep>> = { agent: 'start', block: 'block', meme: 'meme' }
/** The later goals that cannot be reached without a goal. */
const IMPLIED_BY: Partial<Record<Goal, readonly Goal[]>> = {
  join: GOALS,
  ally: ['allyBlock'],
  block: ['allyBlock', 'memeBlock'],
  meme: ['loved', 'memeBlock']
}

const withImplied = (goals: readonly unknown[]): Goal[] =>
  GOALS.filter(goal => [goal, ...(IMPLIED_BY[goal] ?? [])].some(each => goals.includes(each)))

export function loadGoals(storage: Storage | null): Goal[] {
  const stored = loadJson(storage, STORAGE_KEY)
  const { passed } = loadFields(storage, GUIDE_STORAGE_KEY) as GuideProgress
  const fromGuide = GOALS.filter(goal => GUIDE_STEPS[goal] && passed?.[GUIDE_STEPS[goal]] === 'done')
  return withImplied([...(Array.isArray(stored) ? (stored as unknown[]) : []), ...fromGuide])
}

/** Returns the goals of which a node's view holds evidence. A light node has only events and memes. */
export function goalsShownBy(
  view: Pick<NodeState, 'status' | 'events' | 'chain' | 'social' | 'agent'>,
  memes: readonly MemeView[]
): Goal[] {
  const { status, events, chain, social, agent } = view
  if (status === null) return []
  const me = status.publicKey
  const ownMemes = memes.filter(({ mine }) => mine)
  const evidence: Partial<Record<Goal, boolean>> = {
    join: true,
    vote: status.role !== 'light' && isVoting(status),
    block:
      events.some(({ kind }) => kind === 'won') ||
      chain?.blocks.some(block => block.proposer === me && block.status === 'final' && block.height > 0) ||
      social?.standings?.rows.some(({ publicKey, blocks }) => publicKey === me && blocks > 0),
    ally:
      events.some(({ mine, topic }) => mine && topic === 'alliance') ||
      social?.alliances.some(({ mine, formedAt }) => mine && formedAt > 0),
    meme: ownMemes.length > 0 || events.some(({ mine, topic }) => mine && topic === 'meme'),
    loved: ownMemes.some(({ reactedBy }) => reactedBy.some(({ reaction }) => reaction === 'love')),
    agent: agent?.program === 'own'
  }
  return withImplied([...GOALS.filter(goal => evidence[goal]), ...(social?.standings?.goals.reached ?? [])])
}

export const reachedGoals = $state({ all: loadGoals(browserStorage()), dismissedWins: [] as ReportedWin[] })

/** Keeps `reachedGoals` up to date. Call it while a component that lives as long as the node initialises. */
export function watchGoals(session: Session): void {
  function add(goals: readonly Goal[]): void {
    reachedGoals.all = withImplied([...reachedGoals.all, ...loadGoals(browserStorage()), ...goals])
  }
  $effect(() => onStorageChange(STORAGE_KEY, () => add([])))
  $effect(() => {
    const shown = goalsShownBy(session.node, blockMemes.latest)
    untrack(() => {
      if (shown.every(goal => reachedGoals.all.includes(goal))) return
      add(shown)
      saveJson(browserStorage(), STORAGE_KEY, reachedGoals.all)
    })
  })
}
