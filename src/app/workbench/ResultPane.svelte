<script lang="ts">
  import type { Snippet } from 'svelte'
  import { MediaQuery } from 'svelte/reactivity'
  import { workbenchText as text } from '#app/i18n/lab/workbench'
  import type { ProtocolRuns } from './protocolRuns.svelte.ts'
  import RunViewer from './viewer/RunViewer.svelte'

  /** The buttons that start and stop a run or a search, its progress, and its outcome. */
  let {
    runs,
    isStale,
    onattack,
    ongoto,
    children
  }: { runs: ProtocolRuns; isStale: boolean; onattack: () => void; ongoto: (line: number) => void; children: Snippet } =
    $props()

  const { outcome, progress } = $derived(runs)
  const progressText = $derived.by(() => {
    if (progress?.phase === 'search') return text.searching(progress.runs, progress.of)
    return progress?.phase === 'shrink' ? text.shrinking(progress.faults) : text.starting
  })

  const isBelowEditor = new MediaQuery('max-width: 959px')
  let pane: HTMLElement
  function start(action: () => unknown) {
    if (isBelowEditor.current) pane.scrollIntoView({ block: 'nearest' })
    action()
  }
</script>

<section class="stack" aria-label={text.result} bind:this={pane}>
  <div class="bar">
    <button class="button" type="button" title={text.runHint} onclick={() => start(() => runs.run())}>
      {text.run}
    </button>
    <!-- One button, so that it keeps the focus when a search starts or ends. -->
    <button
      class={['button', 'attack', progress === null && 'primary']}
      type="button"
      title={progress === null ? text.attackHint : text.stopHint}
      onclick={() => (progress === null ? start(onattack) : runs.stop())}
    >
      {progress === null ? text.attack : text.stop}
    </button>
    <div class="status">
      {#if progress !== null}
        <label class="small">
          {progressText}
          {#if progress.phase === 'search'}
            <progress value={progress.runs} max={progress.of}></progress>
          {:else}
            <progress></progress>
          {/if}
        </label>
      {/if}
      <p role="status">
        {#if progress === null && outcome !== null}
          <b class={isStale ? 'muted' : outcome.tone}>{outcome.headline}</b>
          <span class={['below small', isStale ? 'stale' : 'muted']}>{isStale ? text.stale : outcome.detail}</span>
        {/if}
      </p>
    </div>
    {#if progress === null && outcome?.error?.line}
      {const line = $derived(outcome.error.line)}
      <button class="button" type="button" onclick={() => ongoto(line)}>{text.goToLine(line)}</button>
    {/if}
  </div>
  {@render children()}
  <div class={['stack', (isStale || progress !== null) && 'outdated']}>
    {#if outcome?.error && !outcome.trace?.error}<p class="problem" role="alert">{outcome.error.message}</p>{/if}
    {#if outcome?.trace}
      {#key outcome.trace}<RunViewer trace={outcome.trace} />{/key}
    {/if}
  </div>
</section>

<style>
  section {
    scroll-margin-block: var(--gap-2) var(--bottom-bar);
  }
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2);
  }
  .bar > .button {
    min-width: 5.5rem;
  }
  .status {
    flex: 1 1 10rem;
    min-width: 0;
    padding-inline-start: var(--gap-1);
    line-height: 1.3;
    font-variant-numeric: tabular-nums;
  }
  progress {
    display: block;
    width: 100%;
    accent-color: var(--accent);
  }
  .passed {
    color: var(--good);
  }
  .failed {
    color: var(--bad);
  }
  .stale {
    color: var(--warn);
    font-weight: 650;
  }
  .outdated {
    filter: grayscale(1);
    color: var(--muted);
  }
  .problem {
    padding: var(--gap-2) var(--gap-3);
    border-inline-start: 4px solid var(--bad);
    border-radius: var(--radius-small);
    background: var(--bad-soft);
    overflow-wrap: anywhere;
  }
</style>
