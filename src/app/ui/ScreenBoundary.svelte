<script lang="ts">
  import type { Snippet } from 'svelte'
  import { errorNoticeText as text } from '../i18n/shell/errorNotice.ts'

  /**
   * Replaces a screen that throws while it renders, because it would otherwise keep showing its earlier state.
   * A change of `place` tries again.
   */
  let { place, children }: { place?: unknown; children: Snippet } = $props()
  let retry: (() => void) | null = null

  function report(error: unknown, reset: () => void): void {
    retry = reset
    reportError(error)
  }

  function showAgain(): void {
    const reset = retry
    retry = null
    reset?.()
  }

  $effect(() => {
    void place
    // A boundary cannot be reset while effects are running.
    if (retry !== null) queueMicrotask(showAgain)
  })
</script>

<svelte:boundary onerror={report}>
  {@render children()}
  {#snippet failed()}
    <h1 tabindex="-1">{text.brokenScreen}</h1>
    <p><button class="button" type="button" onclick={showAgain}>{text.showAgain}</button></p>
  {/snippet}
</svelte:boundary>
