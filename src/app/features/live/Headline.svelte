<script lang="ts">
  import type { BlockView } from '#bridge/views/chain'
  import type { NodeState } from '../../session/nodeState.svelte'
  import { t } from '../../i18n'
  import { useApp } from '../../shell/appContext'
  import NoBreakText from '../../ui/NoBreakText.svelte'
  import { decidedHead } from '../chain/winnerStory'
  import WhyButton from '../why/WhyButton.svelte'
  import { headlineText } from './headlineText'
  import { proposerLabel } from './stripBlocks'

  /** Says how the latest block fared. In a room this is the screen's heading. `describe` overrides the choice and the words. */
  let { describe }: { describe?: ((view: NodeState) => { block: BlockView; text: string } | null) | undefined } =
    $props()
  const { session } = useApp()

  const view = $derived(session.view)
  const decided = $derived(view.chain && decidedHead(view.chain.blocks, view.chain.headHash))
  const described = $derived(describe?.(view))
  const head = $derived(described?.block ?? (decided?.height ? decided : null))
  const text = $derived(
    head === null
      ? t.headline.none
      : (described?.text ??
          headlineText(
            { ...head, proposerName: proposerLabel(view, head) },
            view.rankings.get(head.height)?.candidates ?? [],
            session.live ? view.status : null
          ))
  )
</script>

<section aria-label={t.headline.label}>
  {#if session.live}<h1 class="live" tabindex="-1"><NoBreakText {text} /></h1>
  {:else if head}<strong><NoBreakText {text} /></strong>{/if}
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
