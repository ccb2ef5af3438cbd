/**
 * Estimates how much disk space each agent has from the shares that it has recently submitted.
 * Each height sets one challenge for all plots. A *share* is a plot leaf whose score is below a
 * common target. The target is tuned so that all plots together yield sixteen shares per height. An
 * agent with twice the disk space finds twice as many shares. Proved space decays, so a deleted
 * plot soon stops counting. A plot that is registered but yields no shares never counts.
 * The challenge for height h is known once block h − 2 exists, and its shares count in blocks h − 1
 * and h. The parent state therefore has everything that a check needs. An agent that computes its
 * plot instead of storing it has two block intervals to do so.
 *
 * The estimate is noisy, so an owner just below a third of the space can briefly hold a third of the
 * weight. In 500 rooms of 400 blocks with random shares, an owner of 25 % never did. An owner of
 * 30 % did in 5 rooms, and in 257 if it censored the others' shares.
 */
import { toHex } from '../encoding/bytes.ts'
import { decodeTrusted, encode } from '../encoding/codec.ts'
import type { Space } from '../consensus/validatorSet.ts'
import { MAX_BLOCK_SHARES, MAX_PROVERS } from '../limits.ts'
import { SpaceLedger } from '../schema.ts'
import { PAGE_PARTS } from '../plots/leafFunctions.ts'
import { writeCustomRecord, readCustomRecord, cachedRecordReader } from './customRecords.ts'
import type { StateEdit, StateReader } from './worldState.ts'

/**
 * The number under which the state stores the ledger of proved disk space (see customRecords.ts).
 * Custom transactions cannot write to this record.
 */
const LEDGER_NUMBER = 2
/**
 * The expected number of shares (small proofs of disk space) per height. More shares make voting
 * weights more accurate, but every node must compute one plot page to verify each share.
 */
const TARGET_SHARES = 16
/**
 * Caps the difficulty so that proved disk space stays below 2^53, even after many blocks with the
 * maximum number of shares. The cap corresponds to 9 TB of plots.
 */
const MAX_DIFFICULTY = 2 ** 39
/**
 * The number of blocks between decay steps. Each step removes a sixteenth of every agent's proved
 * disk space, so the ledger reflects roughly the last 124 blocks.
 */
const DECAY_INTERVAL_BLOCKS = 8
/**
 * The ledger estimates each agent's disk space only once the total proved space is worth this many
 * shares (small proofs of disk space) at the current difficulty. A new room gets there after about
 * thirty blocks.
 */
const SHARES_TO_MEASURE = 256
/**
 * The number of shares (small proofs of disk space) that the ledger needs before proved disk space
 * determines voting weight. Collecting them takes about a hundred blocks. With this many samples,
 * an agent's fraction of the votes stays close to its fraction of the disk space.
 */
const SHARES_TO_VOTE = 1024

/**
 * The initial ledger of proved disk space. It has the minimum difficulty, at which every plot page
 * yields a share (a small proof of disk space).
 */
export const EMPTY_SPACE_LEDGER: SpaceLedger = {
  difficulty: PAGE_PARTS,
  before: PAGE_PARTS,
  counted: 0,
  decides: 0,
  provers: []
}

const read = cachedRecordReader(LEDGER_NUMBER, bytes => decodeTrusted(SpaceLedger, bytes))

export const ledgerOf = (state: StateReader): SpaceLedger => read(state) ?? EMPTY_SPACE_LEDGER

const totalProvedSpace = (provers: SpaceLedger['provers']): number => provers.reduce((sum, { space }) => sum + space, 0)

/**
 * Estimates how many plot pages each agent stores, keyed by registry position. The total for all
 * agents is derived from the difficulty, which reacts to changes fastest. That total is then
 * divided in proportion to recently proved disk space.
 */
export function pagesByAgent({ difficulty, provers }: SpaceLedger): ReadonlyMap<number, number> {
  const all = BigInt(TARGET_SHARES * difficulty)
  const scaledTotal = BigInt(PAGE_PARTS) * BigInt(totalProvedSpace(provers))
  return new Map(
    provers.map(({ agent, space }) => [agent, Number((2n * BigInt(space) * all + scaledTotal) / (2n * scaledTotal))])
  )
}

