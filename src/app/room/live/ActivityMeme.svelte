<script lang="ts">
  import type { MemeView } from '#shared/social/memes'
  import { activityText as text } from '../../i18n/room/live.ts'
  import { useApp } from '../../session/appContext.ts'
  import { memeHref } from '../../session/navigation/routes.ts'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import LazyMemeImage from '../memes/LazyMemeImage.svelte'
  import { makerOf } from '../transactions/makerOf.ts'

  /** A meme in the activity list, with its latest reactions. Its picture opens the meme's page. */
  let { meme }: { meme: MemeView } = $props()
  const { session } = useApp()

  /** The number of reactions that fit beside the picture. */
  const MAX_REACTIONS = 2

  const reactions = $derived(meme.reactedBy.slice(-MAX_REACTIONS))
  const more = $derived(meme.reactedBy.length - reactions.length)
  /** A script's meme does not carry the mark of a generated one. */
  const isByAgent = $derived(meme.automatic || makerOf(session.node.transactions, 'meme', meme.id) === 'agent')
</script>

<div class="meme">
  {#if meme.content}
    <a href={memeHref(meme.id)}><LazyMemeImage id={meme.id} content={meme.content} caption={meme.caption} /></a>
  {/if}
  <div class="about">
    <p class="flow apart">
      <strong>{meme.mine ? text.ownMeme(isByAgent) : text.memeBy(meme.creatorName)}</strong>
      {#if !meme.mine && meme.myReaction === null}<a class="small" href={memeHref(meme.id)}>{text.react}</a>{/if}
    </p>
    {#if meme.caption !== ''}<p class="muted small truncate" dir="auto">{meme.caption}</p>{/if}
    <ul class="small">
      {#each reactions as { publicKey, name, reaction, remark } (publicKey)}
        <li>
          <Avatar {publicKey} size="18px" />
          <p>
            <span class={reaction}><bdi translate="no">{name}</bdi> {text.reacted[reaction]}</span>
            {#if remark !== null}<span class="muted">{text.remark(remark)}</span>{/if}
          </p>
        </li>
      {:else}
        <li class="none muted">{text.noReactions}</li>
      {/each}
      {#if more > 0}<li class="none muted">{text.moreReactions(more)}</li>{/if}
    </ul>
  </div>
</div>

<style>
  .meme {
    display: flex;
    align-items: start;
    gap: var(--gap-3);
  }
  .meme > a {
    flex: none;
    width: min(7.5rem, 42%);
  }
  .about {
    flex: 1;
    min-width: 0;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  .about a {
    min-height: 24px;
    align-content: center;
  }
  li {
    display: grid;
    grid-template-columns: 18px minmax(0, 1fr);
    gap: var(--gap-1);
    margin-top: var(--gap-1);
  }
  .none {
    display: block;
  }
  .love,
  .like {
    color: var(--good);
  }
  .dislike {
    color: var(--bad);
  }
</style>
