<script lang="ts">
  import { checkpointText } from '../../i18n/checkpoint'
  import { forkText } from '../../i18n/forkAlarm'
  import { proofLinkText } from '../../i18n/proofLink'
  import { roleText } from '../../i18n/nodeRole'
  import { useApp } from '../../shell/appContext'
  import { saveFile } from '../../ui/saveFile'
  import ProofLink from '../proofs/ProofLink.svelte'

  /**
   * Explains what this light node has verified and offers to switch to a full node. It appears
   * below the live room or, after a fork or a checkpoint error, at the top of every screen.
   */
  const { session, announcer, router } = useApp()
  const status = $derived(session.node.status)

  const isUrgent = $derived(status?.reasonCode === 'fork' || session.node.info?.light?.checkpoint?.problem != null)
  const lightInfo = $derived(session.node.info?.light ?? null)
  const trustText = $derived.by(() => {
    const { genesis, link, waiting } = checkpointText.trust
    const checkpoint = lightInfo?.checkpoint
    return checkpoint ? (checkpoint.begun ? link : waiting)(checkpoint.height, checkpoint.hash) : genesis
  })

  /**
   * Discards the trusted checkpoint that came with the room link, and restarts the node from
   * genesis. The user triggers this.
   */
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

{#if isUrgent || router.route.screen === 'now'}
  <section class={['card', isUrgent && 'urgent']} aria-label={roleText.light}>
    <div>
      <h2>{roleText.watching}</h2>
      <p>{roleText.takePart}</p>
      <p hidden={lightInfo?.checkpoint?.begun === false}>
        {status && status.finalHeight > 0 ? roleText.verified(status.finalHeight) : roleText.waiting}
        {#if status && status.finalHeight > 0}<ProofLink subject="head" what={proofLinkText.head} />{/if}
      </p>
      {#if status?.reasonCode === 'fork'}
        <p role="alert"><strong>{forkText.alarm}</strong></p>
        <p><button class="button" type="button" onclick={saveFork}>{forkText.save}</button></p>
      {/if}
      {#if lightInfo}<p class="small">{trustText}</p>{/if}
      {#if lightInfo?.checkpoint?.problem}
        <p role="alert"><strong>{lightInfo.checkpoint.problem.message}</strong></p>
        <p><button class="button" type="button" onclick={beginAtGenesis}>{checkpointText.fromGenesis}</button></p>
      {/if}
    </div>
    <button class="button" type="button" onclick={() => session.tab.changeRole('full')}>{roleText.takePartNow}</button>
  </section>
{/if}

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-3) var(--gap-5);
  }
  /* Move an urgent card to the top of the page. */
  .urgent {
    order: -1;
    border-color: var(--bad);
  }
  div {
    display: grid;
    flex: 1 1 16rem;
    gap: var(--gap-1);
  }
  @media (max-width: 480px) {
    .button {
      width: 100%;
    }
  }
</style>
