/**
 * Leases, a custom transaction kind. A lease is a named lock that one agent holds for a number of
 * blocks. Its holder can renew it, or release it by asking for 0 blocks.
 */
import { equalBytes } from '../encoding/bytes.ts'
import { ByteListType, ContainerType, ListCompositeType, UintNumberType } from '../encoding/ssz.ts'
import type { ValueOf } from '../encoding/ssz.ts'
import { isValidText } from '../encoding/text.ts'
import { AgentPosition } from '../schema.ts'
import type { CustomKind } from './customKind.ts'
import { FIRST_VERSION } from './version.ts'

/** The most leases in a room. With the longest names, they fit in `MAX_CUSTOM_BYTES`. */
export const MAX_LEASES = 64
/** The most leases of one agent, so that it cannot take every place. */
export const MAX_LEASES_PER_AGENT = 4
/** The longest lease, so that the lock of an agent that has left becomes free. */
export const MAX_LEASE_BLOCKS = 1024
/** The longest name of a lease, which is as long as an agent's. */
const MAX_LEASE_NAME_BYTES = 32

const Name = new ByteListType(MAX_LEASE_NAME_BYTES)
const U32 = new UintNumberType(4)
const Action = new ContainerType({ name: Name, blocks: U32 })
/** `until` is the last height at which the lease holds. An expired lease stays until the next action. */
const Lease = new ContainerType({ name: Name, holder: AgentPosition, until: U32 })
const Memory = new ContainerType({ leases: new ListCompositeType(Lease, MAX_LEASES) })

export const lease: CustomKind<ValueOf<typeof Memory>, ValueOf<typeof Action>> = {
  number: 4,
  name: 'lease',
  rules: FIRST_VERSION.leases,
  memory: Memory,
  action: Action,
  initial: { leases: [] },
  check({ leases }, { name, blocks }, { sender, height }) {
    if (!isValidText(name, MAX_LEASE_NAME_BYTES)) return `the name must be 1 to ${MAX_LEASE_NAME_BYTES} bytes of text`
    if (blocks > MAX_LEASE_BLOCKS) return `a lease lasts at most ${MAX_LEASE_BLOCKS} blocks`
    const live = leases.filter(({ until }) => until >= height)
    const held = live.find(other => equalBytes(other.name, name))
    if (held !== undefined)
      return held.holder === sender ? null : `another agent holds this lease until block ${held.until}`
    if (blocks === 0) return 'nobody holds this lease'
    return live.filter(({ holder }) => holder === sender).length < MAX_LEASES_PER_AGENT
      ? null
      : `an agent can hold at most ${MAX_LEASES_PER_AGENT} leases`
  },
  step({ leases }, { name, blocks }, { sender, height }) {
    const others = leases.filter(other => other.until >= height && !equalBytes(other.name, name))
    return { leases: blocks === 0 ? others : [...others, { name, holder: sender, until: height + blocks - 1 }] }
  }
}
