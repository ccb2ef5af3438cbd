/**
 * Does this tab's part while it is in the testnet: applies the partition to its own node, runs the
 * worker nodes if it is chosen to, and reports all of them to the other tabs.
 */
import type { NodeApi } from '#shared/api'
import type { TestnetMember } from '#shared/testnet'
import type { Hex } from '#shared/hex'
import type { Status } from '#shared/views/status'
import type { Session } from '../session/session.svelte.ts'
import { standForHost } from './hostElection.ts'
import { ReportChannel, type NodeReport } from './nodeReports.ts'
import { peersToCut, type TestnetPlan } from './testnetPlan.ts'
import { WorkerNode } from './workerNode.ts'

interface Listener {
  onReports(own: NodeReport, others: NodeReport[]): void
  /** A node that was added to the plan has started and created its key. */
  onNewMember(worker: number, member: TestnetMember): void
}

export class Membership {
  private readonly session: Session
  private readonly listener: Listener
  readonly networkId: Hex
  #plan: TestnetPlan
  readonly #channel: ReportChannel
  readonly #election = new AbortController()
  /** Null unless this tab runs the worker nodes. */
  #workers: WorkerNode[] | null = null
  #ownStatus: Status | null = null
  /** The partition that was last applied to this tab's node. A restarted node has a new API. */
  #ownCut: { api: NodeApi; peers: string } | null = null
  #isClosed = false

  constructor(session: Session, plan: TestnetPlan, listener: Listener) {
    this.session = session
    this.listener = listener
    this.networkId = plan.networkId
    this.#plan = plan
    this.#channel = new ReportChannel(plan.networkId, {
      onAsk: () => void this.#pollOwnNodes(),
      onReport: () => this.#notify()
    })
    standForHost({
      name: `quorumble/testnet/${plan.networkId}`,
      signal: this.#election.signal,
      probeHost: () => {
        this.#channel.ask()
        return this.#channel.others.some(({ worker }) => worker !== null)
      },
      onElected: () => {
        this.#workers = []
        this.follow(this.#plan)
      }
    })
  }

  /** Call this whenever the plan changes or this tab's node starts. */
  follow(plan: TestnetPlan): void {
    if (this.#isClosed) return
    this.#plan = plan
    this.#cutOwnNode()
    const workers = this.#workers
    if (workers !== null)
      for (const [index, wanted] of plan.workers.entries())
        (workers[index] ??= this.#createWorker(index)).follow(
          wanted,
          peersToCut(plan.partition, wanted.member?.peerId),
          plan.hasBots
        )
    this.#publish()
  }

  /** Refreshes the reports of all nodes, in this tab and in the others. */
  poll(): void {
    this.#channel.ask()
    this.#notify()
    void this.#pollOwnNodes()
  }

  /** Stops the worker nodes and lets another tab take them over. */
  async close(): Promise<void> {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#channel.close()
    this.#election.abort()
    await Promise.all((this.#workers ?? []).map(worker => worker.stop()))
  }

  /** Like `close`, for a page that is going away and cannot wait. */
  terminate(): void {
    for (const worker of this.#workers ?? []) worker.terminate()
    void this.close()
  }

  #createWorker(index: number): WorkerNode {
    const worker: WorkerNode = new WorkerNode(this.session.backend, this.networkId, index, () => {
      if (this.#isClosed) return
      const { status } = worker.report
      if (status !== null && status.peerId !== this.#plan.workers[index]?.member?.peerId)
        this.listener.onNewMember(index, { name: status.name, publicKey: status.publicKey, peerId: status.peerId })
      this.follow(this.#plan)
    })
    return worker
  }

  #cutOwnNode(): void {
    const { api, view } = this.session.tab
    if (api === null || view.status?.networkId !== this.networkId) return
    const peers = peersToCut(this.#plan.partition, view.status.peerId)
    if (peers.join() === (this.#ownCut?.api === api ? this.#ownCut.peers : '')) return
    this.#ownCut = { api, peers: peers.join() }
    void this.session.tab.query(node => node.cut(peers))
  }

  async #pollOwnNodes(): Promise<void> {
    // A hidden tab's view receives no updates, so ask the node.
    const own = this.session.tab.query(api => api.status()).then(status => void (this.#ownStatus = status))
    const polls = [own, ...(this.#workers ?? []).map(worker => worker.poll())]
    // Report before the answers arrive too, so that one busy node does not hide the others.
    this.#publish()
    await Promise.allSettled(polls)
    this.#publish()
  }

  get #ownReport(): NodeReport {
    const { phase, failure, view } = this.session.tab
    const status = [this.#ownStatus, view.status].find(each => each?.networkId === this.networkId) ?? null
    return {
      worker: null,
      phase: phase === 'failed' ? 'failed' : phase === 'live' && status !== null ? 'running' : 'starting',
      problem: phase === 'failed' ? (failure?.message ?? null) : null,
      status,
      identity: this.session.settings.place
    }
  }

  /** The reports of the worker nodes and stand-ins that this tab runs. */
  get #workerReports(): NodeReport[] {
    const standIns = (this.session.tab.standIns?.list ?? []).flatMap(({ phase, place, view }): NodeReport[] =>
      phase === 'live'
        ? [{ worker: null, phase: 'running', problem: null, status: view.status, identity: place, isStandIn: true }]
        : []
    )
    return [...(this.#workers ?? []).map(worker => worker.report), ...standIns]
  }

  #publish(): void {
    if (this.#isClosed) return
    this.#channel.report([this.#ownReport, ...this.#workerReports])
    this.#notify()
  }

  #notify(): void {
    if (!this.#isClosed) this.listener.onReports(this.#ownReport, [...this.#workerReports, ...this.#channel.others])
  }
}
