/**
 * Runs the user's agent on this node. The configuration is passed to the core immediately. The
 * script is called once per height, and its decision reaches the core as an input.
 *
 * The node never waits for a script. If a decision arrives too late, the configuration alone
 * applies.
 */
import { MAX_SCRIPT_LENGTH } from '#agent/config/config'
import type { AgentProgram, ProducerConfig } from '#agent/config/config'
import { parseConfig } from '#agent/config/toml'
import type { Problem } from '#agent/config/toml'
import { effectivePersonality } from '#agent/producer'
import { MEME_INTERVAL_BLOCKS } from '#agent/social/cycle'
import { validateDecision, MAX_WEIGHT_SHIFT } from '#agent/script/decision'
import type { Decision } from '#agent/script/decision'
import { wasOvertaken } from '#agent/script/overtaken'
import { draftOf } from '#agent/script/scriptMeme'
import { offerIntent, socialIntents } from '#agent/script/socialIntents'
import type { ScriptFailure, ScriptRun, ScriptView } from '#agent/script/view'
import type { TransactionIntent } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { formatScriptMessage } from '#agent/script/message'
import type { ScriptListener } from '#agent/script/message'
import type { AgentRunView, DryRunRow, ScriptStatus } from '#shared/views/agents'
import { equalBytes, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { isBacked } from '#core/families/midnight/rules'
import { PERSONALITIES } from '#core/opinions/personalities'
import type { Personality } from '#core/opinions/personalities'
import type { Input } from '../../base/messages.ts'
import type { NodeCore } from '../../full/nodeCore.ts'
import { expectsOwnBlock, isWaitingForSeat } from '../../queries/ownSeat.ts'
import type { PeerLink, ScriptRunner } from '../../ports.ts'
import { scriptView } from '../../views/scriptView.ts'
import { SocialAgent } from '../../social/socialAgent.ts'
import { nameOf } from '../../queries/agentName.ts'
import { LiveAllySearch } from './liveAllySearch.ts'
import { PersonalityDeclarer } from './personalityDeclarer.ts'
import { ScriptReporter } from './scriptReporter.ts'

/**
 * A script is disabled after this many consecutive aborted calls. A single abort may only mean that
 * the machine was busy.
 */
const MAX_STRIKES = 3
/** The default and maximum number of past heights in a dry run. */
export const DRY_RUN_HEIGHTS = 20
/** The failures that count towards `MAX_STRIKES`. Other failures are only reported. */
const STRIKE_FAILURES: readonly ScriptFailure[] = ['out-of-fuel', 'out-of-memory']

/** The operations that an `AgentRunner` can perform on its node. */
export interface AgentHost {
  readonly core: NodeCore
  now(): number
  links(): readonly Pick<PeerLink, 'peerId' | 'transport'>[]
  input(input: Input): void
  submit(intent: TransactionIntent): Promise<ApiResult<{ id: string }>>
  /**
   * Keeps the sum that scripts have spent, so that a restart does not renew their limit. `store` resolves with whether
   * it has succeeded. A simulated node leaves this out, because it never restarts an agent.
   */
  spending?: { read(): number; store(total: number): Promise<boolean> }
  /** Whether the node has caught up. A simulated node leaves this out, because it has every block from the start. */
  isCurrent?(): boolean
  log(text: string): void
  /** Loads the script sandbox. Null on platforms that have none. */
  openScripts: (() => Promise<ScriptRunner>) | null
  /**
   * Whether the personality that a program chooses is declared on the chain. A simulated node leaves
   * this out, because one more transaction would change the result of every recorded contest.
   */
  declaresPersonality?: true
}

interface RunningScript {
  source: string
  runner: ScriptRunner
  reporter: ScriptReporter
  status: Omit<ScriptStatus, 'spent'>
  memory: unknown
  /** The last height for which the script was called. */
  lastAskedHeight: number
  busy: boolean
  strikes: number
  /**
   * Whether the script's last decision included social actions. If so, the configured social agent
   * takes no actions of its own. It also waits for the first decision.
   */
  social: boolean
  /** The height of the script's last meme. */
  lastMemeHeight: number
}

export class AgentRunner {
  readonly host: AgentHost
  #program: AgentRunView['program'] = 'default'
  #fromHeight = 0
  #running: RunningScript | null = null
  /** Null while the default program runs, because the default makes no memes or alliances. */
  #socialAgent: SocialAgent | null = null
  #isSteppingSocial = false
  /** What all scripts have spent since the owner last renewed the limit, in thousandths. */
  #spent: number
  readonly #allySearch: LiveAllySearch
  readonly #declarer: PersonalityDeclarer | null

  constructor(host: AgentHost) {
    this.host = host
    this.#spent = host.spending?.read() ?? 0
    this.#allySearch = new LiveAllySearch(host)
    this.#declarer = host.declaresPersonality ? new PersonalityDeclarer(host) : null
  }

  /** Whether a configuration or script has replaced the default program. */
  get hasOwnProgram(): boolean {
    return this.#program === 'own'
  }

  /**
   * Starts a program. It is validated first, so an invalid program changes nothing. An empty
   * program restores the default.
   * @param listener receives the script's output and errors, which also go to the node's log
   * @param renewsSpendLimit forgets what earlier scripts have spent. Only the owner may ask for that, never a restart.
   * @returns the first height to which the program applies
   */
  async run(
    { toml, script }: AgentProgram,
    listener?: ScriptListener,
    renewsSpendLimit = false
  ): Promise<ApiResult<{ fromHeight: number }>> {
    const checked = checkProgram(toml, script, this.host.openScripts !== null)
    if (!checked.ok) return checked
    const runner = script === null ? null : await this.host.openScripts!().catch(() => null)
    if (script !== null && runner === null) return NO_SANDBOX
    this.#endScript()
    if (renewsSpendLimit) void this.#setSpent(0)
    const { core } = this.host
    this.#program = toml === '' && script === null ? 'default' : 'own'
    this.#fromHeight = core.rounds.round
    this.#socialAgent =
      this.#program === 'default' ? null : (this.#socialAgent ?? new SocialAgent(core, this.#allySearch))
    this.host.input({ type: 'configure', config: checked.value })
    this.#declarer?.choose(checked.value.personality)
    if (script !== null && runner !== null)
      this.#running = {
        source: script,
        runner,
        reporter: new ScriptReporter(message => {
          this.host.log(formatScriptMessage('Script', message))
          listener?.(message)
        }),
        status: initialStatus(checked.value),
        memory: null,
        lastAskedHeight: 0,
        busy: false,
        strikes: 0,
        social: true,
        lastMemeHeight: -MEME_INTERVAL_BLOCKS
      }
    this.host.log(
      `The agent runs ${this.#program === 'default' ? 'the default configuration' : 'a custom configuration'}${script === null ? '' : ' and a script'} from #${this.#fromHeight}.`
    )
    this.follow()
    return { ok: true, value: { fromHeight: this.#fromHeight } }
  }

  stop(): void {
    this.#socialAgent = null
    this.#endScript()
  }

  #endScript(): void {
    this.#running?.runner.stop()
    this.#running = null
  }

  /** Call this after each input, so that the script runs once in every new round. */
  follow(): void {
    this.#declarer?.follow()
    this.#stepSocial()
    this.#stepScript()
  }

  /**
   * Submits the meme and alliance transactions that the configured agent requests. They are not
   * awaited, so they never delay a block. Rejected requests cost nothing and are ignored.
   */
  #stepSocial(): void {
    // Submitting a transaction is itself an input to the node, so this method can be re-entered.
    if (this.#isSteppingSocial || this.#socialAgent === null) return
    this.#isSteppingSocial = true
    try {
      for (const intent of this.#socialAgent.step(this.#running?.social === true)) void this.host.submit(intent)
    } finally {
      this.#isSteppingSocial = false
    }
  }

  #stepScript(): void {
    const running = this.#running
    const { round } = this.host.core.rounds
    if (running === null || running.busy || running.status.state === 'stopped' || running.lastAskedHeight === round)
      return
    // A payment that the script decided on an old block would be a real one.
    if (this.host.isCurrent?.() === false) return
    const view = this.#currentView(running)
    if (view === null) return
    running.lastAskedHeight = round
    running.busy = true
    void this.#callScript(running, view)
  }

  async #callScript(running: RunningScript, view: ScriptView): Promise<void> {
    const run = await running.runner.run(running.source, view)
    if (running !== this.#running) return
    const decision = this.#recordRun(running, run, view.height)
    this.host.input({ type: 'decide', height: view.height, decision })
    // The next view must show what these transfers leave of the limit.
    if (decision !== null) await this.#submitTransfers(running, decision, view.height)
    running.busy = false
    if (decision !== null) await this.#submitSocial(running, decision, view)
    this.follow()
  }

  #currentView(running: RunningScript): ScriptView | null {
    const { core } = this.host
    const parent = core.rounds.notarisedAt(core.rounds.round - 1)[0]
    if (parent?.state == null) return null
    return scriptView(core, {
      parent,
      state: parent.state,
      rank: isWaitingForSeat(core) ? null : (core.rounds.turnOn(parent)?.rank ?? null),
      waiting: core.mempool.ordered(),
      now: this.host.now(),
      finalHeight: core.tree.final.height,
      peers: this.host.links().length,
      limits: limitsOf(core, core.production.config, this.#spent),
      memory: running.memory
    })
  }

  #recordRun(running: RunningScript, run: ScriptRun, height: number): Decision | null {
    const { status } = running
    const { fuelMilli, memoryBytes, wallMs } = run
    const { core } = this.host
    const checkedRun = checkScriptRun(run, core, Math.max(0, status.spendLimit - this.#spent), core.production.config)
    running.status = { ...status, fuelMilli, memoryBytes, wallMs, lastHeight: height, problem: checkedRun.problem }
    running.social = checkedRun.decision !== null && checkedRun.decision.social !== null
    running.reporter.output(height, run.output ?? [])
    if (checkedRun.problem !== null)
      running.reporter.error(height, checkedRun.problem, run.result.ok ? null : run.result.line)
    if (checkedRun.decision !== null) {
      running.reporter.note(height, checkedRun.decision.note)
      running.strikes = 0
      running.memory = checkedRun.decision.memory === null ? null : JSON.parse(checkedRun.decision.memory)
      running.status.decisions++
      running.status.note = checkedRun.decision.note
      return checkedRun.decision
    }
    running.status.failures++
    running.strikes = checkedRun.code !== null && STRIKE_FAILURES.includes(checkedRun.code) ? running.strikes + 1 : 0
    if (running.strikes >= MAX_STRIKES) this.#disableScript(running, height)
    return null
  }

  #disableScript(running: RunningScript, height: number): void {
    running.status.state = 'stopped'
    running.runner.stop()
    running.reporter.stopped(
      height,
      `The script was stopped after ${MAX_STRIKES} calls in a row exceeded its time or memory limit. The agent now uses only its configuration.`
    )
  }

  /**
   * Submits the script's transfers in the same way as a user's. A transfer that the node rejects
   * does not count towards the limit on what the script may spend. The sum is stored first, so a
   * crash can only leave it too high.
   */
  async #submitTransfers(running: RunningScript, { transfers }: Decision, height: number): Promise<void> {
    for (const { to, amount } of transfers) {
      if (running !== this.#running || this.#spent + amount > running.status.spendLimit) return
      const storing = this.#setSpent(this.#spent + amount)
      const isStored = storing === undefined || (await storing)
      // The owner may have stopped the script or renewed its limit meanwhile.
      if (running !== this.#running) return
      const sent = isStored ? await this.host.submit({ kind: 'transfer', to, amount: String(amount) }) : SUM_NOT_STORED
      if (sent.ok || running !== this.#running) continue
      void this.#setSpent(this.#spent - amount)
      reportRejection(running, height, `A transfer was rejected: ${sent.message}`)
    }
  }

  #setSpent(total: number): Promise<boolean> | undefined {
    this.#spent = total
    return this.host.spending?.store(total)
  }

  /**
   * Submits the script's social actions. Memes are limited to the same rate as for an agent without
   * a script, in addition to the chain's own limits.
   */
  async #submitSocial(running: RunningScript, { social }: Decision, view: ScriptView): Promise<void> {
    if (social === null) return
    const { height } = view
    const intents = socialIntents(social)
    const { meme, offer } = social
    const terms = offer === undefined ? null : this.#allySearch.termsForScript(offer)
    if (offer !== undefined && terms !== null) intents.push(offerIntent(offer, terms))
    if (meme !== null && height - running.lastMemeHeight >= MEME_INTERVAL_BLOCKS) {
      running.lastMemeHeight = height
      const { core } = this.host
      // With backing, a meme earns tickets, so it must not wait until the agent wins a block.
      const attach = expectsOwnBlock(core) && !isBacked(core.tree.final.state!.config)
      intents.push({ kind: 'meme', draft: draftOf(meme, nameOf(core, core.publicKey), height), attach })
    }
    for (const intent of intents) {
      const sent = await this.host.submit(intent)
      if (!sent.ok && !wasOvertaken(intent, sent.code, view))
        reportRejection(
          running,
          height,
          `${SOCIAL_INTENT_LABELS[intent.kind] ?? 'A request'} was rejected: ${sent.message}`
        )
    }
  }

  /**
   * Computes what a script would have decided at the most recent heights. Past mempool contents are
   * not retained, so each block's own transactions are used in their place.
   * @returns one row per height, newest first
   */
  async dryRun({ toml, script }: AgentProgram, heights = DRY_RUN_HEIGHTS): Promise<ApiResult<DryRunRow[]>> {
    const checked = checkProgram(toml, script, this.host.openScripts !== null)
    if (!checked.ok) return checked
    if (script === null) return reject('no-script', 'There is no script to try. Write a script first.')
    const runner = await this.host.openScripts!().catch(() => null)
    if (runner === null) return NO_SANDBOX
    const rows: DryRunRow[] = []
    let memory: unknown = null
    try {
      for (const entry of lastBlocks(this.host.core, Math.min(heights, DRY_RUN_HEIGHTS))) {
        const parent = this.host.core.tree.get(entry.parent)
        if (parent?.state == null) continue
        const view = this.#pastView(entry, parent, checked.value, memory)
        const run = await runner.run(script, view)
        const checkedRun = checkScriptRun(run, this.host.core, checked.value.script.spendLimit, checked.value)
        if (checkedRun.decision !== null)
          memory = checkedRun.decision.memory === null ? null : JSON.parse(checkedRun.decision.memory)
        rows.unshift(dryRunRowOf(this.host.core, entry, view, run, checkedRun))
      }
    } finally {
      runner.stop()
    }
    return rows.length === 0
      ? reject('no-blocks', 'There are no blocks to try the script on yet. Wait for the first block.')
      : { ok: true, value: rows }
  }

  #pastView(entry: BlockEntry, parent: BlockEntry, config: ProducerConfig, memory: unknown): ScriptView {
    const { core } = this.host
    const state = parent.state!
    const mine = equalBytes(entry.header.proposer, core.publicKey)
    const rankingIndex = core.rules
      .familyOf(state)
      .ranking(state)
      .findIndex(({ publicKey }) => equalBytes(publicKey, core.publicKey))
    return scriptView(core, {
      parent,
      state,
      rank: mine ? entry.header.rank : rankingIndex < 0 ? null : rankingIndex,
      waiting: entry.transactions ?? [],
      now: entry.header.timestamp,
      finalHeight: Math.max(0, parent.height - 1),
      peers: this.host.links().length,
      limits: limitsOf(core, config, 0),
      memory
    })
  }

  view(): Pick<AgentRunView, 'program' | 'fromHeight' | 'script' | 'social'> {
    return {
      social: this.#socialAgent?.life() ?? null,
      program: this.#program,
      fromHeight: this.#fromHeight,
      script: this.#running === null ? null : { ...this.#running.status, spent: this.#spent }
    }
  }
}

