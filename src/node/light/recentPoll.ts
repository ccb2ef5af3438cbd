import { equalBytes } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { PollAction } from '#core/schema'
import type { PollMemory } from '#core/schema'
import { poll } from '#core/state/poll'
import { payloadOf } from '#core/transactions/dispatcher'
import type { LightCore } from './lightCore.ts'

/**
 * Reconstructs the current poll from recent transactions. The poll rules identify agents by
 * registry index, which a light node does not know. The memory therefore refers to `keys`, which
 * lists the node's own agent and then the others in order of appearance.
 */
export function recentPoll(core: LightCore): { memory: PollMemory; keys: Uint8Array[] } {
  const { features } = core.network
  const keys: Uint8Array[] = [core.publicKey]
  let memory = poll.initial
  for (const { height, transaction } of core.recent.activities) {
    const payload = payloadOf(transaction, 'custom')
    const action = payload?.kind === poll.number ? decode(PollAction, payload.action) : null
    if (!action?.ok) continue
    const known = keys.findIndex(key => equalBytes(key, transaction.sender))
    const sender = known < 0 ? keys.push(transaction.sender) - 1 : known
    // Skip invalid poll actions. An answer also counts as invalid if its question was asked
    // before the oldest block that this node knows.
    if (poll.check(memory, action.value, { sender, height }, features) === null)
      memory = poll.step(memory, action.value, { sender, height })
  }
  return { memory, keys }
}
