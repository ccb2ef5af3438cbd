<script lang="ts">
  import { chainText } from '#app/i18n/lab/longestChain'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { slowdownAt } from '../faults.ts'
  import type { ChainLab } from './chainLab.svelte.ts'
  import { isSilentAt, powerShares } from './chainStats.ts'

  /** One button per node, with its share of the hash power and its condition. */
  let { lab }: { lab: ChainLab } = $props()

  const { node: text } = chainText
  const trace = $derived(lab.trace!)
  const { isDown } = $derived(lab.moment!)
  const shares = $derived(powerShares(trace.script))
  const chosen = $derived(lab.chosen !== null && 'node' in lab.chosen ? lab.chosen.node : null)

  function faultOf(node: number): string | null {
    if (isDown[node]) return text.crashed
    if (isSilentAt(lab.script, node, lab.at)) return text.silent
    return slowdownAt(lab.script, node, lab.at) === null ? null : text.slow
  }
</script>

<ul aria-label={text.list}>
  {#each trace.names as name, node (node)}
    {const fault = $derived(faultOf(node))}
    <li>
      <button
        type="button"
        aria-pressed={node === chosen}
        onclick={() => (lab.chosen = node === chosen ? null : { node })}
      >
        <Avatar publicKey={String(node)} size="28px" eyes={isDown[node] ? 'crossed' : 'open'} />
        <b class="truncate">{name}</b>
        <small class={{ fault }}>{fault ?? text.power(shares[node]!)}</small>
      </button>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(8.5rem, 1fr));
    gap: var(--gap-2);
    /* A long list scrolls, so that it does not push the slider off the screen. */
    max-height: 10.25rem;
    overflow-y: auto;
  }
  button:focus-visible {
    outline-offset: -3px;
    border-radius: var(--radius);
  }
  button {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-content: center;
    align-items: center;
    column-gap: var(--gap-2);
    width: 100%;
    height: 100%;
    min-height: var(--target);
    padding: var(--gap-1) var(--gap-3);
    border: 1px solid var(--edge);
    border-radius: var(--radius);
    background: var(--card);
    line-height: 1.2;
    text-align: start;
  }
  button:hover,
  [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  button > :global(svg) {
    grid-row: span 2;
  }
  b {
    max-width: 100%;
    font-size: 0.875rem;
  }
  small {
    color: var(--muted);
    font-size: 0.75rem;
  }
  .fault {
    color: var(--bad);
    font-weight: 700;
  }
  @media (max-width: 719px) {
    ul {
      grid-template-columns: repeat(auto-fit, minmax(4rem, 1fr));
      gap: var(--gap-1);
    }
    button {
      grid-template-columns: minmax(0, 1fr);
      justify-items: center;
      padding: var(--gap-1) 0;
      text-align: center;
    }
    small {
      font-size: 0.6875rem;
    }
  }
</style>
