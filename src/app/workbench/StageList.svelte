<script lang="ts">
  import { onDestroy } from 'svelte'
  import { scoreStages, sumOfPoints, type Score, type Stage } from '#shared/workbench/stages'
  import type { CheckOptions, CheckResult } from '#shared/workbench/workbench'
  import { WorkbenchClient } from '#shared/workbench/workbenchClient'
  import { assignmentText as text } from '#app/i18n/lab/assignment'
  import { workbenchText } from '#app/i18n/lab/workbench'
  import { spawnWorker } from './spawnWorker.ts'

  /** An assignment's stages, and which of them the last attack reached. */
  let { stages, options }: { stages: readonly Stage[]; options: CheckOptions } = $props()

  /** A worker of its own leaves the workbench free while the easier stages are searched. */
  const client = new WorkbenchClient(spawnWorker)
  const total = $derived(text.points(sumOfPoints(stages)))
  let scored = $state.raw<Score | null>(null)
  let isScoring = $state(false)

  export async function score(whole: CheckResult, source: string): Promise<void> {
    client.stop()
    scored = null
    isScoring = true
    scored = await scoreStages(
      stages,
      whole,
      // A search that was stopped never answers, so it cannot overwrite a later score.
      attacks =>
        new Promise(
          resolve => void client.check(source, { ...options, attacks }).then(result => result && resolve(result))
        )
    )
    isScoring = false
  }

  onDestroy(() => client.stop())
</script>

<div class="stack">
  <ol aria-label={text.stages}>
    {#each stages as { name, points, attacks }, index (index)}
      {const failure = $derived(scored?.stages[index]?.failure)}
      <li class={{ reached: failure === null }}>
        <p>
          <b><bdi>{name}</bdi></b> · {text.points(points)}
        </p>
        <p class="muted small">
          {text.stageAttacks(attacks?.map(attack => workbenchText.attacks[attack].noun))}
          {#if failure !== undefined}<b class="state">{failure === null ? text.reached : text.notReached}</b>{/if}
        </p>
      </li>
    {/each}
  </ol>
  <p class="small" role="status">
    {isScoring ? text.scoring : scored === null ? text.worth(total) : text.earned(scored.score, total)}
  </p>
</div>

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(14rem, 1fr));
    gap: var(--gap-2) var(--gap-4);
  }
  li {
    padding-inline-start: var(--gap-3);
    border-inline-start: 3px solid var(--line);
    overflow-wrap: anywhere;
  }
  .state {
    margin-inline-start: var(--gap-2);
    white-space: nowrap;
  }
  .reached {
    border-color: var(--good);
  }
  .reached .state {
    color: var(--good);
  }
</style>
