<script lang="ts">
  import { viewerText as text } from '#app/i18n/lab/workbenchViewer'
  import Panel from '../../lab/Panel.svelte'
  import type { RunPlayback } from './runPlayback.svelte.ts'

  /** The run's faults, numbered as in the diagram. Selecting one goes to its first effect. */
  let { playback }: { playback: RunPlayback } = $props()

  const { run } = $derived(playback)
  const { scenario, settings, faultDescriptions, stableAt, endedAt } = $derived(run.trace)
</script>

<Panel title={text.faults(scenario.faults.length, scenario.twins.length)}>
  {#each scenario.twins as id, i (id)}<p>{text.twins(run.nameOf(id), run.nameOf(settings.nodes + i))}</p>{/each}
  <ol>
    {#each faultDescriptions as description, fault (fault)}
      {const isChosen = $derived(playback.chosen.fault === fault)}
      <li>
        <button
          type="button"
          aria-pressed={isChosen}
          onclick={() => playback.goTo(run.stepOfFault(fault), isChosen ? {} : { fault })}
        >
          <b>{fault + 1}</b>
          {description}
        </button>
      </li>
    {/each}
  </ol>
  {#if scenario.faults.length + scenario.twins.length === 0}
    <p class="muted">{text.noFaults}</p>
  {:else if stableAt > 0 && stableAt <= endedAt}
    <p class="muted">{text.stableFrom(text.time(stableAt))}</p>
  {/if}
</Panel>

<style>
  ol {
    margin-inline: calc(-1 * var(--gap-2));
  }
  button {
    display: flex;
    align-items: baseline;
    gap: var(--gap-2);
    width: 100%;
    padding: var(--gap-1) var(--gap-2);
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    text-align: start;
    text-wrap: pretty;
  }
  button:hover,
  [aria-pressed='true'] {
    background: var(--accent-soft);
  }
  b {
    flex: none;
    min-width: 1lh;
    border-radius: 1lh;
    background: var(--warn);
    color: var(--card);
    text-align: center;
  }
</style>