function reportRejection(running: RunningScript, height: number, problem: string): void {
  running.status.problem = problem
  running.reporter.error(height, problem, null)
}

interface CheckedRun {
  decision: Decision | null
  problem: string | null
  code: ScriptFailure | null
}

function checkScriptRun({ result }: ScriptRun, core: NodeCore, spendLeft: number, config: ProducerConfig): CheckedRun {
  if (!result.ok) return { decision: null, problem: result.message, code: result.code }
  const admitted = validateDecision(result.json, { personality: personalityOf(core, config), spendLeft })
  return admitted.ok
    ? { decision: admitted.value, problem: null, code: null }
    : { decision: null, problem: `${admitted.detail}.`, code: null }
}

const SOCIAL_INTENT_LABELS: Partial<Record<TransactionIntent['kind'], string>> = {
  meme: 'A meme',
  interact: 'An interaction',
  react: 'A reaction',
  judge: 'An opinion on a conflict',
  'propose-alliance': 'An alliance offer',
  'accept-alliance': 'A reply to an alliance offer',
  'decline-alliance': 'A reply to an alliance offer'
}

const NO_SANDBOX = reject(
  'no-sandbox',
  'The script sandbox could not be loaded. Reload the page when its server is reachable.'
)

const SUM_NOT_STORED = reject(
  'not-stored',
  'The node cannot store what the script has spent, so a restart could exceed the spend limit. Free some space.'
)

