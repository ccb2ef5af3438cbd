<script lang="ts">
  import type { Hex } from '#shared/hex'
  import type { BlockView } from '#shared/views/chain'
  import { commonText } from '../../i18n/index.ts'
  import { useApp } from '../../session/appContext.ts'
  import NoBreakText from '../../ui/NoBreakText.svelte'
  import WhyButton from '../why/WhyButton.svelte'
  import { headlineBlock, headlineText } from './headlineText.ts'
  import { proposerLabel } from './stripBlocks.ts'

  /**
   * Says how the latest block fared. In a room this is the screen's heading. `describe` may give
   * other words for a final block.
   */
  let { describe }: { describe?: ((block: BlockView, me: Hex | undefined) => string | null) | undefined } = $props()
  const { session } = useApp()

  const view = $derived(session.view)
  const head = $derived(headlineBlock(view.chain))
  const text = $derived.by(() => {
    if (head === null) return commonText.headline.none
    const block = { ...head, proposerName: proposerLabel(view, head) }
    const viewer = session.live ? view.status : null
    const described = block.status === 'final' ? describe?.(block, viewer?.publicKey) : null
    return described ?? headlineText(block, view.rankings.get(block.height)?.candidates ?? [], viewer)
  })
</script>

<section aria-label={commonText.headline.label}>
  {#if session.live}
    <h1 class="live" tabindex="-1"><NoBreakText {text} /></h1>
  {:else if head}
    <strong><NoBreakText {text} /></strong>
  {/if}
  {#if head}<WhyButton about={{ about: 'block', hash: head.hash }} />{/if}
</section>

<style>
  /* The button has its own column, so that it stays in place when the sentence changes. */
  section {
    display: grid;
    grid-template-columns: minmax(0, var(--sentence, 21em)) auto;
    place-items: center start;
    overflow-wrap: anywhere;
  }
  section:has(strong) {
    --sentence: 12em;
  }
  @media (max-width: 959px) {
    section:has(strong) {
      grid-template: 3lh auto / minmax(0, 1fr);
    }
  }
  section :global(button) {
    font-size: max(0.875rem, 0.7em);
  }
</style>
