<script lang="ts">
  import { tick } from 'svelte'
  import type { ApiResult } from '#shared/apiResult'
  import type { CertificateCheck } from '#shared/chain/blockVotes'
  import type { BlockDetail } from '#shared/views/chain'
  import { certificateText as text } from '../../i18n/chain/blockVotes.ts'
  import { useApp } from '../../session/appContext.ts'
  import { proofHref } from '../../session/navigation/routes.ts'
  import { certificateFindings, findingsHeading } from './certificateFindings.ts'

  /** Verifies a block's certificate when the user asks, or says why the block has none. */
  let { block }: { block: BlockDetail } = $props()
  const { session } = useApp()
  const MARKS = { passed: '✓', failed: '✕', skipped: '?' }

  let isRunning = $state(false)
  let answer = $state.raw<{ hash: string; result: ApiResult<CertificateCheck> } | null>(null)
  let resultHeading = $state<HTMLElement>()
  const id = $props.id()
  const result = $derived(answer?.hash === block.hash ? answer.result : null)
  const findings = $derived(result?.ok ? certificateFindings(result.value, block.height) : null)
  const isOwnChain = $derived(session.full && block.networkId === session.node.status?.networkId)
  /** The state records a block only from the next block on. */
  const hasProof = $derived(
    isOwnChain && block.status === 'final' && block.height < (session.node.status?.finalHeight ?? 0)
  )
  const obstacle = $derived.by(() => {
    if (block.status === 'stale') return [text.stale, text.staleNote]
    if (block.status !== 'final') return [text.notFinal, text.notFinalNote]
    if (block.checkpointHeight !== undefined) return [text.byCheckpoint, text.byCheckpointNote]
    if (block.finalisation === null) return [text.byDescendant, text.byDescendantNote]
    return isOwnChain ? null : [text.question, text.simulated]
  })

  async function check() {
    if (isRunning) return
    isRunning = true
    const { hash } = block
    answer = { hash, result: await session.tab.ask(api => api.checkCertificate(hash)) }
    isRunning = false
    // The button disappears, so the focus moves to the result.
    await tick()
    resultHeading?.focus()
  }
</script>

<div class="stack wide">
  {#if findings}
    <h2 tabindex="-1" aria-describedby={id} bind:this={resultHeading}>{findingsHeading(findings)}</h2>
    <ul class="stack" {id}>
      {#each findings as { verdict, sentence } (sentence)}
        <li>
          <span class="verdict" data-verdict={verdict} role="img" aria-label={text.marks[verdict]}>
            {MARKS[verdict]}
          </span>
          {sentence}
        </li>
      {/each}
    </ul>
  {:else}
    <h2>{obstacle?.[0] ?? text.question}</h2>
    <p class="muted">{obstacle?.[1] ?? text.invitation}</p>
    {#if obstacle === null}
      <p>
        <button class="button primary" type="button" onclick={check}>{isRunning ? text.running : text.start}</button>
      </p>
    {/if}
    {#if result && !result.ok}<p class="caution" role="alert">{result.message}</p>{/if}
  {/if}
  {#if hasProof && (findings || obstacle)}
    <p class="small">
      <a href={proofHref(`block/${block.height}`)}>{text.proof}</a>
    </p>
  {/if}
</div>

<style>
  h2 {
    font-size: var(--step-2);
    scroll-margin-bottom: 18rem;
  }
  h2:focus-visible {
    outline: none;
  }
  li {
    display: flex;
    gap: var(--gap-3);
    line-height: 1.35;
  }
  .verdict {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.6rem;
    height: 1.6rem;
    border-radius: 50%;
    background: var(--good);
    color: var(--card);
    font-weight: 800;
  }
  [data-verdict='failed'] {
    background: var(--bad);
  }
  [data-verdict='skipped'] {
    background: var(--muted);
  }
  .button {
    min-height: 3.25rem;
    padding-inline: var(--gap-5);
    font-size: var(--step-1);
  }
  a {
    display: inline-block;
    min-height: 24px;
  }
  @media (max-width: 719px) {
    h2 {
      font-size: var(--step-1);
    }
    .button {
      width: 100%;
    }
  }
</style>
