<script lang="ts">
  import { assignmentOptions, type Assignment } from '#shared/workbench/assignment'
  import type { CheckResult } from '#shared/workbench/workbench'
  import { mainPageUrl, useFrame } from '#app/session/navigation/frameContext'
  import { assignmentText as text } from '#app/i18n/lab/assignment'
  import { courseText } from '#app/i18n/course/screen'
  import { workbenchText } from '#app/i18n/lab/workbench'
  import CopyButton from '#app/ui/CopyButton.svelte'
  import { saveFile } from '#app/ui/saveFile'
  import CodeText from '../ui/CodeText.svelte'
  import { fileNameOf, MAX_PACKED_LENGTH } from './sharing.ts'
  import StageList from './StageList.svelte'
  import Workbench from './Workbench.svelte'

  /** A teacher's task above the workbench that judges it. `address` is its hash without a student's code. */
  let { assignment, address }: { assignment: Assignment; address: string } = $props()

  const { title, task, starter, settings, attacks, runs, stages } = $derived(assignment)
  const options = $derived(assignmentOptions(assignment))
  let stageList = $state<{ score: (result: CheckResult, source: string) => Promise<void> }>()
  const { exercise } = courseText
  const frame = useFrame()
  const link = () => (frame ? mainPageUrl(address) : `${location.origin}${location.pathname}${address}`)
  const download = () => saveFile(fileNameOf(title, 'toml'), assignment.text, 'application/toml')
</script>

<header class="flow apart">
  <div>
    <p class="muted small">{text.kind}</p>
    <h1 tabindex="-1" dir="auto">{title}</h1>
  </div>
  <div class="actions small">
    {#if address.length <= MAX_PACKED_LENGTH}
      <CopyButton text={link} what={text.theLink} label={text.copyLink} />
    {:else}
      <p class="muted">{text.linkTooLong}</p>
    {/if}
    <button class="button" type="button" onclick={download}>{text.download}</button>
  </div>
</header>

<section class="card stack wide" aria-label={exercise.task}>
  <div class="task">
    {#each task.split(/\n\s*\n/) as paragraph, index (index)}
      <p dir="auto"><CodeText text={paragraph} /></p>
    {/each}
  </div>
  <p class="muted small">
    {text.rules(
      settings.nodes,
      attacks.map(attack => workbenchText.attacks[attack].noun),
      runs
    )}
  </p>
  {#if stages}<StageList bind:this={stageList} {stages} {options} />{/if}
</section>

<!-- The title names the draft, so that a corrected assignment keeps the students' work. -->
<Workbench
  draftKey="assignment/{title}"
  original={starter}
  {options}
  onresult={(result, source) => void stageList?.score(result, source)}
>
  {#snippet passed(source)}
    <section class="card verdict flow apart">
      <p role="status"><b>✓ {text.passed}</b> {text.passedNote}</p>
      <button
        class="button primary"
        type="button"
        onclick={() => saveFile(fileNameOf(title, 'js'), source, 'text/javascript')}
      >
        {text.handIn}
      </button>
    </section>
  {/snippet}
</Workbench>

<style>
  h1,
  .task {
    overflow-wrap: anywhere;
  }
  .task {
    columns: 24rem 2;
    column-gap: var(--gap-6);
    margin-bottom: calc(-1 * var(--gap-3));
    white-space: pre-wrap;
  }
  .task p {
    padding-bottom: var(--gap-3);
    break-inside: avoid;
  }
  .verdict {
    border-color: var(--good);
  }
  .verdict p {
    flex: 1 1 16rem;
  }
  .verdict b {
    color: var(--good);
  }
</style>
