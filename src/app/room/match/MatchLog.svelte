<script lang="ts">
  import type { LogLine } from '#shared/match/match'
  import { matchText } from '../../i18n/agent/match.ts'

  /** What a script has logged up to a turn, newest turn first, so that it is in sight even if the list is not. */
  let {
    name,
    log,
    turn,
    onturn,
    online
  }: {
    name: string
    log: readonly LogLine[]
    turn: number
    onturn: (turn: number) => void
    /** Makes the line numbers of errors buttons. */
    online?: ((line: number) => void) | undefined
  } = $props()

  /** Earlier lines are reached by going back to their turn. */
  const MAX_LINES = 60
  const lines = $derived(
    log
      .filter(line => line.turn <= turn)
      .slice(-MAX_LINES)
      .sort((a, b) => b.turn - a.turn)
  )

  function showNewest(list: HTMLElement) {
    if (lines.length > 0) list.scrollTop = 0
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section class="mono" aria-label={matchText.log(name)} tabindex="0" {@attach showNewest}>
  {#each lines as entry (entry)}
    {const { line } = $derived(entry)}
    <p class={{ muted: entry.turn < turn, error: entry.kind === 'error' }}>
      <button class="link" type="button" tabindex="-1" onclick={() => onturn(entry.turn)}>
        {matchText.logTurn(entry.turn)}
      </button>
      {#if entry.kind === 'error'}{matchText.logError}{/if}
      {#if line !== null && online}
        <button class="link" type="button" onclick={() => online(line)}>{matchText.logLine(line)}</button>
      {:else if line !== null}
        {matchText.logLine(line)}
      {/if}
      <bdi>{entry.text}</bdi>
    </p>
  {:else}
    <p class="muted">{matchText.emptyLog}</p>
  {/each}
</section>

<style>
  section {
    height: 7.5rem;
    padding: var(--gap-1) var(--gap-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
    background: var(--ground);
    font-size: var(--step-small);
    overflow-y: auto;
  }
  bdi {
    white-space: pre-wrap;
  }
</style>
