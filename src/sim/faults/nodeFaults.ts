/**
 * Applies faults to the nodes of a simulation: power cuts, lost storage, suspension, clock errors
 * and closed links. `FaultInjector` decides when the planned ones happen.
 */
import type { Feed } from '#node/ports'
import { Crowd } from '../adversaries/crowd.ts'
import type { RunMonitor } from '../checkers/runMonitor.ts'
import { violationFromError } from '../checkers/violation.ts'
import type { EventQueue } from '../engine/eventQueue.ts'
import { Random, streams } from '../engine/random.ts'
import type { SimEvent, SimHost, PassInput } from '../engine/simEvent.ts'
import { SIM_EPOCH_MS } from '../engine/simGenesis.ts'
import type { SimNetwork } from '../engine/simNetwork.ts'
import { awake, createNode, needsReopenedHeights, pauseOf, reopen } from '../engine/simNode.ts'
import type { SimEnvironment, SimNode } from '../engine/simNode.ts'
import type { CrowdFault, FaultTarget, Interrupt } from './faultInjector.ts'
import type { Writes } from './faultPlan.ts'

/** Time until a node learns that a peer has connected or disconnected. */
const LINK_DELAY_MS = 20

export class NodeFaults implements FaultTarget {
  readonly planWake: (node: SimNode) => void
  readonly network: SimNetwork
  readonly #host: SimHost
  readonly #queue: EventQueue<SimEvent>
  readonly #input: PassInput
  readonly #monitor: RunMonitor
  readonly #environment: SimEnvironment

  /** @param planWake schedules a node's timer again after the rate of its clock has changed */
  constructor(
    host: SimHost,
    queue: EventQueue<SimEvent>,
    input: PassInput,
    monitor: RunMonitor,
    environment: SimEnvironment,
    planWake: (node: SimNode) => void
  ) {
    this.planWake = planWake
    this.network = host.network
    this.#host = host
    this.#queue = queue
    this.#input = input
    this.#monitor = monitor
    this.#environment = environment
  }

  timeOf(ms: number): number {
    return SIM_EPOCH_MS + ms
  }

