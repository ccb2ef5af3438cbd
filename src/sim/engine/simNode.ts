/**
 * A simulated node: the real core and ingress, plus the state that the simulation tracks for them.
 */
import { nameAt } from '#agent/names'
import type { PauseView } from '#shared/views/status'
import type { ChainRules } from '#core/chain/execute'
import { encode } from '#core/encoding/codec'
import type { Signer } from '#core/crypto/ed25519'
import { assert } from '#core/result'
import { Genesis } from '#core/schema'
import { PERSONALITIES } from '#core/opinions/personalities'
import type { Personality } from '#core/opinions/personalities'
import { Ingress } from '#node/network/ingress'
import type { AgentIndex } from '#node/base/agentIndex'
import type { RequestName } from '#node/base/messages'
import type { NodeCore } from '#node/full/nodeCore'
import { restoreCore } from '#node/full/restoreCore'
import type { Feed } from '#node/ports'
import { pauseView } from '#node/views/pauseView'
import type { BucketTable } from './bucketTable.ts'
import type { SimClock } from './simClock.ts'
import { adversaryClassFor } from '../adversaries/adversaryClasses.ts'
import type { Coalition, Adversary } from '../adversaries/adversary.ts'
import type { Random } from './random.ts'
import type { AdversaryKind, Scenario } from './scenario.ts'
import { createUnsharedSeenIds } from './seenTable.ts'
import type { TrackedMessage, SeenTable } from './seenTable.ts'
import { SimStore } from './simStore.ts'

export interface SimNode {
  index: number
  name: string
  signer: Signer
  core: NodeCore
  ingress: Ingress<TrackedMessage>
  store: SimStore
  adversary: Adversary | null
  clock: SimClock
  online: boolean
  /** The feed that the node follows, or null while it takes part in gossip. */
  feed: Feed | null
  /** True while the device is suspended. The node is then frozen and has no links. */
  asleep: boolean
  /**
   * The node's incarnation number, which each crash increments. Events scheduled for an earlier
   * incarnation are dropped.
   */
  life: number
  /** The virtual time until which the tab is frozen. */
  frozenUntil: number
  /** The node's next wake-up, by its local clock (`wakeLocal`) and in virtual time (`wakeAt`). */
  wakeLocal: number
  wakeAt: number
  /** Requests in flight, by request id. */
  requests: Map<number, RequestName>
}

/** The configuration and state that all nodes of a run share. */
export interface SimEnvironment {
  scenario: Scenario
  /** The chain rules, including the shared cache of block executions. */
  rules: ChainRules
  /** The random stream of the Byzantine nodes. */
  adversaryRandom: Random
  coalition: Coalition
  /** If omitted, each node tracks its seen messages separately. */
  seen?: SeenTable
  buckets: BucketTable
  agentIndex: AgentIndex
  announcesAll?: (node: number) => boolean
}

/**
 * @param behaviour null for an honest node
 * @param now virtual time
 */
export function createNode(
  environment: SimEnvironment,
  index: number,
  signer: Signer,
  clock: SimClock,
  behaviour: AdversaryKind | null,
  now: number
): SimNode {
  const { mutant } = environment.scenario
  const store = new SimStore(encode(Genesis, environment.rules.genesis), {
    blind: mutant?.blindStore,
    forgetful: mutant?.forgetVotes,
    laggingWatermark: mutant?.laggingWatermark
  })
  const core = openCore(environment, index, signer, store, clock.at(now))
  return {
    index,
    name: nameAt(index),
    signer,
    core,
    ingress: ingressFor(environment, index, core),
    store,
    adversary: behaviour === null ? null : createAdversary(environment, behaviour, index, signer, core),
    clock,
    // Visitors start offline.
    online: !environment.scenario.visitors || index === 0,
    feed: firstFeed(environment, core),
    asleep: false,
    life: 0,
    frozenUntil: 0,
    wakeLocal: Infinity,
    wakeAt: Infinity,
    requests: new Map()
  }
}

/** Only a room of visitors has servers. In any other, there are no feeds and every node stays in gossip. */
export const serverCount = ({ visitors, servers }: Pick<Scenario, 'visitors' | 'servers'>): number =>
  visitors ? servers : 0

const firstFeed = ({ scenario }: SimEnvironment, core: NodeCore): Feed | null =>
  core.wantsFeed && serverCount(scenario) > 0 ? 'blocks' : null

export const personalityAt = (index: number): Personality => PERSONALITIES[index % PERSONALITIES.length]!

/** Restarts a node from its store. */
export function reopen(environment: SimEnvironment, node: SimNode, now: number): void {
  node.online = true
  node.core = openCore(environment, node.index, node.signer, node.store, node.clock.at(now))
  node.feed = firstFeed(environment, node.core)
  node.ingress = ingressFor(environment, node.index, node.core)
  node.wakeAt = Infinity
  if (node.adversary !== null) node.adversary.core = node.core
}

