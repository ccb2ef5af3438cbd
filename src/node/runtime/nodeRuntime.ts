/**
 * The runtime of a full node. It assembles a `NodeCore` with the components in the subfolders
 * (storage, mining, the user's agent), performs its effects, and takes the user's commands. The calls
 * that only read are in fullNodeQueries.ts.
 */
import type { MessageOf } from '#core/encoding/wire'
import { toHex } from '#core/encoding/bytes'
import { quorumWeight } from '#core/state/worldState'
import type { Failure, Result } from '#core/result'
import type { TransactionIntent } from '#shared/api'
import type { Submission } from '#shared/chain/intents'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { MiningStatus } from '#shared/views/production'
import type { Status } from '#shared/views/status'
import type { NodeSlices } from '#shared/views/update'
import type { DiscardedHistory, ResubmissionReport } from '#shared/chain/resubmission'
import type { SpaceView, SpaceCommand } from '#shared/space'
import type { StoredChain } from '../storage/storedChain.ts'
import { openCore } from './storage/openCore.ts'
import type { CoreOptions } from './storage/openCore.ts'
import type { Opening } from '../full/opening.ts'
import { StateAuditor } from '../storage/stateAuditor.ts'
import { FullNodeQueries } from './fullNodeQueries.ts'
import type { OwnEffect } from './fullNodeQueries.ts'
import { submitSignedTransaction } from './submitSignedTransaction.ts'
import type { LiveOptions } from './driver/liveNode.ts'
import type { CoreEvent, Effect, Input, Intent, RequestName } from '../base/messages.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import { fromStoredHeaders } from '../storage/storedHeaders.ts'
import { isRejection } from '../network/ingress.ts'
import { KnownTransactions } from '../network/knownTransactions.ts'
import { submitPendingQuestion } from '../queries/peerQuestion.ts'
import { LightListReader } from './network/lightListReader.ts'
import { DIVERGENCE_WARNINGS, DivergenceMonitor } from './network/divergenceMonitor.ts'
import type { PeerId, ScriptRunner, Topic, Verdict } from '../ports.ts'
import { OwnAgent } from './agent/ownAgent.ts'
import { LogBuffer } from '../views/logBuffer.ts'
import { miningView } from '../views/miningView.ts'
import { miningLogLine, Narrator } from '../views/narrator.ts'
import { agentsView } from '../views/agentViews.ts'
import { chainView, roundView, statusView } from '../views/nodeViews.ts'
import { registeredName } from '../queries/agentName.ts'
import { apiFailure } from '../intents/rejectionMessages.ts'
import { awaitBodies } from './network/awaitBodies.ts'
import { resubmit } from './resubmission.ts'
import { requesterOf, parseIntent } from '../intents/intents.ts'
import { onlineAgents } from '../views/onlineAgents.ts'
import { MinerLauncher } from './plots/minerLauncher.ts'
import type { OpenPlots } from './plots/minerLauncher.ts'
import { StoreEffects } from './storage/storeEffects.ts'

/** How long a leaving node waits for a peer to acknowledge its leave transaction. */
const GOODBYE_TIMEOUT_MS = 2000
/** How often the node audits a part of its state and measures event loop delay. */
const BEAT_INTERVAL_MS = 500
/** A node that is more blocks behind than this may not know the current validator set. */
const MAX_FORWARDING_LAG = 2

export interface RuntimeOptions extends LiveOptions, CoreOptions {
  /** Set for a node without a user, which then answers alliance offers and may play a bot. */
  isUnattended?: boolean
  /** Set for a node with a screen, which records the standings of every block as it becomes final. */
  keepsStandings?: boolean
  /** Opens a sandbox for user scripts. If omitted, this node runs no scripts. */
  openScripts?: () => Promise<ScriptRunner>
  /** Starts the plot thread. If omitted, plots stay small and are held in the node's own memory. */
  openPlots?: OpenPlots
  /**
   * A hook for recording a run. It first receives the start-up data, then each input with its
   * effects. It must not block the node.
   */
  onInput?: (input: Input | Opening, now: number, effects: readonly Effect[]) => void
}

export class NodeRuntime extends FullNodeQueries {
  /** The agent that the user configures and runs on this node. */
  readonly agent: OwnAgent
  readonly #role: RuntimeOptions['role']
  readonly #isRelay: boolean
  readonly #keepsStandings: boolean
  readonly #narrator: Narrator
  /** Recomputes the state root in small periodic steps to detect corruption. */
  readonly #auditor: StateAuditor
  /** Detects when this node's chain or rules have diverged from the room's. */
  readonly #divergenceMonitor: DivergenceMonitor
  readonly #storeEffects: StoreEffects
  readonly #miner: MinerLauncher
  readonly #lightList = new LightListReader(this.kind.peers, this.requests)
  /** The period of contact with the room in which this node last had no block to catch up on. */
  #caughtUpIn: number | null = null

