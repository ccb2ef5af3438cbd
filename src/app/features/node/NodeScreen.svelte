<script lang="ts">
  import { nodeText } from '../../i18n/node'
  import { useApp } from '../../shell/appContext'
  import { storageText } from '../../i18n/storage'
  import JoinPanel from '../room/JoinPanel.svelte'
  import DepositCard from './DepositCard.svelte'
  import StopOrEraseCard from './StopOrEraseCard.svelte'
  import HealthCard from './HealthCard.svelte'
  import IdentityCard from './IdentityCard.svelte'
  import ImportNodeDialog from './ImportNodeDialog.svelte'
  import LogCard from './LogCard.svelte'
  import MembershipCard from './MembershipCard.svelte'
  import MissingFeaturesCard from './MissingFeaturesCard.svelte'
  import PeersCard from './PeersCard.svelte'
  import RoleCard from './RoleCard.svelte'
  import RoomCard from './RoomCard.svelte'
  import StorageCard from './StorageCard.svelte'
  import TestnetLinkCard from './TestnetLinkCard.svelte'
  import TransferCard from './TransferCard.svelte'
  import TransportsCard from './TransportsCard.svelte'
  import '../../ui/cards.css'

  /** The Node screen, which shows the status and controls of this tab's node. */
  const { session } = useApp()
  let importing = $state(false)
  const usesDeposits = $derived(session.node.status?.room.membership === 'stake')
</script>

<h1 tabindex="-1">{nodeText.heading}</h1>
{#if session.live}
  <div class="cards spaced" style:--second="1.15fr">
    <div class="column">
      <IdentityCard /><RoleCard /><MembershipCard /><TransferCard />{#if usesDeposits}<DepositCard
        />{/if}<TestnetLinkCard />
    </div>
    <div class="column"><RoomCard /><PeersCard /><TransportsCard /><StorageCard /></div>
    <div class="column wide"><MissingFeaturesCard /><HealthCard /><LogCard /><StopOrEraseCard /></div>
  </div>
{:else}
  <p>{nodeText.notYet}</p>
  <div class="start"><JoinPanel /></div>
  <div class="cards spaced"><div class="column wide"><RoleCard /><TransportsCard /><TestnetLinkCard /></div></div>
  <p>
    <button class="button" type="button" onclick={() => (importing = true)} aria-haspopup="dialog"
      >{storageText.importNode}</button
    >
  </p>
  {#if importing}<ImportNodeDialog onclose={() => (importing = false)} />{/if}
{/if}

<style>
  .start {
    justify-self: start;
  }
</style>
