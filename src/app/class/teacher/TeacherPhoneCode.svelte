<script lang="ts">
  import type { ClassAddress } from '#shared/classroom/classAddress'
  import { teacherText } from '#app/i18n/class/teacherScreen'
  import QrCode from '#app/ui/QrCode.svelte'
  import { addressWarning } from '../address/addressWarning.ts'
  import { urlOfAddress } from '../address/classAddress.ts'

  /**
   * Offers the teacher's address as a QR code, at the students' address, because this page's own may
   * be one that only this computer can open. The code holds the secret, so it takes a second press to
   * show it, and it does not stay.
   */
  let { advertised, secret, onclose }: { advertised: ClassAddress; secret: string; onclose: () => void } = $props()
  const text = teacherText.phone
  /** How long the code is shown, which is enough to open a phone's camera. */
  const SHOWN_MS = 30_000
  let isShown = $state(false)
  const warning = $derived(addressWarning(advertised))
  const isReachable = $derived(advertised.kind !== 'loopback' && advertised.offline === undefined)

  $effect(() => {
    if (!isShown) return
    const timer = setTimeout(() => (isShown = false), SHOWN_MS)
    return () => clearTimeout(timer)
  })
</script>

<section class="card stack wide" aria-label={text.open}>
  {#if warning}<p class="caution">{warning}</p>{/if}
  {#if isReachable && isShown}
    <div class="qr"><QrCode text="{urlOfAddress(advertised.address)}#/class/teacher={secret}" label={text.qr} /></div>
    <p role="status">{text.scan(advertised.address)}</p>
  {:else if isReachable}
    <p>{text.warning}</p>
  {/if}
  <div class="actions">
    {#if isReachable && !isShown}
      <button class="button primary" type="button" onclick={() => (isShown = true)}>
        {text.show}
      </button>
    {/if}
    <button class="button" type="button" onclick={onclose}>{text.close}</button>
  </div>
</section>

<style>
  .qr {
    overflow: hidden;
    width: min(100%, 14rem);
    border-radius: var(--radius-small);
  }
</style>
