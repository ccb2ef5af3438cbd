<script lang="ts">
  import type { ApiResult } from '#shared/apiResult'
  import type { BlockDetail, ChainView } from '#shared/views/chain'
  import { votesText as text } from '../../i18n/chain/blockVotes.ts'
  import { blockText } from '../../i18n/chain/chain.ts'
  import { useApp } from '../../session/appContext.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import { duration } from '../../i18n/format.ts'
  import { newestBlocks } from '../live/stripBlocks.ts'
  import { blockStepOf } from './blockKeys.ts'
  import BlockVotes from './BlockVotes.svelte'
  import CertificateCheck from './CertificateCheck.svelte'
  import HeightSlider from './HeightSlider.svelte'
  import ReplayLink from './ReplayLink.svelte'
  import { voteSummary } from './voteSummary.ts'

  /**
   * Shows one block of the chain at a time, with a slider to choose it. It follows the newest final
   * block until the user chooses a block or starts to work with the one on screen.
   */
  let { chain }: { chain: ChainView } = $props()
  const { session, router, clock } = useApp()

  /** The heights on the slider. A node keeps the validator sets of about as many. */
  const SLIDER_HEIGHTS = 30
  const { screenState } = router

  let chosen = $state((screenState.chosenHeight as number | null | undefined) ?? null)
  let response = $state.raw<ApiResult<BlockDetail> | null>(null)
  const height = $derived(Math.max(1, Math.min(chosen ?? chain.finalHeight, chain.headHeight)))
  const recent = $derived(newestBlocks(chain, chain.headHeight + 1, SLIDER_HEIGHTS).reverse())
  const block = $derived(response?.ok ? response.value : null)
  /** Changes whenever the block at `height` must be loaded again. */
  const refreshKey = $derived.by(() => {
    const { hash, status, notarisedWeight } = recent.find(each => each.height === height) ?? {}
    return [session.view.status?.networkId, hash, status, notarisedWeight].join()
  })
  const headline = $derived(
    block &&
      text.headline[block.status](
        session.live && block.proposer === session.view.me?.publicKey ? null : block.proposerName,
        block.height
      )
  )

  $effect(() => {
    screenState.chosenHeight = chosen
  })
  $effect(() => {
    void refreshKey
    let isCurrent = true
    void session.block(height).then(result => {
      if (isCurrent) response = result
    })
    return () => (isCurrent = false)
  })

  const step = (by: number) => (chosen = Math.max(1, Math.min(height + by, chain.headHeight)))
  const hold = () => (chosen ??= block?.height ?? height)

  function onkeydown(event: KeyboardEvent) {
    const by = session.settings.shortcuts ? blockStepOf(event) : null
    if (by !== null) step(by)
  }
</script>

<svelte:window {onkeydown} />

<section class="card stack wide" aria-label={text.label}>
  {#if recent.length > 0}
    <HeightSlider blocks={recent} {height} valueText="#{height}. {headline ?? ''}" onchoose={to => (chosen = to)} />
  {/if}
  <div class="shown stack wide" onfocusin={hold}>
    {#if block}
      <header>
        <h2>{headline}</h2>
        <p class="muted">
          {#if session.live}
            {text.age(
              duration(Math.max(1000, clock.seconds + (session.view.status?.roomAheadMs ?? 0) - block.timestamp))
            )}
          {/if}
          {voteSummary(block)}
        </p>
      </header>
      <!-- Safari does not focus a button when it is clicked. -->
      <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
      <div class="votes stack wide" onclickcapture={hold}><BlockVotes {block} /><CertificateCheck {block} /></div>
    {:else}
      <p class="muted" role="status">{response?.ok === false ? response.message : blockText.loading}</p>
    {/if}
  </div>
  <div class="flow apart">
    <div class="actions">
      <button
        class="button icon"
        type="button"
        aria-label={blockText.older}
        title="{blockText.older} (J)"
        data-stepper
        onclick={() => step(-1)}
      >
        ‹
      </button>
      <button
        class="button icon"
        type="button"
        aria-label={blockText.newer}
        title="{blockText.newer} (K)"
        data-stepper
        onclick={() => step(1)}
      >
        ›
      </button>
      <button
        class="button"
        type="button"
        aria-pressed={chosen === null}
        onclick={() => (chosen = chosen === null ? height : null)}
      >
        {text.follow}
      </button>
    </div>
    {#if block}
      <div class="actions" onfocusin={hold}>
        <a class="button" href={blockHref(block.hash)}>{text.open}</a>
        <ReplayLink {block} />
      </div>
    {/if}
  </div>
</section>

<style>
  .shown {
    align-content: start;
    min-height: 24rem;
  }
  h2 {
    font-size: var(--step-2);
    overflow-wrap: anywhere;
  }
  .icon {
    font-size: var(--step-2);
    line-height: 1;
  }
  [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
    color: var(--accent);
  }
  @media (min-width: 1000px) {
    section {
      padding-inline: var(--gap-5);
    }
    .votes {
      grid-template-columns: minmax(0, 1.7fr) minmax(0, 1fr);
      align-items: center;
      column-gap: var(--gap-6);
    }
  }
  @media (max-width: 719px) {
    section {
      padding: var(--gap-3);
    }
    /* The picture stays in place when the sentences change in length. */
    header {
      min-height: 6.75rem;
    }
    h2 {
      font-size: var(--step-1);
    }
    header p {
      font-size: 0.875rem;
      line-height: 1.35;
    }
  }
</style>
