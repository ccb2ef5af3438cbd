/** Lists the agents that the user can choose from, for a payment or an offer. */
import { untrack } from 'svelte'
import type { NodeState } from '../../session/nodeState.svelte.ts'
import type { Named } from '../../ui/findAgents.ts'
import { keepOrder } from '../../ui/keepOrder.ts'
import { withClassNames } from '../../session/classNames.ts'
import { openClass } from '../../session/openClass.svelte.ts'

/** Those who are present come first. Nobody in the first `keptPlaces` moves, so a later arrival goes to the end. */
export function orderedRecipients(node: NodeState, keptPlaces: number): { readonly agents: Named[] } {
  let listed: Named[] = []
  const agents = $derived.by(() => {
    // The recipients can be very many, so a block that only changes a balance must not sort them again.
    const present = untrack(() => node.others.filter(({ online }) => online))
    for (const group of [present, node.recipients])
      listed = keepOrder(listed, withClassNames<Named>(group, openClass.board), keptPlaces)
    return listed
  })
  return {
    get agents() {
      return agents
    }
  }
}
