<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity'
  import type { ApiResult } from '#shared/apiResult'
  import type { Hex } from '#shared/hex'
  import type { MemeInspection, MemeView } from '#shared/social/memes'
  import { backingText } from '#app/i18n/social/backing'
  import { audienceText } from '#app/i18n/social/memeAudience'
  import { memeText } from '#app/i18n/social/memes'
  import { useApp } from '#app/session/appContext'
  import DisclosureList from '#app/ui/DisclosureList.svelte'
  import EarlierVersions from '#app/ui/EarlierVersions.svelte'
  import SegmentedControl from '#app/ui/SegmentedControl.svelte'
  import { memeHref } from '#app/session/navigation/routes'
  import { saveFile } from '#app/ui/saveFile'
  import { browserStorage } from '#app/session/browserStorage'
  import { classModeration } from '../classModeration.svelte.ts'
  import { loadFontFor, textOf } from '../font.ts'
  import { paintMeme } from '../memePainter.ts'
  import { PhotoImport } from './photoImport.svelte.ts'
  import { StudioState } from './studioState.svelte.ts'
  import { hasBacking } from '../../backing/hasBacking.ts'
  import { hasOpinions } from '../../live/turnSummary.ts'
  import { waitForOwnBlock } from '../../joining/committeeTurn.ts'
  import TransactionFate from '../../transactions/TransactionFate.svelte'
  import MemeAnswers from '../MemeAnswers.svelte'
  import MemeEarnings from '../MemeEarnings.svelte'
  import ForecastPanel from './ForecastPanel.svelte'
  import LayerList from './LayerList.svelte'
  import MemeCanvas from './MemeCanvas.svelte'
  import PublishPanel from './PublishPanel.svelte'
  import ToolPanel from './ToolPanel.svelte'
  import { TEXT_RULE } from '#core/memeFormat/memeText'
  import TextLimitNote from './TextLimitNote.svelte'
  import { VERBATIM } from '#app/ui/verbatim'

  /**
   * The studio in which the user creates and publishes memes. The draft survives a reload, and the
   * node validates and scores it during editing.
   */
  let { remixOf }: { remixOf: Hex | null } = $props()
  const { session, announcer } = useApp()
  const studio = new StudioState(browserStorage())
  const photo = new PhotoImport(studio)
  /** In one column, Publish follows the tools and leads to the forecast. Otherwise it is below the picture. */
  const isOneColumn = new MediaQuery('(max-width: 719px)')
  const id = $props.id()
  const text = memeText.studio

  /** How long after the user's last edit the node validates and scores the draft. */
  const INSPECT_DELAY_MS = 250
  /** The side length of an exported PNG. */
  const EXPORT_SIDE_PX = 1080

  let inspection = $state.raw<ApiResult<MemeInspection> | null>(null)
  let latestRequestId = 0
  let sending = $state(false)
  let failure = $state('')
  /** The meme that was most recently published from this studio. */
  let sent = $state.raw<{ id: Hex; transactionId: Hex } | null>(null)
  let sentView = $state.raw<MemeView | null>(null)

  const headHash = $derived(session.node.status?.headHash)
  $effect(() => {
    const draft = studio.memeDraft
    void headHash
    if (!session.live) {
      inspection = null
      return
    }
    const requestId = ++latestRequestId
    const timer = setTimeout(async () => {
      const result = await session.tab.ask(api => api.inspectMeme(draft))
      if (requestId === latestRequestId) inspection = result
    }, INSPECT_DELAY_MS)
    return () => clearTimeout(timer)
  })
  $effect(() => {
    void headHash
    void session.node.status?.finalHeight
    if (sent === null) return
    const { id } = sent
    void session.tab
      .ask(api => api.meme(id))
      .then(result => {
        if (sent?.id === id) sentView = result.ok ? result.value : null
      })
  })
  $effect(() => {
    if (remixOf === null) return
    const parent = remixOf
    void session.tab
      .ask(api => api.meme(parent))
      .then(({ ok, ...result }) => {
        if (ok && 'value' in result && result.value.content)
          studio.remix(result.value.content, parent, result.value.tags)
      })
  })
  $effect(studio.follow)
  $effect(() => () => studio.flush())

  async function publish(attach: boolean) {
    failure = ''
    sending = true
    const draft = studio.memeDraft
    const inspected = await session.tab.ask(api => api.inspectMeme(draft))
    const result = inspected.ok ? await session.tab.transactions.submit({ kind: 'meme', draft, attach }) : inspected
    sending = false
    if (!result.ok) failure = result.message
    else if (inspected.ok) {
      sentView = null
      sent = { id: inspected.value.id, transactionId: result.value.id }
      // The caption describes this picture, and must not go out with the next.
      if (draft.caption !== '' && studio.draft.caption === draft.caption) studio.change({ caption: '' })
    }
  }

  /** Brings the answers to a meme into view when it is sent. */
  const reveal = (element: HTMLElement) => element.scrollIntoView({ block: 'nearest' })

  let panels: HTMLElement
  function showForecast() {
    panels.focus({ preventScroll: true })
    panels.scrollIntoView()
  }

  let side: HTMLElement
  function editText() {
    const field = side.querySelector('textarea')
    field?.focus({ preventScroll: true })
    field?.scrollIntoView({ block: 'nearest' })
  }

  async function savePng() {
    const canvas = new OffscreenCanvas(EXPORT_SIDE_PX, EXPORT_SIDE_PX)
    const context = canvas.getContext('2d')
    if (!context) return
    await loadFontFor(textOf(studio.content))
    paintMeme(context, studio.content, EXPORT_SIDE_PX, studio.backdrop?.bitmap ?? null)
    const png = await canvas.convertToBlob({ type: 'image/png' })
    saveFile(`quorumble-${studio.draft.kind}.png`, png, png.type)
    announcer.announceNow(text.saved)
  }

  function onkey(event: KeyboardEvent) {
    if (!(event.ctrlKey || event.metaKey) || event.altKey || (event.target as HTMLElement).closest('input, textarea'))
      return
    const key = event.key.toLowerCase()
    if (key !== 'z' && key !== 'y') return
    event.preventDefault()
    if (key === 'y' || event.shiftKey) studio.redo()
    else studio.undo()
  }
  const showsPhoto = $derived(studio.backdrop !== null && studio.draft.kind === 'picture')
  const wait = $derived(session.full ? waitForOwnBlock(session.node.status) : null)
  const prefersAttach = $derived(session.full && wait === null && hasOpinions(session.node.status))
  const hasFailed = $derived(session.tab.transactions.find(sent?.transactionId ?? null)?.status === 'dropped')
