/**
 * Exposes the node's metrics in the Prometheus text format. Values are read from the node on each
 * scrape.
 */
import { Counter, Gauge, Histogram, Registry } from '@prometheus-io/client'
import type { ServerNode } from '../node/serverNode.ts'
import { treasuryOutlook } from '../notices/treasuryOutlook.ts'
import type { RelayGate } from '../http/relayGate.ts'

/**
 * The maximum number of distinct values per metric label. Normally there are only a few, so this
 * limit only stops a bug from producing unbounded output.
 */
const MAX_SERIES = 128

/**
 * Help texts of the message delivery metrics, which are counted per gossip topic since the server
 * started.
 */
const DELIVERY_HELP = {
  messages: 'Messages that this node has published.',
  sent: 'Deliveries of published messages, counted once per message and peer.',
  failed: 'Failed deliveries of published messages to connected peers.',
  unheard: 'Published messages that were delivered to no peer.'
}

/** The parts of a node from which metrics are read. */
type MetricsSource = Pick<ServerNode, 'status' | 'slices' | 'mining' | 'counters' | 'followers'>

type Read<T> = (node: MetricsSource) => T

interface Definition {
  /** The name without the `quorumble_` prefix. */
  name: string
  help: string
  label?: string
  /** Returns the value, or the value for each label value if the metric has a label. */
  read: Read<number | Record<string, number>>
}

/**
 * Caches the node's views for the current turn of the event loop. A scrape reads about thirty
 * values, and the node should derive each view only once for them.
 */
function cachePerScrape(node: () => ServerNode | null): () => MetricsSource | null {
  let seen: MetricsSource | null = null
  const once = <T>(read: () => T): (() => T) => {
    let cached: { value: T } | null = null
    return () => (cached ??= { value: read() }).value
  }
  return () => {
    const currentNode = node()
    if (currentNode === null || seen !== null) return currentNode && seen
    setImmediate(() => {
      seen = null
    })
    return (seen = {
      status: once(() => currentNode.status()),
      slices: once(() => currentNode.slices()),
      mining: once(() => currentNode.mining()),
      followers: () => currentNode.followers?.() ?? {},
      counters: currentNode.counters
    })
  }
}

