<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { nodeText } from '../../i18n/node/node.ts'
  import { useApp } from '../../session/appContext.ts'
  import { storageText } from '../../i18n/node/storage.ts'
  import DisclosureList from '../../ui/DisclosureList.svelte'
  import NodeNeeded from '../joining/NodeNeeded.svelte'
  import TabBots from './TabBots.svelte'
  import ConnectionsCard from './ConnectionsCard.svelte'
  import DiagnosticsCard from './DiagnosticsCard.svelte'
  import StopOrEraseCard from './StopOrEraseCard.svelte'
  import HealthCard from './HealthCard.svelte'
  import ImportKeyDialog from './ImportKeyDialog.svelte'
  import ImportNodeDialog from './ImportNodeDialog.svelte'
  import KeyCard from './KeyCard.svelte'
  import MembershipCard from './MembershipCard.svelte'
  import PlotsCard from './PlotsCard.svelte'
  import StorageCard from './StorageCard.svelte'
  import WarningsCard from './WarningsCard.svelte'
  import '../../ui/cards.css'

  /** The Node screen, which leads with the node's health and its key. */
  const { session } = useApp()
  let importing = $state<'key' | 'node' | null>(null)
  /** A testnet is meant to have no server. */
  const isFault = ({ what }: { what: string }) => what !== 'Server' || !session.settings.isInTestnet
</script>

<h1 class="visually-hidden" tabindex="-1">{commonText.nav.tabs.node}</h1>
{#if session.live && session.tab.isWatcher}
  <DisclosureList><ConnectionsCard /><DiagnosticsCard /></DisclosureList>
{:else if session.live}
  <div class="cards spaced main">
    <HealthCard /><KeyCard />
    <WarningsCard title={storageText.warning} warnings={session.node.storage?.problems ?? []} />
    <WarningsCard title={nodeText.sections.missing} warnings={session.node.info?.missing.filter(isFault) ?? []} />
  </div>
  <DisclosureList>
    <MembershipCard /><ConnectionsCard /><StorageCard />{#if session.full}<PlotsCard />{/if}
    {#if !session.settings.isInTestnet}<TabBots />{/if}<DiagnosticsCard /><StopOrEraseCard />
  </DisclosureList>
{:else}
  <NodeNeeded needsNode={nodeText.notYet} />
  <DisclosureList><MembershipCard /><ConnectionsCard /></DisclosureList>
  <div class="actions">
    {#if session.tab.phase !== 'starting' && session.tab.failure?.code !== 'key-lost'}
      <button class="button" type="button" onclick={() => (importing = 'key')} aria-haspopup="dialog">
        {nodeText.firstImport.title}
      </button>
    {/if}
    <button class="button" type="button" onclick={() => (importing = 'node')} aria-haspopup="dialog">
      {storageText.importNode}
    </button>
  </div>
  {#if importing === 'key'}<ImportKeyDialog onclose={() => (importing = null)} />{/if}
  {#if importing === 'node'}<ImportNodeDialog onclose={() => (importing = null)} />{/if}
{/if}

<style>
  .main {
    align-items: stretch;
  }
  .main > :global(section) {
    align-content: start;
  }
</style>
