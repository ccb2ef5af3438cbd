<script lang="ts">
  import { GLOSSARY } from '../../i18n/learn/glossary'
  import type { TermId } from '../../i18n/learn/glossary'
  import { glossaryHref } from './learnLinks'

  /** A row of links into the glossary. */
  let { terms }: { terms: readonly TermId[] } = $props()
</script>

<ul class="small">
  {#each terms as id (id)}<li><a href={glossaryHref(id)}>{GLOSSARY[id].term}</a></li>{/each}
</ul>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2);
  }
  a {
    display: grid;
    align-content: center;
    min-height: 32px;
    padding-inline: var(--gap-3);
    border: 1px solid transparent;
    border-radius: 99px;
    background: var(--accent-soft);
    font-weight: 550;
    text-decoration: none;
  }
  a:hover {
    border-color: var(--accent);
  }
</style>
