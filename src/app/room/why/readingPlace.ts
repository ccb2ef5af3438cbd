/** Opens an answer again when the reader returns to the history entry on which it was open. */
import type { BlockDetail } from '#shared/views/chain'
import type { App } from '../../session/appContext.ts'
import type { Question } from '../../session/question.ts'

/** Where the reader was in an answer. */
export interface ReadingPlace {
  question: Question
  /** The node may have dropped the block by the time that the reader returns. */
  detail: BlockDetail | null
  scrollTop: number
  /** Whether each of the answer's folds is open. */
  folds: boolean[]
}

type Shell = Pick<App, 'router' | 'overlay'>
type EntryState = { why?: ReadingPlace | undefined }

/** The listener outlives the panel. It is here and not in the shell, which loads with the first screen. */
const watched = new WeakSet<Shell['router']>()

function reopen({ router, overlay }: Shell): void {
  const { why } = router.screenState as EntryState
  if (why !== undefined && overlay.open === null) Object.assign(overlay, { question: why.question, open: 'why' })
}

/** @param entry the screen state of the history entry that the reader leaves */
export function keepPlace(shell: Shell, entry: EntryState, place: ReadingPlace): void {
  entry.why = place
  if (watched.has(shell.router)) return
  watched.add(shell.router)
  // A panel that is open on the other entry closes on the same event, and must do so first.
  addEventListener('hashchange', () => setTimeout(reopen, 0, shell))
}

/** Returns the place that was kept for this question, and forgets it, so that a closed answer stays closed. */
export function takePlace(entry: EntryState, question: Question): ReadingPlace | undefined {
  const { why } = entry
  entry.why = undefined
  return why?.question === question ? why : undefined
}
