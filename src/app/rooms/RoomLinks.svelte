<script lang="ts">
  import { ownerUrl } from '#shared/rooms/roomAddress'
  import { linkText as text } from '../i18n/rooms/roomsPage.ts'
  import QrCode from '../ui/QrCode.svelte'
  import CopyField from './CopyField.svelte'
  import { isOnThisComputer } from './pageAddress.ts'

  interface Props {
    roomUrl: string
    secret: string
    /** The teacher's screen may be projected, and has the class's own QR code and advice about its address. */
    isOnTeachersScreen?: boolean
  }
  /** An owner's two links. */
  let { roomUrl, secret, isOnTeachersScreen = false }: Props = $props()
  const isLocal = $derived(isOnThisComputer(new URL(roomUrl)))
</script>

<CopyField label={text.keep} value={ownerUrl(roomUrl, secret)} isConcealed={isOnTeachersScreen}>
  <p class="small caution">{text.keepWarning}</p>
</CopyField>
<div class="share">
  <CopyField label={text.share} value={roomUrl}>
    <p class="small muted">{text.shareHint}</p>
    {#if isLocal && !isOnTeachersScreen}<p class="small caution">{text.localOnly}</p>{/if}
  </CopyField>
  {#if !isLocal && !isOnTeachersScreen}
    <div class="qr"><QrCode text={roomUrl} label={text.qr} /></div>
  {/if}
</div>

<style>
  .share {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: var(--gap-4);
  }
  .share > :global(:first-child) {
    flex: 1 1 20rem;
  }
  .qr {
    overflow: hidden;
    width: 8.5rem;
    border-radius: var(--radius-small);
  }
</style>
