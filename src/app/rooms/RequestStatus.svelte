<script lang="ts">
  import type { PendingRequest } from './pendingRequest.svelte.ts'

  /** Shows a request's progress, and then its success or the reason for its failure. */
  let { request, busy = '', done = '' }: { request: PendingRequest; busy?: string; done?: string } = $props()
  const status = $derived(request.isBusy ? busy : request.hasSucceeded ? done : '')
</script>

<!-- A live region must exist before its text does. -->
<p class={status === '' ? 'visually-hidden' : 'small muted'} role="status">{status}</p>
{#if request.failure}<p class="error" role="alert">{request.failure}</p>{/if}
