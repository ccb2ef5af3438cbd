/**
 * Describes how the user wants a testnet to be. Each plan is stored in `localStorage`, so any tab
 * can change it, every tab follows it, and it survives a reload.
 */
import { PRESETS, type PresetName } from '#agent/config/presets'
import { CONFLICT_RULES } from '#shared/views/room'
import { CAST } from '#shared/social/bots'
import { MAX_TESTNET_WORKERS, type TestnetChoice, type TestnetMember } from '#shared/testnet'
import type { Hex } from '#shared/hex'
import { loadFields } from '../session/browserStorage.ts'
import { CHAOS_ROOM_STORAGE_KEY, TESTNET_STORAGE_KEY } from '../session/settings.svelte.ts'

export const DEFAULT_TESTNET: TestnetChoice = {
  size: 4,
  rules: { family: 'midnight', mode: 'lowestHash' },
  hasBots: false,
  conflicts: 'majority'
}
/** The testnet in which a visitor plays against the bots, whose opinions count. */
export const CHAOS_TESTNET: TestnetChoice = {
  size: CAST.length + 1,
  rules: { family: 'chaos', mode: 'rotation' },
  hasBots: true,
  conflicts: 'majority'
}

export interface WorkerPlan {
  /** Null for a node that was added later and has not started yet. */
  member: TestnetMember | null
  isStopped: boolean
  /** Raised to restart the node. */
  restarts: number
  /** Null runs the default agent. */
  preset: PresetName | null
}

/** A node that a tab runs or has run. */
export interface TabPlan {
  member: TestnetMember
  /** The name of the node's stored identity, as in `Settings.place`. */
  identity: string
}

/** The most tabs that a plan remembers. A browser stores no more identities for a network. */
const MAX_REMEMBERED_TABS = 64

/** The peer ids on each side. A node that neither list names is on side A. */
export interface Partition {
  a: string[]
  b: string[]
}
export type Side = keyof Partition

export interface TestnetPlan extends Omit<TestnetChoice, 'size'> {
  /** The plan's key in `localStorage`. */
  key: string
  /** In ms since the Unix epoch, or 0 if an earlier release created the testnet. */
  createdAt: number
  networkId: Hex
  workers: WorkerPlan[]
  /** In the order in which they first joined. */
  tabs: TabPlan[]
  partition: Partition | null
  /** Set until the data is erased, so that all tabs stop and an interrupted removal can resume. */
  isRemoved: boolean
}

export const newWorkerPlan = (member: TestnetMember | null): WorkerPlan => ({
  member,
  isStopped: false,
  restarts: 0,
  preset: null
})

/** Adds a tab, or updates it in its place if its identity is already listed. */
export function withTab(tabs: readonly TabPlan[], tab: TabPlan): TabPlan[] {
  const byIdentity = new Map([...tabs, tab].map(each => [each.identity, each]))
  return [...byIdentity.values()].slice(-MAX_REMEMBERED_TABS)
}

export const isChaosTestnet = ({ rules, hasBots }: TestnetPlan): boolean => rules.family === 'chaos' && hasBots

export const sideOf = (partition: Partition | null, peerId: string | undefined): Side =>
  peerId !== undefined && partition?.b.includes(peerId) ? 'b' : 'a'

/** Returns the peers whose traffic a node must drop. */
export const peersToCut = (partition: Partition | null, peerId: string | undefined): string[] =>
  partition?.[sideOf(partition, peerId) === 'a' ? 'b' : 'a'] ?? []

/** Puts `b` on side B and all other nodes on side A. Returns null if a side would be empty. */
export function partitionOf(all: readonly string[], b: readonly string[]): Partition | null {
  const partition = { a: all.filter(id => !b.includes(id)), b: all.filter(id => b.includes(id)) }
  return partition.a.length > 0 && partition.b.length > 0 ? partition : null
}

const fieldsOf = (raw: unknown): Record<string, unknown> => ({ ...(raw as object | null) })
const stringsOf = (raw: unknown): string[] => (Array.isArray(raw) ? raw.filter(id => typeof id === 'string') : [])

export const isPlanKey = (key: string | null): key is string =>
  key === CHAOS_ROOM_STORAGE_KEY || key?.startsWith(TESTNET_STORAGE_KEY) === true

/** Returns the stored plans, newest first. */
export function loadPlans(storage: Storage | null): TestnetPlan[] {
  return Array.from({ length: storage?.length ?? 0 }, (_, index) => storage!.key(index))
    .filter(isPlanKey)
    .flatMap(key => loadPlan(storage, key) ?? [])
    .sort((a, b) => b.createdAt - a.createdAt || a.key.localeCompare(b.key))
}

/** Validates a stored plan. Returns null if there is none or it names no network. */
export function loadPlan(storage: Storage | null, key: string): TestnetPlan | null {
  const { networkId, workers, tabs, partition, isRemoved, rules, hasBots, conflicts, createdAt } = loadFields(
    storage,
    key
  )
  if (typeof networkId !== 'string' || !/^[0-9a-f]{64}$/.test(networkId)) return null
  // Earlier releases stored no rules, because each of their two keys had fixed ones.
  const fixed = key === CHAOS_ROOM_STORAGE_KEY ? CHAOS_TESTNET : DEFAULT_TESTNET
  const { family, mode } = fieldsOf(rules)
  const b = stringsOf(fieldsOf(partition).b)
  return {
    key,
    createdAt: Number.isSafeInteger(createdAt) ? (createdAt as number) : 0,
    rules: typeof family === 'string' && typeof mode === 'string' ? { family, mode } : fixed.rules,
    hasBots: hasBots === true || fixed.hasBots,
    conflicts: CONFLICT_RULES.find(known => known === conflicts) ?? 'majority',
    networkId,
    workers: Array.isArray(workers) ? workers.slice(0, MAX_TESTNET_WORKERS).map(parseWorker) : [],
    tabs: Array.isArray(tabs) ? tabs.slice(-MAX_REMEMBERED_TABS).flatMap(tab => parseTab(tab) ?? []) : [],
    partition: partitionOf([...stringsOf(fieldsOf(partition).a), ...b], b),
    isRemoved: isRemoved === true
  }
}

function parseMember(raw: unknown): TestnetMember | null {
  const { name, publicKey, peerId } = fieldsOf(raw)
  const isMember = typeof name === 'string' && typeof publicKey === 'string' && typeof peerId === 'string'
  return isMember ? { name, publicKey, peerId } : null
}

function parseTab(raw: unknown): TabPlan | null {
  const { member, identity } = fieldsOf(raw)
  const parsed = parseMember(member)
  return parsed !== null && typeof identity === 'string' ? { member: parsed, identity } : null
}

function parseWorker(raw: unknown): WorkerPlan {
  const { member, isStopped, restarts, preset } = fieldsOf(raw)
  return {
    member: parseMember(member),
    isStopped: isStopped === true,
    restarts: Number.isSafeInteger(restarts) ? (restarts as number) : 0,
    preset: PRESETS.find(known => known === preset) ?? null
  }
}
