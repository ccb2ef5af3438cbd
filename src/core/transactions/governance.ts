/**
 * Rules for the transactions that change the room itself: configuration changes, rule upgrades and
 * recovery checkpoints. They need the approval of the authority or of a quorum.
 */
import { toHex } from '../encoding/bytes.ts'
import { newerConfigFailure, UNKNOWN_FAMILY_OR_MODE } from '../chain/newerRules.ts'
import { anchorOf } from '../consensus/anchor.ts'
import { inspectCertificate } from '../consensus/certificates.ts'
import { epochOf } from '../consensus/validatorSet.ts'
import { checkConfig, checkConfigRules } from '../families/registry.ts'
import { MAX_CONFIG_NOTICE_EPOCHS, MAX_RANGE_BLOCKS } from '../limits.ts'
import { AGENT_LEFT, ConfigurePayload, CheckpointPayload, UpgradePayload, VOTE_FINALISE } from '../schema.ts'
import { configBytes } from '../crypto/signing.ts'
import { isAncestor, isAuthority, reject } from './rule.ts'
import type { PayloadOf, Rule } from './rule.ts'
import { expectedAgents } from '../state/attendance.ts'
import { seatingOf } from '../state/seating.ts'
import { HIGHEST_UPGRADE } from '../state/version.ts'
import { isQuorum, validatorSet } from '../state/worldState.ts'

/**
 * Schedules a configuration change. The change must lie far enough ahead that this transaction is
 * final before anyone votes in the new epoch (R9). Two branches therefore never disagree about the
 * consensus family at a height.
 */
export const configure: Rule<ConfigurePayload> = {
  payload: ConfigurePayload,
  shape({ config, epoch, approvals }) {
    const approvalsError = inspectCertificate({
      kind: VOTE_FINALISE,
      height: epoch,
      hash: new Uint8Array(32),
      signatures: approvals
    })
    // A peer of a later release may know more families and modes, so `check` rejects those without blaming it.
    const isKnown = newerConfigFailure(config) === null
    const error = approvalsError ?? (isKnown ? checkConfig(config) : null)
    return error === null ? null : reject('bad-config', error.detail === '' ? error.code : error.detail)
  },
  signatures: (payload, networkId) => {
    const message = configBytes(networkId, payload)
    return payload.approvals.map(({ voter, signature }) => ({ publicKey: voter, message, signature }))
  },
  check({ state, height, genesis }, transaction, { epoch, config, approvals }) {
    const earliest = epochOf(height, genesis.epochLength) + genesis.lookahead + 1
    if (epoch < earliest) return reject('too-early', `the earliest epoch for a change is ${earliest}`)
    const latest = earliest + MAX_CONFIG_NOTICE_EPOCHS
    if (epoch > latest) return reject('bad-config', `the latest epoch for a change is ${latest}`)
    if (state.scheduled !== null)
      return reject('already-scheduled', 'another configuration change is already scheduled')
    // Free keys can be a quorum, and could otherwise slow an anchored room to one block a day (R23).
    if (anchorOf(genesis) !== null && !isAuthority(genesis, transaction.sender))
      return reject('not-authority', 'only the authority can change the configuration of an anchored room')
    const set = validatorSet(0, state.decidedSets().sets[0]!)
    const weight = approvals.reduce((sum, { voter }) => sum + (set.weights.get(toHex(voter)) ?? 0), 0)
    if (!isAuthority(genesis, transaction.sender) && !isQuorum(weight, set.total))
      return reject('not-authority', 'a configuration change needs the authority or a quorum of the validators')
    const rulesError = checkConfigRules(config, state.rulesVersion)
    if (rulesError !== null) return reject('bad-config', rulesError)
    // This comes last, because a node that sees it in a block asks its user to upgrade.
    return newerConfigFailure(config) === null ? null : reject('bad-config', UNKNOWN_FAMILY_OR_MODE)
  },
  apply({ state }, _transaction, { epoch, config }) {
    state.scheduled = { epoch, config }
  }
}

/**
 * Switches the network to the next rules version from the following block on. Nodes that do not
 * implement that version can no longer follow the chain.
 */
export const upgrade: Rule<PayloadOf<typeof UpgradePayload>> = {
  payload: UpgradePayload,
  check({ state, genesis }, transaction, { version }) {
    if (!isAuthority(genesis, transaction.sender))
      return reject('not-authority', 'only the authority of this network can upgrade its rules')
    if (version !== state.rulesVersion + 1)
      return reject(
        'no-change',
        `the network has rules version ${state.rulesVersion} and can upgrade only to the next version`
      )
    return version > HIGHEST_UPGRADE
      ? reject('newer-rules', `this node cannot upgrade a room to rules version ${version}`)
      : null
  },
  apply({ state }, _transaction, { version }) {
    state.rulesVersion = version
  }
}

/**
 * A recovery checkpoint (see "Recovery" in docs/internals/protocol.md). The authority declares a block final
 * and names the validators from the next height on. A node accepts this only because it trusts the
 * authority's key (weak subjectivity).
 * A descendant of that block carries the transaction. It must be at most `MAX_RANGE_BLOCKS` higher,
 * so that a syncing node receives both blocks in one reply.
 */
export const checkpoint: Rule<CheckpointPayload> = {
  payload: CheckpointPayload,
  shape({ validators }) {
    const keys = new Set(validators.map(({ publicKey }) => toHex(publicKey)))
    const isValid =
      validators.length > 0 && keys.size === validators.length && validators.every(({ weight }) => weight > 0)
    return isValid
      ? null
      : reject('bad-validators', 'the validator list must be non-empty, with distinct keys and positive weights')
  },
  check({ state, height, genesis }, transaction, payload) {
    if (!isAuthority(genesis, transaction.sender))
      return reject('not-authority', 'only the authority of this network can issue a recovery checkpoint')
    if (payload.height >= height || payload.height + MAX_RANGE_BLOCKS < height || !isAncestor(state, payload))
      return reject('bad-anchor', 'the checkpoint block is not a recent ancestor')
    // A proposer could otherwise unseat the anchor with a stored handover that a later checkpoint has replaced (R23).
    if (anchorOf(genesis) !== null && payload.height !== height - 1)
      return reject('bad-anchor', 'in an anchored room, only the child of the checkpoint block can carry it')
    if (genesis.committeeSize > 0 && payload.validators.length > genesis.committeeSize)
      return reject('bad-validators', `the committee has only ${genesis.committeeSize} seats`)
    return payload.validators.every(({ publicKey }) => state.agent(publicKey) !== null)
      ? null
      : reject('bad-validators', 'a validator is not registered')
  },
  apply({ state, height, genesis }, _transaction, { validators }) {
    const named = new Set(validators.map(({ publicKey }) => toHex(publicKey)))
    // Mark the agents that the checkpoint omits as having left. Otherwise their unexpired
    // heartbeats would put them into the next validator set, which would again lack a quorum. Their
    // next heartbeat reactivates them. In a crowded room, those without a seat were never asked.
    const isPresent = state.presencePredicate(height, genesis.heartbeatTtl)
    const { epoch, sets } = state.decidedSets()
    const seated = seatingOf(state) === null ? null : new Set(sets.flat().map(({ publicKey }) => toHex(publicKey)))
    for (const agent of expectedAgents(state))
      if (isPresent(agent) && !named.has(toHex(agent.publicKey)) && seated?.has(toHex(agent.publicKey)) !== false)
        state.update(agent.publicKey, { status: AGENT_LEFT, lastHeartbeat: height })
    state.decideSets(
      epoch,
      sets.map(() => validators)
    )
  }
}
