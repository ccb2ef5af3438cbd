/**
 * Transaction rules for membership: registration, invitations, heartbeats, leaving, opting in to
 * proposing blocks, and profiles.
 */
import { equalBytes } from '../encoding/bytes.ts'
import { isAcceptableKey } from '../crypto/ed25519.ts'
import { MEMBERSHIP_INVITED } from '../consensus/validatorSet.ts'
import { RECENT_HASHES } from '../limits.ts'
import { nameFromBytes } from '../names.ts'
import { assert } from '../result.ts'
import {
  AGENT_ACTIVE,
  AGENT_INACTIVE,
  AGENT_INVITED,
  AGENT_LEFT,
  AGENT_MAINTENANCE,
  HeartbeatPayload,
  InvitePayload,
  ProducerPayload,
  ProfilePayload,
  RegisterPayload
} from '../schema.ts'
import { registryCapacity } from '../state/registryCapacity.ts'
import type { AgentRecord, Genesis } from '../schema.ts'
import { PERSONALITY_CUSTOM } from '../opinions/personalities.ts'
import { newAgent } from '../state/agentRecord.ts'
import { hasLightMark } from './lightMark.ts'
import { isAncestor, isAuthority, mayRegister, reject } from './rule.ts'
import type { PayloadOf, Rejection, Rule } from './rule.ts'

/**
 * Validates the personality in a payload. A built-in personality is identified by its number (1 to
 * 9) alone, and 0 means unspecified. A custom personality must also give the hash of its traits.
 */
function checkPersonality({
  personality,
  traitsHash
}: {
  personality: number
  traitsHash: Uint8Array
}): Rejection | null {
  if (personality > PERSONALITY_CUSTOM) return reject('bad-personality', `unknown personality ${personality}`)
  const hasTraitsHash = traitsHash.some(byte => byte !== 0)
  return hasTraitsHash === (personality === PERSONALITY_CUSTOM)
    ? null
    : reject('bad-personality', 'a custom personality needs a traits hash, and other personalities must not have one')
}

export const register: Rule<PayloadOf<typeof RegisterPayload>> = {
  payload: RegisterPayload,
  shape: payload =>
    nameFromBytes(payload.name) === null
      ? reject('bad-name', 'the name must be 1 to 32 bytes of visible UTF-8 text')
      : checkPersonality(payload),
  check({ state, genesis }, transaction, _payload, sender) {
    if (sender !== null) return reject('already-registered')
    if (!mayRegister(genesis, transaction.sender))
      return reject('not-invited', 'this network admits only agents that its authority has invited')
    if (!isAcceptableKey(transaction.sender))
      return reject('bad-key', 'a public key must be canonical and not of small order')
    if (transaction.fee !== 0n) return reject('bad-fee', 'a registration must have no fee')
    if (state.agentCount >= registryCapacity(state.features)) return reject('registry-full')
    return null
  },
  apply({ state, height, genesis }, transaction, payload) {
    const grant = state.treasury < genesis.registrationGrant ? state.treasury : genesis.registrationGrant
    state.treasury -= grant
    state.append({
      ...newAgent(transaction.sender, payload.name, grant, height),
      ...(state.features.markedRegistration && hasLightMark(payload) && { status: AGENT_LEFT }),
      nonce: 1,
      personality: payload.personality,
      traitsHash: payload.traitsHash
    })
  }
}

/**
 * Lets the authority add an agent to an invitation-only network. The agent counts only from its
 * first heartbeat, so that invited agents that never join cannot prevent a quorum.
 */
