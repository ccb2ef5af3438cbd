<script lang="ts">
  import type { Submission } from './submission.svelte.ts'
  import TransactionFate from './TransactionFate.svelte'

  /** Shows why a control's request was refused, and the fate of the transaction that it last sent. */
  let { submission, isDescribed = false }: { submission: Submission; isDescribed?: boolean } = $props()
</script>

{#if submission.refusal !== ''}<p class="error" role="alert">{submission.refusal}</p>{/if}
<TransactionFate id={submission.id} {isDescribed} />
