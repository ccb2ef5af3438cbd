<script lang="ts">
  import { tick } from 'svelte'
  import type { Status } from '../../../bridge/views/status'
  import { companyText as text } from '../../i18n/company'
  import { useApp } from '../../shell/appContext'
  import CompanyChaosButton from './CompanyChaosButton.svelte'
  import type { CompanyStep, PracticeHost } from './companyStep'
  import { addPracticeNodes, practiceRequest } from './practiceNodes.svelte'

  /** Offers bots in a small room, and then shows the progress until every member votes. */
  let { step, host, status }: { step: CompanyStep; host: PracticeHost; status: Status } = $props()
  const { session } = useApp()

  /** How long the card stays once the user votes. */
  const SUCCESS_SHOWN_MS = 15_000
  const STAGES = ['offer', 'joining', 'waiting', 'voting']
  const needed = $derived(status.registration.membersNeeded)
  const [title, note] = $derived.by(() => {
    const { quorum, role, validator } = status
    const alone = host === 'server' ? text.serverVotesAlone : text.youVoteAlone
    const problem = (quorum.validators === 1 ? alone : text.tooFew)(needed)
    switch (step.kind) {
      case 'offer':
        return [problem, role === 'light' ? `${text.pitch} ${text.dataUse}` : text.pitch]
      case 'invite':
        return [problem, `${text.unavailable} ${role === 'light' ? text.inviteOthers : text.invite(step.missing)}`]
      case 'joining':
        return [text.joining(step.members, needed), text.runs[host]]
      case 'waiting': {
        const own = step.blocks === null ? text.votesSoon : text.votesIn(step.blocks)
        return [validator ? text.othersVoteSoon : own, text.inAdvance]
      }
      case 'voting':
        return [text.voting, text.quorum(quorum.needed, quorum.validators)]
    }
  })
  let card: HTMLElement
  const isVoting = $derived(step.kind === 'voting')
  $effect(() => {
    if (!isVoting) return
    const timer = setTimeout(() => (practiceRequest.height = null), SUCCESS_SHOWN_MS)
    // The request is complete. Nodes that leave later, as in a server restart, are not "joining".
    return () => {
      clearTimeout(timer)
      practiceRequest.height = null
    }
  })

  function add() {
    void addPracticeNodes(session, host)
    // The button disappears, so keep the keyboard's position on the card.
    void tick().then(() => card?.focus({ preventScroll: true }))
  }
</script>

<section class={step.kind} aria-label={text.label} tabindex="-1" bind:this={card}>
  <p role="status"><strong>{title}</strong> <span class="muted">{note}</span></p>
  {#if step.kind === 'offer' || step.kind === 'invite'}
    <div class="choices">
      {#if step.kind === 'offer'}
        <button class="button primary" type="button" onclick={add}
          >{host === 'server' && !status.validator ? text.addAndVote : text.add}</button
        >
      {/if}
      <CompanyChaosButton />
    </div>
    {#if practiceRequest.failure !== null}<p class="failure" role="alert">{practiceRequest.failure}</p>{/if}
  {:else}
    <progress value={STAGES.indexOf(step.kind)} max={STAGES.length - 1} aria-label={text.progress}></progress>
  {/if}
</section>

<style>
  section {
    display: grid;
    max-width: 36.5rem;
    margin-top: var(--gap-3);
    gap: var(--gap-2);
    align-content: center;
    min-height: 6.5rem;
    padding: var(--gap-3) var(--gap-4);
    border: 1px solid var(--accent);
    border-radius: var(--radius);
    background: var(--card);
    line-height: 1.35;
    outline: none;
  }
  .muted {
    display: block;
    font-size: var(--step-small);
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2);
  }
  .choices :global(.button) {
    flex: 1 1 auto;
    min-height: 48px;
  }
  progress {
    width: 100%;
    accent-color: var(--accent);
  }
  .invite {
    min-height: 0;
  }
  .voting {
    border-color: var(--good);
  }
  .voting strong {
    color: var(--good);
  }
  .voting progress {
    accent-color: var(--good);
  }
  .failure {
    color: var(--bad);
  }
  @media (max-width: 479px) {
    section {
      padding: var(--gap-2) var(--gap-3);
      font-size: 0.875rem;
    }
    .choices :global(.button) {
      padding-inline: var(--gap-2);
    }
  }
</style>
