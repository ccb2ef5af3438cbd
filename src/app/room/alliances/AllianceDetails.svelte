<script lang="ts">
  import type { AllianceView } from '#shared/social/alliances'
  import { allianceText } from '../../i18n/social/alliances.ts'
  import { useApp } from '../../session/appContext.ts'
  import { allianceTicketLines } from '../backing/allianceTickets.ts'
  import { hasOpinions } from '../live/turnSummary.ts'
  import ProofLink from '../proofs/ProofLink.svelte'
  import { effectLines, recordLines, termsSentence } from './allianceSentences.ts'
  import { hasMiningPools } from './offers.ts'

  /** Gives an alliance's terms and, for one of the user's, what it has done and what its end did. */
  let { alliance }: { alliance: AllianceView } = $props()
  const { session } = useApp()
  const text = allianceText.record

  const nameOf = (key: string) => session.node.names.get(key) ?? '?'
  const { status, social, me, chain } = $derived(session.node)
  const record = $derived(social?.standings?.alliances.find(({ id }) => id === alliance.id))
  const ticketLines = $derived(
    allianceTicketLines(alliance, record?.end?.height ?? null, {
      me: status?.publicKey ?? '',
      chain,
      loans: social?.backing?.loans ?? []
    })
  )
  const isPool = $derived(
    hasMiningPools(status) && alliance.purpose === 'blockProduction' && alliance.terms.rewardShare > 0
  )
</script>

{#snippet list(heading: string, lines: string[])}
  {#if lines.length > 0}
    <h3>{heading}</h3>
    <ul>
      {#each lines as line, i (i)}<li>{line}</li>{/each}
    </ul>
  {/if}
{/snippet}

<div class="small">
  <p class="muted">
    {termsSentence(alliance.terms, status)}
    {#if isPool}{text.pool}{/if}
    <ProofLink subject={`alliance/${alliance.id}`} what={text.proofOf} />
  </p>
  {#if record !== undefined}
    {const { end, since } = $derived(record)}
    {#if end !== null}
      {@render list(
        (alliance.brokenBy === me?.publicKey ? text.cost : text.ended)(end.height),
        effectLines(end, nameOf)
      )}
    {/if}
    {@render list(text.heading(end !== null, since), [
      ...ticketLines,
      ...recordLines(alliance, record, hasOpinions(status), nameOf)
    ])}
  {/if}
</div>

<style>
  h3 {
    margin-block: var(--gap-2) var(--gap-1);
    font-size: inherit;
  }
  ul {
    padding-inline-start: var(--gap-4);
    list-style: disc;
  }
</style>
