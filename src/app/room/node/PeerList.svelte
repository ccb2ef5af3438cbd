<script lang="ts">
  import type { PeerView } from '#shared/views/network'
  import { transportText } from '../../i18n/node/transport.ts'
  import { nodeText } from '../../i18n/node/node.ts'
  import { useApp } from '../../session/appContext.ts'
  import { duration, shortHash } from '../../i18n/format.ts'
  import { proofLinkText } from '../../i18n/chain/proofLink.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Table from '../../ui/Table.svelte'
  import ProofLink from '../proofs/ProofLink.svelte'

  /**
   * Lists the connected peers with their transports, and lets the user disconnect or reconnect
   * them.
   */
  const { session } = useApp()

  /**
   * The most peers listed, because a school's relay may know hundreds. The health check still counts
   * all of them.
   */
  const MAX_PEERS_SHOWN = 100

  const peers = $derived(session.node.peers)
  const cut = $derived(peers.filter(p => p.cut).map(p => p.peerId))
  const usedTransports = $derived(
    (['webrtc', 'tab', 'websocket', 'relayed'] as const).filter(transport =>
      peers.some(peer => peer.transport === transport)
    )
  )

  const toggle = (peer: PeerView) =>
    session.tab.cut(peer.cut ? cut.filter(id => id !== peer.peerId) : [...cut, peer.peerId])
</script>

{#if peers.length === 0}
  <p class="muted">{nodeText.noPeers}</p>
{:else}
  <Table label={nodeText.peers} columns={Object.values(nodeText.peer)}>
    {#each peers.slice(0, MAX_PEERS_SHOWN) as peer (peer.peerId)}
      <tr class={{ cut: peer.cut }}>
        <td>
          {#if peer.publicKey !== null}
            <AgentLabel publicKey={peer.publicKey} name={peer.name ?? shortHash(peer.publicKey)} />
          {:else}
            {peer.name ?? nodeText.unknownPeer}
          {/if}<br /><code class="muted small" title={peer.peerId}>…{peer.peerId.slice(-8)}</code>{#if
            peer.publicKey !== null && peer.name !== null
          }
            <ProofLink subject={`agent/${peer.publicKey}`} what={proofLinkText.agent(peer.name)} />
          {/if}
        </td>
        <td>{transportText[peer.transport][0]}</td>
        <td>{peer.finalHeight === null ? '' : `#${peer.finalHeight}`}</td>
        <td>{duration(peer.sinceS * 1000)}</td>
        <td>
          <button
            class="button"
            type="button"
            onclick={() => toggle(peer)}
            aria-label="{peer.cut ? nodeText.uncut : nodeText.cut}: {peer.name ?? shortHash(peer.peerId)}"
          >
            {peer.cut ? nodeText.uncut : nodeText.cut}
          </button>
        </td>
      </tr>
    {/each}
  </Table>
  <dl class="small">
    {#each usedTransports as transport (transport)}
      <div>
        <dt>{transportText[transport][0]}</dt>
        <dd class="muted">{transportText[transport][1]}</dd>
      </div>
    {/each}
  </dl>
  <div class="actions">
    {#if cut.length < peers.length}
      <button class="button" type="button" onclick={() => session.tab.cut(peers.map(p => p.peerId))}>
        {nodeText.cutAll}
      </button>
    {/if}
    {#if cut.length > 0}
      <button class="button primary" type="button" onclick={() => session.tab.cut([])}>
        {nodeText.heal}
      </button>
    {/if}
  </div>
{/if}

<style>
  tr.cut td:not(:last-child) {
    color: var(--muted);
    text-decoration: line-through;
  }
  dl {
    display: grid;
    gap: var(--gap-1);
  }
  dl div {
    display: grid;
    grid-template-columns: 4.5rem 1fr;
    gap: var(--gap-2);
  }
  dt {
    font-weight: 650;
  }
</style>
