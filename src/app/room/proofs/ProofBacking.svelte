<script lang="ts">
  import type { ProofStatement } from '#shared/api'
  import { proofText } from '../../i18n/chain/proof.ts'

  /**
   * Says who made a valid proof's block final and who could have forged the proof.
   * `notes` are further sentences about the authority's part in it.
   */
  let { trust, notes }: { trust: ProofStatement['trust']; notes: readonly string[] } = $props()
</script>

<section class="card stack wide" aria-label={proofText.backing}>
  <h2>{proofText.backing}</h2>
  <p><strong>{trust.finality}</strong></p>
  {#each notes as note (note)}<p>{note}</p>{/each}
  <p>{trust.forgers}</p>
  <p class="muted small">{trust.limits}</p>
</section>
