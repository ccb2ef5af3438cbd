/**
 * The transaction rule for submitting shares. A share is a small proof that an agent stores its
 * proof-of-space plot.
 */
import { equalBytes } from '../encoding/bytes.ts'
import { hasMatured } from '../consensus/validatorSet.ts'
import { challengeOf, columnOf, isShare, scoreOf, leafWithTreeValue } from '../plots/challenge.ts'
import { assert } from '../result.ts'
import { SharesPayload } from '../schema.ts'
import type { Plot } from '../schema.ts'
import { PAGE_FUNCTION, PAGE_LEAVES } from '../plots/leafFunctions.ts'
import { hasShareCapacity, ledgerOf, recordShares } from '../state/provedSpace.ts'
import { reject } from './rule.ts'
import type { Rule, TransactionContext } from './rule.ts'

/**
 * The challenge and difficulty of a height for which agents can still submit shares (small proofs
 * of disk space).
 */
interface OpenChallenge {
  readonly challenge: Uint8Array
  readonly difficulty: number
}

/**
 * Returns the challenge that the submitted shares refer to.
 * @returns null if this block accepts no shares for that height, or if the shares use the random
 *   beacon of another branch
 */
function openChallengeFor(
  { state, height }: TransactionContext,
  asked: Pick<SharesPayload, 'height' | 'seed'>
): OpenChallenge | null {
  const { chain } = state
  const isNext = asked.height === height + 1
  const seed = isNext ? chain.seed : chain.previousSeed
  if ((!isNext && asked.height !== height) || !equalBytes(seed.subarray(0, asked.seed.length), asked.seed)) return null
  const { difficulty, before } = ledgerOf(state)
  return { challenge: challengeOf(seed, asked.height, 0), difficulty: isNext ? difficulty : before }
}

/**
 * The inputs with which a list of shares (small proofs of disk space) was verified. They are cached
 * to avoid repeating the work. A transaction is checked on arrival, after each final block, and for
 * every block that contains it.
 */
interface VerifiedShares extends OpenChallenge {
  readonly plots: readonly Plot[]
}

const verifiedCache = new WeakMap<SharesPayload['shares'], VerifiedShares>()

const isSamePlot = (a: Plot, b: Plot): boolean =>
  a === b || (a.leaves === b.leaves && equalBytes(a.seed, b.seed) && equalBytes(a.root, b.root))

/**
 * Whether every share (a small proof of disk space) comes from an eligible plot of the sender and
 * meets the difficulty. Recently computed plot pages are cached.
 */
function verifyShares(
  { state, height }: TransactionContext,
  sender: Uint8Array,
  { challenge, difficulty }: OpenChallenge,
  all: SharesPayload['shares']
): boolean {
  const plots = all.flatMap(({ plot: position }) => (position < state.plotCount ? state.plotAt(position) : []))
  const isEligible = (plot: Plot): boolean =>
    plot.leafFunction === PAGE_FUNCTION && equalBytes(plot.owner, sender) && hasMatured(plot.registeredAt, height)
  if (plots.length < all.length || !plots.every(isEligible)) return false
  const cached = verifiedCache.get(all)
  if (
    cached?.difficulty === difficulty &&
    equalBytes(cached.challenge, challenge) &&
    plots.every((plot, i) => isSamePlot(plot, cached.plots[i]!))
  )
    return true
  const allValid = plots.every((plot, i) => {
    const leaf = all[i]!.page * PAGE_LEAVES + columnOf(challenge, plot.root)
    return leaf < plot.leaves && isShare(scoreOf(challenge, leafWithTreeValue(plot, leaf).leaf), difficulty)
  })
  if (allValid) verifiedCache.set(all, { challenge, difficulty, plots })
  return allValid
}

/**
 * Whether the sender has not yet submitted shares (small proofs of disk space) for this height or a
 * later one. Allowing one submission per height ensures that no share counts twice.
 */
function isUnanswered({ state }: TransactionContext, sender: Uint8Array, height: number): boolean {
  const position = state.positionOf(sender)
  return (ledgerOf(state).provers.find(({ agent }) => agent === position)?.last ?? 0) < height
}

/**
 * Credits the sender with the disk space that its shares prove. Shares that are late or belong to
 * another branch are included but have no effect. Rejecting them would leave a nonce gap that
 * blocks every later transaction of the sender.
 */
export const shares: Rule<SharesPayload> = {
  payload: SharesPayload,
  shape({ shares: all }) {
    const isAscending = all.every(
      (share, i) =>
        i === 0 || all[i - 1]!.plot < share.plot || (all[i - 1]!.plot === share.plot && all[i - 1]!.page < share.page)
    )
    return all.length > 0 && isAscending
      ? null
      : reject('bad-share', 'shares must be non-empty, distinct and in ascending order')
  },
  check(context, { sender }, payload) {
    if (!context.state.features.shares)
      return reject('unknown-transaction', 'the rules of this network do not support shares')
    const openChallenge = openChallengeFor(context, payload)
    if (openChallenge === null || !isUnanswered(context, sender, payload.height)) return null
    if (!hasShareCapacity(context.state, payload.shares.length))
      return reject('enough-shares', 'this block has reached its limit of shares')
    return verifyShares(context, sender, openChallenge, payload.shares)
      ? null
      : reject('bad-share', 'a share is not a valid answer from a plot of the sender')
  },
  apply(context, { sender }, payload) {
    const openChallenge = openChallengeFor(context, payload)
    if (openChallenge === null || !isUnanswered(context, sender, payload.height)) return
    const position = context.state.positionOf(sender)
    assert(position !== null, 'the transaction must have passed its check')
    recordShares(context.state, position, payload.height, payload.shares.length, openChallenge.difficulty)
  }
}
