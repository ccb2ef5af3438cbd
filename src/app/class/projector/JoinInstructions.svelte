<script lang="ts">
  import type { ClassAddress } from '#shared/classroom/classAddress'
  import { formatCode, invitationUrl } from '#shared/classroom/classCode'
  import type { ClassInvitation } from '#shared/classroom/group'
  import QrCode from '#app/ui/QrCode.svelte'
  import { addressText } from '#app/i18n/class/classAddress'
  import { classText } from '#app/i18n/class/classroom'
  import { addressWarning } from '../address/addressWarning.ts'
  import { urlOfAddress } from '../address/classAddress.ts'
  import LocalLink from '../address/LocalLink.svelte'
  import { addressToType, checkShortAddress } from './shortAddress.svelte.ts'

  /**
   * Shows how to join the class: the address and the code to type, and a QR code that holds both. A
   * replay and a room without a server have neither, and a projector without the key has no code. An
   * address that may have stopped working is withheld.
   */
  interface Props {
    advertised: ClassAddress | null
    invitation: ClassInvitation | null
    isLost: boolean
    size?: 'compact' | 'roomy' | 'big' | 'hall'
  }
  let { advertised, invitation, isLost, size = 'compact' }: Props = $props()

  /** A longer address, such as an IPv6 address or one with a path, is set in smaller type. */
  const MAX_LARGE_ADDRESS_LENGTH = 26

  const code = $derived(invitation?.code)
  $effect(() => {
    if (code !== undefined) void checkShortAddress(code)
  })
</script>

<section class={size} aria-label={classText.howToJoin}>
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
  {:else if advertised}
    {const pageUrl = $derived(urlOfAddress(advertised.address))}
    {const typed = $derived(addressToType(advertised.address, code))}
    <div>
      <p class={['address', { long: typed.length > MAX_LARGE_ADDRESS_LENGTH }]} dir="ltr" translate="no">
        {typed}
      </p>
      {#if invitation}
        <p class={['code-label', { rationed: invitation.isRationed }]}>
          {invitation.isRationed ? classText.scanInstead : classText.codeLabel}
        </p>
        <p class="join-code" translate="no">{formatCode(invitation.code)}</p>
      {:else}
        <p class="code-label">{classText.askForCode}</p>
      {/if}
    </div>
    <div class="qr">
      <QrCode text={invitation ? invitationUrl(pageUrl, invitation.secret) : pageUrl} label={classText.qr} plain />
    </div>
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
  .code-label {
    margin-top: 0.3em;
    color: var(--muted);
    font-size: 1.3em;
    line-height: 1.15;
  }
  .rationed {
    color: var(--accent);
    font-weight: 700;
  }
  .join-code {
    font-size: 2.9em;
    font-weight: 800;
    line-height: 1.1;
    letter-spacing: 0.04em;
    white-space: nowrap;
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
  .big .code-label {
    margin-top: 0.8em;
    font-size: 2em;
  }
  .big .join-code {
    font-size: 5.6em;
  }
  .hall {
    flex-direction: column-reverse;
    justify-content: center;
    gap: 0.5em;
    text-align: center;
  }
  .hall .qr {
    width: min(27em, 88vw, 100cqh - 8.2em);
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
    }
    .withheld {
      max-width: none;
    }
    .address,
    .big .address,
    .big .code-label {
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
