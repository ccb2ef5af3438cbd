/** Collects an application's final actions, what each player's copy made of them, its errors and what it prints. */
import type { ChannelMessage } from '#shared/apps/channels'
import type { FrameEvent } from '#library/host/frameHost'
import type { RecordedAction } from '#library/host/replaySource'
import { problemOf } from './frameProblems.ts'
import type { Problem } from './frameProblems.ts'

/** The most errors that are listed, because a file can raise any number. */
const MAX_PROBLEMS = 20
/** The most lines of the console that are kept. */
const MAX_LINES = 100
/** Changes are shown this much later, so that catching up does not redraw the list for every action. */
const REDRAW_MS = 100

type Verdict = Extract<FrameEvent, { type: 'verdict' }>

export interface PrintedLine {
  player: string
  text: string
}

export interface LoggedAction extends RecordedAction {
  readonly key: string
  /** The verdict under the rules before the last edit, if the action is replayed. */
  readonly before?: Verdict | undefined
  /** By player. A copy that has not applied the action has none. */
  readonly verdicts: Readonly<Record<string, Verdict>>
}

export function copiesDiffer({ verdicts }: LoggedAction): boolean {
  const outcomes = Object.values(verdicts).map(({ refusal, state }) => `${refusal === null}/${state?.hash}`)
  return outcomes.some(outcome => outcome !== outcomes[0])
}

const verdictOn = ({ verdicts }: LoggedAction): Verdict | undefined => Object.values(verdicts)[0]

export function hasVerdictChanged(action: LoggedAction): boolean {
  const verdict = verdictOn(action)
  return verdict !== undefined && action.before !== undefined && verdict.refusal !== action.before.refusal
}

const inChainOrder = (actions: Iterable<LoggedAction>): LoggedAction[] =>
  [...actions].sort((a, b) => a.message.height - b.message.height || a.message.position - b.message.position)

export class ActionLog {
  readonly replayed: readonly LoggedAction[]
  /** Oldest first. */
  actions = $state.raw<readonly LoggedAction[]>([])
  problems = $state.raw<readonly Problem[]>([])
  lines = $state.raw<readonly PrintedLine[]>([])
  readonly #byKey = new Map<string, LoggedAction>()
  /** The replayed actions with their earlier verdicts, by key. */
  readonly #earlier: ReadonlyMap<string, LoggedAction>
  #lines: PrintedLine[] = []
  #isRedrawDue = false

  /** @param replayed the actions of an earlier log, with which this one's channels start */
  constructor(replayed: readonly LoggedAction[] = []) {
    this.replayed = replayed
    this.#earlier = new Map(
      replayed.map(action => [action.key, { ...action, before: verdictOn(action) ?? action.before, verdicts: {} }])
    )
  }

  /** The whole game. It includes replayed actions that the file has not read, as after a syntax error. */
  get record(): LoggedAction[] {
    return inChainOrder(new Map([...this.#earlier, ...this.#byKey]).values())
  }

  take(player: string, event: FrameEvent): void {
    if (event.type === 'actions') this.#addActions(event.channel, event.messages)
    else if (event.type === 'verdict') this.#addVerdict(player, event)
    else if (event.type === 'log') this.#addLine({ player, text: event.text })
    else this.#addProblem(problemOf(event))
  }

  #addActions(channel: string, messages: readonly ChannelMessage[]): void {
    for (const message of messages) {
      const key = `${channel}/${message.index}`
      if (!this.#byKey.has(key)) this.#set(this.#earlier.get(key) ?? { key, channel, message, verdicts: {} })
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

  #addLine(line: PrintedLine): void {
    this.#lines = [...this.#lines.slice(1 - MAX_LINES), line]
    this.#redrawSoon()
  }

  #set(action: LoggedAction): void {
    this.#byKey.set(action.key, action)
    this.#redrawSoon()
  }

  #redrawSoon(): void {
    if (this.#isRedrawDue) return
    this.#isRedrawDue = true
    setTimeout(() => {
      this.#isRedrawDue = false
      this.actions = inChainOrder(this.#byKey.values())
      this.lines = this.#lines
    }, REDRAW_MS)
  }
}
