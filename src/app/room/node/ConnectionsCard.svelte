<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { nodeText } from '../../i18n/node/node.ts'
  import { useApp } from '../../session/appContext.ts'
  import type { Transports } from '../../session/settings.svelte.ts'
  import Disclosure from '../../ui/Disclosure.svelte'
  import PeerList from './PeerList.svelte'

  /** Shows this node's peers, relays and addresses, and lets the user switch its transports on or off. */
  const { session } = useApp()

  const KINDS = ['webrtc', 'relay', 'tab'] as const
  const chosen = $derived(session.settings.transports)
  const switchedOff = $derived(KINDS.filter(kind => !chosen[kind]))
  const info = $derived(session.live ? session.node.info : null)
  const cutCount = $derived(session.live ? session.node.peers.filter(({ cut }) => cut).length : 0)
  /** Whether the user has changed a transport, which takes effect only after a restart. */
  let changed = $state(false)

  function toggle(kind: keyof Transports, on: boolean) {
    session.settings.change({ transports: { ...chosen, [kind]: on } })
    changed = true
  }
  async function restart() {
    changed = false
    await session.tab.restart()
  }
</script>

<Disclosure
  id="peers"
  title={nodeText.sections.connections}
  summary={nodeText.summaries.connections(cutCount, switchedOff)}
  needsAttention={cutCount > 0 || switchedOff.length > 0}
>
  {#if session.live}<PeerList />{/if}
  <h3>{nodeText.transports}</h3>
  <div>
    {#each KINDS as kind (kind)}
      <label class="check">
        <input type="checkbox" checked={chosen[kind]} onchange={event => toggle(kind, event.currentTarget.checked)} />
        {nodeText.transportSwitch[kind]}
      </label>
    {/each}
  </div>
  {#if switchedOff.length === KINDS.length}<p role="alert">{nodeText.transportNone}</p>{/if}
  {#if changed && session.live}
    <p>{nodeText.restartNote}</p>
    <p><button class="button primary" type="button" onclick={restart}>{nodeText.restart}</button></p>
  {/if}
  <p><a class="button" href="#/check">{commonText.checkConnection}</a></p>
  {#if info}
    <h3>{nodeText.relays}</h3>
    <ul>
      {#each info.relays as relay (relay.address)}
        <li>
          <span class={['state', relay.state]}>{nodeText.relayState[relay.state]}</span>
          <code>{relay.address}</code>{#if relay.error !== null}<span class="muted small">{relay.error}</span>{/if}
        </li>
      {:else}
        <li class="muted">{nodeText.noRelays}</li>
      {/each}
    </ul>
    <h3>{nodeText.addresses}</h3>
    <ul>
      {#each info.addresses as address (address)}
        <li><code>{address}</code></li>
      {:else}
        <li class="muted">
          {nodeText.noAddresses}
        </li>
      {/each}
    </ul>
  {/if}
</Disclosure>

<style>
  .state {
    font-weight: 650;
  }
  .state.connected {
    color: var(--good);
  }
  .state.failed {
    color: var(--bad);
  }
</style>
