<script lang="ts">
  import { useFrame } from '#app/session/navigation/frameContext'
  import { embedText } from '#app/i18n/lab/embed'
  import EmbedDialog from './EmbedDialog.svelte'

  /** Opens the dialog with the snippet for a run or a lesson. Hidden in the embedded view itself. */
  let { hash, title }: { hash: string; title: string } = $props()

  const isEmbedded = useFrame() !== undefined
  /** The address when the dialog opened. `hash` keeps changing while a run plays. */
  let chosenHash = $state<string | null>(null)
</script>

{#if !isEmbedded}
  <button class="button" type="button" aria-haspopup="dialog" onclick={() => (chosenHash = hash)}>
    {embedText.button}
  </button>
{/if}
{#if chosenHash !== null}<EmbedDialog hash={chosenHash} {title} onclose={() => (chosenHash = null)} />{/if}
