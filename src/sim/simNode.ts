/**
 * A simulated node: the real core and ingress, plus the state that the simulation tracks for them.
 */
import { nameAt } from '../agent/names'
import type { PauseView } from '../bridge/views'
import type { ChainRules } from '../core/chain/execute'
import { encode } from '../core/codec'
import type { Signer } from '../core/crypto/ed25519'
import { assert } from '../core/result'
import { Genesis } from '../core/schema'
import { PERSONALITIES } from '../core/taste/personalities'
import type { Personality } from '../core/taste/personalities'
import { Ingress } from '../node/peers/ingress'
import type { Roll } from '../node/peers/roll'
import type { RequestName } from '../node/messages'
import { NodeCore } from '../node/nodeCore'
import { pauseView } from '../node/views/pauseView'
import type { BucketTable } from './bucketTable'
import type { SimClock } from './clock'
import { liarOf } from './liars/createLiar'
import type { Cabal, Liar } from './liars/liar'
import type { Random } from './random'
import type { LiarKind, Scenario } from './scenario'
import { seenAlone } from './seenBook'
import type { Seeable, SeenBook } from './seenBook'
import { SimStore } from './storage'

export interface SimNode {
  index: number
  name: string
  signer: Signer
  core: NodeCore
  ingress: Ingress<Seeable>
  store: SimStore
  liar: Liar | null
  clock: SimClock
  online: boolean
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
export interface NodeFrame {
  scenario: Scenario
  /** The chain rules, including the shared cache of block executions. */
  rules: ChainRules
  /** The random stream of the Byzantine nodes. */
  lies: Random
  cabal: Cabal
  /** If omitted, each node tracks its seen messages separately. */
  seen?: SeenBook
  buckets: BucketTable
  roll: Roll
}

/**
 * @param behaviour null for an honest node
 * @param now virtual time
 */
export function createNode(frame: NodeFrame, index: number, signer: Signer, clock: SimClock, lie: LiarKind | null, now: number): SimNode {
  const { mutant } = frame.scenario
  const store = new SimStore(encode(Genesis, frame.rules.genesis), { blind: mutant?.blindStore, forgetful: mutant?.forgetVotes, lowMark: mutant?.lowMark })
  const core = openCore(frame, index, signer, store, clock.at(now))
  return {
    index,
    name: nameAt(index),
    signer,
    core,
    ingress: ingressFor(frame, index, core),
    store,
    liar: lie === null ? null : makeLiar(frame, lie, index, signer, core),
    clock,
    // Visitors start offline.
    online: !frame.scenario.visitors || index === 0,
    asleep: false,
    life: 0,
    frozenUntil: 0,
    wakeLocal: Infinity,
    wakeAt: Infinity,
    requests: new Map()
  }
}

export const personalityAt = (index: number): Personality => PERSONALITIES[index % PERSONALITIES.length]!

/** Restarts a node from its store. */
export function reopen(frame: NodeFrame, node: SimNode, now: number): void {
  node.online = true
  node.core = openCore(frame, node.index, node.signer, node.store, node.clock.at(now))
  node.ingress = ingressFor(frame, node.index, node.core)
  node.wakeAt = Infinity
  if (node.liar !== null) node.liar.core = node.core
}

function openCore(
  { scenario: { anchorAfterMs, recovery, renewsRules, taste, mutant, visitors, servers }, rules, roll }: NodeFrame,
  index: number,
  signer: Signer,
  store: SimStore,
  now: number
): NodeCore {
  const tasteOf = mutant?.taste
  const opened = NodeCore.open(
    {
      genesis: rules.genesis,
      signer,
      name: nameAt(index),
      // Every second node delays its votes by 0 to 7 slots. The delay is fixed for each pair of
      // voter and proposer.
      taste: tasteOf !== undefined ? header => tasteOf(index, header) : taste && index % 2 === 1 ? header => (header.proposer[0]! + index) % 8 : undefined,
      // In families that use personalities, the personality replaces the taste function above.
      personality: taste && tasteOf === undefined ? personalityAt(index) : undefined,
      // Every run has archive nodes, which keep all blocks, and full nodes, which prune old ones.
      // Visitors are never archive nodes.
      role: (visitors ? index < servers : index % 2 === 0) ? 'archive' : 'full',
      rounds: mutant?.rounds,
      coordinator: mutant?.coordinator,
      rules: { ...rules, ...mutant?.rules?.(rules) },
      roll,
      limits: mutant?.limits,
      anchorAfterMs,
      recovery,
      renewsRules
    },
    store.load(),
    now
  )
  assert(opened.ok, `a simulated store can be reopened: ${opened.ok ? '' : opened.detail}`)
  return opened.value
}

function ingressFor({ seen, buckets }: NodeFrame, index: number, core: NodeCore): Ingress<Seeable> {
  return new Ingress(
    {
      networkId: core.networkId,
      finalHeight: () => core.tree.final.height,
      setAt: height => core.rounds.setAt(height),
      isAgent: publicKey => core.agent(publicKey) !== null
    },
    seen?.open(index) ?? seenAlone(),
    buckets.open(index)
  )
}

function makeLiar({ scenario, lies, cabal }: NodeFrame, kind: LiarKind, index: number, signer: Signer, core: NodeCore): Liar {
  const others = Array.from({ length: scenario.nodes }, (_, i) => i).filter(i => i !== index)
  return new (liarOf(kind))(kind, core, signer, others, lies, cabal)
}

/** Describes a node in one line for a failure report. */
export function describeNode({ index, core, online, liar }: SimNode): string {
  const { round } = core.rounds
  const record = core.rounds.peek(round)
  const known = core.rounds.setAt(round)
  const blocks = core.tree.at(round).map(entry => {
    const flaw = `${entry.transactions === null ? '?' : ''}${entry.invalid === null ? '' : '!' + entry.invalid.code}`
    return `${entry.hash.slice(0, 6)}/r${entry.header.rank}${flaw}:${record?.notarise.get(entry.hash)?.size ?? 0}`
  })
  const promised = [...(record?.promised ?? [])].map(hash => hash.slice(0, 6)).join(',')
  const peers = core.peers.all().map(note => `${note.peer}@${note.finalHeight}${note.failures > 0 ? `!${note.failures}` : ''}`)
  return [
    `node ${index}${liar === null ? '' : ` (Byzantine: ${liar.kind}${liar.lies ? '' : ', honest so far'})`}${online ? '' : ' offline'}: final ${core.tree.final.height}, round ${round}`,
    `validators ${known === null ? 'unknown' : known.weights.size}, voted for ${promised}, blocks ${blocks.join(' ')}`,
    `peers ${peers.join(' ')}, requests ${core.requestCount}, tree ${core.tree.size}`
  ].join(', ')
}

/**
 * Returns the pause that this node reports, without agent names.
 * @param now virtual time
 */
export function pauseOf(node: SimNode, now: number): PauseView | null {
  return awake(node, now) ? pauseView(node.core, node.clock.at(now), () => '') : null
}

/** Whether the node can handle an input now. */
export function awake(node: SimNode, now: number): boolean {
  return node.online && node.frozenUntil <= now
}