  /**
   * Opens the node and starts its network. Rejects if `openCore` fails or the network cannot start.
   */
  static async open(options: RuntimeOptions, read?: StoredChain): Promise<NodeRuntime> {
    const log = new LogBuffer()
    const now = options.clock.now()
    const { core, opening } = await openCore(options, now, text => log.add(now, 'error', 'store', text), read)
    options.onInput?.(opening, now, [])
    const node = new NodeRuntime(options, core, log)
    const newest = fromStoredHeaders(opening.stateHeaders).at(-1)
    if (newest !== undefined) node.#divergenceMonitor.expectFinal(newest.header)
    await node.start(`started at final height ${core.tree.final.height} as ${opening.name}`)
    return node
  }

  private constructor(options: RuntimeOptions, core: NodeCore, log: LogBuffer) {
    const narrator = new Narrator('owner')
    super(options, core, {
      handle: (input, now) => {
        const effects = core.handle(input, now)
        options.onInput?.(input, now, effects)
        return effects
      },
      publicKey: core.publicKey,
      peers: core.peers,
      signer: core.ownSigner,
      context: {
        networkId: core.networkId,
        finalHeight: () => core.tree.final.height,
        setAt: height => core.rounds.setAt(height),
        isAgent: publicKey => core.agent(publicKey) !== null,
        transactions: new KnownTransactions(core)
      },
      feed: 'blocks',
      startsFollowing: core.wantsFeed,
      events: narrator,
      log,
      keepsAll: options.role === 'archive',
      beatIntervalMs: BEAT_INTERVAL_MS
    })
    this.#role = options.role
    this.#isRelay = options.isRelay === true
    this.#keepsStandings = options.keepsStandings === true
    this.#narrator = narrator
    const ask: DivergenceMonitor['ask'] = (to, name, bytes) => this.requests.ask(to, name, bytes)
    this.#divergenceMonitor = new DivergenceMonitor(core, options.store, ask, found =>
      this.notify('warning', DIVERGENCE_WARNINGS[found])
    )
    this.#auditor = new StateAuditor(
      () => this.timers.now(),
      text => {
        this.incrementCounter('stateMismatches')
        this.notify('error', text)
      }
    )
    this.#storeEffects = new StoreEffects(this.storeWriter, {
      input: input => void this.input(input),
      count: name => this.incrementCounter(name)
    })
    this.#miner = new MinerLauncher(
      {
        core,
        now: () => this.#roomNow,
        submit: intent => this.userCalls.ask<Result<{ id: string }>>(id => this.input({ type: 'submit', id, intent })),
        found: (challenge, answer) => void this.input({ type: 'proved', challenge, answer }),
        count: what =>
          this.incrementCounter(
            { challenges: 'plotChallenges', answers: 'plotAnswers', late: 'plotAnswersLate' }[what]
          ),
        log: text => this.writeLog('info', 'mining', text)
      },
      options.openPlots
    )
    this.agent = new OwnAgent(
      {
        core,
        now: () => this.timers.now(),
        links: () => this.links.transports(),
        input: input => void this.input(input),
        submit: intent => this.submit(intent, 'agent'),
        spending: {
          read: () => core.journal.scriptSpent,
          store: total => {
            this.input({ type: 'scriptSpent', total })
            return this.isJournalStored()
          }
        },
        isCurrent: () => this.#isCurrent(),
        log: text => this.writeLog('info', 'agent', text),
        openScripts: options.openScripts ?? null,
        declaresPersonality: true
      },
      options.isUnattended
    )
  }

  // --------------------------------------------------------------------------- inputs and effects

  protected override input(input: Input): Effect[] {
    const effects = super.input(input)
    try {
      if (this.#keepsStandings) this.standings.follow()
      this.agent.follow()
    } catch (error) {
      // Consensus needs neither of them, so a bug there must not stop a validator.
      this.writeLog('error', 'agent', `The agent or the standings failed at this block: ${String(error)}`)
    }
    this.#miner.tick()
    return effects
  }

  stepAside(isAside: boolean): void {
    this.input({ type: 'stepAside', isAside })
  }

  /** Makes the authority begin no recovery until this is called with false, or the node restarts. */
  holdRecovery(isOn: boolean): void {
    this.input({ type: 'holdRecovery', isOn })
  }

  reserveNonce(isReserved: boolean): void {
    this.input({ type: 'reserveNonce', isReserved })
  }

  /**
   * Ticks and presence messages, the only traffic between blocks, rarely change a view. They
   * trigger an immediate update only if they produce an event.
   */
  protected override isRoutine(input: Input, effects: readonly Effect[]): boolean {
    const isUpkeep = input.type === 'tick' || (input.type === 'gossip' && input.message.kind === 'presence')
    return isUpkeep && !effects.some(({ type }) => type === 'event')
  }

  protected async onGossip(from: PeerId, topic: Topic, bytes: Uint8Array): Promise<Verdict> {
    const message = await this.inbound.gossip(from, topic, bytes)
    if (isRejection(message)) return message.verdict
    const verdict = this.input({ type: 'gossip', from, message }).find(effect => effect.type === 'verdict')
    if (message.kind === 'vote') this.#showMessage(from, message.kind, message.value.height)
    else if (message.kind === 'announce') this.#showMessage(from, message.kind, message.value.header.height)
    return this.inbound.count(verdict?.verdict ?? 'ignore', verdict?.code ?? 'stopped')
  }

  protected override isOutOfSync(): boolean {
    return this.core.blocksBehind > MAX_FORWARDING_LAG || this.#divergenceMonitor.divergence !== null
  }

  /** A server's tabs ask it first for block bodies. */
  protected override prepareAnswer(request: MessageOf<RequestName>): Promise<void> | null {
    return this.#isRelay && request.kind === 'bodiesRequest'
      ? awaitBodies(this.core.tree, request.value.hashes, this.timers)
      : null
  }

  #showMessage(peer: PeerId, kind: 'vote' | 'announce', height: number): void {
    const from = this.core.peers.all().find(note => note.peer === peer)?.publicKey
    const now = this.timers.now()
    if (from != null)
      this.publisher.addPulse({
        from,
        to: toHex(this.core.publicKey),
        kind,
        height,
        sentAt: now,
        arriveAt: now + 300,
        lost: false
      })
  }

  /** Periodic checks of this node's own state and of whether it is still on the room's chain. */
  #audit(): void {
    if (this.core.tree.final.height === 0 && !this.core.isRoomNewer) return
    this.#miner.resume()
    this.#auditor.step(this.core.tree.final)
    this.#divergenceMonitor.follow(this.timers.now())
  }

  protected perform(effect: OwnEffect, now: number): void {
    switch (effect.type) {
      case 'store':
      case 'commit':
      case 'findChunks':
      case 'keepChunks':
        return this.#storeEffects.perform(effect)
      case 'findFinalBlock':
        return void this.blocks.finalAt(effect.height).then(block => this.input({ type: 'finalBlock', block }))
      case 'event':
        return this.#onEvent(effect.event, now)
      case 'verdict':
        return
      default:
        return this.serve(effect)
    }
  }

  #onEvent(event: CoreEvent, now: number): void {
    const name = { final: 'blocksFinal', proposed: 'blocksProposed' }[event.kind as string]
    this.incrementCounter(name ?? event.kind.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase()))
    const narration = this.#narrator.narrate(this.core, event, now)
    if (event.kind === 'anchor-refused') this.#divergenceMonitor.noteCheckpointRejected()
    const mining = miningLogLine(event)
    if (mining !== null) return this.writeLog('info', 'mining', mining)
    const level = event.kind === 'abstained' || event.kind === 'evidence' ? 'warn' : 'info'
    if (narration !== null) this.writeLog(level, 'consensus', narration)
  }

  protected override beat(): void {
    this.#audit()
    if (!this.#isRelay && this.publisher.isRead)
      void this.#lightList.follow(this.links.transports(), this.core.tree.final.height)
    super.beat()
  }

  protected override onHalt(): void {
    this.agent.stop()
    super.onHalt()
    this.#miner.stop()
  }

  // -------------------------------------------------------------------------------------- user API

  status(): Status {
    const status = statusView(
      this.core,
      { ...this.environment, role: this.#role, storeSound: this.storeWriter.isHealthy },
      this.timers.now()
    )
    const { finding, divergence, conflictingPeers } = this.#divergenceMonitor
    const isCurrent = this.#isCurrent()
    if (finding !== null) status.reason = DIVERGENCE_WARNINGS[finding]
    // The room has not paused. It continues without this node.
    if (finding === 'rules') status.paused = null
    return this.withConnection({ ...status, isCurrent, divergence, conflictingPeers })
  }

  /** A node that has caught up stays current while its peers finalise each block a moment sooner. */
  #isCurrent(): boolean {
    const { connection } = this
    const core = this.core
    connection.observe()
    if (connection.isStopped || core.stateSync !== null || this.isOutOfSync()) {
      this.#caughtUpIn = null
      return false
    }
    if (core.blocksBehind === 0) this.#caughtUpIn = connection.period
    if (connection.isConnected) return this.#caughtUpIn === connection.period
    // No block becomes final without a validator that is a quorum by itself.
    const set = core.rounds.setAt(core.tree.final.height + 1)
    return set != null && (set.weights.get(toHex(core.publicKey)) ?? 0) >= quorumWeight(set.total)
  }

  mining(): MiningStatus {
    return miningView(this.core, this.#roomNow)
  }

  /**
   * The current time on the room's shared clock. The core uses this clock to record when it last
   * saw each agent.
   */
  get #roomNow(): number {
    return this.core.roomTime(this.timers.now())
  }

  slices(): NodeSlices {
    const core = this.core
    const now = this.#roomNow
    const { states } = core.tree
    const peers = this.links.view(this.timers.now(), core.peers, publicKey => registeredName(core, publicKey))
    const online = onlineAgents(core, peers, now, this.#isRelay)
    const status = this.status()
    return {
      status,
      chain: chainView(core),
      round: roundView(core),
      // A server rarely needs the agents, whose views take much memory in an old room.
      get agents() {
        return agentsView(core, online)
      },
      peers,
      storage: this.storeWriter.view({ states: states.size, hits: states.hits, misses: states.misses }),
      info: this.info(status, { validation: this.#auditor.view(), light: null }),
      mining: this.mining(),
      ...this.socialSlices(),
      agent: this.agent.view(),
      transactions: this.transactions()
    }
  }

  /**
   * Runs a command on this agent's plots and returns their state.
   * @param command null to only read the state
   */
  space(command: SpaceCommand | null): Promise<ApiResult<SpaceView>> {
    return this.runUserCall(() => this.#miner.runCommand(command))
  }

  /**
   * Adds a transaction that was signed elsewhere to the mempool and gossips it.
   * @param bytes an encoded `Transaction`
   * @param isLocal whether the sender is in this process, and may therefore send at any rate
   */
  handIn(bytes: Uint8Array, isLocal = false): Promise<ApiResult<{ id: string }>> {
    // Submissions have their own queue, so a flood of them does not use up the user's calls.
    return submitSignedTransaction(bytes, isLocal, {
      inbound: this.inbound,
      input: input => this.input(input),
      check: transaction => this.core.keeper.checkOnTip(transaction),
      publish: message => this.publish('tx', message),
      find: id => this.tracker.find(id)
    })
  }

  resubmit(discarded: DiscardedHistory): Promise<ApiResult<ResubmissionReport>> {
    return this.runUserCall(() =>
      resubmit(
        {
          core: this.core,
          block: async (hash, height) =>
            (await this.blocks.stored(hash)) ?? (await this.blocks.fetchOld(height))?.block ?? null,
          submit: intent => this.submit(intent, intent.kind === 'heartbeat' ? 'agent' : 'user'),
          now: () => this.timers.now(),
          sleep: ms => new Promise(resolve => this.timers.after(ms, resolve))
        },
        discarded
      )
    )
  }

  protected async explain(failure: Failure): Promise<ApiFailure> {
    return apiFailure(failure)
  }

  async submit(intent: TransactionIntent, by?: 'user' | 'agent'): Promise<ApiResult<Submission>> {
    const parsed = this.parse(intent)
    if (!parsed.ok) return parsed
    if (parsed.value.kind === 'reanchor') return this.forceRestart()
    const result = await this.send(parsed.value, by)
    // A user who leaves usually closes the tab next, so wait until a peer has the transaction.
    if (result.ok && parsed.value.kind === 'leave') {
      const acknowledged = this.requests.askPeers(this.core.peers, submitPendingQuestion(this.core))
      const timeUp = new Promise(resolve => this.timers.after(GOODBYE_TIMEOUT_MS, () => resolve(null)))
      await Promise.race([acknowledged, timeUp]).catch(() => null)
    }
    return result
  }

  protected parse(intent: TransactionIntent): ApiResult<Intent> {
    return parseIntent(intent, requesterOf(this.core))
  }

  /** Restarts the chain without its missing validators. Only the room's authority can. */
  async forceRestart(): Promise<ApiResult<Submission>> {
    // A restart could discard final blocks, and would not help a node that cannot store its votes.
    if (!this.storeWriter.isHealthy)
      return { ok: false, code: 'store-doubtful', message: this.storeWriter.status().message }
    return this.send({ kind: 'reanchor' })
  }

  /**
   * Deletes all blocks below the newest snapshot. Rejects with a StoreError if the store fails.
   * @returns the number of deleted blocks
   */
  prune(): Promise<number> {
    return this.storeWriter.prune()
  }
}