function openCore(
  {
    scenario: {
      anchorAfterMs,
      recovery,
      renewsRules,
      isTab,
      taste,
      mutant,
      visitors,
      servers,
      personalityOf = personalityAt
    },
    rules,
    agentIndex,
    announcesAll
  }: SimEnvironment,
  index: number,
  signer: Signer,
  store: SimStore,
  now: number
): NodeCore {
  const tasteOf = mutant?.taste
  const chain = store.load()
  const opened = restoreCore(
    {
      genesis: rules.genesis,
      signer,
      name: nameAt(index),
      // By default, nodes with odd indices delay their votes by 0 to 7 slots to model a dislike of
      // the proposer. The delay is fixed for each pair of voter and proposer.
      taste:
        tasteOf !== undefined
          ? header => tasteOf(index, header)
          : taste && index % 2 === 1
            ? header => (header.proposer[0]! + index) % 8
            : undefined,
      // In consensus families that use personalities, the personality determines the vote delay
      // instead of the `taste` function above.
      personality: taste && tasteOf === undefined ? personalityOf(index, signer.publicKey) : undefined,
      // Every run has archive nodes, which keep all blocks, and full nodes, which prune old ones.
      // Visitors are never archive nodes.
      role: (visitors ? index < servers : index % 2 === 0) ? 'archive' : 'full',
      isRelay: index < serverCount({ visitors, servers }),
      announcesAll: announcesAll?.(index),
      rounds: mutant?.rounds,
      coordinator: mutant?.coordinator,
      rules: { ...rules, ...mutant?.rules?.(rules) },
      agentIndex,
      limits: mutant?.limits,
      anchorAfterMs,
      recovery,
      renewsRules,
      isTab,
      closedUpTo: store.closedUpTo()
    },
    chain,
    now
  )
  assert(opened.ok, `a simulated store can be reopened: ${opened.ok ? '' : opened.detail}`)
  return opened.value
}

function ingressFor({ seen, buckets }: SimEnvironment, index: number, core: NodeCore): Ingress<TrackedMessage> {
  return new Ingress(
    {
      networkId: core.networkId,
      finalHeight: () => core.tree.final.height,
      setAt: height => core.rounds.setAt(height),
      isAgent: publicKey => core.agent(publicKey) !== null
    },
    seen?.open(index) ?? createUnsharedSeenIds(),
    buckets.open(index)
  )
}

function createAdversary(
  { scenario, adversaryRandom, coalition }: SimEnvironment,
  kind: AdversaryKind,
  index: number,
  signer: Signer,
  core: NodeCore
): Adversary {
  const others = Array.from({ length: scenario.nodes }, (_, i) => i).filter(i => i !== index)
  return new (adversaryClassFor(kind))(kind, core, signer, others, adversaryRandom, coalition)
}

/** Describes a node in one line for a failure report. */
export function describeNode({ index, core, online, adversary }: SimNode): string {
  const { round } = core.rounds
  const record = core.rounds.peek(round)
  const validatorSet = core.rounds.setAt(round)
  const blocks = core.tree.at(round).map(entry => {
    const flaw = `${entry.transactions === null ? '?' : ''}${entry.invalid === null ? '' : '!' + entry.invalid.code}`
    return `${entry.hash.slice(0, 6)}/r${entry.header.rank}${flaw}:${record?.notarise.get(entry.hash)?.size ?? 0}`
  })
  const votedFor = [...(record?.ownNotarisations ?? [])].map(hash => hash.slice(0, 6)).join(',')
  const peers = core.peers
    .all()
    .map(note => `${note.peer}@${note.finalHeight}${note.failures > 0 ? `!${note.failures}` : ''}`)
  return [
    `node ${index}${adversary === null ? '' : ` (Byzantine: ${adversary.kind}${adversary.isActive ? '' : ', honest so far'})`}${online ? '' : ' offline'}: final ${core.tree.final.height}, round ${round}`,
    `validators ${validatorSet === null ? 'unknown' : validatorSet.weights.size}, voted for ${votedFor}, blocks ${blocks.join(' ')}`,
    `peers ${peers.join(' ')}, requests ${core.requestCount}, tree ${core.tree.size}`
  ].join(', ')
}

/**
 * Returns this node's report of a pause in finality, without agent names.
 * @param now virtual time
 */
export function pauseOf(node: SimNode, now: number): PauseView | null {
  return awake(node, now) ? pauseView(node.core, node.clock.at(now), () => '') : null
}

/** Whether the node can handle an input now. */
export function awake(node: SimNode, now: number): boolean {
  return node.online && node.frozenUntil <= now
}

/**
 * Whether the authority is the only agent of its chain and has lost blocks that no other node has.
 * No block can then be proposed, even for a forced restart, unless the operator lets the key sign
 * those heights again (`--re-anchor`). That makes the authority Byzantine.
 */
export function needsReopenedHeights([authority, ...others]: readonly SimNode[]): boolean {
  const { core, store } = authority!
  const { height, state } = core.tree.final
  return (
    store.closedUpTo() > height &&
    state!.agents().length === 1 &&
    [authority!, ...others].every(node => node.core.tree.top <= height)
  )
}