  switchOff(index: number, writes: Writes): boolean {
    const node = this.#host.nodes[index]!
    if (!node.online) return false
    node.online = false
    node.life++
    node.requests.clear()
    node.store.crash(this.#host.now, writes)
    this.#monitor.recordCrash(node)
    this.#announceLinks(this.#host.links.concernedBy(node))
    return true
  }

  switchOn(index: number): void {
    const node = this.#host.nodes[index]!
    if (node.online) return
    try {
      reopen(this.#environment, node, this.#host.now)
    } catch (error) {
      throw violationFromError(node, 'start', error)
    }
    this.#monitor.checkRestart(node)
    this.#input(node, { type: 'tick' }, 0)
    this.#announceLinks(this.#host.links.concernedBy(node))
  }

  /** Switches a node on after `downMs`, unless it has been restarted by then. */
  planRestart(index: number, downMs: number): void {
    this.#queue.push(this.#host.now + downMs, { kind: 'restart', node: index, life: this.#host.nodes[index]!.life })
  }

  wipe(index: number, backup: boolean): void {
    const node = this.#host.nodes[index]!
    node.store.wipe(backup)
    if (node.adversary === null) this.#monitor.checkers.recordStorageLoss(node.index, node.store.peek()?.final.height)
  }

  /** Crashes the authority in the middle of a recovery. */
  interrupt({ writes, restores, empty, downMs }: Interrupt): void {
    if (!this.switchOff(0, writes)) return
    if (restores) this.wipe(0, empty !== true)
    this.planRestart(0, downMs)
  }

  freeze(index: number, until: number): void {
    const node = this.#host.nodes[index]!
    node.frozenUntil = Math.max(node.frozenUntil, until)
    this.#queue.push(node.frozenUntil, { kind: 'thaw', node: node.index })
  }

  sleep(index: number, until: number): void {
    const node = this.#host.nodes[index]!
    node.asleep = true
    this.freeze(index, until)
    this.#announceLinks(this.#host.links.concernedBy(node))
  }

  /** Resumes a suspended node, which first learns that all of its links have closed. */
  wake(index: number): void {
    const node = this.#host.nodes[index]!
    node.asleep = false
    if (awake(node, this.#host.now)) this.#input(node, { type: 'links', peers: [] }, 0)
    this.#announceLinks(this.#host.links.concernedBy(node))
  }

  setHidden(index: number, isHidden: boolean): void {
    this.#queue.push(this.#host.now, { kind: 'visibility', node: index, life: this.#host.nodes[index]!.life, isHidden })
  }

  drift(index: number, driftPermille: number | null): void {
    const node = this.#host.nodes[index]!
    if (driftPermille === null) node.clock.resync()
    else node.clock.drift(this.#host.now, driftPermille)
    this.planWake(node)
  }

  step(index: number, ms: number): void {
    const node = this.#host.nodes[index]!
    node.clock.step(ms)
    this.#monitor.recordClockStep(ms)
    if (awake(node, this.#host.now)) this.#input(node, { type: 'tick' }, 0)
  }

  /** A second request at the same moment is rejected, as a real operator's request would be. */
  forceRestart(ifPaused: boolean): void {
    const server = this.#host.nodes[0]!
    const { rounds, tree } = server.core
    const isRestoredAnchor = rounds.anchorLock !== null && server.store.closedUpTo() > tree.final.height
    if (ifPaused && isRestoredAnchor) this.#reopenHeights(server)
    else if (ifPaused && needsReopenedHeights(this.#host.nodes)) this.#monitor.isOutOfBound = true
    else if (ifPaused ? pauseOf(server, this.#host.now) !== null : server.core.stalled) {
      if (ifPaused) this.#monitor.checkers.recordForcedRestart()
      this.#host.give(0, { type: 'submit', intent: { kind: 'reanchor' } })
    }
  }

  holdRecovery(isOn: boolean): void {
    const server = this.#host.nodes[0]!
    if (server.online) this.#input(server, { type: 'holdRecovery', isOn }, Number(isOn))
  }

  startCrowd({ node, keys, tactic, until }: CrowdFault): void {
    const crowd = new Crowd(keys, tactic, new Random(this.#host.scenario.seed, streams.keyCrowd))
    this.#queue.push(this.#host.now, { kind: 'crowd', crowd, node, until: this.timeOf(until) })
  }

  /** Restarts a restored anchor as `--re-anchor` does. Nothing becomes final until it may sign again. */
  #reopenHeights(server: SimNode): void {
    if (pauseOf(server, this.#host.now) === null || !this.switchOff(0, 'kept')) return
    const { checkers } = this.#monitor
    checkers.recordReopenedHeights(server.store.closedUpTo())
    // A server cannot fetch from its followers or from those who have left. The restart abandons what only they have.
    const reachable = this.#host.nodes.filter(node => node === server || (node.online && !node.core.isFollowing))
    if (reachable.every(({ core }) => core.tree.final.height < checkers.height)) this.#monitor.isOutOfBound = true
    this.#monitor.room.forgetProposals(server.index)
    server.store.reopenHeights()
    this.switchOn(0)
  }

  corrupt(index: number): void {
    this.#host.nodes[index]!.adversary!.isActive = true
  }

  /** An unregistered node cannot announce that it is leaving, but it still goes offline. */
  leave(index: number): void {
    if (awake(this.#host.nodes[index]!, this.#host.now))
      this.#host.give(index, { type: 'submit', intent: { kind: 'leave' } })
  }

  /**
   * Frees the memory and store of a departed visitor, because an hour's run has hundreds of
   * visitors.
   */
  forget(index: number): void {
    const { signer, clock, life } = this.#host.nodes[index]!
    this.#host.nodes[index] = { ...createNode(this.#environment, index, signer, clock, null, this.#host.now), life }
  }

  closeLinks(left: readonly number[]): () => void {
    this.#host.links.closedPartitions.add(left)
    this.#announceLinks()
    return () => {
      this.#host.links.closedPartitions.delete(left)
      this.#announceLinks()
    }
  }

  /** Tells a node which peers it is connected to now. */
  deliverLinks(node: SimNode): void {
    const input = this.#host.links.inputFor(node)
    this.#input(node, input, input.peers.length)
  }

  /** Performs a `follow` effect. It takes as long as a message to the server. */
  planFollow(node: SimNode, feed: Feed | null): void {
    const { links, now, scenario } = this.#host
    if (!links.offersFeeds) return
    this.#queue.push(now + scenario.latencyMs[1], { kind: 'follow', node: node.index, life: node.life, feed })
  }

  follow(node: SimNode, feed: Feed | null): void {
    if (node.feed === feed) return
    node.feed = feed
    this.#announceLinks(this.#host.nodes.filter(other => other === node || other.feed === null))
  }

  #announceLinks(nodes = this.#host.nodes): void {
    for (const node of nodes)
      if (node.online)
        this.#queue.push(this.#host.now + LINK_DELAY_MS, { kind: 'links', node: node.index, life: node.life })
  }
}
