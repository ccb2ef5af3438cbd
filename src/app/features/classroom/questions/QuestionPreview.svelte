<script lang="ts">
  import type { OwnQuestion } from '#bridge/classroom/classroom'
  import { questionText } from '#app/i18n/classroom/questions'
  import { letterOf } from './letterOf'

  /** Shows questions as a student's phone will, but with the correct answers, so that a misreading is plain to see. */
  let { questions }: { questions: readonly OwnQuestion[] } = $props()
  const p = questionText.prepared
</script>

<section class="stack" aria-label={p.preview}>
  <p><strong>{p.preview}.</strong> <span class="small muted">{p.previewMore}</span></p>
  <ol>
    {#each questions as { correct, options, text }, i (i)}
      <li class="question">
        <p><strong><bdi>{text}</bdi></strong></p>
        {#each options as option, k (k)}
          <p class={['option', { right: k === correct }]}>
            <strong>{letterOf(k)}</strong>
            <bdi>{option}</bdi>
            {#if k === correct}<span class="small">✓&nbsp;{p.correct}</span>{/if}
          </p>
        {/each}
        {#if correct === null}<p class="small muted">{p.unscored}</p>{/if}
      </li>
    {/each}
  </ol>
</section>

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 16rem), 1fr));
    gap: var(--gap-3);
  }
  p {
    max-width: none;
  }
  bdi {
    overflow-wrap: anywhere;
  }
  .question {
    display: grid;
    gap: var(--gap-2);
    align-content: start;
    padding: var(--gap-3);
    border-radius: var(--radius);
    background: var(--ground);
  }
  .option {
    display: flex;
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