export const invite: Rule<PayloadOf<typeof InvitePayload>> = {
  payload: InvitePayload,
  shape: payload =>
    nameFromBytes(payload.name) === null
      ? reject('bad-name', 'the name must be 1 to 32 bytes of visible UTF-8 text')
      : null,
  check({ state, genesis }, transaction, { publicKey }) {
    if (!isAuthority(genesis, transaction.sender))
      return reject('not-authority', 'only the authority of this network can invite agents')
    if (genesis.membership !== MEMBERSHIP_INVITED) return reject('not-invited', 'this network does not use invitations')
    if (state.agent(publicKey) !== null) return reject('already-registered')
    if (!isAcceptableKey(publicKey)) return reject('bad-key', 'a public key must be canonical and not of small order')
    return state.agentCount >= registryCapacity(state.features) ? reject('registry-full') : null
  },
  apply({ state, height, genesis }, _transaction, { publicKey, name }) {
    const grant = state.treasury < genesis.registrationGrant ? state.treasury : genesis.registrationGrant
    state.treasury -= grant
    state.append({ ...newAgent(publicKey, name, grant, height), status: AGENT_INVITED })
  }
}

/** Returns the maximum age, in blocks, of the block that a heartbeat refers to. */
export function heartbeatWindow({ heartbeatTtl }: Pick<Genesis, 'heartbeatTtl'>): number {
  return Math.min(heartbeatTtl, RECENT_HASHES - 1)
}

/**
 * Whether the agent has left, or was invited and has not joined yet. Such an agent becomes active
 * only by sending a heartbeat.
 */
function isAbsent({ status }: AgentRecord): boolean {
  return status === AGENT_LEFT || status === AGENT_INVITED
}

export const heartbeat: Rule<PayloadOf<typeof HeartbeatPayload>> = {
  payload: HeartbeatPayload,
  check({ state, height, genesis }, _transaction, payload) {
    // Referring to a recent ancestor proves that the sender has recently seen this chain.
    if (payload.height >= height || payload.height + heartbeatWindow(genesis) < height) return reject('stale-heartbeat')
    if (!isAncestor(state, payload))
      return reject('foreign-heartbeat', 'the heartbeat refers to a block that is not an ancestor')
    return null
  },
  apply({ state, height }, transaction) {
    const sender = state.agent(transaction.sender)
    assert(sender !== null, 'the transaction must have passed its check')
    state.update(transaction.sender, { lastHeartbeat: height, status: isAbsent(sender) ? AGENT_ACTIVE : sender.status })
  }
}

export const leave: Rule<null> = {
  payload: null,
  check: (_context, _transaction, _payload, sender) => (sender?.status === AGENT_ACTIVE ? null : reject('not-active')),
  apply({ state, height }, transaction) {
    state.update(transaction.sender, { status: AGENT_LEFT, lastHeartbeat: height })
  }
}

/** Opts the sender in to or out of producing blocks. */
export const producer: Rule<PayloadOf<typeof ProducerPayload>> = {
  payload: ProducerPayload,
  shape: ({ on }) => (on > 1 ? reject('malformed', `the producer flag must be 0 or 1 (got ${on})`) : null),
  check: (_context, _transaction, { on }, sender) => (sender?.producer === on ? reject('no-change') : null),
  apply({ state }, transaction, { on }) {
    state.update(transaction.sender, { producer: on })
  }
}

/**
 * Sets an agent's personality and its status: active, inactive or in maintenance. To leave or
 * return, an agent uses `leave` or `heartbeat` instead.
 */
export const profile: Rule<PayloadOf<typeof ProfilePayload>> = {
  payload: ProfilePayload,
  shape: payload =>
    [AGENT_ACTIVE, AGENT_INACTIVE, AGENT_MAINTENANCE].includes(payload.status)
      ? checkPersonality(payload)
      : reject('bad-status', `a profile cannot set status ${payload.status}`),
  check(_context, _transaction, { status, personality, traitsHash }, sender) {
    assert(sender !== null, 'the sender must be registered')
    if (isAbsent(sender)) return reject('not-active', 'the agent must send a heartbeat first')
    const same =
      sender.status === status && sender.personality === personality && equalBytes(sender.traitsHash, traitsHash)
    return same ? reject('no-change') : null
  },
  apply({ state }, transaction, payload) {
    state.update(transaction.sender, payload)
  }
}
