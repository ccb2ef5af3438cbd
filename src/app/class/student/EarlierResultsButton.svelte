<script lang="ts">
  import { studentText } from '#app/i18n/class/student'
  import Dialog from '#app/ui/Dialog.svelte'
  import FailedPart from '#app/ui/FailedPart.svelte'

  /** Opens the student's own results of the lessons that have ended. */
  let isOpen = $state(false)
</script>

<button class="link" type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
  {studentText.earlierResults}
</button>
{#if isOpen}
  <Dialog title={studentText.earlierResults} onclose={() => (isOpen = false)}>
    {#await import('./EarlierResults.svelte') then { default: EarlierResults }}
      <EarlierResults />
    {:catch}
      <FailedPart />
    {/await}
  </Dialog>
{/if}
