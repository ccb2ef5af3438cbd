<script lang="ts">
  import type { AllianceView } from '#shared/social/alliances'
  import { isolate } from '#core/text/direction'
  import { allianceText } from '../../i18n/social/alliances.ts'
  import { useApp } from '../../session/appContext.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import { allianceForecast } from '../backing/forecastSentences.ts'
  import { hasBacking } from '../backing/hasBacking.ts'
  import { Submission } from '../transactions/submission.svelte.ts'
  import SubmissionStatus from '../transactions/SubmissionStatus.svelte'
  import AllianceDetails from './AllianceDetails.svelte'
  import { statusSentence } from './allianceSentences.ts'
  import { isOpen, type Candidate } from './allyRows.ts'
  import BreakDialog from './BreakDialog.svelte'
  import { isOfferTo, suggestedOffer } from './offers.ts'
  import ProposeAllianceDialog from './ProposeAllianceDialog.svelte'

  /**
   * One row for an agent to ask, an offer or an alliance. It keeps its shape from the one to the
   * other, so that the rows below it stay in place.
   */
  let { alliance, candidate = null }: { alliance: AllianceView | null; candidate?: Candidate | null } = $props()
  const { session } = useApp()
  const text = allianceText.row

  let dialog = $state<'break' | 'propose' | null>(null)
  let showsDetails = $state(false)
  const submission = new Submission(session, transaction =>
    transaction.kind === 'accept-alliance' || transaction.kind === 'break-alliance'
      ? transaction.fields.alliance === alliance?.id
      : candidate !== null && isOfferTo(transaction, candidate.publicKey)
  )

  const view = $derived(session.node)
  const agents = $derived(alliance?.members.filter(({ publicKey }) => publicKey !== view.me?.publicKey) ?? [candidate!])
  const askable = $derived(isOpen(alliance) ? null : candidate)
  const isAway = $derived(askable !== null && view.agentOf(askable.publicKey)?.online === false)
  const likes = $derived(askable && view.characterOf(askable.publicKey)?.likes)
  const forecastId = $derived(alliance?.status === 'offered' ? alliance.id : askable?.publicKey)
  const forecast = $derived(
    forecastId === undefined || isAway ? '' : allianceForecast(view.social?.backing, forecastId, agents)
  )
  /** A forecast comes and goes with the agent's chances, so its lines are reserved. */
  const mayForecast = $derived(
    session.full && hasBacking(view.status) && (candidate !== null || forecastId !== undefined)
  )
  const disabled = $derived(submission.isPending)
  const hasFailed = $derived(submission.refusal !== '' || (submission.id !== null && !submission.isAccepted))

  function answer(kind: 'accept' | 'decline' | 'break') {
    dialog = null
    void submission.send({ kind: `${kind}-alliance`, alliance: alliance!.id })
  }
</script>

<li data-alliance={alliance?.id} data-status={alliance?.status}>
  <div class="head">
    <p class="flow">
      {#each agents as { publicKey, name } (publicKey)}<AgentLabel {publicKey} {name} />{/each}
      {#if alliance?.label}<span class="small muted">{isolate(alliance.label)}</span>{/if}
    </p>
    {#if askable !== null}
      <button
        class="button primary"
        type="button"
        aria-label={text.proposeTo(askable.name)}
        disabled={disabled || isAway}
        onclick={() => submission.send(suggestedOffer(view, askable.publicKey))}
      >
        {text.propose}
      </button>
    {:else if alliance?.mine && alliance.status === 'active'}
      <button class="button danger" type="button" {disabled} onclick={() => (dialog = 'break')}>{text.break}</button>
    {:else if alliance?.mine && alliance.status === 'offered'}
      <button class="button" type="button" {disabled} onclick={() => answer('decline')}>
        {alliance.signedByMe ? text.withdraw : text.decline}
      </button>
      {#if !alliance.signedByMe}
        <button class="button primary" type="button" {disabled} onclick={() => answer('accept')}>{text.accept}</button>
      {/if}
    {/if}
  </div>
  <div class="note small">
    {#if disabled || hasFailed}<SubmissionStatus {submission} />{/if}
    {#if !disabled}
      {#if alliance !== null}<strong>{text.status[alliance.status]}</strong> {statusSentence(alliance, view)}{/if}
      {#if isAway}
        {text.away}
      {:else if alliance?.status !== 'broken'}
        {likes ?? (alliance === null ? text.match(candidate?.compatibility) : '')}
      {/if}
      {#if alliance !== null}
        <button class="link" type="button" aria-expanded={showsDetails} onclick={() => (showsDetails = !showsDetails)}>
          {text.details}
        </button>
      {/if}
      {#if askable !== null && (alliance === null || showsDetails)}
        <button class="link" type="button" aria-haspopup="dialog" onclick={() => (dialog = 'propose')}>
          {text.change}
        </button>
      {/if}
    {/if}
  </div>
  {#if mayForecast || forecast !== ''}<p class="forecast small">{forecast}</p>{/if}
  {#if showsDetails && alliance !== null}<AllianceDetails {alliance} />{/if}
  {#if dialog === 'propose' && candidate !== null}
    <ProposeAllianceDialog publicKey={candidate.publicKey} onclose={() => (dialog = null)} />
  {:else if dialog === 'break' && alliance?.status === 'active'}
    <BreakDialog {alliance} onbreak={() => answer('break')} onclose={() => (dialog = null)} />
  {/if}
</li>

<style>
  li {
    padding-block: var(--gap-2);
    border-top: 1px solid var(--line);
    container-type: inline-size;
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: end;
    gap: var(--gap-2);
  }
  .head p {
    flex: 1 1 7rem;
    min-width: 0;
  }
  .note {
    line-height: 24px;
    overflow-wrap: anywhere;
  }
  .forecast {
    min-height: 1lh;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  @container (max-width: 34rem) {
    li:has(.button) .note,
    .forecast {
      min-height: 2lh;
    }
  }
  [data-status='active'] strong {
    color: var(--good);
  }
  [data-status='offered'] strong {
    color: var(--accent);
  }
  [data-status='broken'] strong {
    color: var(--bad);
  }
</style>
