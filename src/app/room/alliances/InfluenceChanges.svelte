<script lang="ts">
  import type { InfluenceCause, StandingsView } from '#shared/social/standings'
  import { listed } from '../../i18n/en.ts'
  import { signed, standingsText } from '../../i18n/social/standings.ts'
  import { useApp } from '../../session/appContext.ts'
  import Disclosure from '../../ui/Disclosure.svelte'

  /** Lists what moved the user's influence in the period. The points add up to the whole change. */
  let { standings }: { standings: StandingsView } = $props()
  const { session } = useApp()
  const text = standingsText.why

  /** The most agents that one line names. */
  const MAX_NAMES = 3
  const GOODWILL: readonly InfluenceCause[] = ['praise', 'support', 'formed', 'payment']
  const { changes, missedTurns } = $derived(standings)
  const own = $derived(standings.rows.find(({ publicKey }) => publicKey === session.node.me?.publicKey))
  const namesOf = (keys: string[]) =>
    listed(
      keys.slice(0, MAX_NAMES).map(key => session.node.names.get(key) ?? '?'),
      keys.length - MAX_NAMES
    )
</script>

{#if own !== undefined}
  <Disclosure
    id="influence"
    title={text.heading}
    summary={text.summary(own.history.influence[0] ?? own.influence, own.influence)}
  >
    {#if changes.length === 0}
      <p class="muted">{text.nothing}</p>
    {:else}
      <ul>
        {#each changes as { cause, points, events, agents } (cause)}
          <li>
            <strong class={{ gain: points > 0, loss: points < 0 }}>{signed(points)}</strong>
            <span>{text.causes[cause](events, namesOf(agents))}</span>
          </li>
        {/each}
      </ul>
    {/if}
    {#if changes.some(({ cause, points }) => points < 0 && GOODWILL.includes(cause))}
      <p class="small">{text.diluted}</p>
    {/if}
    {#if missedTurns > 0}<p class="small">{text.missed(missedTurns)}</p>{/if}
    <p class="small muted">{text.formula(own.parts)}</p>
  </Disclosure>
{/if}

<style>
  li {
    display: grid;
    grid-template-columns: 3rem minmax(0, 1fr);
    gap: var(--gap-3);
    overflow-wrap: anywhere;
  }
  strong {
    font-variant-numeric: tabular-nums;
    text-align: end;
  }
  .gain {
    color: var(--good);
  }
  .loss {
    color: var(--bad);
  }
</style>
