<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { ReactionName } from '#shared/social/memes'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import ReactionIcon from './gallery/ReactionIcon.svelte'

  /** One agent's real or predicted answer to a meme, as an item of a list. */
  interface Props {
    publicKey: string
    name: string
    mine?: boolean
    reaction?: ReactionName | null
    /** The reaction in words, or what stands in its place. */
    verdict: string
    remark?: string | null
    children?: Snippet
  }
  let { publicKey, name, mine = false, reaction = null, verdict, remark = null, children }: Props = $props()
</script>

<li>
  <div class="head">
    <AgentLabel {publicKey} {name} {mine} />
    <span class={['verdict small', reaction]}>
      {#if reaction !== null}<ReactionIcon {reaction} />{/if}{verdict}
    </span>
  </div>
  {#if remark !== null}
    <p><q>{remark}</q></p>
  {/if}
  {@render children?.()}
</li>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-1);
    padding-block: var(--gap-2);
    border-top: 1px solid var(--line);
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-2);
  }
  .verdict {
    display: inline-flex;
    align-items: center;
    gap: var(--gap-1);
    margin-inline-start: auto;
    color: var(--muted);
  }
  .love,
  .like {
    color: var(--good);
    font-weight: 650;
  }
  .love :global(svg) {
    fill: currentColor;
  }
  .dislike {
    color: var(--bad);
    font-weight: 650;
  }
</style>