const pagesByPublicKey = (state: StateReader, ledger: SpaceLedger): ReadonlyMap<string, number> =>
  new Map([...pagesByAgent(ledger)].map(([agent, count]) => [toHex(state.agentAt(agent).publicKey), count]))

/**
 * Returns the number of plot pages that each agent has recently proved to store, keyed by public
 * key in hex. Returns null if too few proofs have been submitted for an estimate.
 */
export function provedPages(state: StateReader): ReadonlyMap<string, number> | null {
  const ledger = ledgerOf(state)
  return totalProvedSpace(ledger.provers) < SHARES_TO_MEASURE * ledger.difficulty
    ? null
    : pagesByPublicKey(state, ledger)
}

/** Returns the disk space of the agents, for rooms in which disk space determines voting weight. */
export function spaceOf(state: StateReader): Space {
  if (!state.features.shares) return state.plots()
  const ledger = ledgerOf(state)
  return { proved: ledger.decides === 0 ? null : pagesByPublicKey(state, ledger) }
}

/**
 * Returns the ledger with an agent's shares added.
 * @param found the number of shares for the challenge of `height`. Each adds `difficulty` to the
 *   agent's proved disk space.
 */
export function withShares(
  ledger: SpaceLedger,
  agent: number,
  height: number,
  found: number,
  difficulty: number
): SpaceLedger {
  const before = ledger.provers.find(prover => prover.agent === agent)
  const prover = { agent, last: height, space: (before?.space ?? 0) + found * difficulty }
  const others = ledger.provers.filter(other => other !== before)
  const counted = ledger.counted + found
  if (others.length < MAX_PROVERS) return { ...ledger, counted, provers: [...others, prover] }
  // The ledger is full, so drop the agent with the least proved disk space, which may be the new
  // one.
  const weakest = others.reduce((smallest, other) => (other.space < smallest.space ? other : smallest))
  return {
    ...ledger,
    counted,
    provers: weakest.space < prover.space ? [...others.filter(other => other !== weakest), prover] : others
  }
}

/**
 * Returns the ledger at the end of a block, with the difficulty adjusted and the proved disk space
 * decayed.
 */
export function ledgerAfterBlock({ difficulty, counted, decides, provers }: SpaceLedger, height: number): SpaceLedger {
  // Adjust the difficulty to the number of shares (small proofs of disk space) in this block. It
  // stays the same at `TARGET_SHARES`, falls by 1/16 if there are none, and rises by 7/16 at
  // `MAX_BLOCK_SHARES`.
  const adjusted = Math.floor((difficulty * (PAGE_PARTS - TARGET_SHARES + counted)) / PAGE_PARTS)
  const next = Math.min(MAX_DIFFICULTY, Math.max(PAGE_PARTS, adjusted))
  const remaining =
    height % DECAY_INTERVAL_BLOCKS === 0
      ? provers
          .map(prover => ({ ...prover, space: Math.floor((prover.space * 15) / 16) }))
          .filter(({ space }) => space > 0)
      : provers
  return {
    difficulty: next,
    before: difficulty,
    counted: 0,
    decides: decides === 1 || totalProvedSpace(remaining) >= SHARES_TO_VOTE * next ? 1 : 0,
    provers: remaining
  }
}

const write = (edit: StateEdit, ledger: SpaceLedger): void =>
  writeCustomRecord(edit, LEDGER_NUMBER, encode(SpaceLedger, ledger))

export function recordShares(
  edit: StateEdit,
  ...shares: [agent: number, height: number, found: number, difficulty: number]
): void {
  write(edit, withShares(ledgerOf(edit), ...shares))
}

/**
 * Updates the ledger of proved disk space after the transactions of a block. Does nothing until an
 * agent has submitted a proof.
 */
export function settleSpace(edit: StateEdit, height: number): void {
  if (edit.features.shares && readCustomRecord(edit, LEDGER_NUMBER) !== null)
    write(edit, ledgerAfterBlock(ledgerOf(edit), height))
}

/** Whether the current block can accept this many more shares (small proofs of disk space). */
export const hasShareCapacity = (state: StateReader, shares: number): boolean =>
  ledgerOf(state).counted + shares <= MAX_BLOCK_SHARES
