<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { keyLockText } from '../../i18n/node/keyLock.ts'
  import { useApp } from '../../session/appContext.ts'
  import Dialog from '../../ui/Dialog.svelte'

  /** A dialog that sets, changes or removes the passphrase of the agent's key. */
  let { onclose }: { onclose: () => void } = $props()
  const { session, announcer } = useApp()
  /** Whether the key had a passphrase when the dialog opened. */
  const isLocked = session.tab.key.protection === 'passphrase'
  let current = $state('')
  let next = $state('')
  let repeated = $state('')
  let error = $state('')
  let working = $state(false)

  async function change(passphrase: string | null) {
    working = true
    const result = await session.tab.key.changePassphrase(isLocked ? current : null, passphrase)
    working = false
    error = result.ok ? '' : result.message
    if (!result.ok) return
    announcer.announceNow(keyLockText.done[result.value])
    onclose()
  }
  function save(event: SubmitEvent) {
    event.preventDefault()
    error = next === repeated ? '' : keyLockText.differs
    if (error === '') void change(next)
  }
</script>

<Dialog title={isLocked ? keyLockText.title.change : keyLockText.title.protect} {onclose}>
  <form class="stack" onsubmit={save}>
    <p>{keyLockText.why}</p>
    <p class="caution">{keyLockText.lost}</p>
    {#if isLocked}
      <label for="key-current">{keyLockText.current}</label>
      <input
        id="key-current"
        type="password"
        autocomplete="current-password"
        bind:value={current}
        required
        aria-describedby="key-lock-error"
      />
    {/if}
    <label for="key-next">{keyLockText.next}</label>
    <input
      id="key-next"
      type="password"
      autocomplete="new-password"
      bind:value={next}
      required
      aria-describedby="key-next-note key-lock-error"
    />
    <p id="key-next-note" class="muted small">{keyLockText.note}</p>
    <label for="key-again">{keyLockText.again}</label>
    <input id="key-again" type="password" autocomplete="new-password" bind:value={repeated} required />
    <p class="muted small">{keyLockText.residue}</p>
    <p id="key-lock-error" class="error" role="alert">{error}</p>
    <div class="actions">
      <button class="button primary" type="submit" disabled={working}>
        {working ? keyLockText.saving : keyLockText.save}
      </button>
      {#if isLocked}
        <button class="button danger" type="button" disabled={working || current === ''} onclick={() => change(null)}>
          {keyLockText.open}
        </button>
      {/if}
      <button class="button" type="button" onclick={onclose}>{commonText.cancel}</button>
    </div>
  </form>
</Dialog>
