<script lang="ts">
  import { PROTOCOLS, protocolsText as text } from '#app/i18n/learn/protocols'
  import type { ProtocolId } from '#app/i18n/learn/protocols'
  import LessonLink from '../LessonLink.svelte'
  import { PREPARATION } from './preparation.ts'

  /** Explains how to start on a protocol's paper, and links to it and to the lessons for it. */
  let { id, name = PROTOCOLS[id].name }: { id: ProtocolId; name?: string } = $props()
</script>

<div class="guide">
  <div class="stack">
    <h3>{text.reading(name)}</h3>
    <p>{PROTOCOLS[id].reading}</p>
    <ul class="stack small" aria-label={text.sources}>
      {#each PROTOCOLS[id].sources as [title, url] (url)}
        <li><a href={url} target="_blank" rel="noreferrer">{title}</a></li>
      {/each}
    </ul>
  </div>
  <div class="stack">
    <h3>{text.lessons}</h3>
    <ul class="stack">
      {#each PREPARATION[id] as slug (slug)}
        <li><LessonLink {slug} /></li>
      {/each}
    </ul>
  </div>
</div>

<style>
  .guide {
    display: grid;
    gap: var(--gap-4) var(--gap-6);
    align-items: start;
    padding: var(--gap-4);
    border-radius: var(--radius-small);
    background: var(--ground);
  }
  @media (min-width: 900px) {
    .guide {
      grid-template-columns: minmax(0, 1.5fr) minmax(0, 1fr);
    }
  }
</style>
