/** A default room whose users send requests as the page does, with a record of what the final chain executed. */
import { toHex } from '#core/encoding/bytes'
import type { Transaction } from '#core/schema'
import { parseIntent, requesterOf } from '#node/intents/intents'
import { idOf } from '#node/transactions/journal'
import type { Scenario } from '../engine/scenario.ts'
import { defaultRoom } from './defaultRoom.ts'

export function userRoom(nodes: number, changes: Partial<Scenario> = {}) {
  const room = defaultRoom(nodes, changes)
  const { sim, core, pass } = room
  const executed = new Map<string, Transaction & { height: number }>()
  room.observer.event = (node, event) => {
    if (event.kind !== 'final') return
    for (const transaction of core(node).tree.get(event.hash)?.transactions ?? [])
      executed.set(idOf(transaction), { ...transaction, height: event.height })
  }
  const key = (node: number): string => toHex(sim.nodes[node]!.signer.publicKey)
  return {
    ...room,
    key,
    /** By id. */
    executed,
    executedBy: (node: number, kind: number): Transaction[] =>
      [...executed.values()].filter(each => each.kind === kind && toHex(each.sender) === key(node)),
    outcomeOf: (node: number, id: string) => core(node).journal.find(id)?.outcome,
    /**
     * @returns the transaction's id
     * @throws Error if the node refuses the request
     */
    request(node: number, request: unknown): string {
      const intent = parseIntent(request, requesterOf(core(node)))
      const result = intent.ok ? sim.give(node, { type: 'submit', intent: intent.value })! : intent
      if (!result.ok) throw new Error(`node ${node} refused a request: ${result.code}`)
      return result.value.id
    },
    /** @throws Error if the condition does not hold within that time */
    until(condition: () => unknown, seconds: number, stepSeconds = 0.1): void {
      for (let left = seconds; !condition(); left -= stepSeconds) {
        if (left <= 0) throw new Error(`still not true after ${seconds} s: ${String(condition)}`)
        pass(stepSeconds)
      }
    }
  }
}