export function createMetrics(running: () => ServerNode | null, relay: Pick<RelayGate, 'size' | 'traffic'>): Registry {
  const node = cachePerScrape(running)
  const registry = new Registry()
  const register = (kind: typeof Gauge | typeof Counter, { name, help, label, read }: Definition): void => {
    new kind({
      name: `quorumble_${name}`,
      help,
      labelNames: label === undefined ? [] : [label],
      registers: [registry],
      // The node holds the current values, so a scrape replaces the previous ones.
      collect(this: Gauge<string> | Counter<string>) {
        this.reset()
        const currentNode = node()
        if (currentNode === null) return
        const value = read(currentNode)
        if (typeof value === 'number') return this.inc(value)
        for (const [key, each] of Object.entries(value).slice(0, MAX_SERIES)) this.inc({ [label!]: key }, each)
      }
    })
  }
  const gauge = (name: string, help: string, read: Read<number>): void => register(Gauge, { name, help, read })
  const labelledGauge = (name: string, help: string, label: string, read: Read<Record<string, number>>): void =>
    register(Gauge, { name, help, label, read })
  const counter = (definition: Definition): void => register(Counter, definition)

  gauge('height', 'Height of the head.', n => n.status().height)
  gauge('final_height', 'Height of the latest final block.', n => n.status().finalHeight)
  gauge(
    'finality_lag_blocks',
    'Number of blocks between the latest final block and the head.',
    n => n.status().height - n.status().finalHeight
  )
  gauge('paused', '1 while the room is paused: it has no quorum and cannot recover automatically.', n =>
    n.status().paused === null ? 0 : 1
  )
  gauge(
    'paused_missing_validators',
    'Validators that a paused room is missing.',
    n => n.status().paused?.missing.length ?? 0
  )
  gauge(
    'paused_newcomers',
    'Unregistered peers that are waiting in a paused room.',
    n => n.status().paused?.newcomers ?? 0
  )
  gauge('store_blocks', 'Blocks in the store.', n => n.slices().storage.blocks)
  gauge('store_used_bytes', 'Disk space used by the store, or -1 if unknown.', n => n.slices().storage.usedBytes ?? -1)
  gauge(
    'store_free_bytes',
    'Free space of the disk that holds the store, or -1 if unknown.',
    n => n.status().storage?.freeBytes ?? -1
  )
  gauge(
    'store_troubles',
    'Current storage problems, including those found at start-up.',
    n => n.slices().storage.problems.length
  )
  gauge('state_cache_states', 'States in the in-memory state cache.', n => n.slices().storage.cache.states)
  counter({
    name: 'state_cache_hits_total',
    help: 'State cache hits since the start.',
    read: n => n.slices().storage.cache.hits
  })
  counter({
    name: 'state_cache_misses_total',
    help: 'State cache misses since the start.',
    read: n => n.slices().storage.cache.misses
  })
  gauge(
    'state_checked_height',
    'Height of the last state whose root was recomputed as a self-check, or -1 if none.',
    n => n.slices().info.validation.checkedHeight ?? -1
  )
  gauge('state_mismatch', '1 if the recomputed state root differs from the root in the header.', n =>
    n.slices().info.validation.mismatch === null ? 0 : 1
  )
  gauge(
    'treasury_remaining_seconds',
    'Time until the present rewards have emptied the treasury: 0 if it is empty, and +Inf if blocks pay none.',
    n => (treasuryOutlook(n.status().room)?.remainingMs ?? Infinity) / 1000
  )
  gauge(
    'treasury_remaining_grants',
    'Newcomers whose grant the treasury could pay now, or +Inf if the room pays no grants.',
    n => treasuryOutlook(n.status().room)?.remainingGrants ?? Infinity
  )
  gauge(
    'room_time_offset_seconds',
    "Room time, by which blocks are dated, minus this machine's clock.",
    n => n.status().roomAheadMs / 1000
  )
  gauge('mempool_transactions', 'Pending transactions in the mempool.', n => n.status().mempool)
  gauge('validators', 'Validators at the next height.', n => n.status().quorum.validators)
  gauge('validator_weight', 'Total validator weight at the next height.', n => n.status().quorum.weight)
  gauge(
    'validator_weight_present',
    'Weight of the validators that were seen in recent rounds.',
    n => n.status().quorum.present
  )
  gauge(
    'worst_tick_gap_seconds',
    'Longest gap between two ticks in the last minute.',
    n => n.slices().info.worstGapMs / 1000
  )
  counter({
    name: 'signatures_total',
    help: 'Signature checks since the start, by source: known (cache), here (main thread) or elsewhere (compute thread).',
    label: 'verdict',
    read: n => ({ ...n.slices().info.signatures })
  })
  labelledGauge('peers', 'Peers by transport.', 'transport', n => countBy(n.status().peers.map(peer => peer.transport)))
  labelledGauge(
    'followers',
    'Nodes that follow this server instead of taking part in gossip, by feed: blocks (full nodes) or headers (light nodes).',
    'feed',
    n => n.followers?.() ?? {}
  )
  labelledGauge('round_votes', 'Notarisation votes seen in the current round, by candidate rank.', 'rank', n =>
    Object.fromEntries((n.slices().round?.candidates ?? []).map(candidate => [candidate.rank, candidate.votes]))
  )
  counter({
    name: 'messages_by_verdict_total',
    help: 'Messages from peers since the start, by verdict.',
    label: 'verdict',
    read: n => {
      const { accept, ignore, reject } = n.slices().info.verdicts
      return { accept, ignore, reject }
    }
  })
  counter({
    name: 'messages_refused_by_reason_total',
    help: 'Messages not accepted since the start, by reason.',
    label: 'reason',
    read: n => n.slices().info.verdicts.reasons
  })
  for (const count of ['messages', 'sent', 'failed', 'unheard'] as const)
    counter({
      name: `deliveries_${count}_total`,
      help: DELIVERY_HELP[count],
      label: 'topic',
      read: n => Object.fromEntries(Object.entries(n.slices().info.deliveries).map(([topic, of]) => [topic, of[count]]))
    })
  counter({
    name: 'events_total',
    help: 'Node events since the start, by name.',
    label: 'event',
    read: n => ({ ...n.counters })
  })
  gauge(
    'mining_eligible_nodes',
    'Agents that are eligible to propose at the next height.',
    n => n.mining().eligible_pool_size
  )
  gauge(
    'mining_my_slot',
    'Rank of this node at the next height: 0 for the winner, k for backup k, -1 if unranked.',
    n => n.mining().my_slot ?? -1
  )
  counter({
    name: 'mining_claims_total',
    help: 'Turns that this node has claimed since the start.',
    read: n => n.mining().claims_total
  })
  counter({
    name: 'mining_blocks_produced_total',
    help: 'Claimed blocks that this node has published since the start.',
    read: n => n.mining().blocks_produced
  })
  slotHistogram(registry, node)
  new Gauge({
    name: 'quorumble_relay_sockets',
    help: 'Open WebSocket connections to the relay.',
    registers: [registry],
    collect() {
      this.set(relay.size)
    }
  })
  for (const direction of ['sent', 'received'] as const)
    new Counter({
      name: `quorumble_relay_${direction}_bytes_total`,
      help: `Bytes that the relay has ${direction} on its WebSockets since the start.`,
      registers: [registry],
      collect() {
        this.reset()
        this.inc(relay.traffic()[direction])
      }
    })
  return registry
}

/**
 * Registers a histogram that counts final blocks by the time slot in which they were proposed. The
 * node holds cumulative counts, so each scrape adds only the increase since the previous scrape.
 */
function slotHistogram(registry: Registry, node: () => MetricsSource | null): void {
  const observed: number[] = []
  new Histogram({
    name: 'quorumble_mining_slot_distribution',
    help: 'Final blocks since the start, by winning slot. Slots beyond the first proposer list fall into the last bucket.',
    buckets: [0, 1, 2, 3, 4, 5, 6],
    registers: [registry],
    collect() {
      for (const [slot, count] of (node()?.mining().winning_slots ?? []).entries()) {
        for (let seen = observed[slot] ?? 0; seen < count; seen++) this.observe(slot)
        observed[slot] = count
      }
    }
  })
}

function countBy(names: readonly string[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const name of names) counts[name] = (counts[name] ?? 0) + 1
  return counts
}
