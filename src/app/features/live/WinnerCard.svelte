<script lang="ts">
  import { t } from '../../i18n'
  import { blockHref } from '../../shell/routes'
  import { useApp } from '../../shell/appContext'
  import { familyText } from '../../ui/familyText'
  import type { ProposerRanking } from '../chain/proposerRanking'
  import { decidedHead } from '../chain/winnerStory'
  import { winnerText } from '../chain/winnerText'
  import type { NodeState } from '../../session/nodeState.svelte'
  import WhyButton from '../why/WhyButton.svelte'
  import NoBreakText from '../../ui/NoBreakText.svelte'

  /** Shows the latest decided block, with one sentence on why it won. */
  let { view }: { view: NodeState } = $props()
  const { session } = useApp()

  const head = $derived(view.chain ? decidedHead(view.chain.blocks, view.chain.headHash) : null)
  const ranking = $derived<ProposerRanking | null>((head && view.rankings.get(head.height)) ?? null)
  /**
   * The consensus rules that applied at the block's height. The room's current rules may be
   * different.
   */
  const rules = $derived(ranking?.rules ?? view.rules)
  const sentence = $derived(
    head &&
      (head.status === 'tentative'
        ? t.story.tentative(session.live && head.proposer === view.me?.publicKey ? null : head.proposerName)
        : winnerText(ranking?.candidates ?? [], head, rules, session.live))
  )
  // If the round ended before this page saw it, fetch the proposer ranking from the node.
  $effect(() => {
    if (!head || head.height === 0 || ranking) return
    const { hash, height } = head
    // A different network may be shown by the time the reply arrives.
    const requestingView = view
    void session.block(hash).then(result => {
      if (result.ok && result.value.candidates.length > 0) requestingView.cacheRanking(height, result.value)
    })
  })
</script>

<section class="winner" aria-label={t.now.winner}>
  {#if head && head.height > 0 && sentence}
    <p>
      <a class="visually-hidden" href={blockHref(head.hash)}>{t.block(head.height)}</a>
      <span class="sentence"><NoBreakText text={sentence} /></span>
      <WhyButton about={{ about: 'block', hash: head.hash }} />
    </p>
  {:else}
    <p class="muted">{familyText(view.rules).noBlockYet}</p>
  {/if}
</section>

<style>
  .winner {
    font-size: var(--step-1);
    font-weight: 600;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  @media (min-width: 360px) and (max-width: 959px) {
    .winner {
      font-size: 0.875rem;
      line-height: 1.3;
    }
  }
  .sentence {
    font-weight: 600;
  }
</style>
