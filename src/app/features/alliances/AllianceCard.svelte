<script lang="ts">
  import type { AllianceView } from '../../../bridge/alliances'
  import type { DisputableView } from '../../../bridge/conflicts'
  import { allianceText } from '../../i18n/alliances'
  import { useApp } from '../../shell/appContext'
  import { Submission } from '../transactions/submission.svelte'
  import SubmissionStatus from '../transactions/SubmissionStatus.svelte'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import AllianceRecord from './AllianceRecord.svelte'
  import BreakDialog from './BreakDialog.svelte'
  import DisputeButton from './DisputeButton.svelte'
  import { conflictText } from '../../i18n/conflicts'
  import ProofLink from '../proofs/ProofLink.svelte'
  import { shortHash } from '../../ui/format'
  import OfferProgress from './OfferProgress.svelte'
  import TermsSummary from './TermsSummary.svelte'
  import { isolate } from '../../../core/text/direction'
  import { hasEnded } from './groupAlliances'

  /** Shows one offer or alliance with its terms, and the actions that the user can take on it. */
  let { alliance, disputable }: { alliance: AllianceView; disputable: DisputableView[] } = $props()
  const { session } = useApp()
  const text = allianceText.lists
  const STATUS_ICONS = { offered: '…', active: '⚭', broken: '✕', expired: '✓', lapsed: '–' } as const

  let isConfirmingBreak = $state(false)
  const submission = new Submission(
    session,
    ({ kind, fields }) => (kind === 'accept-alliance' || kind === 'break-alliance') && fields.alliance === alliance.id
  )

  const me = $derived(session.view.me?.publicKey)
  const height = $derived(session.node.status?.height ?? 0)
  const intervalMs = $derived(session.node.status?.room.blockIntervalMs ?? 1000)
  const status = $derived(alliance.status)
  const standings = $derived(session.node.social?.standings ?? null)
  const record = $derived(standings?.alliances.find(({ id }) => id === alliance.id))
  const declinedBy = $derived(standings?.declined.find(({ id }) => id === alliance.id)?.by)
  const decliner = $derived(declinedBy === undefined ? null : (session.node.names.get(declinedBy) ?? '?'))
  const decliningBot = $derived(declinedBy && alliance.proposer === me ? session.node.characterOf(declinedBy) : null)
  const clashes = $derived(
    disputable.filter(({ kind, first, second }) => kind === 'clash' && [first.id, second.id].includes(alliance.id))
  )

  function submitAction(kind: 'accept' | 'decline' | 'break') {
    isConfirmingBreak = false
    void submission.send({ kind: `${kind}-alliance`, alliance: alliance.id })
  }
</script>

<li data-alliance={alliance.id} data-status={status}>
  <div class="about">
    <p class="flow">
      {#each alliance.members as member (member.publicKey)}<AgentLabel
          publicKey={member.publicKey}
          name={member.name}
          mine={member.publicKey === me}
        />{/each}
      <strong class="status small"><span aria-hidden="true">{STATUS_ICONS[status]}</span> {text.status[status]}</strong>
    </p>
    <p class="small">
      {allianceText.propose.purposes[alliance.purpose]}{alliance.label === '' ? '' : `: ${isolate(alliance.label)}`}
      <span class="muted">
        {#if status === 'offered'}· {text.signedBy(
            alliance.members.filter(member => member.signed).length,
            alliance.members.length
          )}
        {:else if status === 'active'}· {text.until(alliance.until, Math.max(0, alliance.until - height), intervalMs)}
        {:else if alliance.until <= height}· {text.ended(alliance.until)}
        {:else if decliner !== null}· {text.declinedBy(decliner, declinedBy === alliance.proposer)}
        {:else if status === 'lapsed'}· {text.declined}{/if}
        {#if alliance.brokenBy !== null}· {text.brokenBy(session.node.names.get(alliance.brokenBy) ?? '?')}{/if}
        · <code>{shortHash(alliance.id)}</code></span
      ><ProofLink subject={`alliance/${alliance.id}`} what={text.proofOf} />
    </p>
    {#if status === 'offered'}<OfferProgress offer={alliance} />{/if}
    {#if decliningBot !== null}<p class="small">{text.aboutBot(decliner!, decliningBot.likes)}</p>{/if}
    <TermsSummary terms={alliance.terms} />
    {#if session.node.status?.room.pools === true && alliance.purpose === 'blockProduction' && alliance.terms.rewardShare > 0}
      <p class="small">{text.pool}</p>
    {/if}
    {#each clashes as fact (`${fact.subject.publicKey}${fact.first.id}${fact.second.id}`)}
      <p class="small"><span>{conflictText.clashHere(fact.subject.name)}</span> <DisputeButton {fact} /></p>
    {/each}
    <SubmissionStatus {submission} />
  </div>
  {#if alliance.mine && !hasEnded(alliance) && !submission.isPending}
    <p class="flow">
      {#if status === 'active'}
        <button class="button danger" type="button" onclick={() => (isConfirmingBreak = true)}>{text.break}</button>
      {:else if alliance.signedByMe}
        <button class="button" type="button" onclick={() => submitAction('decline')}>{text.withdraw}</button>
      {:else}
        <button class="button primary" type="button" onclick={() => submitAction('accept')} title={text.acceptWhy}
          >{text.accept}</button
        >
        <button class="button" type="button" onclick={() => submitAction('decline')}>{text.decline}</button>
      {/if}
    </p>
  {/if}
  {#if record !== undefined}<AllianceRecord {alliance} {record} />
  {:else if !session.full && alliance.mine && status === 'active'}<p class="small muted">
      {allianceText.record.light}
    </p>{/if}
  {#if isConfirmingBreak && status === 'active'}
    <BreakDialog
      {alliance}
      cost={record?.ifBroken ?? null}
      onbreak={() => submitAction('break')}
      onclose={() => (isConfirmingBreak = false)}
    />
  {/if}
</li>

<style>
  .about {
    display: grid;
    flex: 1 1 18rem;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2) var(--gap-4);
    padding: var(--gap-2) var(--gap-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
  }
  li[data-status='active'] {
    border-color: var(--good);
  }
  li[data-status='offered'] {
    border-style: dashed;
    border-color: var(--edge);
  }
  [data-status='active'] .status {
    color: var(--good);
  }
  [data-status='broken'] .status {
    color: var(--bad);
  }
</style>
