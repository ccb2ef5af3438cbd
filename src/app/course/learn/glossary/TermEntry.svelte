<script lang="ts">
  import { RUN_NOTES, glossaryText as text } from '#app/i18n/learn/glossaryPage'
  import { glossaryHref } from '#app/session/navigation/learnLinks'
  import LessonLink from '../LessonLink.svelte'
  import type { GlossaryEntry } from './sections.ts'
  import { TERM_RUNS } from './termRuns.ts'

  /** One term with its definition, and its run and lesson if it has them. `isAlone` shows it as the page's subject. */
  let { entry, isAlone = false }: { entry: GlossaryEntry; isAlone?: boolean } = $props()
  const { term, definition, synonyms, taught } = $derived(entry)
</script>

<article class={{ alone: isAlone }}>
  <div class="stack">
    {#if isAlone}
      <h2>{term}</h2>
    {:else}
      <h3><a href={glossaryHref(entry.id)}>{term}</a></h3>
    {/if}
    <p class="definition">{definition}</p>
    {#if synonyms}<p class="small muted">{text.synonyms} {synonyms}</p>{/if}
  </div>
  {#if taught}
    <div class="stack shown">
      <p class="run-link">
        <a class="run" href={TERM_RUNS[taught.id]} aria-label={text.runOf(term)}>{text.run} ›</a>
      </p>
      <p class="small run-note">{RUN_NOTES[taught.id]}</p>
      <p class="small"><LessonLink slug={taught.lesson} /></p>
    </div>
  {/if}
</article>

<style>
  article {
    display: grid;
    gap: var(--gap-3) var(--gap-6);
    align-items: start;
    break-inside: avoid;
  }
  article:not(.alone) {
    padding-block: var(--gap-4);
    border-top: 1px solid var(--line);
  }
  h2 {
    font-size: var(--step-2);
  }
  h3 a {
    display: inline-block;
    min-height: 24px;
    color: inherit;
    font-size: var(--step-1);
    text-decoration: none;
  }
  h3 a:hover {
    text-decoration: underline;
  }
  .alone .definition {
    font-size: var(--step-1);
  }
  .shown {
    gap: var(--gap-1);
    padding-inline-start: var(--gap-3);
    border-inline-start: 3px solid var(--accent-soft);
  }
  .run {
    display: inline-block;
    min-height: 24px;
    font-weight: 600;
  }
  @media (min-width: 900px) {
    article {
      grid-template-columns: minmax(0, 1.5fr) minmax(0, 1fr);
    }
  }
  /* A handout has the definition and its lesson, but not the link to a run. */
  @media print {
    article:not(.alone) {
      display: block;
      padding-block: var(--gap-1);
      font-size: 9pt;
      line-height: 1.3;
    }
    .stack {
      gap: 0;
    }
    .run-link,
    .run-note {
      display: none;
    }
    .shown {
      padding: 0;
      border: 0;
    }
    .small {
      font-size: 8pt;
    }
    h3 a {
      min-height: 0;
      font-size: 10pt;
    }
    .shown :global(a) {
      min-height: 0;
      color: var(--muted);
      text-decoration: none;
    }
  }
</style>
