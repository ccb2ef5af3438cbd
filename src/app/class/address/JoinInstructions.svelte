<script lang="ts">
  import type { ClassAddress } from '#shared/classroom/classAddress'
  import type { ClassBoard } from '#shared/classroom/classroom'
  import QrCode from '#app/ui/QrCode.svelte'
  import { addressText } from '#app/i18n/class/classAddress'
  import { classText as c } from '#app/i18n/class/classroom'
  import { addressWarning } from './addressWarning'
  import { urlOfAddress } from './classAddress'
  import LocalLink from './LocalLink.svelte'

  /**
   * Shows how to join the room: the address to type, a QR code for phones, and the six-letter code
   * that identifies the room. A replay and a room without a server have no address. An address that
   * may have stopped working is withheld.
   */
  interface Props {
    board: ClassBoard
    advertised: ClassAddress | null
    isLost: boolean
    size?: 'compact' | 'roomy' | 'big' | 'hall'
  }
  let { board, advertised, isLost, size = 'compact' }: Props = $props()

  /** A longer address, such as an IPv6 address or one with a path, is set in smaller type. */
  const MAX_LARGE_ADDRESS_LENGTH = 26
</script>

<section class={size} aria-label={c.howToJoin}>
  {#if advertised && (isLost || advertised.offline)}
    <p class="withheld" role="status">
      {#if !isLost}
        {addressWarning(advertised)}
      {:else if advertised.localUrl}
        <LocalLink localUrl={advertised.localUrl} />
      {:else}
        {addressText.withheld}
      {/if}
    </p>
  {:else}
    <div translate="no">
      {#if advertised}
        <p class={['address', { long: advertised.address.length > MAX_LARGE_ADDRESS_LENGTH }]} dir="ltr">
          {advertised.address}
        </p>
      {/if}
      <p class="join-code">{board.joinCode}</p>
    </div>
    {#if advertised}
      <div class="qr"><QrCode text={urlOfAddress(advertised.address)} label={c.qr} plain /></div>
    {/if}
  {/if}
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
  .long {
    max-width: 20em;
    font-size: 1.25em;
  }
  .withheld {
    max-width: 20em;
    font-size: 1.3em;
    line-height: 1.25;
  }
  .big .withheld {
    max-width: 28em;
    font-size: 2em;
    text-align: center;
  }
  .join-code {
    font-size: 2.9em;
    font-weight: 800;
    line-height: 1.1;
    letter-spacing: 0.1em;
    margin-inline-end: -0.1em;
  }
  /* Even the smallest code takes a fifth of the screen's height, for those who come late. */
  .qr {
    flex: none;
    overflow: hidden;
    width: 9.2em;
    border-radius: 0.5em;
  }
  .compact .address:not(.long) {
    font-size: 1.3em;
  }
  .compact .join-code {
    font-size: 2.2em;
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
  .big .long {
    font-size: 2em;
  }
  .big .join-code {
    font-size: 4.6em;
  }
  .hall {
    flex-direction: column-reverse;
    justify-content: center;
    gap: 0.5em;
    text-align: center;
  }
  .hall .qr {
    width: min(27em, 88vw, 100cqh - 6.2em);
  }
  .hall .address:not(.long) {
    font-size: 2em;
  }
  @media (max-width: 719px) {
    section {
      justify-content: space-between;
      text-align: start;
    }
    .join-code,
    .big .join-code {
      font-size: 2.2em;
      letter-spacing: 0.04em;
    }
    .withheld {
      max-width: none;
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
