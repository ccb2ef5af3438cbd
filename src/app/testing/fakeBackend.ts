/**
 * Fakes a network and its workers for UI tests. It has a few nodes and a chain of any length, and
 * its workers record the calls they receive. It runs no consensus and provides only the data that
 * the tests need.
 */
import type { LockedFailure, NodeApi, SimApi, SimStart, SimUpdate, StartOptions } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { Backend, Connection } from '#shared/workers/client'
import type { BlockDetail, BlockView, RoundView } from '#shared/views/chain'
import type { FamilyRules } from '#shared/views/room'
import type { Status } from '#shared/views/status'
import type { NodeSlices, Update } from '#shared/views/update'

const NAMES = ['Moth-42', 'Fern-07', 'Ash-19', 'Wren-88', 'Quill-3', 'Otter-61', 'Sable-12']
const INTERVAL_MS = 4000
const HEIGHT = 10
const MODES: Record<string, string[]> = {
  midnight: ['lowestHash', 'leader'],
  spacetime: ['space'],
  tomorrow: ['byLot']
}

/** Returns a 32-byte hex string that is distinct for each number below 2³². */
export const fakeHash = (number: number): string =>
  (Math.imul(number + 1, 0x9e3779b1) >>> 0).toString(16).padStart(8, '0').repeat(8)

/**
 * A network whose nodes propose in rotation, as seen by its second node. Each block becomes final
 * when the next one arrives.
 */
export class FakeNetwork {
  rules: FamilyRules = { family: 'midnight', mode: 'lowestHash' }
  readonly nodes: { publicKey: string; name: string; mine: boolean; online: boolean }[]

  constructor(count: number) {
    this.nodes = NAMES.slice(0, count).map((name, i) => ({ publicKey: fakeHash(i), name, mine: i === 1, online: true }))
  }

  block(height: number, head = HEIGHT): BlockView {
    const { publicKey, name } = this.nodes[height % this.nodes.length]!
    return {
      hash: fakeHash(1000 + height),
      height,
      parent: fakeHash(999 + height),
      status: height < head ? 'final' : 'notarised',
      proposer: publicKey,
      proposerName: name,
      rank: 0,
      timestamp: height * INTERVAL_MS,
      transactions: 0,
      notarisedWeight: this.nodes.length,
      finalisedWeight: height < head ? this.nodes.length : 0,
      totalWeight: this.nodes.length,
      acceptance: 'accepted'
    }
  }

  round(height: number): RoundView {
    return {
      height,
      rules: this.rules,
      startAt: height * INTERVAL_MS,
      slotMs: 1200,
      blockIntervalMs: INTERVAL_MS,
      candidates: this.nodes.map(({ publicKey, name, mine }, rank) => ({
        proposer: publicKey,
        name,
        rank,
        ticket: publicKey.slice(0, 8),
        hash: null,
        votes: 0,
        opinions: { approve: 0, reject: 0 },
        disqualified: false,
        mine
      })),
      totalWeight: this.nodes.length,
      neededWeight: Math.floor((2 * this.nodes.length) / 3) + 1,
      tentative: false
    }
  }

  status(height = HEIGHT): Status {
    const { publicKey, name } = this.nodes[1]!
    const weight = this.nodes.length
    return {
      networkId: fakeHash(999),
      ...this.rules,
      room: {
        name: 'Test',
        rules: 4,
        membership: 'open',
        authority: null,
        leakAfter: null,
        carriesOn: true,
        recovery: 'proven',
        promptPace: true,
        pools: true,
        scheduled: null,
        blockIntervalMs: INTERVAL_MS,
        producersAsk: false,
        families: [],
        terms: {
          registrationGrant: '100000',
          missedSlotPenalty: '100',
          epochLength: 4,
          lookahead: 3,
          heartbeatTtl: 16,
          minCommittee: 4,
          committeeSize: 32,
          conflicts: 'majority'
        },
        payout: { amount: '1000', recipients: 1, feesToProposerPermille: 1000, treasury: '1000000000000' }
      },
      publicKey,
      agentId: publicKey.slice(0, 40),
      peerId: 'me',
      name,
      role: 'full',
      height,
      headHash: fakeHash(1000 + height),
      finalHeight: height - 1,
      finalHash: fakeHash(999 + height),
      finalisedBy: null,
      stateRoot: fakeHash(998),
      peers: [],
      eligible: true,
      reason: 'May make the next block.',
      reasonCode: 'eligible',
      validator: true,
      registration: { registeredAt: 3, votesFrom: 17, members: weight, membersNeeded: 4 },
      committee: null,
      quorum: { validators: weight, weight, present: weight, needed: Math.floor((2 * weight) / 3) + 1 },
      stalledSince: null,
      paused: null,
      mempool: 0,
      syncing: null,
      divergence: null,
      version: '0.1.0',
      at: 0,
      isCurrent: true,
      connection: null,
      roomAheadMs: 0
    }
  }