function checkProgram(toml: string, script: string | null, sandbox: boolean): ApiResult<ProducerConfig> {
  const { config, problems } = parseConfig(toml)
  if (config === null)
    return reject('bad-config', formatProblem(problems.find(({ severity }) => severity === 'error')!))
  if (script === null) return { ok: true, value: config }
  if (!sandbox) return reject('no-sandbox', 'Scripts can only run in a browser tab.')
  if (script.length > MAX_SCRIPT_LENGTH)
    return reject(
      'script-too-long',
      `The script is too long. It has ${script.length} characters, and the limit is ${MAX_SCRIPT_LENGTH}.`
    )
  return { ok: true, value: config }
}

function formatProblem({ key, line, message }: Problem): string {
  const location = [line === null ? '' : `line ${line}`, key].filter(part => part !== '').join(', ')
  return location === '' ? message : `${location}: ${message}`
}

function reject(code: string, message: string): ApiFailure {
  return { ok: false, code, message }
}

function limitsOf(core: NodeCore, config: ProducerConfig, spent: number): ScriptView['limits'] {
  const { maxTransactions, script } = config
  return {
    maxTransactions,
    spendLeft: Math.max(0, script.spendLimit - spent),
    weights: personalityOf(core, config).weights,
    weightShift: MAX_WEIGHT_SHIFT
  }
}

