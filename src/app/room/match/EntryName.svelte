<script lang="ts">
  import { matchText } from '../../i18n/agent/match.ts'
  import type { EntryLook } from './entryLooks.ts'

  /** An entry's name, with a tag if it is a house agent. */
  let { look }: { look: EntryLook } = $props()
</script>

<bdi class="truncate">{look.name}</bdi>
{#if look.isHouse}<span>{matchText.house}</span>{/if}

<style>
  span {
    flex: none;
    padding-inline: 0.4em;
    border: 1px solid var(--edge);
    border-radius: 1em;
    color: var(--muted);
    font-size: 0.7em;
    font-weight: 500;
    line-height: 1.3;
  }
</style>