</script>

<svelte:window
  onkeydown={onkey}
  onpagehide={() => studio.flush()}
  ondragover={photo.onDragOver}
  ondrop={photo.onDrop}
  onpaste={photo.onPaste}
/>

{#snippet publishing()}
  <div class="commands flow">
    <button
      class={['button', { primary: !prefersAttach }]}
      type="button"
      onclick={() => publish(false)}
      disabled={!session.live || sending || (inspection !== null && !inspection.ok)}
    >
      {showsPhoto ? memeText.publish.withoutPhoto : memeText.publish.now}
    </button>
    {#if session.full || !session.live}
      <button
        class={['button', { primary: prefersAttach }]}
        type="button"
        onclick={() => publish(true)}
        title={memeText.publish.attachHint}
        disabled={!session.live || sending || showsPhoto || (inspection !== null && !inspection.ok)}
      >
        {memeText.publish.attach}
      </button>
    {/if}
    <button class="button plain" type="button" onclick={savePng}>{text.save}</button>
    <button class="button plain" type="button" onclick={() => studio.startOver()}>{text.startOver}</button>
  </div>
  {#if sent}
    {#key sent}
      <div class="outcome stack" {@attach reveal}>
        <p class="progress actions" data-testid="progress">
          <TransactionFate id={sent.transactionId} />
          {#if sentView}<a href={memeHref(sent.id)}>{memeText.publish.seeIt}</a>{/if}
        </p>
        {#if sentView?.quality}
          <MemeEarnings meme={sentView} isExplained />
          <p class="muted small">{memeText.publish.qualityInWords(sentView.quality, true)}</p>
        {/if}
        {#if !hasFailed}<MemeAnswers meme={sentView} />{/if}
      </div>
    {/key}
  {:else}
    <p class="muted small">
      {#if session.full && hasBacking(session.node.status)}<strong>{backingText.forecast.memeInBrief}</strong>{/if}
      {memeText.publish.forGood}
    </p>
    {#if !isOneColumn.current && inspection?.ok && inspection.value.forecast}
      <button class="button to-forecast" type="button" onclick={showForecast}>{audienceText.toForecast}</button>
    {/if}
  {/if}
  {#if wait !== null}<p class="muted small">{memeText.publish.attachWaits} {wait}</p>{/if}
  {#if showsPhoto}<p class="muted small">{memeText.picture.inUse}</p>{/if}
  {#if failure !== ''}<p role="alert" class="error">{failure}</p>{/if}
  {#if !studio.isSaved}<p class="caution small" role="status">{text.notSaved}</p>{/if}
{/snippet}

<div class="studio stack far">
  <div class="editor">
    <div class={['stage stack wide', { answered: sent !== null }]}>
      <div class="bar flow">
        <SegmentedControl
          label={text.kind.label}
          options={
            [
              ['picture', text.kind.picture],
              ['text', text.kind.text],
              ['ascii', text.kind.ascii]
            ] as const
          }
          bind:value={() => studio.draft.kind, kind => studio.setKind(kind)}
        />
        <span class="grow"></span>
        <button
          class="button plain icon"
          type="button"
          data-stepper
          onclick={() => studio.undo()}
          disabled={!studio.canUndo}
          title={text.undo}
        >
          <svg viewBox="0 0 24 24" aria-hidden="true">
            <path d="M9 6 4 11l5 5M4 11h10a6 6 0 0 1 0 12" transform="translate(0 -2)" />
          </svg><span class="visually-hidden">{text.undo}</span>
        </button>
        <button
          class="button plain icon"
          type="button"
          data-stepper
          onclick={() => studio.redo()}
          disabled={!studio.canRedo}
          title={text.redo}
        >
          <svg viewBox="0 0 24 24" aria-hidden="true">
            <path d="m15 6 5 5-5 5M20 11H10a6 6 0 0 0 0 12" transform="translate(0 -2)" />
          </svg><span class="visually-hidden">{text.redo}</span>
        </button>
      </div>
      <MemeCanvas {studio} ontexttap={editText} />
      {#if !isOneColumn.current}{@render publishing()}{/if}
    </div>

    <div class="side card stack far" bind:this={side}>
      {#if studio.draft.kind === 'picture'}
        <ToolPanel {studio} {photo} />
        <LayerList {studio} />
      {:else}
        {const kind = $derived(studio.draft.kind)}
        <label for="{id}-plain">{text.plainLabel[kind]}</label>
        <textarea
          id="{id}-plain"
          class={{ mono: kind === 'ascii' }}
          rows={kind === 'ascii' ? 16 : 10}
          dir={kind === 'ascii' ? 'ltr' : 'auto'}
          maxlength={kind === 'ascii' ? 1200 : TEXT_RULE.maxLength}
          wrap={kind === 'ascii' ? 'off' : 'soft'}
          {...kind === 'ascii' ? VERBATIM : {}}
          value={studio.draft[kind]}
          oninput={event => studio.change({ [kind]: event.currentTarget.value }, kind)}
        ></textarea>
        {#if kind === 'text'}<TextLimitNote text={studio.draft.text} {...TEXT_RULE} />{/if}
      {/if}
    </div>
  </div>

  <div class="publish stack far" tabindex="-1" bind:this={panels}>
    {#if isOneColumn.current}<div class="stack wide">{@render publishing()}</div>{/if}
    {#if inspection?.ok && !classModeration.studioLocked}<ForecastPanel {studio} inspection={inspection.value} />{/if}
    <PublishPanel {studio} {inspection} />
    {#if studio.earlier.length > 0}
      <DisclosureList>
        <EarlierVersions
          versions={studio.earlier}
          describe={({ value }) => text.kind[value.kind]}
          onrestore={({ value }) => studio.restore(value)}
        />
      </DisclosureList>
    {/if}
  </div>
</div>

<style>
  .studio {
    align-items: start;
  }
  .grow {
    flex: 1;
  }
  .bar svg {
    width: 22px;
    height: 22px;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .bar .button:disabled {
    border-color: transparent;
    opacity: 0.35;
  }
  label {
    color: var(--muted);
    font-size: var(--step-small);
    font-weight: 600;
  }
  textarea.mono {
    line-height: 1.15;
    overflow-wrap: normal;
  }
  .publish {
    outline: none;
  }
  .progress {
    padding: var(--gap-2) var(--gap-3);
    border-radius: var(--radius-small);
    background: var(--accent-soft);
  }
  .editor {
    display: contents;
  }
  /* Scrolling stops short of the navigation bar. */
  .outcome {
    scroll-margin-bottom: calc(var(--bottom-bar) + 1.4rem);
  }
  /* On a phone, the picture stays visible beside its tools, and scrolls away with them. */
  @media (max-width: 719px) and (min-height: 400px) {
    .editor {
      display: flex;
      flex-direction: column;
      gap: var(--gap-3);
    }
    .stage {
      display: contents;
    }
    .side :global(textarea) {
      scroll-margin-block: 36dvh 8rem;
    }
    .stage > :global(.frame) {
      position: sticky;
      top: 0;
      z-index: 1;
      width: min(100%, 34dvh);
      margin-inline: auto;
      /* A band in the page's colour hides what scrolls past on both sides. */
      box-shadow: 0 0 0 100vw var(--ground);
      clip-path: inset(0 -100vw -0.5rem);
    }
  }
  @media (min-width: 720px) {
    .studio {
      grid-template-columns: minmax(0, 1.1fr) minmax(0, 1fr);
    }
    .stage {
      position: sticky;
      top: var(--gap-4);
      grid-row: 1 / span 2;
    }
    /* Limit the canvas size so that the publishing status below it stays visible. */
    .stage > :global(.frame) {
      width: min(100%, max(18rem, 100dvh - 25.5rem));
    }
    .answered > :global(.frame) {
      width: min(100%, max(14rem, 100dvh - 35rem));
    }
    .publish {
      grid-column: 2;
    }
  }
  @media (min-width: 1120px) {
    .studio {
      grid-template-columns: minmax(0, 30rem) minmax(0, 1fr) minmax(0, 21rem);
    }
    .stage {
      grid-row: auto;
    }
    .to-forecast {
      display: none;
    }
    .publish {
      grid-column: auto;
    }
  }
</style>
