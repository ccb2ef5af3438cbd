<script lang="ts">
  import type { ClassQuestion, Outcome } from '#shared/classroom/classroom'
  import TermLinks from '../../ui/TermLinks.svelte'
  import { resultText } from '../boardText.ts'
  import { FINDING_TERMS, predictionFeedback } from '../student/predictionFeedback.ts'

  /** Shows a student whether their prediction was right, why, and the standard terms for it. */
  let { outcome, question, chosen }: { outcome: Outcome; question: ClassQuestion | null; chosen: number | null } =
    $props()
  /** The teacher may want to discuss the result before anyone is marked. */
  const isCompared = $derived(question?.counts != null)
  const feedback = $derived(isCompared ? predictionFeedback(outcome, question, chosen) : null)
  const reason = $derived(resultText(outcome).more)
  const terms = $derived(outcome.verdict?.state === 'conclusive' ? FINDING_TERMS[outcome.verdict.finding] : [])
</script>

{#if reason !== ''}
  <div class="stack">
    {#if feedback}
      <p class={{ right: feedback.isRight }} role="status"><strong>{feedback.text}</strong></p>
    {/if}
    <p>{reason}</p>
    {#if terms.length > 0}<TermLinks {terms} />{/if}
  </div>
{/if}

<style>
  .right {
    color: var(--good);
  }
</style>
