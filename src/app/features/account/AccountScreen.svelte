<script lang="ts">
  import { t } from '../../i18n'
  import { useApp } from '../../shell/appContext'
  import DisclosureList from '../../ui/DisclosureList.svelte'
  import TransactionsCard from '../node/TransactionsCard.svelte'
  import TransferCard from '../node/TransferCard.svelte'
  import JoinPanel from '../room/JoinPanel.svelte'

  /** The first screen of the You section: the user's balance and transactions. */
  const { session } = useApp()
</script>

<h1 class="visually-hidden" tabindex="-1">{t.nav.tabs.account}</h1>
{#if session.live}
  <DisclosureList><TransferCard /><TransactionsCard /></DisclosureList>
{:else}
  <JoinPanel />
{/if}
