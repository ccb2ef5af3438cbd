<script lang="ts">
  import type { SharedCheckpoint } from '#shared/api'
  import { commonText } from '../../i18n/index.ts'
  import { checkpointText } from '../../i18n/node/checkpoint.ts'
  import { exampleText } from '../../i18n/room/examples.ts'
  import { inviteText } from '../../i18n/room/invite.ts'
  import { declaredServer } from '../../session/declaredServer.ts'
  import { useApp } from '../../session/appContext.ts'
  import { roomHref } from '../../session/navigation/routes.ts'
  import ExampleLink from './ExampleLink.svelte'
  import { examplesFor, type Example } from './examples.ts'
  import { inviteRelays } from './inviteRelays.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import Dialog from '../../ui/Dialog.svelte'
  import QrCode from '../../ui/QrCode.svelte'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'

  /**
   * Shows the room link as text and as a QR code that is large enough to scan from the back of a
   * classroom.
   */
  let { onclose }: { onclose: () => void } = $props()
  const { session } = useApp()

  const relays = $derived(
    inviteRelays(session.settings.room?.relays ?? [], session.tab.server?.relays ?? [], session.node.info)
  )
  /** Other devices reach a room through its relays, and never reach a testnet. */
  const isBrowserOnly = $derived(session.settings.isInTestnet || relays.length === 0)
  let includesCheckpoint = $state(false)
  let checkpoint = $state.raw<SharedCheckpoint | null>(null)
  let checkpointError = $state('')
  const intervalMs = $derived(session.node.status?.room.blockIntervalMs ?? 0)

  async function updateCheckpoint() {
    checkpoint = null
    checkpointError = ''
    if (!includesCheckpoint) return
    const result = await session.tab.ask(api => api.checkpoint())
    // The user may have cleared the checkbox during the request.
    if (!includesCheckpoint) return
    if (result.ok) checkpoint = result.value
    else checkpointError = result.message
  }
  const link = $derived(
    `${location.origin}${location.pathname}${roomHref(session.node.status?.networkId ?? '', relays, checkpoint)}`
  )
  let shown = $state<Example | 'room'>('room')
  const server = declaredServer().folder
  const isServersRoom = $derived(
    session.tab.server !== null && session.tab.server.networkId === session.node.status?.networkId
  )
  // An example joins the room of the server that offers it.
  const examples = $derived(isServersRoom ? examplesFor(session.node.status?.room.rules ?? 0) : [])
  const thisDeviceOnly = $derived(
    ['localhost', '127.0.0.1', '[::1]'].includes((shown === 'room' ? location : server).hostname)
  )
  /**
   * The page's own address, if opening it is enough to join this room, and null otherwise. It is
   * enough when the page's server belongs to this network.
   */
  const shortAddress = $derived(
    !thisDeviceOnly && !isBrowserOnly && isServersRoom
      ? `${location.host}${location.pathname.replace(/\/$/, '')}`
      : null
  )
</script>

<Dialog title={inviteText.title} {onclose}>
  {#if examples.length > 0}
    <div>
      <SegmentedControl
        label={exampleText.choose}
        options={[['room', exampleText.room], ...examples]}
        bind:value={shown}
      />
    </div>
  {/if}
  {#if isBrowserOnly && shown === 'room'}
    <p>{session.settings.isInTestnet ? inviteText.testnet : inviteText.noRelay}</p>
  {:else if thisDeviceOnly}
    <div class="here" role="note">
      <p><strong>{inviteText.local}</strong></p>
      <p>{inviteText.localHow}</p>
    </div>
  {:else if shown === 'room'}
    <p>{inviteText.intro}</p>
  {/if}
  {#if shown !== 'room'}
    <ExampleLink example={shown} {server} />
  {:else}
    {#if !isBrowserOnly}
      <div class="qr"><QrCode text={link} label={inviteText.qr} /></div>
    {/if}
    {#if shortAddress !== null}
      <p class="typed">{inviteText.typed} <strong translate="no">{shortAddress}</strong></p>
    {/if}
    <p class="link"><code>{link}</code></p>
    <CopyButton text={link} what={inviteText.copyName} label={commonText.copy} primary />
    <label class="check">
      <input
        type="checkbox"
        bind:checked={includesCheckpoint}
        onchange={updateCheckpoint}
        aria-describedby="checkpoint-note"
      />
      {checkpointText.share}
    </label>
    <div id="checkpoint-note" class="stack small muted">
      <p>{checkpointText.shareNote}</p>
      {#if checkpoint}
        <p class="told">{checkpointText.shared(checkpoint.height, checkpoint.hash)}</p>
        <p>{checkpointText.meaning}</p>
        <p>{checkpointText.until(checkpoint.keptBlocks, checkpoint.keptBlocks * intervalMs)}</p>
      {:else if checkpointError !== ''}
        <p class="error" role="alert">
          {checkpointError}
        </p>
      {:else if includesCheckpoint}
        <p>
          {checkpointText.looking}
        </p>
      {/if}
    </div>
  {/if}
</Dialog>

<style>
  .qr {
    overflow: hidden;
    width: min(100%, 320px);
    margin-inline: auto;
    border-radius: var(--radius-small);
  }
  .here {
    padding: var(--gap-3) var(--gap-4);
    border: 1px solid var(--warn);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
  }
  .typed strong {
    display: block;
    font-size: var(--step-2);
    overflow-wrap: anywhere;
  }
  .link {
    padding: var(--gap-3);
    border-radius: var(--radius-small);
    background: var(--raised);
    user-select: all;
  }
  .check {
    font-weight: 600;
  }
  .told {
    color: var(--text);
  }
</style>
