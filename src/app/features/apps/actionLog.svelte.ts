/** Collects an application's final actions, what each player's copy made of them, and its errors. */
import type { ChannelMessage } from '#bridge/apps/channels'
import type { FrameEvent } from '#library/host/frameHost'
import { problemOf } from './frameProblems'
import type { Problem } from './frameProblems'

/** The most errors that are listed, because a file can raise any number. */
const MAX_PROBLEMS = 20
/** Changes are shown this much later, so that catching up does not redraw the list for every action. */
const REDRAW_MS = 100

type Verdict = Extract<FrameEvent, { type: 'verdict' }>

export interface LoggedAction {
  readonly key: string
  readonly channel: string
  readonly message: ChannelMessage
  /** By player. A copy that has not applied the action has none. */
  readonly verdicts: Readonly<Record<string, Verdict>>
}

export function copiesDiffer({ verdicts }: LoggedAction): boolean {
  const outcomes = Object.values(verdicts).map(({ refusal, state }) => `${refusal === null}/${state?.hash}`)
  return outcomes.some(outcome => outcome !== outcomes[0])
}

export class ActionLog {
  /** Oldest first. */
  actions = $state.raw<readonly LoggedAction[]>([])
  problems = $state.raw<readonly Problem[]>([])
  readonly #byKey = new Map<string, LoggedAction>()
  #isRedrawDue = false

  take(player: string, event: FrameEvent): void {
    if (event.type === 'actions') this.#addActions(event.channel, event.messages)
    else if (event.type === 'verdict') this.#addVerdict(player, event)
    else this.#addProblem(problemOf(event))
  }

  #addActions(channel: string, messages: readonly ChannelMessage[]): void {
    for (const message of messages) {
      const key = `${channel}/${message.index}`
      if (!this.#byKey.has(key)) this.#set({ key, channel, message, verdicts: {} })
    }
  }

  /** Only the node adds rows, so an application cannot invent an action or its sender. */
  #addVerdict(player: string, verdict: Verdict): void {
    const action = this.#byKey.get(`${verdict.channel}/${verdict.index}`)
    if (action !== undefined) this.#set({ ...action, verdicts: { ...action.verdicts, [player]: verdict } })
  }

  /** Both players report a mistake in the rules, each perhaps for another action, so a line is listed once. */
  #addProblem(problem: Problem | null): void {
    if (problem === null || this.problems.length >= MAX_PROBLEMS) return
    const causeOf = ({ text, line }: Problem): string => `${line}/${text.replace(/^.*?: apply\(\)/, '')}`
    if (this.problems.every(known => causeOf(known) !== causeOf(problem))) this.problems = [...this.problems, problem]
  }

  #set(action: LoggedAction): void {
    this.#byKey.set(action.key, action)
    if (this.#isRedrawDue) return
    this.#isRedrawDue = true
    setTimeout(() => {
      this.#isRedrawDue = false
      this.actions = [...this.#byKey.values()]
    }, REDRAW_MS)
  }
}
