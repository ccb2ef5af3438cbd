<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { pauseText } from '../../i18n/class/pausedRoom.ts'
  import { useApp } from '../../session/appContext.ts'
  import { presentAndMissing, isQuorumLost } from './governance.ts'
  import { isSilentAuthority } from '../../session/silentAuthority.ts'
  import Dialog from '../../ui/Dialog.svelte'

  /** Lets the authority force a restart of a stalled room, after stating the risk. */
  let { onclose }: { onclose: () => void } = $props()
  const { session } = useApp()

  const text = pauseText.restart
  const status = $derived(session.node.status)
  const attendance = $derived(presentAndMissing(session.node.agents))
  const missing = $derived((status?.paused ?? attendance).missing)
  const present = $derived(
    attendance.present.filter(agent => !missing.some(({ publicKey }) => publicKey === agent.publicKey))
  )
  const names = (agents: readonly { name: string }[]) => agents.map(({ name }) => name)
  const stalled = $derived(status !== null && (status.paused !== null || isQuorumLost(status)))
  let done = $state(false)
  let error = $state('')

  async function restart() {
    const result = await session.tab.forceRestart()
    // A duplicate means that the restart was already requested, here or by another tab with the
    // same key.
    done = result.ok || result.code === 'duplicate'
    error = result.ok || done ? '' : result.message
  }
</script>

<Dialog title={text.title} {onclose}>
  {#if done || !stalled}
    <p role="status">{done ? text.done : text.over}</p>
    <div class="actions"><button class="button" type="button" onclick={onclose}>{commonText.close}</button></div>
  {:else}
    {#if missing.length > 0}<p class="strong">{pauseText.missing(names(missing))}</p>{/if}
    <p>{present.length === 0 ? text.alone : text.present(names(present))}</p>
    <p>{text.advice}</p>
    <p>{text.instead}</p>
    <ul class="stack">
      {#each text.effects as sentence (sentence)}<li>{sentence}</li>{/each}
      {#if status !== null && isSilentAuthority(status)}<li>{text.ownKey}</li>{/if}
    </ul>
    <p class="error" role="alert">{error}</p>
    <div class="actions">
      <button class="button" type="button" onclick={onclose}>{text.wait}</button>
      <button class="button danger" type="button" onclick={restart}>{text.confirm}</button>
    </div>
  {/if}
</Dialog>

<style>
  ul {
    padding-inline-start: 1.25rem;
    list-style: disc;
  }
  .strong {
    font-weight: 650;
  }
</style>
