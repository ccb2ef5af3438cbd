<script lang="ts">
  import type { MemeView } from '#shared/social/memes'
  import { memeText } from '#app/i18n/social/memes'
  import AgentLabel from '#app/ui/AgentLabel.svelte'
  import { useApp } from '#app/session/appContext'
  import { blockHref, memeHref, remixHref } from '#app/session/navigation/routes'
  import MemeEarnings from '../MemeEarnings.svelte'
  import MemeImage from '../MemeImage.svelte'
  import Reactions from './Reactions.svelte'

  /** Shows one meme in the gallery, with its creator, scores and reactions. */
  let { meme, onhide }: { meme: MemeView; onhide: () => void } = $props()
  const { session } = useApp()
  const text = memeText.gallery
</script>

<article class="card stack" data-meme={meme.id}>
  <a class="picture" href={memeHref(meme.id)}>
    {#if meme.content}
      <MemeImage id={meme.id} content={meme.content} caption={meme.caption} />
    {:else}
      <span class="gone muted">
        {text.gone}
      </span>
    {/if}
  </a>
  {#if meme.caption !== ''}<p class="caption" dir="auto">{meme.caption}</p>{/if}
  <p class="who">
    <AgentLabel publicKey={meme.creator} name={meme.creatorName} mine={meme.mine} />
    <a class="small" href={blockHref(meme.height)}>{text.block(meme.height)}</a>
    {#if meme.automatic && !session.node.isBot(meme.creator)}<span class="small muted">{text.automatic}</span>{/if}
    {#if !meme.final}<span class="small muted">{text.notFinal}</span>{/if}
  </p>
  <MemeEarnings {meme} />
  <Reactions {meme} />
  <p class="more">
    {#if meme.tags.length > 0}<span class="tags small muted">{meme.tags.map(tag => `#${tag}`).join(' ')}</span>{/if}
    <span>
      {#if !meme.mine}
        <button class="button plain" type="button" onclick={onhide} aria-label={text.hideOne(meme.creatorName)}>
          {text.hide}
        </button>
      {/if}
      <a class="button" href={remixHref(meme.id)}>{text.remix}</a>
    </span>
  </p>
</article>

<style>
  article {
    align-content: start;
    padding: var(--gap-3);
  }
  .picture {
    display: block;
    border-radius: var(--radius-small);
  }
  .gone {
    display: grid;
    place-items: center;
    aspect-ratio: 1;
    padding: var(--gap-4);
    border: 2px dashed var(--edge);
    border-radius: var(--radius-small);
    text-align: center;
  }
  .caption {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .who,
  .more {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-1) var(--gap-3);
  }
  .who a {
    display: inline-flex;
    align-items: center;
    min-height: 32px;
  }
  .more {
    justify-content: space-between;
  }
  .tags {
    overflow-wrap: anywhere;
  }
</style>
