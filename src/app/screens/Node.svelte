<script lang="ts">
  import { nodeText } from '../i18n/node'
  import { useApp } from '../context'
  import { storageText } from '../i18n/storage'
  import JoinPanel from '../components/JoinPanel.svelte'
  import DepositCard from './node/DepositCard.svelte'
  import StopOrEraseCard from './node/EndCard.svelte'
  import HealthCard from './node/HealthCard.svelte'
  import IdentityCard from './node/IdentityCard.svelte'
  import ImportNodeDialog from './node/ImportNodeDialog.svelte'
  import LogCard from './node/LogCard.svelte'
  import MembershipCard from './node/MembershipCard.svelte'
  import MissingFeaturesCard from './node/MissingCard.svelte'
  import PeersCard from './node/PeersCard.svelte'
  import RoleCard from './node/RoleCard.svelte'
  import RoomCard from './node/RoomCard.svelte'
  import StorageCard from './node/StorageCard.svelte'
  import TestnetCard from './node/TestnetCard.svelte'
  import TransferCard from './node/TransferCard.svelte'
  import TransportsCard from './node/TransportsCard.svelte'
  import './cards.css'

  /** The Node screen, which shows the status and controls of this tab's node. */
  const { session } = useApp()
  let importing = $state(false)
  const usesDeposits = $derived(session.node.status?.room.membership === 'stake')
</script>

<h1 tabindex="-1">{nodeText.heading}</h1>
{#if session.live}
  <div class="cards spaced" style:--second="1.15fr">
    <div class="column">
      <IdentityCard /><RoleCard /><MembershipCard /><TransferCard />{#if usesDeposits}<DepositCard />{/if}<TestnetCard />
    </div>
    <div class="column"><RoomCard /><PeersCard /><TransportsCard /><StorageCard /></div>
    <div class="column wide"><MissingFeaturesCard /><HealthCard /><LogCard /><StopOrEraseCard /></div>
  </div>
{:else}
  <p>{nodeText.notYet}</p>
  <div class="start"><JoinPanel /></div>
  <div class="cards spaced"><div class="column wide"><RoleCard /><TransportsCard /><TestnetCard /></div></div>
  <p><button class="button" type="button" onclick={() => (importing = true)} aria-haspopup="dialog">{storageText.importNode}</button></p>
  {#if importing}<ImportNodeDialog onclose={() => (importing = false)} />{/if}
{/if}

<style>
  .start {
    justify-self: start;
  }
</style>
