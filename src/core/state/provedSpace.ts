/**
 * Estimates how much space each agent has from the shares that it has recently submitted.
 *
 * Each height sets one challenge for all plots. A *share* is a leaf whose score is below a common
 * target, which is tuned so that all plots together find sixteen shares per height. An agent with
 * twice the space finds twice as many shares. Proved space decays, so a deleted plot soon stops
 * counting. Space that is only registered never counts.
 *
 * The challenge for height h is known once block h − 2 exists, and its shares count in blocks h − 1
 * and h. The parent state therefore has everything that a check needs. It also means that an agent
 * that computes its plot instead of storing it has two block intervals to do so.
 */
import { toHex } from '../bytes'
import { decodeChecked, encode } from '../codec'
import type { Space } from '../consensus/validatorSet'
import { MAX_BLOCK_SHARES, MAX_PROVERS } from '../limits'
import { SpaceLedger } from '../schema'
import { PAGE_PARTS } from '../space'
import { keepUnder, keptUnder, reader } from './kept'
import type { StateEdit, StateReader } from './worldState'

/** The number of the custom record that holds the ledger. Custom transactions cannot address it. */
const LEDGER_NUMBER = 2
/**
 * Expected number of shares per height. More shares make voting weights more accurate, but every
 * node must compute one plot page per share.
 */
const WANTED_SHARES = 16
/**
 * Caps the difficulty so that proved space stays below 2^53 even after a long run of full blocks.
 * The cap corresponds to 9 TB of plots.
 */
const MAX_DIFFICULTY = 2 ** 39
/**
 * Proved space decays by a sixteenth at this interval, so the ledger holds about 124 blocks' worth
 * of shares.
 */
const FADE_EVERY = 8
/**
 * Shares needed, at the current difficulty, before proved space is used to scale scores. A new room
 * reaches this after about thirty blocks.
 */
const SHARES_TO_MEASURE = 256
/**
 * Shares needed before proved space determines voting weight, which takes about a hundred blocks.
 * With this many samples, an agent's fraction of the votes stays close to its fraction of the
 * space.
 */
const SHARES_TO_VOTE = 1024

/** The initial ledger. It has the minimum difficulty, at which every plot page yields a share. */
export const NO_SPACE: SpaceLedger = { difficulty: PAGE_PARTS, before: PAGE_PARTS, counted: 0, decides: 0, provers: [] }

const read = reader(LEDGER_NUMBER, kept => decodeChecked(SpaceLedger, kept))

export const ledgerOf = (state: StateReader): SpaceLedger => read(state) ?? NO_SPACE

const shownIn = (provers: SpaceLedger['provers']): number => provers.reduce((sum, { space }) => sum + space, 0)

/**
 * Estimates the plot pages of each agent, keyed by registry position. The total comes from the
 * difficulty, which adapts fastest, and is divided in proportion to recently proved space.
 */
export function pagesIn({ difficulty, provers }: SpaceLedger): ReadonlyMap<number, number> {
  const all = BigInt(WANTED_SHARES * difficulty)
  const shown = BigInt(PAGE_PARTS) * BigInt(shownIn(provers))
  return new Map(provers.map(({ agent, space }) => [agent, Number((2n * BigInt(space) * all + shown) / (2n * shown))]))
}

const byKey = (state: StateReader, ledger: SpaceLedger): ReadonlyMap<string, number> =>
  new Map([...pagesIn(ledger)].map(([agent, count]) => [toHex(state.agentAt(agent).publicKey), count]))

/**
 * Returns the plot pages that each agent has recently proved, keyed by public key in hex, or null
 * if there are too few shares for an estimate.
 */
export function provedPages(state: StateReader): ReadonlyMap<string, number> | null {
  const ledger = ledgerOf(state)
  return shownIn(ledger.provers) < SHARES_TO_MEASURE * ledger.difficulty ? null : byKey(state, ledger)
}

/** Returns the space that determines voting weights when membership is by space. */
export function spaceOf(state: StateReader): Space {
  if (!state.knowsShares) return state.plots()
  const ledger = ledgerOf(state)
  return { proved: ledger.decides === 0 ? null : byKey(state, ledger) }
}

/**
 * Returns the ledger with an agent's shares added.
 * @param found the number of shares for the challenge of `height`. Each adds `difficulty` to the
 *   agent's proved space.
 */
export function withShares(ledger: SpaceLedger, agent: number, height: number, found: number, difficulty: number): SpaceLedger {
  const before = ledger.provers.find(prover => prover.agent === agent)
  const prover = { agent, last: height, space: (before?.space ?? 0) + found * difficulty }
  const others = ledger.provers.filter(other => other !== before)
  const counted = ledger.counted + found
  if (others.length < MAX_PROVERS) return { ...ledger, counted, provers: [...others, prover] }
  // The ledger is full, so drop the prover with the least space, which may be the new one.
  const faintest = others.reduce((least, other) => (other.space < least.space ? other : least))
  return { ...ledger, counted, provers: faintest.space < prover.space ? [...others.filter(other => other !== faintest), prover] : others }
}

/**
 * Returns the ledger at the end of a block, with the difficulty adjusted and proved space decayed.
 */
export function afterBlock({ difficulty, counted, decides, provers }: SpaceLedger, height: number): SpaceLedger {
  // The target number of shares leaves the difficulty unchanged. A block without shares lowers it
  // by 1/16, and a full block raises it by 7/16.
  const wanted = Math.floor((difficulty * (PAGE_PARTS - WANTED_SHARES + counted)) / PAGE_PARTS)
  const next = Math.min(MAX_DIFFICULTY, Math.max(PAGE_PARTS, wanted))
  const left =
    height % FADE_EVERY === 0 ? provers.map(prover => ({ ...prover, space: Math.floor((prover.space * 15) / 16) })).filter(({ space }) => space > 0) : provers
  return { difficulty: next, before: difficulty, counted: 0, decides: decides === 1 || shownIn(left) >= SHARES_TO_VOTE * next ? 1 : 0, provers: left }
}

const write = (edit: StateEdit, ledger: SpaceLedger): void => keepUnder(edit, LEDGER_NUMBER, encode(SpaceLedger, ledger))

export function noteShares(edit: StateEdit, ...shares: [agent: number, height: number, found: number, difficulty: number]): void {
  write(edit, withShares(ledgerOf(edit), ...shares))
}

/**
 * Updates the ledger after the transactions of a block. Does nothing until the first share is
 * recorded.
 */
export function settleSpace(edit: StateEdit, height: number): void {
  if (edit.knowsShares && keptUnder(edit, LEDGER_NUMBER) !== null) write(edit, afterBlock(ledgerOf(edit), height))
}

/** Whether the current block can accept this many more shares. */
export const hasRoomForShares = (state: StateReader, shares: number): boolean => ledgerOf(state).counted + shares <= MAX_BLOCK_SHARES