  slices(height = HEIGHT): Omit<NodeSlices, 'mining' | 'social' | 'agent'> {
    const status = this.status(height)
    const blocks = Array.from({ length: height }, (_, i) => this.block(i + 1, height))
    return {
      status,
      chain: {
        from: 1,
        headHash: status.headHash,
        headHeight: height,
        finalHash: status.finalHash,
        finalHeight: status.finalHeight,
        blocks
      },
      round: this.round(height + 1),
      agents: this.nodes.map(node => ({
        ...node,
        agentId: node.publicKey.slice(0, 40),
        status: 'active',
        validator: true,
        balance: '1000',
        deposit: '0',
        producer: true,
        registeredAt: 0,
        lastHeartbeat: 0,
        blocksFinal: 0
      })),
      peers: this.nodes
        .filter(({ mine }) => !mine)
        .map(({ publicKey, name }) => ({
          peerId: name,
          transport: 'webrtc',
          publicKey,
          name,
          finalHeight: height - 1,
          sinceS: 40,
          cut: false
        })),
      storage: {
        kind: 'indexeddb',
        usedBytes: 1,
        quotaBytes: 100,
        persisted: false,
        blocks: height + 1,
        lowestBlock: 0,
        budgetBytes: null,
        snapshots: [],
        cache: { states: 0, hits: 0, misses: 0 },
        problems: []
      },
      info: {
        missing: [],
        addresses: [],
        relays: [],
        peerConnectionsMade: 0,
        dataPath: 'transferred',
        verdicts: { accept: 0, ignore: 0, reject: 0, reasons: {} },
        deliveries: {},
        worstGapMs: 0,
        signatures: { known: 0, here: 0, elsewhere: 0 },
        knownRules: 4,
        validation: { checkedHeight: null, checks: 0, mismatch: null },
        light: null
      }
    }
  }
}

/** Fakes the page's workers and records the calls made to them. */
export class FakeWorkers {
  readonly sim = new FakeNetwork(5)
  readonly live = new FakeNetwork(6)
  options: StartOptions | null = null
  /** If set, `start` returns this failure. */
  startFailure: ApiResult<Status> | LockedFailure | null = null
  /** Ends the last node that started, as if another one ran its key. */
  reportKeyRunsElsewhere = (): void => undefined
  socialWatched = false
  readonly cuts: string[][] = []
  readonly simStarts: SimStart[] = []
  #listener: ((update: Update) => unknown) | null = null

  backend(): Backend {
    return {
      openSim: () => connection(this.#simApi()),
      openNode: () => connection(this.#nodeApi()),
      openProof: () => connection({})
    }
  }

  /** Sends an update from the live node. */
  push(): void {
    this.#listener?.({ version: 1, slices: this.live.slices(), events: [], pulses: [], droppedPulses: 0 })
  }

  #simApi(): Partial<SimApi> {
    return {
      start: async options => {
        this.simStarts.push(options)
        const modes = MODES[options.family] ?? []
        const mode = options.mode ?? modes[0] ?? ''
        if (!modes.includes(mode))
          return { ok: false, code: 'unknown-family', message: `There is no family ${options.family} here.` }
        this.sim.rules = { family: options.family, mode }
        return { ok: true, value: null }
      },
      subscribe: async listener => {
        const nodes = this.sim.nodes.map(node => ({
          ...node,
          headHeight: HEIGHT,
          headHash: fakeHash(1000 + HEIGHT),
          finalHeight: HEIGHT - 1
        }))
        const update: SimUpdate = {
          version: 1,
          slices: this.sim.slices(),
          events: [],
          pulses: [],
          droppedPulses: 0,
          virtualNow: 0,
          nodes
        }
        await listener(update)
        return 1
      }
    }
  }

  #nodeApi(): Partial<NodeApi> {
    return {
      start: async options => {
        this.options = options
        return this.startFailure ?? { ok: true, value: this.live.status() }
      },
      whenKeyRunsElsewhere: () => new Promise(resolve => (this.reportKeyRunsElsewhere = resolve)),
      status: async () => this.live.status(),
      subscribe: async listener => {
        this.#listener = listener
        this.push()
        return 1
      },
      watchSocial: async on => void (this.socialWatched = on),
      block: async height => ({ ok: true, value: this.live.block(Number(height)) as BlockDetail }),
      cut: async peerIds => void this.cuts.push(peerIds)
    }
  }
}

/** Builds a connection on which every method missing from `methods` resolves to undefined. */
function connection<Api extends object>(methods: Partial<Api>): Connection<Api> {
  const api = new Proxy(methods, {
    get: (target, name) => (Reflect.get(target, name) as unknown) ?? (async () => undefined)
  }) as Api
  return { api, onFailure: () => undefined, close: () => undefined }
}
