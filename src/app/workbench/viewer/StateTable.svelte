<script lang="ts">
  import { viewerText as text } from '#app/i18n/lab/workbenchViewer'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import Panel from '../../lab/Panel.svelte'
  import type { RunPlayback } from './runPlayback.svelte.ts'

  /** Every instance's disk and state side by side, with the current step's changes marked. */
  let { playback }: { playback: RunPlayback } = $props()

  /** A longer value may scroll in the narrowest column, so the keyboard must be able to reach it. */
  const FITTING_LENGTH = 24

  const { run, at: current } = $derived(playback)
  const step = $derived(run.trace.steps[current]!)
  const states = $derived(run.stateAfter(current))
  /** Three columns just fit a phone. More must scroll there anyway, so they get room for a whole word. */
  const minWidthRem = $derived(
    run.nodeLanes.length <= 3 ? run.nodeLanes.length * 4.5 + 6 : run.nodeLanes.length * 5.5 + 8.5
  )
</script>

<Panel title={text.state.title}>
  {#if run.fields.length === 0}
    <p class="muted">{text.state.empty}</p>
  {:else}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="scroll-x" role="group" aria-label={text.state.title} tabindex="0">
      <table style:min-width="{minWidthRem}rem">
        <thead>
          <tr>
            <th scope="col">{text.state.field}</th>
            {#each run.nodeLanes as instance (instance)}
              <th scope="col">
                <Avatar publicKey={String(run.trace.instances[instance]!.id)} />
                {run.nameOf(instance)}
                {#if states[instance]!.isDown}<span class="error below">{text.crashed}</span>{/if}
              </th>
            {/each}
          </tr>
        </thead>
        <tbody>
          {#each run.fields as field (field)}
            {const dot = $derived(field.indexOf('.') + 1)}
            <tr>
              <th scope="row"><span class="muted">{field.slice(0, dot)}</span><wbr />{field.slice(dot)}</th>
              {#each run.nodeLanes as instance (instance)}
                {const value = $derived(states[instance]!.fields.get(field) ?? '')}
                <td class={{ changed: instance === step.instance && field in step.changes }}>
                  <div class="mono" tabindex={value.length > FITTING_LENGTH ? 0 : undefined}>{value}</div>
                </td>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  {/if}
</Panel>

<style>
  table {
    table-layout: fixed;
  }
  th,
  td {
    padding: var(--gap-1);
    vertical-align: top;
    white-space: normal;
  }
  /* On a phone, this leaves each of three columns room for a quoted word such as "follower". */
  td {
    padding-inline-end: 0;
    border-inline-start: 1px solid var(--line);
  }
  thead th:first-child {
    width: 6rem;
  }
  @container (min-width: 36rem) {
    thead th:first-child {
      width: 8.5rem;
    }
  }
  /* A long value, such as a log, starts scrolled to its end, where it changes. */
  .mono {
    display: flex;
    flex-direction: column-reverse;
    font-size: 0.75rem;
    max-height: 6lh;
    overflow-y: auto;
  }
  .changed {
    background: var(--accent-soft);
    font-weight: 700;
  }
</style>
