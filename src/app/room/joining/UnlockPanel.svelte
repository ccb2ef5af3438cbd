<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { keyLockText } from '../../i18n/node/keyLock.ts'
  import { useApp } from '../../session/appContext.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { avatarNamed } from '../../session/avatars/avatars.ts'

  /**
   * Asks for the passphrase when the node's key is locked at start-up. It reports a wrong
   * passphrase and lets a user who has lost it discard the key.
   */
  let { agent }: { agent: { publicKey: string; name: string } } = $props()
  const { session } = useApp()
  let passphrase = $state('')
  let isConfirmingForget = $state(false)
  const error = $derived(session.tab.failure?.code === 'needs-passphrase' ? '' : (session.tab.failure?.message ?? ''))

  function unlock(event: SubmitEvent) {
    event.preventDefault()
    void session.tab.unlock(passphrase)
  }
  function forget() {
    isConfirmingForget = false
    void session.tab.forgetLocked()
  }
  const focus = (input: HTMLInputElement) => input.focus()
</script>

<section class="card stack" aria-label={keyLockText.unlockTitle(agent.name)}>
  <h2><Avatar known={avatarNamed(agent.name)} /> {keyLockText.unlockTitle(agent.name)}</h2>
  <p>{keyLockText.unlockText(agent.name)}</p>
  <form class="stack" onsubmit={unlock}>
    <label for="unlock-passphrase">{keyLockText.passphrase}</label>
    <input
      id="unlock-passphrase"
      type="password"
      autocomplete="current-password"
      bind:value={passphrase}
      required
      aria-describedby="unlock-error"
      aria-invalid={error !== ''}
      {@attach focus}
    />
    <p id="unlock-error" class="error" role="alert">{error}</p>
    <div class="actions">
      <button class="button primary" type="submit">{keyLockText.unlock}</button>
      <button class="button" type="button" onclick={() => session.tab.watch()}>{keyLockText.notNow}</button>
      <button class="button plain" type="button" onclick={() => (isConfirmingForget = true)} aria-haspopup="dialog">
        {keyLockText.forgot}
      </button>
    </div>
  </form>
</section>
{#if isConfirmingForget}
  <Dialog title={keyLockText.forgetTitle(agent.name)} onclose={() => (isConfirmingForget = false)}>
    <p>{keyLockText.forgetText(agent.name)}</p>
    <p>{keyLockText.forgetKey}</p>
    <div class="actions">
      <button class="button danger" type="button" onclick={forget}>{keyLockText.forget(agent.name)}</button>
      <button class="button" type="button" onclick={() => (isConfirmingForget = false)}>{commonText.cancel}</button>
    </div>
  </Dialog>
{/if}
