<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { serverWaitText } from '../../i18n/shell/serverWait.ts'
  import type { ServerProblem } from '../../session/bootstrap.ts'
  import { useApp } from '../../session/appContext.ts'
  import { thisRoom } from '../../session/thisRoom.svelte.ts'

  /** Explains why a starting tab is waiting for its server, and lets the user stop waiting. */
  const { problem }: { problem: ServerProblem } = $props()
  const { session } = useApp()
  const explanation = $derived.by(() => {
    const { address, cause, kind, status } = problem
    if (thisRoom.refusal === null) return serverWaitText.cause[cause](address, status)
    // Only a room's own page shows the refusal at its top.
    return kind === 'own' ? serverWaitText.refused : serverWaitText.refusedAt(address, thisRoom.refusal.message)
  })
</script>

<p role="status">{explanation}</p>
<div class="actions">
  <a class="button" href="#/check">{commonText.checkConnection}</a>
  <button class="button" type="button" onclick={() => session.tab.stop()}>{serverWaitText.cancel}</button>
  {#if problem.kind !== 'own' && session.settings.room === null}
    <button class="button" type="button" onclick={() => session.tab.serverWait.skip()}>
      {serverWaitText.withoutServer}
    </button>
  {/if}
</div>

<style>
  p {
    margin-block: var(--gap-4) var(--gap-3);
    overflow-wrap: anywhere;
  }
</style>
