/**
 * Loads lazy modules while the server is still reachable, so that a room can continue after its
 * server has stopped.
 */
import { openClass } from '../session/openClass.svelte.ts'
import { wasServedToClass } from '../session/declaredServer.ts'
import { LAZY_PARTS } from '../room/live/lazyParts.ts'
import { LAZY_COMPONENTS } from '../shell/lazyComponents.ts'
import { SCREEN_LOADERS } from '../shell/screenTable.ts'

type Loader = () => Promise<unknown>

/** Delay before each module, so that prefetching does not compete with the node's traffic. */
const MODULE_DELAY_MS = 200
/** A student's page waits at least this long, so that the rest of the class can join first. */
const CLASS_DELAY_MS = 120_000
/** It waits up to this much longer, so that the phones do not all download at once. */
const CLASS_SPREAD_MS = 180_000

/** What the teacher may put on the phones is fetched sooner, at some time within this span after the join. */
const NEXT_IN_CLASS_MS = { from: 20_000, spread: 40_000 }

const NEXT_IN_CLASS: Loader[] = [
  SCREEN_LOADERS.apps,
  () => import('../class/experiments/ResultExplanation.svelte'),
  () => import('../class/experiments/ResultPicture.svelte'),
  () => import('../class/teacher/StudentSummary.svelte'),
  () => import('../class/student/EarlierResults.svelte')
]

const sleep = (ms: number) => new Promise(resolve => setTimeout(resolve, ms))

/** What a student can reach from the room. The lab, the course and the agent's editor are most of the rest. */
function studentModules({ help, why }: Record<'help' | 'why', Loader>): Loader[] {
  const { blockPicture, goalsDialog, nodeDialog } = LAZY_PARTS
  const { alliances, block, chain, check, memes, node, you } = SCREEN_LOADERS
  return [why, nodeDialog, check, chain, block, you, blockPicture, memes, alliances, goalsDialog, node, help]
}

/** @param onFailure called for each module that does not load */
export async function prefetchLazyModules(
  dialogs: Record<'help' | 'why', Loader>,
  onFailure: () => void
): Promise<void> {
  const isStudent = wasServedToClass() || openClass.board !== null
  async function loadInTurn(loaders: Loader[]): Promise<void> {
    for (const load of loaders) {
      await sleep(MODULE_DELAY_MS)
      await load().catch(onFailure)
    }
  }
  if (!isStudent) {
    const all = [LAZY_PARTS, LAZY_COMPONENTS, dialogs, SCREEN_LOADERS].flatMap(group => Object.values<Loader>(group))
    // The banner about a stopped server leads to “Why?”, so that comes first.
    return loadInTurn([...new Set([dialogs.why, ...all])])
  }
  const classHasJoined = sleep(CLASS_DELAY_MS + Math.random() * CLASS_SPREAD_MS)
  await sleep(NEXT_IN_CLASS_MS.from + Math.random() * NEXT_IN_CLASS_MS.spread)
  while (openClass.board?.isFilling === true) await sleep(NEXT_IN_CLASS_MS.from)
  await loadInTurn(NEXT_IN_CLASS)
  await classHasJoined
  await loadInTurn(studentModules(dialogs))
}
