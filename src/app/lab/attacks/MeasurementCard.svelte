<script lang="ts" generics="Results">
  import type { Snippet } from 'svelte'
  import { ATTACK_INTERVAL_MS, type Attack } from '#shared/lab/longestChainAttacks'
  import { attackScreenText as text } from '#app/i18n/lab/attackScreens'
  import Bar from '#app/ui/Bar.svelte'
  import type { AttackLab } from './attackLab.svelte.ts'

  /** A measurement as it progresses: its finding, its chart and how it was made. */
  let {
    heading,
    lab,
    settings,
    advance,
    finding,
    method,
    chart
  }: {
    heading: string
    lab: AttackLab<Attack, Results>
    settings: { seed: number }
    advance: (setting: 'seed') => void
    /** The main sentence, followed by any remarks on it. */
    finding: (results: Results) => string[]
    method: (results: Results) => string[]
    chart: Snippet<[Results]>
  } = $props()
  const id = $props.id()
</script>

<section class="card stack wide" aria-labelledby={id}>
  <h2 {id}>{heading}</h2>
  {#if lab.results === null}
    {#if lab.isMeasuring}<p class="muted">{text.simulating}</p>{/if}
  {:else}
    {const [sentence, ...remarks] = $derived(finding(lab.results))}
    <div class="results">
      <div class="stack wide">
        <div role="status" aria-busy={lab.isMeasuring}>
          <p class="finding">{sentence}</p>
          {#each remarks as remark (remark)}<p class="muted">{remark}</p>{/each}
        </div>
        {@render chart(lab.results)}
      </div>
      <div class="stack">
        <h3>{text.method}</h3>
        {#each method(lab.results) as paragraph (paragraph)}<p class="small">{paragraph}</p>{/each}
        {#if lab.sample !== null}
          <p class="small">
            {text.latency(lab.sample.run.trace.latencyMs, ATTACK_INTERVAL_MS)}
          </p>
        {/if}
      </div>
    </div>
  {/if}
  <div class="flow">
    <!-- One button with two jobs, so that it keeps the focus when the measurement starts or ends. -->
    <button class="button" type="button" onclick={() => (lab.isMeasuring ? lab.stop() : advance('seed'))}>
      {lab.isMeasuring ? text.stop : text.newSeed}
    </button>
    {#if lab.isMeasuring}
      <div class="progress">
        <Bar
          share={lab.progress}
          role="progressbar"
          aria-label={text.progress}
          aria-valuenow={Math.round(100 * lab.progress)}
        />
      </div>
    {:else}
      <p class="muted small">{lab.progress < 1 ? text.stopped(settings.seed) : text.seed(settings.seed)}</p>
    {/if}
  </div>
</section>

<style>
  .finding {
    font-weight: 600;
  }
  .progress {
    flex: 0 1 14rem;
  }
</style>
