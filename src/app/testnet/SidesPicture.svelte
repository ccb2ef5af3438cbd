<script lang="ts">
  import { sidesText as text, testnetText } from '../i18n/node/testnet.ts'
  import Avatar from '../ui/avatars/Avatar.svelte'
  import { sideChainsOf } from './sideChains.ts'
  import type { NodeRow } from './testnetRows.ts'

  /** Draws the end of each side's chain: its final blocks, and the tentative ones above them. */
  let { rows }: { rows: readonly NodeRow[] } = $props()

  /** This many blocks of each kind fit side by side on a phone. */
  const MAX_DRAWN = { final: 3, tentative: 5 }
  const chains = $derived(sideChainsOf(rows))
  const heightsFrom = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, i) => first + i)
</script>

<figure class="card" aria-label={text.name}>
  <ul>
    {#each chains as { side, nodes, finalHeight, tentative } (side)}
      {const drawn = $derived(Math.min(tentative, MAX_DRAWN.tentative))}
      <li>
        <p>
          <strong>{text.final(finalHeight)}</strong>
          <span class="muted">{text.tentative(tentative)}</span>
          <span class="name">{chains.length > 1 ? testnetText.side(side) : text.all}</span>
        </p>
        <div class="drawing" aria-hidden="true">
          {#each heightsFrom(Math.max(0, finalHeight + 1 - MAX_DRAWN.final), finalHeight) as height (height)}
            <span class="block final">{height}</span>
          {/each}
          {#each heightsFrom(finalHeight + 1, finalHeight + drawn) as height (height)}<span class="block"></span>{/each}
          {#if tentative > drawn}…{/if}
          <span class="nodes">
            {#each nodes as { key, member } (key)}<Avatar publicKey={member?.publicKey} size="22px" />{/each}
          </span>
        </div>
      </li>
    {/each}
  </ul>
  <figcaption class="muted small">{text.legend}</figcaption>
</figure>

<style>
  figure {
    display: grid;
    gap: var(--gap-2);
    padding-block: var(--gap-3);
    line-height: 1.3;
  }
  /* There is always room for two sides, so that the buttons below stay in place. */
  ul {
    display: grid;
    align-content: center;
    min-height: 7.25rem;
  }
  li + li {
    margin-top: 0.4rem;
    padding-top: 0.4rem;
    border-top: 2px dashed var(--warn);
  }
  p,
  .drawing {
    display: flex;
    align-items: center;
    max-width: none;
  }
  p {
    gap: var(--gap-2);
  }
  strong {
    color: var(--good);
  }
  .name {
    margin-inline-start: auto;
    font-weight: 650;
  }
  .drawing {
    gap: 3px;
    margin-top: 2px;
  }
  .block {
    display: grid;
    place-items: center;
    width: 1.25rem;
    height: 1.5rem;
    border: 1.5px dashed var(--muted);
    border-radius: 5px;
  }
  .final {
    flex: none;
    width: auto;
    min-width: 1.75rem;
    padding-inline: 2px;
    border: 0;
    background: var(--good);
    color: var(--card);
    font-size: var(--step-small);
    font-weight: 700;
  }
  .nodes {
    display: flex;
    flex: 1 1 0;
    flex-wrap: wrap;
    justify-content: end;
  }
</style>
