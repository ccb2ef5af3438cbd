<script lang="ts">
  import { nodeText } from '../../i18n/node'
  import { useApp } from '../../shell/appContext'
  import { storageText } from '../../i18n/storage'
  import { testnetText } from '../../i18n/testnet'
  import DisclosureList from '../../ui/DisclosureList.svelte'
  import JoinPanel from '../room/JoinPanel.svelte'
  import DepositCard from './DepositCard.svelte'
  import DiagnosticsCard from './DiagnosticsCard.svelte'
  import StopOrEraseCard from './StopOrEraseCard.svelte'
  import HealthCard from './HealthCard.svelte'
  import IdentityCard from './IdentityCard.svelte'
  import ImportNodeDialog from './ImportNodeDialog.svelte'
  import KeyCard from './KeyCard.svelte'
  import LogCard from './LogCard.svelte'
  import MembershipCard from './MembershipCard.svelte'
  import PeersCard from './PeersCard.svelte'
  import RoleCard from './RoleCard.svelte'
  import StorageCard from './StorageCard.svelte'
  import TransportsCard from './TransportsCard.svelte'
  import WarningsCard from './WarningsCard.svelte'
  import '../../ui/cards.css'

  /** The Node screen, which leads with the node's health and its key. */
  const { session } = useApp()
  let importing = $state(false)
  const usesDeposits = $derived(session.node.status?.room.membership === 'stake')
</script>

<h1 tabindex="-1">{nodeText.heading}</h1>
{#if session.live}
  <div class="cards spaced main">
    <HealthCard /><KeyCard />
    <WarningsCard title={storageText.warning} warnings={session.node.storage?.problems ?? []} />
    <WarningsCard title={nodeText.sections.missing} warnings={session.node.info?.missing ?? []} />
  </div>
  <div class="cards">
    <DisclosureList>
      <PeersCard /><TransportsCard /><StorageCard /><DiagnosticsCard /><LogCard />
    </DisclosureList>
    <DisclosureList>
      <IdentityCard />{#if usesDeposits}<DepositCard />{/if}<MembershipCard /><RoleCard /><StopOrEraseCard />
    </DisclosureList>
  </div>
{:else}
  <p>{nodeText.notYet}</p>
  <div class="start"><JoinPanel /></div>
  <DisclosureList><RoleCard /><TransportsCard /></DisclosureList>
  <p>
    <button class="button" type="button" onclick={() => (importing = true)} aria-haspopup="dialog"
      >{storageText.importNode}</button
    >
  </p>
  {#if importing}<ImportNodeDialog onclose={() => (importing = false)} />{/if}
{/if}
<p class="small muted">{testnetText.link.note} <a href="#/testnet">{testnetText.link.open}</a></p>

<style>
  .main {
    align-items: stretch;
  }
  .main > :global(section) {
    align-content: start;
  }
  .start {
    justify-self: start;
  }
</style>
