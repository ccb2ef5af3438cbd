<script lang="ts">
  import type { AllianceView, DramaView } from '#shared/social/alliances'
  import { allianceText } from '../../i18n/social/alliances.ts'
  import { proofLinkText } from '../../i18n/chain/proofLink.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import Disclosure from '../../ui/Disclosure.svelte'
  import ProofLink from '../proofs/ProofLink.svelte'
  import AllianceList from './AllianceList.svelte'
  import { alliancesOfOthers } from './allyRows.ts'

  /** Lists other agents' alliances, the user's earlier ones, and the incidents that the chain records. */
  let { alliances, drama }: { alliances: AllianceView[]; drama: DramaView[] } = $props()
  const text = allianceText.others

  const ownEnded = $derived(alliances.filter(({ mine }) => mine))
  const { ofOthers, active } = $derived(alliancesOfOthers(alliances))
  const incidents = $derived(drama.filter(({ kind }) => !kind.startsWith('alliance-')))
</script>

<Disclosure id="alliances" title={text.heading} summary={text.summary(active, ownEnded.length)}>
  {#if ownEnded.length > 0}
    <h3>{text.ownEnded}</h3>
    <AllianceList alliances={ownEnded} />
  {/if}
  <h3>{text.ofOthers}</h3>
  {#if ofOthers.length > 0}<AllianceList alliances={ofOthers} />{:else}<p class="muted">{text.none}</p>{/if}
  {#if incidents.length > 0}
    <h3>{text.incidents} <ProofLink subject="state/social/drama" what={proofLinkText.drama} /></h3>
    <ol class="stack small">
      {#each incidents as { number, height, text: sentence } (number)}
        <li>{sentence} <a href={blockHref(height)}>{text.block(height)}</a></li>
      {/each}
    </ol>
  {/if}
</Disclosure>
