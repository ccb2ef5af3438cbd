<script lang="ts">
  import type { OwnQuestion } from '#shared/classroom/classroom'
  import { editorText } from '#app/i18n/class/questionEditor'
  import { letterOf } from './letterOf.ts'

  /** Lists a question's answers for the teacher, with the correct one marked. */
  let { question }: { question: OwnQuestion } = $props()
</script>

{#each question.options as option, k (k)}
  <p class={['option', { right: k === question.correct }]}>
    <strong>{letterOf(k)}</strong>
    <bdi>{option}</bdi>
    {#if k === question.correct}<span class="small">✓&nbsp;{editorText.prepared.correct}</span>{/if}
  </p>
{/each}

<style>
  .option {
    display: flex;
    max-width: none;
    overflow-wrap: anywhere;
    gap: var(--gap-2);
    align-items: baseline;
    padding: var(--gap-1) var(--gap-3);
    border: 1px solid var(--edge);
    border-radius: var(--radius);
    background: var(--card);
  }
  .right {
    border-color: var(--good);
    box-shadow: 0 0 0 1px var(--good);
  }
  .right span {
    margin-inline-start: auto;
    color: var(--good);
    font-weight: 650;
  }
</style>
