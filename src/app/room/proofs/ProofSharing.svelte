<script lang="ts">
  import type { ProofReport } from '#core/proofs/checkProofFile'
  import { proofText } from '../../i18n/chain/proof.ts'

  /** Says how another person checks a proof file, with or without trusting this site. */
  let { report, fileName }: { report: ProofReport; fileName: string } = $props()
  const text = proofText.sharing
  const address = `${location.origin}${location.pathname}#/proof`
</script>

<section class="card stack" aria-label={text.heading}>
  <h2>{text.heading}</h2>
  <p>{text.inPage} <code>{address}</code></p>
  <p>{text.inCommand}</p>
  <p><code>{text.command(fileName)}</code></p>
  <p class="muted small">{report.checkpoint ? text.checkpoint : text.network}</p>
</section>

<style>
  code {
    user-select: all;
  }
</style>
