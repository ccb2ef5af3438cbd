/** Explains what an account has gained, by reading as few final blocks as it can. */
import type { ApiResult } from '#shared/apiResult'
import type { Payment, PaymentPage } from '#shared/chain/lookups'

/** The number of blocks that are read first. A node that is awake finds its payment in these. */
const FIRST_BLOCKS = 4
/** The number of blocks in each later step, which is what one reply holds. */
const STEP_BLOCKS = 64
/** The most requests with which a page looks for the senders of payments. They reach back about 2,000 blocks. */
export const MAX_PAYMENT_REQUESTS = 32

/** What an account has gained in the blocks above `since`, up to `until`. */
export interface Gain {
  amount: bigint
  since: number
  until: number
  /** Whether the account may also have spent units there, so that its payments add up to more than `amount`. */
  mayHidePayments: boolean
}

interface Search {
  /** Newest first. */
  payments: Payment[]
  /** What may have arrived in the blocks that were not read, or null if none of those matters. */
  rest: Gain | null
  /** Whether a request has failed, so that another attempt may find more. */
  hasFailed: boolean
}

/**
 * Reads from the newest block backwards, until the payments add up to the gain. Rewards may be part of that.
 * If the gain may hide payments, it reads every block.
 */
export async function findPayments(
  gain: Gain,
  readFrom: (height: number) => Promise<ApiResult<PaymentPage>>
): Promise<Search> {
  const payments: Payment[] = []
  const rest = { ...gain }
  const mayHaveMore = (): boolean => rest.amount > 0n || gain.mayHidePayments
  let requests = 0
  for (let blocks = FIRST_BLOCKS; mayHaveMore() && rest.until > rest.since; blocks = STEP_BLOCKS) {
    const first = Math.max(rest.since, rest.until - blocks) + 1
    // A reply holds fewer blocks if they are large.
    for (let next = first; next <= rest.until && mayHaveMore();) {
      if (requests++ === MAX_PAYMENT_REQUESTS) return { payments: newestFirst(payments), rest, hasFailed: false }
      const page = await readFrom(next)
      if (!page.ok) return { payments: newestFirst(payments), rest, hasFailed: true }
      for (const payment of page.value.payments.filter(({ height }) => height <= rest.until)) {
        payments.push(payment)
        rest.amount -= BigInt(payment.amount)
      }
      next = page.value.nextHeight
    }
    rest.until = first - 1
  }
  return { payments: newestFirst(payments), rest: null, hasFailed: false }
}

const newestFirst = (payments: readonly Payment[]): Payment[] =>
  payments.toSorted((a, b) => b.height - a.height || b.index - a.index)
