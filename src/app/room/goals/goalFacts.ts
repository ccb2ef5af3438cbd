import type { Session } from '../../session/session.svelte.ts'
import { openClass } from '../../session/openClass.svelte.ts'
import { openAlliancesWith } from '../live/ownAlliances.ts'
import { companyOf } from '../live/bots.svelte.ts'
import type { GoalFacts } from './goals.ts'
import { leaderCut } from './leaderCut.svelte.ts'
import { reachedGoals } from './reachedGoals.svelte.ts'

/** An older win is no longer news, and the next goal takes its place. */
const RECENT_WIN_BLOCKS = 90

/** Collects what the steps depend on, or returns null while this tab is not a node. */
export function goalFacts(session: Session): GoalFacts | null {
  const { status, me, agents, names, social, persuasion, round } = session.node
  if (!session.live || status === null) return null
  return {
    status,
    me,
    agents,
    names,
    company: companyOf(session),
    progress: social?.standings?.goals ?? null,
    ownTurn: persuasion?.own ?? null,
    hasTie: publicKey => openAlliancesWith(social, publicKey).length > 0,
    isAlly: publicKey => openAlliancesWith(social, publicKey).some(each => each.status === 'active'),
    win:
      social?.standings?.goals.wins.find(win =>
        reachedGoals.dismissedWins.every(({ height, ally }) => height !== win.height || ally !== win.ally)
      ) ?? null,
    lentWin:
      social?.standings?.goals.lentWins?.find(
        win =>
          status.height - win.height <= RECENT_WIN_BLOCKS &&
          reachedGoals.dismissedWins.every(({ height }) => height !== win.height)
      ) ?? null,
    space: round?.space,
    leaderCut: session.settings.isInTestnet ? leaderCut.stageIn(status.networkId) : undefined,
    isInChaosTestnet: session.settings.isInChaosRoom,
    hasPlayedChaos: reachedGoals.all.some(goal => ['allyBlock', 'memeBlock', 'critic'].includes(goal)),
    isInClass: openClass.board?.isOver === false,
    onlyWatches: session.settings.role === 'light',
    isLargeRoom: session.tab.role.votingDownload !== null
  }
}
