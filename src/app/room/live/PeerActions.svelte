<script lang="ts">
  import { accountText } from '../../i18n/chain/account.ts'
  import { liveText as text } from '../../i18n/room/live.ts'
  import { useApp } from '../../session/appContext.ts'
  import { allianceForecast } from '../backing/forecastSentences.ts'
  import { Submission } from '../transactions/submission.svelte.ts'
  import SubmissionStatus from '../transactions/SubmissionStatus.svelte'
  import AllianceList from '../alliances/AllianceList.svelte'
  import { withoutCrossedOffers } from '../alliances/crossedOffers.svelte.ts'
  import HoldBackVote from '../alliances/HoldBackVote.svelte'
  import { isOfferTo, suggestedOffer } from '../alliances/offers.ts'
  import { openAlliancesWith } from './ownAlliances.ts'
  import type { RingNode } from './ringLayout.ts'
  import SendForm from '../transactions/SendForm.svelte'

  /**
   * The actions available for another node in the room: proposing, answering or breaking an
   * alliance, holding back the vote, and sending units as a transfer or as a payment for trust.
   */
  let { node }: { node: RingNode } = $props()
  const { session } = useApp()

  const social = $derived(session.node.social)
  const alliances = $derived(withoutCrossedOffers(openAlliancesWith(social, node.publicKey)))
  const forecast = $derived(allianceForecast(social?.backing, node.publicKey, [node]))
  const submission = new Submission(session, transaction => isOfferTo(transaction, node.publicKey))
  $effect(() => session.tab.social.subscribe())

  const proposeAlliance = () => submission.send(suggestedOffer(session.node, node.publicKey))
</script>

{#if alliances.length === 0}
  <p>
    <button class="button primary" type="button" disabled={submission.isPending} onclick={proposeAlliance}>
      {text.ask}
    </button>
  </p>
  {#if forecast !== ''}<p>{forecast}</p>{/if}
{:else}
  {#if alliances.some(({ status }) => status === 'active')}<p>{text.allied}</p>{/if}
  <AllianceList {alliances} />
{/if}
<SubmissionStatus {submission} isDescribed />
<HoldBackVote publicKey={node.publicKey} />
<section class="stack" aria-label={accountText.send.headingTo(node.name)}>
  <h3>{accountText.send.headingTo(node.name)}</h3>
  <SendForm recipient={node.publicKey} />
</section>
