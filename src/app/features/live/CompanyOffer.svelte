<script lang="ts">
  import { useApp } from '../../shell/appContext'
  import CompanyCard from './CompanyCard.svelte'
  import CompanyChaosCard from './CompanyChaosCard.svelte'
  import { companyOf } from './practiceNodes.svelte'

  /** Shows the card for bots while there is something to offer or report. */
  const { session } = useApp()
  const company = $derived(companyOf(session))
</script>

{#if session.settings.isInChaosRoom}<CompanyChaosCard />{:else if company}<CompanyCard {...company} />{/if}
