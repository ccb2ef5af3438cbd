<script lang="ts">
  import { agentText } from '../../i18n/agent/agent'
  import { backingText } from '../../i18n/social/backing'
  import { useApp } from '../../session/appContext'
  import { hasBacking } from '../backing/hasBacking'
  import CompanyChaosButton from '../live/CompanyChaosButton.svelte'
  import { hasOpinions } from '../live/turnSummary'
  import { agentResults } from './agentResults.svelte'
  import { compareTally } from './winTally'

  /** Compares the running agent with the previous one and the fair share, and says whether an agent can matter here. */
  const { session } = useApp()
  const text = agentText.results
  const { current, previous } = $derived(agentResults)
  const rows = $derived([
    { name: text.current, tally: current },
    { name: text.previous, tally: previous }
  ])
</script>

{#if current !== null}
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
