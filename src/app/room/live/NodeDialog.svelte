<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { transportText } from '../../i18n/node/transport.ts'
  import { liveText } from '../../i18n/room/live.ts'
  import { useApp } from '../../session/appContext.ts'
  import { isCutOff } from '../nodeCondition.ts'
  import { shortHash } from '../../i18n/format.ts'
  import { stateText, type RingNode } from './ringLayout.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import BotProfile from './BotProfile.svelte'
  import PeerActions from './PeerActions.svelte'
  import Dialog from '../../ui/Dialog.svelte'
  import { isolate } from '#core/text/direction'

  /** Shows the identity and status of one node on the ring, and the actions available for it. */
  let { node, onclose }: { node: RingNode; onclose: () => void } = $props()
  const { session, announcer } = useApp()

  const peers = $derived(session.node.peers)
  /** It differs from the node's name for a classmate. */
  const chainName = $derived(session.view.names.get(node.publicKey) ?? node.name)
  const bot = $derived(node.mine ? null : session.view.characterOf(node.publicKey))

  async function toggleOnline() {
    await session.simulation.fault({ kind: node.online ? 'offline' : 'online', node: node.index! })
    if (node.online) announcer.announceNow(liveText.knocked(node.name), { isOnScreen: true })
    onclose()
  }
  async function focus() {
    await session.simulation.focus(node.index!)
    onclose()
  }
  async function toggleCut() {
    const others = peers.filter(p => p.cut && p.peerId !== node.peerId).map(p => p.peerId)
    await session.tab.cut(node.cut ? others : [...others, node.peerId!])
    onclose()
  }
  async function toggleOwnCut() {
    await session.tab.cut(isCutOff(peers) ? [] : peers.map(({ peerId }) => peerId))
    onclose()
  }
</script>

<Dialog
  title={isolate(node.name) + (chainName === node.name ? '' : ` (${isolate(chainName)})`)}
  publicKey={node.publicKey}
  {onclose}
>
  {#if node.kind}<p class="muted">{liveText.about[node.kind]}</p>{/if}
  {#if bot}<BotProfile publicKey={node.publicKey} {bot} />{/if}
  {#if session.live && node.mine}
    <p>{liveText.ownName} <a href="#/you">{liveText.toAccount}</a></p>
  {:else if session.live}
    <PeerActions {node} />
  {/if}
  <dl class="stack">
    <div>
      <dt>{commonText.now.avatar}</dt>
      <dd>{session.view.avatarOf(node.publicKey).outline.name}</dd>
    </div>
    <div>
      <dt>{commonText.now.column.state}</dt>
      <dd>{stateText(node)}</dd>
    </div>
    {#if node.headHeight !== null}
      <div>
        <dt>{commonText.now.column.head}</dt>
        <dd>#{node.headHeight}</dd>
      </div>
    {/if}
    {#if node.finalHeight !== null}
      <div>
        <dt>{commonText.now.column.final}</dt>
        <dd>#{node.finalHeight}</dd>
      </div>
    {/if}
    {#if node.transport}
      <div>
        <dt>{commonText.now.column.link}</dt>
        <dd>{transportText[node.transport][0]}: {transportText[node.transport][1]}</dd>
      </div>
    {/if}
    <div>
      <dt>{commonText.publicKey}</dt>
      <dd>
        <code>{shortHash(node.publicKey, 12)}</code> <CopyButton text={node.publicKey} what={commonText.publicKey} />
      </dd>
    </div>
  </dl>
  {#if node.index !== null}
    <div class="flow">
      <button class="button" type="button" onclick={toggleOnline}>
        {node.online ? liveText.takeOffline : liveText.takeOnline}
      </button>
      {#if node.mine}
        <p class="muted">{liveText.watchingFrom}</p>
      {:else if node.online}
        <button class="button" type="button" onclick={focus}>
          {liveText.watchFrom}
        </button>
      {/if}
    </div>
  {:else if node.mine && peers.length > 0}
    <div class="flow">
      <button class="button" type="button" onclick={toggleOwnCut}>
        {isCutOff(peers) ? liveText.reconnect : liveText.cutMe}
      </button>
      {#if !isCutOff(peers)}<p class="muted small">{liveText.cutMeNote}</p>{/if}
    </div>
  {:else if node.peerId !== null}
    <div class="flow">
      <button class="button" type="button" onclick={toggleCut}>
        {node.cut ? liveText.reconnect : liveText.cutOne}
      </button>
    </div>
  {/if}
</Dialog>

<style>
  dl div {
    display: grid;
    grid-template-columns: 7rem 1fr;
    align-items: center;
    gap: var(--gap-3);
  }
  dt {
    color: var(--muted);
  }
</style>
