<script lang="ts">
  import { agentText } from '../../i18n/agent/agent.ts'
  import { backingText } from '../../i18n/social/backing.ts'
  import { useApp } from '../../session/appContext.ts'
  import { hasBacking } from '../backing/hasBacking.ts'
  import CompanyChaosButton from '../live/CompanyChaosButton.svelte'
  import { hasOpinions } from '../live/turnSummary.ts'
  import { agentResults } from './agentResults.svelte.ts'
  import { compareTally } from './winTally.ts'

  /** Says whether an agent can matter here. In a chaos room, it compares the running one with the previous one. */
  const { session } = useApp()
  const text = agentText.results
  const { current, previous } = $derived(agentResults)
  const rows = $derived([
    { name: text.current, tally: current },
    { name: text.previous, tally: previous }
  ])
</script>

{#if current !== null && hasOpinions(session.node.status)}
  <table class="small">
    <thead>
      <tr>
        <td></td>
        {#each text.columns as column (column)}<th scope="col">{column}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as { name, tally } (name)}
        {#if tally !== null}
          <tr>
            <th scope="row">{name}</th>
            <td>{text.won(tally)}</td>
            <td>{text.fair(tally)}</td>
          </tr>
        {/if}
      {/each}
    </tbody>
  </table>
  <p>{text.verdict(compareTally(current), previous && compareTally(current, previous))}</p>
{/if}
{#if hasBacking(session.node.status)}
  <p class="small muted">{backingText.agent}</p>
{:else if hasOpinions(session.node.status)}
  <p class="small muted">{text.tryInstead}</p>
{:else}
  <p class="small">{text.noEffect(session.node.rules)}</p>
  <p class="flow"><CompanyChaosButton stays isExplained /></p>
{/if}

<style>
  th,
  td {
    padding: var(--gap-1) var(--gap-2) var(--gap-1) 0;
  }
</style>
