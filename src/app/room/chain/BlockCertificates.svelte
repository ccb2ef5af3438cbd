<script lang="ts">
  import type { BlockDetail } from '#shared/views/chain'
  import { blockText as text } from '../../i18n/chain/chain.ts'
  import { byCheckpointText } from '../../i18n/chain/finalisedBy.ts'
  import { proofLinkText } from '../../i18n/chain/proofLink.ts'
  import Disclosure from '../../ui/Disclosure.svelte'
  import ProofLink from '../proofs/ProofLink.svelte'
  import CertificateCheck from './CertificateCheck.svelte'
  import QuorumCertificate from './QuorumCertificate.svelte'
  import VotingTerms from './VotingTerms.svelte'

  /** Shows the certificates of a block's two voting phases, and lets the user verify the second. */
  let { block }: { block: BlockDetail } = $props()
  const { notarisation, finalisation, checkpointHeight } = $derived(block)
  const isFinal = $derived(block.status === 'final')
  const isSetKnown = $derived(block.validators.length > 0)
  const totalWeight = $derived((notarisation ?? finalisation)?.totalWeight)
</script>

<Disclosure id="certificates" title={text.certificate} summary={text.certificateSummary} isPrinted>
  {#if isSetKnown && totalWeight !== undefined}
    <p>
      {text.quorum(totalWeight)}{#if isFinal}
        <ProofLink subject="state/blocks/validators" what={proofLinkText.validators} />
      {/if}
    </p>
  {/if}
  {#if notarisation}
    <QuorumCertificate title={text.notarisation} {...notarisation} {isSetKnown} />
  {:else}
    <p class="muted">{finalisation && checkpointHeight === undefined ? text.finalisedSooner : text.noNotarisation}</p>
  {/if}
  {#if checkpointHeight !== undefined}
    <p><strong>{byCheckpointText.title(checkpointHeight)}</strong> {byCheckpointText.note}</p>
  {:else if finalisation}
    <QuorumCertificate
      title={text.finalisation}
      {...finalisation}
      {isSetKnown}
      note={finalisation.height > block.height ? text.ancestor(finalisation.height) : null}
    />
  {/if}
  <CertificateCheck {block} />
  <VotingTerms />
</Disclosure>
