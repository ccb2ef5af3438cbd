<script lang="ts" generics="T extends Named">
  import type { Snippet } from 'svelte'
  import { searchText as text } from '../i18n/ui/agentSearch.ts'
  import { useApp } from '../session/appContext.ts'
  import { findAgents, type Named } from './findAgents.ts'

  /**
   * Passes at most `limit` agents to its content, and adds a search field if there are more. The
   * agents whose keys are in `chosen` stay listed.
   */
  let {
    agents,
    limit,
    chosen = [],
    children
  }: { agents: readonly T[]; limit: number; chosen?: readonly string[]; children: Snippet<[T[]]> } = $props()
  const { session } = useApp()

  /** Longer than any name. */
  const MAX_QUERY_LENGTH = 64
  let query = $state('')
  const { listed, total } = $derived(findAgents(agents, query, limit, chosen))

  /** Enter would submit the form around the field. */
  const onkeydown = (event: KeyboardEvent) => event.key === 'Enter' && event.preventDefault()
</script>

{#if agents.length > limit || query !== ''}
  <div>
    <input
      type="search"
      dir="auto"
      aria-label={text.label}
      placeholder={text.label}
      maxlength={MAX_QUERY_LENGTH}
      autocomplete="off"
      autocorrect="off"
      spellcheck="false"
      bind:value={query}
      {onkeydown}
    />
    <!-- Without a query, every arrival would be announced. -->
    <p class="muted small" aria-live={query === '' ? 'off' : 'polite'}>
      {total === 0 ? (session.full ? text.none : text.noneKnown) : text.shown(limit, total)}
    </p>
  </div>
{/if}
{@render children(listed)}

<style>
  div {
    margin-top: var(--gap-2);
  }
  p {
    margin-top: var(--gap-1);
  }
</style>
