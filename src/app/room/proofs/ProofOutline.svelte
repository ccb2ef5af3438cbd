<script lang="ts">
  import type { ProofReport } from '#core/proofs/checkProofFile'
  import { proofText } from '../../i18n/chain/proof.ts'
  import { outlineText } from '../../i18n/chain/proofOutline.ts'
  import { proofStages } from './proofStages.ts'

  /** Describes a proof's stages in plain words, from the value to what the user must trust. */
  let { report }: { report: ProofReport } = $props()
</script>

<section class="card stack wide" aria-label={outlineText.heading}>
  <h2>{outlineText.heading}</h2>
  <ol>
    {#each proofStages(report) as { kind, ok, text } (kind)}
      <li class={{ failed: !ok }}>
        <span class="mark" role="img" aria-label={ok ? proofText.holdsShort : proofText.failsShort}>
          {ok ? '✓' : '✗'}
        </span>
        <p><strong>{outlineText.titles[kind]}.</strong> {text}</p>
      </li>
    {/each}
  </ol>
</section>

<style>
  li {
    --tone: var(--good);
    position: relative;
    display: flex;
    gap: var(--gap-3);
  }
  .failed {
    --tone: var(--bad);
    color: var(--bad);
  }
  li:not(:last-child) {
    padding-bottom: var(--gap-3);
  }
  /* The line that joins a stage's mark to the next one. */
  li:not(:last-child)::before {
    content: '';
    position: absolute;
    inset-block: 1.75rem 0;
    inset-inline-start: calc(0.875rem - 1px);
    border-inline-start: 2px solid var(--tone);
  }
  .mark {
    border-color: var(--tone);
    color: var(--tone);
    font-weight: 700;
  }
  p {
    min-width: 0;
    padding-top: 0.125rem;
    overflow-wrap: anywhere;
  }
</style>
