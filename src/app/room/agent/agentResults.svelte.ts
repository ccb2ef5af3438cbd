/** Counts the final blocks that the running agent and the one before it have won in this room, since the page loaded. */
import { untrack } from 'svelte'
import type { AgentProgram } from '#agent/config/config'
import type { Session } from '../../session/session.svelte.ts'
import { countMembers } from '../live/companyStep.ts'
import { NO_BLOCKS, withBlock, type Tally } from './winTally.ts'

type Result = Tally & { program: AgentProgram }

export const agentResults = $state<{ current: Result | null; previous: Result | null }>({
  current: null,
  previous: null
})

/** Keeps `agentResults` up to date. Call it while a component that lives as long as the node initialises. */
export function watchAgentResults(session: Session): void {
  let place = ''
  let counted = 0
  $effect(() => {
    const { status, chain, agents, agent } = session.node
    const { toml, script } = session.tab.agent.program ?? { toml: '', script: null }
    if (!session.full || status === null || chain === null) return
    untrack(() => {
      const { networkId, publicKey, quorum, registration, validator } = status
      if (place !== networkId + publicKey) agentResults.current = agentResults.previous = null
      place = networkId + publicKey
      let { current } = agentResults
      if (current?.program.toml !== toml || current.program.script !== script) {
        if (current !== null && current.blocks > 0) agentResults.previous = current
        current = { ...NO_BLOCKS, program: { toml, script } }
        counted = status.height
      }
      // In a room that is too small to vote in, the members propose all the same.
      const isSmall = quorum.validators < registration.membersNeeded
      const proposers = isSmall ? countMembers(agents) : quorum.validators
      const mayPropose = isSmall ? agent !== null && agent.metrics.blocksMade > 0 : validator
      for (const { height, status: where, proposer } of chain.blocks)
        if (mayPropose && where === 'final' && height > counted)
          current = { ...current, ...withBlock(current, proposer === publicKey, proposers) }
      counted = Math.max(counted, chain.finalHeight)
      agentResults.current = current
    })
  })
}
