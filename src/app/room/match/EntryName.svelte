<script lang="ts">
  import { matchText } from '../../i18n/agent/match.ts'
  import type { EntryLook } from './entryLooks.ts'
  import { HOUSE_PATH } from './map/shapes.ts'

  /** An entry's name, with a mark if it is a house agent. Beside a map, the legend explains the map's shorter mark. */
  let { look, isBesideMap = false }: { look: EntryLook; isBesideMap?: boolean } = $props()
</script>

<bdi class="truncate">{look.name}</bdi>
{#if look.isHouse && isBesideMap}
  <svg viewBox="0 0 24 24" role="img">
    <title>{matchText.house}</title>
    <path d={HOUSE_PATH} />
  </svg>
{:else if look.isHouse}
  <span>{matchText.house}</span>
{/if}

<style>
  svg {
    flex: none;
    width: 0.75em;
    fill: var(--muted);
  }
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
