<script lang="ts">
  import { chaosRoomText as text } from '../../i18n/company'
  import { useApp } from '../../shell/appContext'
  import CompanyChaosButton from '../live/CompanyChaosButton.svelte'
  import RemoveDialog from './RemoveDialog.svelte'
  import type { Testnet } from './testnet.svelte'

  /** Opens, leaves or deletes the chaos room, which is a second testnet. */
  let { room }: { room: Testnet } = $props()
  const { session } = useApp()
  let isConfirming = $state(false)
</script>

<section class="card" aria-label={text.label}>
  <h2>{text.label}</h2>
  <p>{text.about}</p>
  <div class="actions">
    <CompanyChaosButton />
    {#if session.settings.isInChaosRoom}
      <button class="button" type="button" disabled={room.task !== null} onclick={() => room.leave()}
        >{text.leave}</button
      >
    {/if}
    {#if room.plan !== null}
      <button
        class="button danger"
        type="button"
        aria-haspopup="dialog"
        disabled={room.task !== null}
        onclick={() => (isConfirming = true)}>{text.remove}</button
      >
    {/if}
  </div>
  {#if room.plan?.isRemoved && room.problem !== ''}<p class="small error" role="alert">{room.problem}</p>{/if}
</section>
{#if isConfirming}
  <RemoveDialog
    text={text.confirm}
    onclose={() => (isConfirming = false)}
    onconfirm={() => {
      isConfirming = false
      void room.remove()
    }}
  />
{/if}
