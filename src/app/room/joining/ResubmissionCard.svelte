<script lang="ts">
  import { resubmissionText as text } from '../../i18n/room/resubmission.ts'
  import { useApp } from '../../session/appContext.ts'

  /**
   * Shows the progress and outcome of resending the user's transfers after this node discarded its
   * diverged chain.
   */
  const { tab } = useApp().session
  const id = $props.id()
  const outcome = $derived(tab.transactions.resubmission)
</script>

<section class="card stack" aria-labelledby={id}>
  <h2 {id}>{text.heading}</h2>
  <div class="stack" role="status">
    {#if outcome === 'running'}
      <p>{text.running}</p>
    {:else if outcome?.ok}
      <p>{text.summary(outcome.value)}</p>
      {#each outcome.value.failed as { reason, count } (reason)}<p>{text.failed(count, reason)}</p>{/each}
    {:else if outcome}
      <p>{text.nothing} {outcome.message}</p>
    {/if}
  </div>
  {#if outcome !== 'running'}
    <p>
      <button class="button" type="button" onclick={() => (tab.transactions.resubmission = null)}>{text.close}</button>
    </p>
  {/if}
</section>
