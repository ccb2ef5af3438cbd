<script lang="ts">
  import { SOURCES, type SourceId } from '#app/i18n/course/sources'

  /** Links to a lesson's sources. A printout spells out their addresses. */
  let { ids }: { ids: readonly SourceId[] } = $props()
</script>

<ul class="stack">
  {#each ids as id (id)}
    {const { authors, title, year, url } = $derived(SOURCES[id])}
    <li>
      {authors}, <a href={url} target="_blank" rel="noreferrer"><cite>{title}</cite></a> ({year})<span
        class="url small"
      >
        {url}
      </span>
    </li>
  {/each}
</ul>

<style>
  ul {
    max-width: 46rem;
  }
  .url {
    display: none;
  }
  @media print {
    .url {
      display: block;
    }
  }
</style>
