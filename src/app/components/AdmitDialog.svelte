<script lang="ts">
  import { pastedHex } from '../../core/pasted'
  import { t } from '../i18n'
  import { nodeText } from '../i18n/node'
  import { roomText } from '../i18n/room'
  import { useApp } from '../context'
  import { shortHash } from '../logic/format'
  import Dialog from './Dialog.svelte'

  /**
   * Lets the authority of an invitation-only room admit a public key. Suggests the connected nodes
   * that are not members yet.
   */
  let { onclose }: { onclose: () => void } = $props()
  const { session } = useApp()

  const OTHER = 'other'
  /** The size in bytes of the name field on the chain. */
  const NAME_LENGTH = 32

  let picked = $state('')
  let typed = $state('')
  let name = $state('')
  let error = $state('')
  let sent = $state.raw<{ key: string; name: string } | null>(null)
  const members = $derived(session.node.names)
  const guests = $derived(session.node.peers.filter(peer => peer.publicKey !== null && !members.has(peer.publicKey)))
  const key = $derived(pastedHex(picked === OTHER || guests.length === 0 ? typed : picked))

  async function send(event: SubmitEvent) {
    event.preventDefault()
    const called = name.trim()
    error = !/^[0-9a-f]{64}$/.test(key) ? roomText.admit.badKey : members.has(key) ? roomText.admit.known : called === '' ? roomText.admit.badName : ''
    if (error !== '') return
    const result = await session.tab.submit({ kind: 'invite', publicKey: key, name: called })
    if (!result.ok) error = result.message
    else sent = { key, name: called }
  }
  function another() {
    sent = null
    picked = typed = name = ''
  }
</script>

<Dialog title={roomText.admit.title} {onclose}>
  {#if sent}
    <p role="status">{members.has(sent.key) ? roomText.admit.done(sent.name) : roomText.admit.sent(sent.name)}</p>
    <div class="actions">
      <button class="button" type="button" onclick={another}>{roomText.admit.another}</button>
      <button class="button" type="button" onclick={onclose}>{t.close}</button>
    </div>
  {:else}
    <form class="stack" onsubmit={send} novalidate>
      <p class="muted">{roomText.admit.intro}</p>
      {#if guests.length > 0}
        <label for="guest">{roomText.admit.guest}</label>
        <select id="guest" bind:value={picked}>
          <option value="" disabled>{nodeText.transferPick}</option>
          {#each guests as guest (guest.peerId)}<option value={guest.publicKey}
              >{roomText.admit.peer(shortHash(guest.publicKey!), t.transport[guest.transport][0])}</option
            >{/each}
          <option value={OTHER}>{nodeText.transferOther}</option>
        </select>
      {/if}
      {#if picked === OTHER || guests.length === 0}
        <label for="guest-key">{roomText.admit.key}</label>
        <input id="guest-key" class="mono" bind:value={typed} autocomplete="off" spellcheck="false" aria-describedby="guest-error" />
      {/if}
      <label for="guest-name">{roomText.admit.name}</label>
      <input id="guest-name" bind:value={name} maxlength={NAME_LENGTH} autocomplete="off" aria-describedby="guest-error" />
      <p id="guest-error" class="error" role="alert">{error}</p>
      <div class="actions">
        <button class="button primary" type="submit">{roomText.admit.do}</button>
        <button class="button" type="button" onclick={onclose}>{t.cancel}</button>
      </div>
    </form>
  {/if}
</Dialog>
