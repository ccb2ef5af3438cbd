<script lang="ts">
  import { cleanPastedHex } from '#core/encoding/pastedText'
  import { commonText } from '../../i18n/index.ts'
  import { transportText } from '../../i18n/node/transport.ts'
  import { roomText } from '../../i18n/room/roomRules.ts'
  import { useApp } from '../../session/appContext.ts'
  import { Submission } from '../transactions/submission.svelte.ts'
  import TransactionFate from '../transactions/TransactionFate.svelte'
  import { shortHash } from '../../i18n/format.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import { onChainName } from '#core/text/displayName'
  import { nameProblem, onChainNote } from '../../ui/nameFeedback.ts'
  import NameInput from '../../ui/NameInput.svelte'
  import { VERBATIM } from '../../ui/verbatim.ts'

  /**
   * Lets the authority of an invitation-only room admit a public key. Suggests the connected nodes
   * that are not members yet.
   */
  let { onclose }: { onclose: () => void } = $props()
  const { session } = useApp()

  const OTHER = 'other'

  let pickedKey = $state('')
  let typedKey = $state('')
  let name = $state('')
  let nameRejection = $state('')
  const submission = new Submission(session)
  let invitedName = $state('')
  const members = $derived(session.node.names)
  const guests = $derived(session.node.peers.filter(peer => peer.publicKey !== null && !members.has(peer.publicKey)))
  const key = $derived(cleanPastedHex(pickedKey === OTHER || guests.length === 0 ? typedKey : pickedKey))

  async function send(event: SubmitEvent) {
    event.preventDefault()
    const guestName = onChainName(name)
    nameRejection = nameProblem(name)
    submission.refusal = !/^[0-9a-f]{64}$/.test(key)
      ? roomText.admit.badKey
      : members.has(key)
        ? roomText.admit.known
        : ''
    if (submission.refusal !== '' || guestName === null) return
    invitedName = guestName
    await submission.send({ kind: 'invite', publicKey: key, name: guestName })
  }
  function reset() {
    submission.id = null
    pickedKey = typedKey = name = ''
  }
</script>

<Dialog title={roomText.admit.title} {onclose}>
  <TransactionFate id={submission.id} isDescribed />
  {#if submission.isAccepted}
    {#if submission.isFinal}<p>{roomText.admit.done(invitedName)}</p>{/if}
    <div class="actions">
      <button class="button" type="button" onclick={reset}>{roomText.admit.another}</button>
      <button class="button" type="button" onclick={onclose}>{commonText.close}</button>
    </div>
  {:else}
    <form class="stack" onsubmit={send} novalidate>
      <p class="muted">{roomText.admit.intro}</p>
      {#if guests.length > 0}
        <label for="guest">{roomText.admit.guest}</label>
        <select id="guest" bind:value={pickedKey}>
          <option value="" disabled>{roomText.admit.choose}</option>
          {#each guests as guest (guest.peerId)}
            <option value={guest.publicKey}>
              {roomText.admit.peer(shortHash(guest.publicKey!), transportText[guest.transport][0])}
            </option>
          {/each}
          <option value={OTHER}>{roomText.admit.other}</option>
        </select>
      {/if}
      {#if pickedKey === OTHER || guests.length === 0}
        <label for="guest-key">{roomText.admit.key}</label>
        <input id="guest-key" class="mono" bind:value={typedKey} {...VERBATIM} aria-describedby="guest-error" />
      {/if}
      <label for="guest-name">{roomText.admit.name}</label>
      <NameInput id="guest-name" note={onChainNote(name)} bind:value={name} bind:rejection={nameRejection} />
      <p id="guest-error" class="error" role="alert">{submission.refusal}</p>
      <div class="actions">
        <button class="button primary" type="submit">{roomText.admit.do}</button>
        <button class="button" type="button" onclick={onclose}>{commonText.cancel}</button>
      </div>
    </form>
  {/if}
</Dialog>
