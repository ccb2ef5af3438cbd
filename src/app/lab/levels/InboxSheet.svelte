<script lang="ts">
  import { commonText } from '#app/i18n'
  import { levelText } from '#app/i18n/lab/levels'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import type { Lab } from '../labState.svelte.ts'
  import { receivedProposals } from './inbox.ts'

  /**
   * Lists the proposals that a node has received in the current round. Comparing the lists of
   * several nodes exposes a slow or equivocating proposer.
   */
  let { lab, node }: { lab: Lab; node: number } = $props()
  const { inbox: text } = levelText

  const { names } = $derived(lab.trace!.room)
  const { timeline, nodeStates } = $derived(lab.moment!)
  const proposals = $derived(timeline === null ? [] : receivedProposals(lab.trace!, timeline.height, node, lab.at))
</script>

<section class="sheet inspector" aria-label={text.title(names[node]!)}>
  <header>
    <h2><Avatar publicKey={String(node)} size="30px" />{text.title(names[node]!)}</h2>
    <button class="button plain icon" type="button" onclick={() => (lab.chosen = null)} aria-label={commonText.close}>
      ✕
    </button>
  </header>
  {#if nodeStates[node]!.isDown}
    <p class="muted">{text.crashed}</p>
  {:else if timeline === null || proposals.length === 0}
    <p class="muted">{text.empty}</p>
  {:else}
    <p class="muted small">{text.caption(timeline.height)}</p>
    <ul>
      {#each proposals as { from, hash, tookMs }, i (i)}
        <li>
          <b><Avatar publicKey={String(from)} /> {names[from]}</b>
          <code>{hash}</code>
          <span class="muted">{text.took(tookMs)}</span>
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: var(--gap-1);
    margin-top: var(--gap-1);
  }
  li {
    display: grid;
    justify-items: center;
    padding-block: var(--gap-1);
    border-radius: var(--radius-small);
    background: var(--raised);
    font-size: var(--step-small);
    line-height: 1.35;
  }
  code {
    font-size: var(--step-0);
  }
</style>
