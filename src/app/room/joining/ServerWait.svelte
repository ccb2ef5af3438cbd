<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { serverWaitText } from '../../i18n/shell/serverWait.ts'
  import type { ServerProblem } from '../../session/bootstrap.ts'
  import { useApp } from '../../session/appContext.ts'
  import { thisRoom } from '../../session/thisRoom.svelte.ts'

  /** Explains why a starting tab is waiting for its server, and lets the user stop waiting. */
  const { problem }: { problem: ServerProblem } = $props()
  const { session } = useApp()
</script>

<p role="status">
  {thisRoom.refusal ? serverWaitText.refused : serverWaitText.cause[problem.cause](problem.address, problem.status)}
</p>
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
