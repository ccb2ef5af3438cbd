<script lang="ts">
  import type { ApiResult } from '#shared/apiResult'
  import type { Hex } from '#shared/hex'
  import type { MemeView } from '#shared/social/memes'
  import { memeText } from '#app/i18n/social/memes'
  import { useApp } from '#app/session/appContext'
  import AgentLabel from '#app/ui/AgentLabel.svelte'
  import CopyButton from '#app/ui/CopyButton.svelte'
  import ProofLink from '../../proofs/ProofLink.svelte'
  import NodeNeeded from '../../joining/NodeNeeded.svelte'
  import { shortHash } from '#app/i18n/format'
  import type { HiddenMemes } from './hiddenMemes.svelte.ts'
  import { describeMeme } from '../describeMeme.ts'
  import { blockHref, GALLERY_HREF, memeHref, remixHref } from '#app/session/navigation/routes'
  import MemeAnswers from '../MemeAnswers.svelte'
  import MemeEarnings from '../MemeEarnings.svelte'
  import MemeImage from '../MemeImage.svelte'
  import QualityBars from '../QualityBars.svelte'
  import { oneAtATime } from './oneAtATime.ts'
  import Reactions from './Reactions.svelte'

  /** Shows one meme with all the data that the chain stores about it. */
  let { id, hidden }: { id: Hex; hidden: HiddenMemes } = $props()
  const { session, router } = useApp()
  const text = memeText.gallery
  let answer = $state.raw<{ id: Hex; result: ApiResult<MemeView> } | null>(null)
  const result = $derived(answer?.id === id ? answer.result : null)
  const version = $derived(session.node.social?.memes.version)
  const finalHeight = $derived(session.node.status?.finalHeight)
  const reload = oneAtATime(async () => {
    const asked = id
    const found = await session.tab.ask(api => api.meme(asked))
    // A meme that is on screen stays there while no peer answers.
    const isShown = answer?.id === asked && answer.result.ok
    if (found.ok || found.code === 'unknown-meme' || !isShown) answer = { id: asked, result: found }
  })
  $effect(() => {
    void [id, version, finalHeight]
    if (session.live) void reload()
  })

  const hide = (meme: MemeView) => {
    hidden.hide(meme.id)
    router.go(GALLERY_HREF)
  }
  const mute = (meme: MemeView) => {
    hidden.mute(meme.creator)
    router.go(GALLERY_HREF)
  }
</script>

{#snippet memeLinks(label: string, ids: Hex[])}
  {#if ids.length > 0}
    <p>
      {label}
      {#each ids as other (other)}
        <a class="id" href={memeHref(other)}><code>{shortHash(other)}</code></a>
      {/each}
    </p>
  {/if}
{/snippet}

<p><a href={GALLERY_HREF}>← {text.close}</a></p>
{#if !session.live}
  <NodeNeeded needsNode={text.needsNode} />
{:else if result?.ok}
  {const meme = $derived(result.value)}
  <article class="card">
    <div class="picture stack">
      {#if meme.content}
        {#key meme.id}
          <MemeImage id={meme.id} content={meme.content} caption={meme.caption} use="page" />
        {/key}
        <p class="small muted">{describeMeme(meme.content)}</p>
      {:else}
        <p class="muted">{text.gone}</p>
      {/if}
    </div>
    <div class="facts stack wide">
      {#if meme.caption !== ''}<p class="caption" dir="auto">{meme.caption}</p>{/if}
      <p class="flow">
        <AgentLabel publicKey={meme.creator} name={meme.creatorName} mine={meme.mine} />
        <a class="id" href={blockHref(meme.height)}>{text.block(meme.height)}</a>
        {#if !meme.final}<span class="muted">{text.notFinal}</span>{/if}
      </p>
      <p class="flow">
        <code>{shortHash(meme.id, 20)}</code>
        <CopyButton text={meme.id} what={memeText.publish.id} />{#if meme.final}
          <ProofLink subject={`meme/${meme.id}`} what={text.proofOf} />
        {/if}
      </p>
      {#if !meme.mine}
        {#key meme.id}<Reactions {meme} />{/key}
      {/if}
      {#if meme.suggestion && meme.myReaction === null}
        <p class="small muted">
          {text.suggestion(meme.suggestion.personality, text.reactions[meme.suggestion.reaction])}
        </p>
      {/if}
      <MemeEarnings {meme} isExplained />
      <MemeAnswers {meme} />
      {#if meme.quality}<QualityBars quality={meme.quality} />{/if}
      {#if meme.tags.length > 0}<p class="muted">{meme.tags.map(tag => `#${tag}`).join(' ')}</p>{/if}
      {@render memeLinks(text.remixOf, meme.references)}
      {@render memeLinks(text.remixes, meme.referredBy)}
      {#if !session.full}<p class="small muted">{text.recentRemixes}</p>{/if}
      <p class="actions">
        <a class="button primary" href={remixHref(meme.id)}>{text.remix}</a>
        {#if !meme.mine}
          <button class="button" type="button" onclick={() => hide(meme)}>{text.hide}</button>
          <button class="button" type="button" onclick={() => mute(meme)}>{text.mute(meme.creatorName)}</button>
        {/if}
      </p>
      <p class="small muted">{text.hideNote}</p>
    </div>
  </article>
{:else if result}
  <p role="alert">{result.code === 'unknown-meme' ? text.unknown : text.oneNotFetched(result.message)}</p>
{:else}
  <p class="muted" role="status">{text.fetchingOne}</p>
{/if}

<style>
  article {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-5);
  }
  .facts {
    align-content: start;
  }
  .picture {
    align-content: start;
  }
  .caption {
    font-size: var(--step-1);
    font-weight: 650;
    overflow-wrap: anywhere;
  }
  .id {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
    margin-inline-end: var(--gap-2);
  }
  @media (min-width: 800px) {
    article {
      grid-template-columns: minmax(0, 1.1fr) minmax(0, 1fr);
    }
  }
</style>