/**
 * Returns the personality (traits for judging blocks) whose weights a script adjusts. A simulated
 * node may have no personality, and then uses the first personality type.
 */
function personalityOf(core: NodeCore, config: ProducerConfig): Personality {
  return effectivePersonality(config, core.production.defaultPersonality, null) ?? PERSONALITIES[0]!
}

function initialStatus({ script }: ProducerConfig): RunningScript['status'] {
  return {
    state: 'running',
    problem: null,
    decisions: 0,
    failures: 0,
    fuelMilli: 0,
    memoryBytes: 0,
    wallMs: 0,
    spendLimit: script.spendLimit,
    lastHeight: null,
    note: ''
  }
}

/**
 * Returns the newest blocks on the head's branch, oldest first. Genesis is excluded because it has
 * no proposer.
 */
function lastBlocks(core: NodeCore, count: number): BlockEntry[] {
  const found: BlockEntry[] = []
  for (
    let entry: BlockEntry | undefined = core.head();
    entry !== undefined && entry.height > 0 && found.length < count;
    entry = core.tree.get(entry.parent)
  )
    found.unshift(entry)
  return found
}

function dryRunRowOf(
  core: NodeCore,
  entry: BlockEntry,
  view: ScriptView,
  { result, fuelMilli, memoryBytes, wallMs }: ScriptRun,
  { decision, problem }: CheckedRun
): DryRunRow {
  const proposer = nameOf(core, entry.header.proposer)
  return {
    height: entry.height,
    hash: entry.hash,
    proposer,
    mine: toHex(entry.header.proposer) === toHex(core.publicKey),
    waiting: view.mempool.count,
    fees: String(view.mempool.fees),
    decision:
      decision === null
        ? null
        : {
            produce: decision.produce,
            maxTransactions: decision.maxTransactions,
            order: decision.ordering,
            transfers: decision.transfers.length,
            weights: decision.weights !== null,
            social:
              decision.social === null
                ? null
                : {
                    meme: decision.social.meme !== null,
                    words: decision.social.words.length,
                    answers: decision.social.answers.length
                  },
            note: decision.note
          },
    problem,
    line: result.ok ? null : result.line,
    fuelMilli,
    memoryBytes,
    wallMs
  }
}
