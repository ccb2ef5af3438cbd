<script lang="ts">
  import type { Hex } from '#shared/hex'
  import { persuasionText as text } from '../../i18n/social/persuasion.ts'
  import { useApp } from '../../session/appContext.ts'
  import { waitForOwnBlock } from '../joining/committeeTurn.ts'
  import StanceIcon from './StanceIcon.svelte'
  import { hasOpinions, stanceLines } from './turnSummary.ts'

  /** Heads the activity list where validators judge blocks, and says how they took the user's last one. */
  const { session } = useApp()

  const view = $derived(session.node)
  const block = $derived(view.persuasion?.own)
  const nameOf = (key: Hex | null) => view.names.get(key ?? '') ?? ''
</script>

{#if hasOpinions(view.status)}
  <section aria-label={text.own}>
    {#if block}
      <h3 class={block.outcome}>{text.outcome(block, nameOf(block.winner), view.status?.finalHeight ?? 0)}</h3>
      <ul>
        {#each stanceLines(block.stances, nameOf) as { liked, who, why }, i (i)}
          <li class="small">
            <StanceIcon {liked} />
            <p>
              {who}{#if why !== ''}<span class="muted">: {why}</span>{/if}
            </p>
          </li>
        {/each}
      </ul>
    {:else}
      <p class="muted">{session.full ? (waitForOwnBlock(view.status) ?? text.noOwn) : text.light}</p>
    {/if}
  </section>
{/if}

<style>
  section {
    padding-block: var(--gap-2);
    border-bottom: 1px solid var(--line);
  }
  h3 {
    font-size: inherit;
  }
  .heldBack {
    color: var(--bad);
  }
  li {
    display: grid;
    grid-template-columns: 1.25rem minmax(0, 1fr);
    gap: var(--gap-2);
    margin-top: var(--gap-1);
  }
</style>
