/**
 * The transaction rule for submitting shares, with which agents prove that they store their plots.
 */
import { equalBytes } from '../../bytes'
import { isRipe } from '../../consensus/validatorSet'
import { challengeOf, columnOf, isShare, scoreOf, valueWith } from '../../pages/question'
import { assert } from '../../result'
import { SharesPayload } from '../../schema'
import type { Plot } from '../../schema'
import { PAGE_FUNCTION, PAGE_LEAVES } from '../../space'
import { hasRoomForShares, ledgerOf, noteShares } from '../provedSpace'
import { refuse } from '../rule'
import type { Rule, TransactionContext } from '../rule'

/** The challenge and difficulty of a height that still accepts shares. */
interface Question {
  readonly challenge: Uint8Array
  readonly difficulty: number
}

/**
 * @returns null if the height does not accept shares in this block, or the beacon belongs to
 *   another branch
 */
function questionOf({ state, height }: TransactionContext, asked: Pick<SharesPayload, 'height' | 'seed'>): Question | null {
  const { chain } = state
  const isNext = asked.height === height + 1
  const seed = isNext ? chain.seed : chain.previousSeed
  if ((!isNext && asked.height !== height) || !equalBytes(seed.subarray(0, asked.seed.length), asked.seed)) return null
  const { difficulty, before } = ledgerOf(state)
  return { challenge: challengeOf(seed, asked.height, 0), difficulty: isNext ? difficulty : before }
}

/**
 * The inputs with which a list of shares was verified. They are cached because a transaction is
 * checked on arrival, after each final block, and for every block that contains it.
 */
interface Found extends Question {
  readonly plots: readonly Plot[]
}

const foundBefore = new WeakMap<SharesPayload['shares'], Found>()

const isSame = (a: Plot, b: Plot): boolean => a === b || (a.leaves === b.leaves && equalBytes(a.seed, b.seed) && equalBytes(a.root, b.root))

/**
 * Whether every share comes from an eligible plot of the sender and meets the difficulty. Recently
 * computed plot pages are cached.
 */
function areFound({ state, height }: TransactionContext, sender: Uint8Array, { challenge, difficulty }: Question, all: SharesPayload['shares']): boolean {
  const plots = all.flatMap(({ plot: place }) => (place < state.plotCount ? state.plotAt(place) : []))
  const mayAnswer = (plot: Plot): boolean => plot.leafFunction === PAGE_FUNCTION && equalBytes(plot.owner, sender) && isRipe(plot.registeredAt, height)
  if (plots.length < all.length || !plots.every(mayAnswer)) return false
  const before = foundBefore.get(all)
  if (before?.difficulty === difficulty && equalBytes(before.challenge, challenge) && plots.every((plot, i) => isSame(plot, before.plots[i]!))) return true
  const isFound = plots.every((plot, i) => {
    const leaf = all[i]!.page * PAGE_LEAVES + columnOf(challenge, plot.root)
    return leaf < plot.leaves && isShare(scoreOf(challenge, valueWith(plot, leaf).leaf), difficulty)
  })
  if (isFound) foundBefore.set(all, { challenge, difficulty, plots })
  return isFound
}

/**
 * Whether the sender has not yet submitted shares for this height or a later one. One submission
 * per height ensures that no share counts twice.
 */
function isNews({ state }: TransactionContext, sender: Uint8Array, height: number): boolean {
  const place = state.place(sender)
  return (ledgerOf(state).provers.find(({ agent }) => agent === place)?.last ?? 0) < height
}

/**
 * Shares that are late or belong to another branch are included but have no effect. Rejecting them
 * would leave a nonce gap that blocks every later transaction of the sender.
 */
export const shares: Rule<SharesPayload> = {
  payload: SharesPayload,
  shape({ shares: all }) {
    const ascends = all.every((share, i) => i === 0 || all[i - 1]!.plot < share.plot || (all[i - 1]!.plot === share.plot && all[i - 1]!.page < share.page))
    return all.length > 0 && ascends ? null : refuse('bad-share', 'shares must be non-empty, distinct and in ascending order')
  },
  check(context, { sender }, payload) {
    if (!context.state.knowsShares) return refuse('unknown-transaction', 'the rules of this network do not support shares')
    const question = questionOf(context, payload)
    if (question === null || !isNews(context, sender, payload.height)) return null
    if (!hasRoomForShares(context.state, payload.shares.length)) return refuse('enough-shares', 'this block has reached its limit of shares')
    return areFound(context, sender, question, payload.shares) ? null : refuse('bad-share', 'a share is not a valid answer from a plot of the sender')
  },
  apply(context, { sender }, payload) {
    const question = questionOf(context, payload)
    if (question === null || !isNews(context, sender, payload.height)) return
    const place = context.state.place(sender)
    assert(place !== null, 'the transaction must have passed its check')
    noteShares(context.state, place, payload.height, payload.shares.length, question.difficulty)
  }
}
