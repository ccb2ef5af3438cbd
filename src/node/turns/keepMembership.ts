/**
 * Registers the agent, sends its heartbeats and, in a room that uses proof of space, registers a
 * plot for it. The policies in src/agent choose the intents, and this file submits them as
 * transactions.
 */
import { membershipIntent } from '../../agent/membership'
import { plotIntent } from '../../agent/plotting'
import { equalBytes } from '../../core/bytes'
import { MEMBERSHIP_SPACE } from '../../core/consensus/validatorSet'
import { plotRoot } from '../../core/families/spacetime/plot'
import { TX_HEARTBEAT, TX_PLOT, TX_PRODUCER, TX_REGISTER } from '../../core/state/transactions'
import type { Desk } from '../desk'
import type { OwnTransactions } from '../wishes/ownTransactions'
import { leafFunctionFor, PAGE_FUNCTION } from '../../core/space'

/** The transaction kind for each membership intent. */
const MEMBERSHIP_KINDS = { register: TX_REGISTER, heartbeat: TX_HEARTBEAT, produce: TX_PRODUCER }

/** Returns whether proof of space determines the proposers or the validators of this room. */
export const spaceCounts = ({ rounds, genesis }: Pick<Desk, 'rounds' | 'genesis'>): boolean =>
  rounds.family.name === 'spacetime' || genesis.membership === MEMBERSHIP_SPACE

/**
 * Submits the next membership transaction, if one is due. This runs on every upkeep and rarely has
 * work to do, so expensive values are computed lazily.
 * @param name the name under which to register
 */
export function keepMembership(desk: Desk, own: OwnTransactions, name: string, now: number): void {
  const record = desk.agent(desk.publicKey)
  const { family } = desk.rounds
  // A transaction in a tentative block stays in the mempool until the block is final, but it does
  // not count as pending.
  const isPending = (wanted: number): boolean => desk.mempool.of(desk.publicKey).some(({ kind, nonce }) => kind === wanted && nonce >= (record?.nonce ?? 0))
  const intent = membershipIntent({
    record,
    height: desk.head.height + 1,
    heartbeatTtl: Math.min(desk.genesis.heartbeatTtl, family.heartbeatTtl),
    producersAsk: family.producersAsk && !own.resting,
    pending: kind => isPending(MEMBERSHIP_KINDS[kind]),
    leaving: own.leaving
  })
  // In a room that uses proof of space, an agent without a plot registers a small one.
  const plot =
    intent === null
      ? plotIntent({
          spaceCounts: spaceCounts(desk),
          record,
          own: () => (desk.head.state?.plots() ?? []).filter(({ owner }) => equalBytes(owner, desk.publicKey)),
          counts: ({ leafFunction }) => desk.head.state?.knowsShares !== true || leafFunction === PAGE_FUNCTION,
          pending: () => isPending(TX_PLOT),
          leaving: own.leaving
        })
      : null
  if ((intent === null && plot === null) || desk.behind > 1) return
  if (plot !== null) {
    const leafFunction = leafFunctionFor(desk.head.state?.asksForPages ?? true)
    own.submit({ kind: 'plot', ...plot, leafFunction, root: plotRoot(desk.publicKey, plot.seed, plot.leaves, leafFunction) }, now)
  } else if (intent === 'register') own.submit({ kind: 'register', name }, now)
  else if (intent === 'produce') own.submit({ kind: 'produce', on: true }, now)
  else if (intent !== null) own.submit({ kind: intent }, now)
}
