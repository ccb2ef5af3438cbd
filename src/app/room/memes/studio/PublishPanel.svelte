<script lang="ts">
  import type { MemeInspection } from '#shared/social/memes'
  import type { ApiResult } from '#shared/apiResult'
  import { memeText } from '#app/i18n/social/memes'
  import { useApp } from '#app/session/appContext'
  import AgentSearch from '#app/ui/AgentSearch.svelte'
  import CopyButton from '#app/ui/CopyButton.svelte'
  import NodeNeeded from '../../joining/NodeNeeded.svelte'
  import { shortHash } from '#app/i18n/format'
  import { namesakeTag } from '#app/ui/namesakeTag'
  import { taggedName } from '#core/text/namesakes'
  import { memeHref } from '#app/session/navigation/routes'
  import { classModeration } from '../classModeration.svelte.ts'
  import { withClassNames } from '#app/session/classNames'
  import { openClass } from '#app/session/openClass.svelte.js'
  import { TAGS_MAX, type StudioState } from './studioState.svelte.ts'
  import QualityBars from '../QualityBars.svelte'
  import { CAPTION_RULE, TAG_RULE } from '#core/memeFormat/memeText'
  import TextLimitNote from './TextLimitNote.svelte'

  /**
   * Shows the size, ID and score that the draft would have on the chain, and edits its caption,
   * tags and audience.
   */
  let { studio, inspection }: { studio: StudioState; inspection: ApiResult<MemeInspection> | null } = $props()
  const { session } = useApp()
  const id = $props.id()
  const text = memeText.publish
  /**
   * The maximum number of agents listed as a possible audience for the meme. The user can choose up
   * to `MAX_TARGETS` of them, which must match `MAX_MEME_TARGETS`.
   */
  const MAX_TARGETS_LISTED = 12
  const MAX_TARGETS = 8
  let tag = $state('')
  let tagField: HTMLInputElement

  const others = $derived(withClassNames(session.node.recipients, openClass.board))
  const inspected = $derived(inspection?.ok ? inspection.value : null)

  /** The tags may come from a meme that the teacher has hidden. */
  const trending = $derived(classModeration.hidden.length > 0 ? undefined : inspected?.forecast?.trending)
  const offered = $derived(trending?.filter(each => !studio.draft.tags.includes(each)) ?? [])

  function submitTag(event: Event) {
    event.preventDefault()
    // If the focus stayed on the button, the letters of the next tag would act as shortcuts.
    tagField.focus()
    addTag()
  }

  /** Also runs when the field loses the focus, so that a typed tag is published without a press on Add. */
  function addTag() {
    const word = tag.trim().replace(/^#/, '').toLowerCase()
    if (word === '' || studio.draft.tags.length >= TAGS_MAX || studio.draft.tags.includes(word)) return
    studio.change({ tags: [...studio.draft.tags, word] })
    tag = ''
  }
  const toggle = (key: string) => {
    const { targets } = studio.draft
    studio.change({
      targets: targets.includes(key) ? targets.filter(each => each !== key) : [...targets, key].slice(0, MAX_TARGETS)
    })
  }
</script>

<section class="card stack wide" aria-labelledby="{id}-title">
  <h2 id="{id}-title">{text.heading}</h2>
  {#if !session.live}
    <NodeNeeded needsNode={text.needsNode} />
  {:else if classModeration.studioLocked}
    <p class="caution">{text.locked}</p>
  {:else}
    <dl>
      <div>
        <dt>{text.size}</dt>
        <dd data-testid="recipe-size">
          {inspected ? text.sizeValue(inspected.sizeBytes, inspected.maxBytes) : text.checking}
        </dd>
      </div>
      <div>
        <dt>{text.id}</dt>
        <dd>
          {#if inspected}
            <code data-testid="recipe-id">{shortHash(inspected.id, 12)}</code><CopyButton
              text={inspected.id}
              what={text.id}
            />
          {:else}
            {text.checking}
          {/if}
        </dd>
      </div>
    </dl>
    {#if inspected}
      {#if inspected.published}
        <p>{text.published} <a href={memeHref(inspected.id)}>{text.seeIt}</a></p>
      {:else if inspected.quality}
        <QualityBars quality={inspected.quality} />
      {:else}
        <p class="muted">{text.ratedLater}</p>
      {/if}
    {/if}
  {/if}
  {#if inspection && !inspection.ok && session.live}<p role="alert" class="error">{inspection.message}</p>{/if}

  {#if studio.draft.parent !== null}
    <p class="flow">
      <a href={memeHref(studio.draft.parent)}>{text.remixOf(shortHash(studio.draft.parent))}</a>
      <button class="button plain" type="button" onclick={() => studio.change({ parent: null })}>
        {text.dropRemix}
      </button>
    </p>
  {/if}
  <div>
    <label for="{id}-caption">{text.caption}</label>
    <input
      id="{id}-caption"
      dir="auto"
      maxlength={CAPTION_RULE.maxLength}
      autocomplete="off"
      value={studio.draft.caption}
      oninput={event => studio.change({ caption: event.currentTarget.value }, 'caption')}
      aria-describedby="{id}-caption-hint"
    />
    <TextLimitNote text={studio.draft.caption} {...CAPTION_RULE} />
    <p id="{id}-caption-hint" class="muted small">{text.captionHint}</p>
  </div>
  <form onsubmit={submitTag}>
    <label for="{id}-tag">{text.tags}</label>
    <div class="row actions">
      <input
        id="{id}-tag"
        dir="auto"
        maxlength={TAG_RULE.maxLength}
        autocomplete="off"
        bind:this={tagField}
        bind:value={tag}
        onchange={addTag}
        aria-describedby="{id}-tag-hint"
      />
      <button class="button" type="submit" disabled={studio.draft.tags.length >= TAGS_MAX}>{text.addTag}</button>
    </div>
    {#if studio.draft.tags.length > 0}
      <ul class="chips actions">
        {#each studio.draft.tags as each (each)}
          <li>
            <button
              class="button"
              type="button"
              onclick={() => studio.change({ tags: studio.draft.tags.filter(other => other !== each) })}
              aria-label={text.dropTag(each)}
            >
              <span>#<bdi>{each}</bdi></span> <span aria-hidden="true">✕</span>
            </button>
          </li>
        {/each}
      </ul>
    {/if}
    <TextLimitNote text={tag} {...TAG_RULE} />
    <p id="{id}-tag-hint" class="muted small">{inspected?.published ? text.tagsTooLate : text.tagsHint}</p>
    {#if trending?.length === 0}
      <p class="muted small">{text.noTrends}</p>
    {:else if offered.length > 0 && studio.draft.tags.length < TAGS_MAX}
      <div class="chips flow" role="group" aria-label={text.trending}>
        <span class="small muted">{text.trending}</span>
        {#each offered as each (each)}
          <button
            class="button"
            type="button"
            onclick={() => studio.change({ tags: [...studio.draft.tags, each] })}
            aria-label={text.addTrending(each)}
          >
            <span>#<bdi>{each}</bdi></span>
          </button>
        {/each}
      </div>
    {/if}
  </form>
  {#if others.length > 0}
    <fieldset>
      <legend>
        {text.targets} <span class="muted">{studio.draft.targets.length === 0 ? text.everybody : ''}</span>
      </legend>
      <AgentSearch agents={others} limit={MAX_TARGETS_LISTED} chosen={studio.draft.targets}>
        {#snippet children(found)}
          <div class="chips actions">
            {#each found as agent (agent.publicKey)}
              <button
                class="button"
                type="button"
                aria-pressed={studio.draft.targets.includes(agent.publicKey)}
                onclick={() => toggle(agent.publicKey)}
              >
                <bdi>{taggedName(agent.name, namesakeTag(session.node, agent.publicKey))}</bdi>
              </button>
            {/each}
          </div>
        {/snippet}
      </AgentSearch>
    </fieldset>
  {/if}
</section>

<style>
  dl > div {
    display: grid;
    grid-template-columns: 7rem minmax(0, 1fr);
    align-items: center;
    min-height: 2rem;
  }
  dt,
  label,
  legend {
    color: var(--muted);
    font-size: var(--step-small);
    font-weight: 600;
  }
  dd {
    display: flex;
    align-items: center;
    gap: var(--gap-1);
  }
  .row input {
    flex: 1 1 8rem;
    width: auto;
    min-width: 0;
  }
  .chips {
    padding-top: var(--gap-2);
  }
  .chips [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
</style>
