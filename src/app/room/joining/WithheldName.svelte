<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { useApp } from '../../session/appContext.ts'
  import { chosenName, restoreSuggestion } from './chosenName.svelte.ts'

  /** Says why a public form has not sent its name. It belongs inside that form, which its button submits. */
  const { clock } = useApp()
  /** A reply usually comes sooner, and a note that flashed would move the page. */
  const NOTE_AFTER_MS = 1000
</script>

{#if chosenName.askedAt !== null && clock.seconds - chosenName.askedAt >= NOTE_AFTER_MS}
  <p class="small muted" role="status">{commonText.now.askingForClass}</p>
{:else if chosenName.isWithheld}
  <div class="caution stack small" {@attach note => note.scrollIntoView({ block: 'center' })}>
    <p role="alert">{commonText.now.nameNotSent}</p>
    <p><button class="button" type="submit" onclick={restoreSuggestion}>{commonText.now.joinUnnamed}</button></p>
  </div>
{/if}

<style>
  div {
    margin-top: var(--gap-2);
  }
</style>
