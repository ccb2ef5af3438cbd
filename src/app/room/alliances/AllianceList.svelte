<script lang="ts">
  import type { AllianceView } from '#shared/social/alliances'
  import AllianceCard from './AllianceCard.svelte'

  let { alliances }: { alliances: AllianceView[] } = $props()
</script>

<ul>
  {#each alliances as alliance (alliance.id)}<AllianceCard {alliance} />{/each}
</ul>
