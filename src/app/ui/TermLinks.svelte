<script lang="ts">
  import { GLOSSARY } from '../i18n/learn/glossary.ts'
  import type { TermId } from '../i18n/learn/glossary.ts'
  import type { AnyTermId } from '../i18n/learn/ownTerms.ts'
  import { glossaryHref } from '../session/navigation/learnLinks.ts'

  /** A row of links into the glossary. Quorumble's own terms bring their names, so that only the glossary loads them. */
  let { terms }: { terms: readonly (TermId | { id: AnyTermId; term: string })[] } = $props()
  const named = $derived(terms.map(id => (typeof id === 'string' ? { id, term: GLOSSARY[id].term } : id)))
</script>

<ul class="small">
  {#each named as { id, term } (id)}
    <li><a href={glossaryHref(id)}>{term}</a></li>
  {/each}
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
