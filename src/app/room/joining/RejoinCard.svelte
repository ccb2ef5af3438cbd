<script lang="ts">
  import { returningText } from '../../i18n/room/rejoin.ts'
  import type { LoadFailureCause } from '../../session/loadFailure.ts'
  import { useApp } from '../../session/appContext.ts'
  import { saveFile } from '../../ui/saveFile.ts'
  import { getNamedRoom } from '../../session/namedRoom.svelte.ts'
  import { useOtherParts } from '../otherParts.ts'

  /**
   * Shown when this tab's chain, room or app version is out of date, its node is silent, or the app
   * failed to load. It explains why and what is preserved, and offers a button to continue.
   */
  let { why }: { why: 'chain' | 'room' | 'rules' | 'earlier' | 'unresponsive' | LoadFailureCause } = $props()
  const { session, announcer } = useApp()
  const { nextClass: loadNextClass } = useOtherParts()
  const { settings, tab } = session
  const id = $props.id()
  const notice = $derived(returningText[why])
  /** Whether continuing leaves data behind that the user may want to save first. */
  const offersExport = $derived(why === 'chain' || why === 'room' || why === 'earlier')
  let working = $state(false)

  async function save() {
    working = true
    const { earlier } = settings
    const result = await tab.ask(api =>
      why === 'earlier' && earlier !== null ? api.exportEarlier(earlier) : api.exportNode(true, null)
    )
    working = false
    if (result.ok) saveFile(returningText.fileName(settings.name ?? 'agent'), result.value, 'application/octet-stream')
    announcer.announceNow(result.ok ? returningText.saved(result.value.length) : result.message)
  }

  /** A student keeps their name. The class's code is not part of the first screen, and may fail to load. */
  async function joinNewRoom() {
    const { status } = session.node
    const wasStudent = status !== null && getNamedRoom() === status.networkId
    const nextClass = wasStudent && (await loadNextClass().catch(() => null))
    await (nextClass ? nextClass.joinNextClass(session, status) : tab.rejoin('room'))
  }

  function proceed() {
    if (why === 'earlier') settings.change({ earlier: null })
    else if (why === 'room') void joinNewRoom()
    else if (why === 'chain') void tab.rejoin(why)
    else if (why === 'unresponsive') void tab.restart()
    else location.reload()
  }
</script>

<section class="card" aria-labelledby={id}>
  <div>
    <h2 {id}>{notice.heading}</h2>
    <p role="status">{notice.text}</p>
  </div>
  {#if notice.do}
    <div class="actions">
      <button class={['button', why !== 'earlier' && 'primary']} type="button" onclick={proceed}>{notice.do}</button>
      {#if why === 'chain' && tab.role.current === 'full'}
        <button
          class="button"
          type="button"
          disabled={tab.transactions.resubmission === 'running'}
          onclick={() => tab.transactions.rejoinAndResubmit()}
        >
          {returningText.resubmit}
        </button>
      {/if}
      {#if offersExport}
        <button class="button" type="button" disabled={working} onclick={save}>
          {working ? returningText.saving : returningText.save}
        </button>
      {/if}
    </div>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-3) var(--gap-5);
    border-color: var(--warn);
    background: var(--warn-soft);
  }
  div {
    display: grid;
    flex: 1 1 20rem;
    gap: var(--gap-1);
  }
  .actions {
    display: flex;
    flex: 0 1 auto;
    flex-wrap: wrap;
    gap: var(--gap-3);
  }
  @media (max-width: 480px) {
    .actions,
    .button {
      width: 100%;
    }
  }
</style>
