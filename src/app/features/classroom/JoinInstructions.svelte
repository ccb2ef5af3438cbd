<script lang="ts">
  import type { ClassBoard } from '../../../bridge/classroom'
  import QrCode from '../../ui/QrCode.svelte'
  import { classText as c } from '../../i18n/classroom'
  import { isLoopbackAddress } from './boardText'

  /**
   * Shows how to join the room: the address to type, a QR code for phones, and the six-letter code
   * that identifies the room.
   */
  let { board, size = 'small' }: { board: ClassBoard; size?: 'small' | 'roomy' | 'big' } = $props()

  /**
   * A loopback address works only on this machine, so in that case show the address that the server
   * reports.
   */
  const isLocal = isLoopbackAddress(location.hostname)
  /** A room without a server has no address, because only tabs of this browser can join it. */
  const isBrowserOnly = $derived(board.address === '')
  const address = $derived(
    isLocal ? board.address : `${location.host}${location.pathname.replace(/\/(index\.html)?$/, '')}`
  )
</script>

<section class={size} aria-label={c.howToJoin} translate="no">
  <div>
    {#if !isBrowserOnly}<p class="address">{address}</p>{/if}
    <p class="letters">{board.letters}</p>
  </div>
  {#if !isBrowserOnly}<div class="qr">
      <QrCode text="{isLocal ? 'http:' : location.protocol}//{address}/" label={c.qr} plain />
    </div>{/if}
</section>

<style>
  section {
    display: flex;
    align-items: center;
    gap: 1em;
    text-align: end;
  }
  .address {
    font-size: 1.5em;
    line-height: 1.15;
    overflow-wrap: anywhere;
  }
  .letters {
    font-size: 2.9em;
    font-weight: 800;
    line-height: 1.1;
    letter-spacing: 0.1em;
    margin-inline-end: -0.1em;
  }
  .qr {
    flex: none;
    overflow: hidden;
    width: 7.2em;
    border-radius: 0.5em;
  }
  .roomy .qr {
    width: 12em;
  }
  .big .qr {
    width: 23em;
  }
  .big .address {
    font-size: 2.4em;
  }
  .big .letters {
    font-size: 4.6em;
  }
  @media (max-width: 719px) {
    section {
      justify-content: space-between;
      text-align: start;
    }
    .letters,
    .big .letters {
      font-size: 2.2em;
      letter-spacing: 0.04em;
    }
    .address,
    .big .address {
      font-size: 1.2em;
    }
    .qr,
    .roomy .qr {
      width: 6em;
    }
    .big {
      flex-wrap: wrap;
    }
    .big .qr {
      width: min(100%, 20em);
    }
  }
</style>
