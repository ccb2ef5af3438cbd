<script lang="ts">
  import { largeRoomText as text } from '../../i18n/node/nodeRole.ts'
  import { browserStorage, loadFields, saveFields } from '../../session/browserStorage.ts'
  import { useApp } from '../../session/appContext.ts'

  /** Tells a visitor why this tab is a light node, and what voting would download. */
  const { session } = useApp()
  const STORAGE_KEY = 'quorumble.largeRoom'
  let dismissedIn = $state(loadFields(browserStorage(), STORAGE_KEY).dismissedIn)
  const networkId = $derived(session.node.status?.networkId)
  const bytes = $derived(session.tab.role.votingDownload)

  function dismiss() {
    dismissedIn = networkId
    saveFields(browserStorage(), STORAGE_KEY, { dismissedIn })
  }
</script>

{#if bytes !== null && dismissedIn !== networkId}
  <section class="card" aria-label={text.label}>
    <p role="status">{text.notice(bytes)}</p>
    <div class="actions">
      <button class="button" type="button" onclick={() => session.tab.changeRole('full')}>{text.vote}</button>
      <button class="button plain" type="button" onclick={dismiss}>{text.dismiss}</button>
    </div>
  </section>
{/if}

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2) var(--gap-5);
    padding-block: var(--gap-3);
  }
  p {
    flex: 1 1 20rem;
  }
</style>
