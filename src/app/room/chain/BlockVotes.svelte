<script lang="ts">
  import type { BlockDetail } from '#shared/views/chain'
  import { votesText as text } from '../../i18n/chain/blockVotes.ts'
  import { useApp } from '../../session/appContext.ts'
  import BlockCard from './BlockCard.svelte'
  import VoteRails from './VoteRails.svelte'
  import { votersOf } from './voteSummary.ts'
  import './voteMark.css'

  /** Shows a block beside the validators that voted for it. */
  let { block }: { block: BlockDetail } = $props()
  const { session } = useApp()

  const me = $derived(session.live ? (session.view.me?.publicKey ?? null) : null)
  const validators = $derived(votersOf(block))
  const kinds = $derived(
    (['commit', 'notarise', 'other', 'none'] as const).filter(kind => validators.some(({ vote }) => vote === kind))
  )
</script>

<div class="stack">
  <div class="drawing">
    {#if validators.length > 0}<VoteRails {validators} {me} />{:else}<span></span>{/if}
    <BlockCard {block} {me} />
  </div>
  <ul class="legend small muted" aria-hidden="true">
    {#each kinds as kind (kind)}
      <li><span class="vote-mark" data-vote={kind}></span>{text.vote[kind]}</li>
    {/each}
  </ul>
  <p class="small muted">{text.phases}</p>
</div>

<style>
  .drawing {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .legend,
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-4);
  }
  li {
    gap: 0;
  }
  /* A piece of rail, without which a mark looks like a radio button. */
  li::before {
    content: '';
    width: 1.25rem;
    border-top: 5px solid var(--edge);
  }
  li:has([data-vote='none'], [data-vote='other'])::before {
    border-top: 3px dotted var(--edge);
  }
  .vote-mark {
    --fill: var(--line);
    margin-inline: -1px var(--gap-1);
  }
  @media (min-width: 720px) {
    .drawing {
      grid-template-columns: minmax(0, 1fr) 17rem;
    }
  }
</style>
