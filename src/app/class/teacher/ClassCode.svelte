<script lang="ts">
  import { formatCode, invitationUrl } from '#shared/classroom/classCode'
  import type { ClassInvitation } from '#shared/classroom/group'
  import { classText } from '#app/i18n/class/classroom'
  import { teacherText } from '#app/i18n/class/teacherScreen'
  import { copyText } from '#app/ui/clipboard'
  import { urlOfAddress } from '../address/classAddress.ts'
  import type { SendCommand } from '../classClient.svelte.ts'
  import Confirmation from '#app/ui/Confirmation.svelte'

  interface Props {
    invitation: ClassInvitation
    address: string
    sendCommand: SendCommand
  }
  /** The code that admits new devices. The teacher can copy its link, and replace a code that has reached strangers. */
  let { invitation, address, sendCommand }: Props = $props()
  const text = teacherText.code
  const link = $derived(invitationUrl(urlOfAddress(address), invitation.secret))
  let copiedLink = $state('')
  let isConfirming = $state(false)

  async function copy() {
    copiedLink = (await copyText(link)) ? link : ''
  }
  function replace() {
    isConfirming = false
    void sendCommand({ kind: 'replace-code' })
  }
</script>

<div class="flow">
  <p class="muted">
    {classText.codeLabel} <strong class="class-code" translate="no">{formatCode(invitation.code)}</strong>
  </p>
  <div class="links">
    <button class="link" type="button" onclick={copy}>{text.copy}</button>
    <button class="link" type="button" aria-expanded={isConfirming} onclick={() => (isConfirming = true)}>
      {text.replace}
    </button>
  </div>
  <p class="small muted" role="status">{copiedLink === link ? text.copied : ''}</p>
</div>
{#if isConfirming}
  <Confirmation name={text.name} labels={text} onyes={replace} onno={() => (isConfirming = false)}>
    <p>{text.sure}</p>
  </Confirmation>
{/if}
{#if invitation.isRationed}<p class="small caution" role="status">{text.rationed}</p>{/if}

<style>
  .flow,
  .links {
    gap: 0 var(--gap-4);
  }
  .links {
    display: flex;
    flex-wrap: wrap;
  }
  .links button {
    min-height: var(--target);
  }
  .caution {
    margin-top: var(--gap-2);
  }
  strong {
    margin-inline-start: var(--gap-1);
    color: var(--text);
    font-size: var(--step-1);
    letter-spacing: 0.04em;
    white-space: nowrap;
  }
</style>
