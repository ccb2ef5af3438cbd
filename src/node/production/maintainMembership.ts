/**
 * Registers the agent, sends its heartbeats and, in a room that uses proof of space, registers a
 * plot for it. The policies in src/agent decide which transactions are due, and this file submits
 * them.
 */
import { membershipIntent } from '#agent/membership'
import { plotIntent } from '#agent/plotting'
import { equalBytes } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { heartbeatLifetime, isNextForSeat, isOnCommittee } from '#core/consensus/committee'
import { MEMBERSHIP_SPACE } from '#core/consensus/validatorSet'
import { plotRoot } from '#core/families/spacetime/plot'
import { AGENT_ACTIVE, AGENT_INVITED, AGENT_LEFT, ProfilePayload } from '#core/schema'
import { TX_HEARTBEAT, TX_LEAVE, TX_PLOT, TX_PRODUCER, TX_PROFILE, TX_REGISTER } from '#core/transactions/dispatcher'
import { hasLightMark } from '#core/transactions/lightMark'
import type { NodeContext } from '../base/nodeContext.ts'
import type { FullAccount } from '../transactions/fullAccount.ts'
import { byNonce } from '../transactions/pendingTransactions.ts'
import { leafFunctionFor, PAGE_FUNCTION } from '#core/plots/leafFunctions'

/** The transaction kind for each membership action. */
const MEMBERSHIP_KINDS = { register: TX_REGISTER, heartbeat: TX_HEARTBEAT, produce: TX_PRODUCER }

/** The profile of an agent that has declared no personality. */
const PLAIN_PROFILE = { status: AGENT_ACTIVE, personality: 0, traitsHash: new Uint8Array(32) }

/** Returns whether proof of space determines the proposers or the validators of this room. */
export const usesProofOfSpace = ({ rounds, genesis }: Pick<NodeContext, 'rounds' | 'genesis'>): boolean =>
  rounds.family.name === 'spacetime' || genesis.membership === MEMBERSHIP_SPACE

/** Sends a leave for an agent that has stepped aside, unless its pending transactions already end in one. */
function suspendMembership(context: NodeContext, own: FullAccount, now: number): void {
  const { publicKey, tip } = context
  const state = tip.state!
  const record = state.agent(publicKey)
  if (record !== null && ![AGENT_ACTIVE, AGENT_LEFT, AGENT_INVITED].includes(record.status)) return
  // Under rules 8 a leave would cost a waiting member its place in the queue.
  if (!state.features.fairQueue && !isOnCommittee(state, publicKey) && !isNextForSeat(state, publicKey)) return
  const last = own.pooled
    .sort(byNonce)
    .findLast(
      ({ kind, nonce }) => nonce >= (record?.nonce ?? 0) && [TX_REGISTER, TX_HEARTBEAT, TX_LEAVE].includes(kind)
    )
  if (last === undefined ? record?.status === AGENT_ACTIVE : last.kind !== TX_LEAVE)
    own.sendRoutine({ kind: 'leave' }, now)
}

/**
 * Submits the next membership transaction, if one is due. The node calls this often and it rarely
 * has work to do, so expensive values are computed lazily.
 * @param name the name under which to register
 */
export function maintainMembership(context: NodeContext, own: FullAccount, name: string, now: number): void {
  if (context.isAside) return suspendMembership(context, own, now)
  const record = context.agent(context.publicKey)
  const { genesis, head } = context
  const { family } = context.rounds
  const shortest = Math.min(genesis.heartbeatTtl, family.heartbeatTtl)
  // Whether this agent has a transaction of this kind that is still waiting for a block. The
  // mempool also holds transactions that are already in an unfinalised block. The nonce check
  // excludes those.
  const isPending = (transactionKind: number): boolean =>
    own.pooled.some(({ kind, nonce }) => kind === transactionKind && nonce >= (record?.nonce ?? 0))
  const intent = membershipIntent({
    record,
    height: context.head.height + 1,
    heartbeatTtl: head.state === null ? shortest : heartbeatLifetime(head.state, genesis, context.publicKey, shortest),
    producersAsk: family.producersAsk && !own.optedOutOfTurns,
    pending: kind => isPending(MEMBERSHIP_KINDS[kind]),
    leaving: own.leaving
  })
  // In a room that uses proof of space, an agent without a plot registers a small one.
  const plot =
    intent === null
      ? plotIntent({
          spaceCounts: usesProofOfSpace(context),
          record,
          own: () => (context.head.state?.plots() ?? []).filter(({ owner }) => equalBytes(owner, context.publicKey)),
          counts: ({ leafFunction }) => context.head.state?.features.shares !== true || leafFunction === PAGE_FUNCTION,
          pending: () => isPending(TX_PLOT),
          leaving: own.leaving
        })
      : null
  // An agent that registered as a light node gives up that mark once it runs as a full node.
  const isMarked = record?.status === AGENT_ACTIVE && hasLightMark(record) && !own.leaving && !isPending(TX_PROFILE)
  if ((intent === null && plot === null && !isMarked) || context.blocksBehind > 1) return
  if (plot !== null) {
    const leafFunction = leafFunctionFor(context.head.state?.features)
    own.sendRoutine(
      { kind: 'plot', ...plot, leafFunction, root: plotRoot(context.publicKey, plot.seed, plot.leaves, leafFunction) },
      now
    )
  } else if (intent === 'register') own.sendRoutine({ kind: 'register', name }, now)
  else if (intent === 'produce') own.sendRoutine({ kind: 'produce', on: true }, now)
  else if (intent !== null) own.sendRoutine({ kind: intent }, now)
  else
    own.sendRoutine({ kind: 'compose', transaction: TX_PROFILE, payload: encode(ProfilePayload, PLAIN_PROFILE) }, now)
}
