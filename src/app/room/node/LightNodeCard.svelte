<script lang="ts">
  import { checkpointText } from '../../i18n/node/checkpoint.ts'
  import { forkText } from '../../i18n/node/forkAlarm.ts'
  import { roleText } from '../../i18n/node/nodeRole.ts'
  import { useApp } from '../../session/appContext.ts'
  import { saveFile } from '../../ui/saveFile.ts'

  /** Raises a light node's alarm at the top of every screen, after a fork or a checkpoint error. */
  const { session, announcer } = useApp()
  const hasForked = $derived(session.node.status?.reasonCode === 'fork')
  const checkpointProblem = $derived(session.node.info?.light?.checkpoint?.problem)

  /** Discards the trusted checkpoint that came with the room link, and restarts the node from genesis. */
  async function beginAtGenesis() {
    session.settings.forgetCheckpoint()
    await session.tab.restart()
  }

  async function saveFork() {
    const result = await session.tab.ask(api => api.prove('fork'))
    if (result.ok) saveFile(forkText.file, result.value)
    announcer.announceNow(result.ok ? forkText.saved : result.message)
  }
</script>

{#if hasForked || checkpointProblem}
  <section class="card stack" aria-label={roleText.light}>
    {#if hasForked}
      <p role="alert"><strong>{forkText.alarm}</strong></p>
      <p><button class="button" type="button" onclick={saveFork}>{forkText.save}</button></p>
    {/if}
    {#if checkpointProblem}
      <p role="alert"><strong>{checkpointProblem.message}</strong></p>
      <p><button class="button" type="button" onclick={beginAtGenesis}>{checkpointText.fromGenesis}</button></p>
    {/if}
  </section>
{/if}

<style>
  section {
    order: -1;
    border-color: var(--bad);
  }
</style>
