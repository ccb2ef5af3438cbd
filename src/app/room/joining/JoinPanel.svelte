<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { useApp } from '../../session/appContext.ts'
  import { buildDiagnosticReport } from '../../session/diagnosticReport.ts'
  import { KEY_RUNS_ELSEWHERE, type StartStep } from '../../session/node/tabNode.svelte.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import { onChainNote } from '../../ui/nameFeedback.ts'
  import NameInput from '../../ui/NameInput.svelte'
  import { expectsClass } from '../../session/openClass.svelte.ts'
  import { whenLoaded } from '../../session/lazyLoading.ts'
  import { chosenName, joinUnderChosenName, selectSuggestion } from './chosenName.svelte.ts'
  import ServerWait from './ServerWait.svelte'
  import WithheldName from './WithheldName.svelte'
  import { useOtherParts } from '../otherParts.ts'

  /**
   * Starts this tab's node. It asks for a name, then shows the start-up steps, and then the error
   * if the start failed. It renders nothing once the node is running.
   */
  const { session, clock, overlay } = useApp()
  const { joinClassForm } = useOtherParts()
  const id = $props.id()

  const STEPS: StartStep[] = ['server', 'worker', 'node']
  /** If a start-up step takes longer than this, the panel explains the delay. */
  const SLOW_MS = 5000
  /**
   * How long the start may wait for browser storage before the user is offered a temporary
   * in-memory agent. The wait is long because the user keeps the stored agent only by waiting.
   */
  const OFFER_TEMPORARY_MS = 15_000
  const stepIndex = $derived(STEPS.indexOf(session.tab.step))
  const waitedMs = $derived(Math.max(0, clock.seconds - session.tab.stepSince))
  /** A light node follows the real room and neither makes blocks nor votes. */
  function joinAsLightNode() {
    void joinUnderChosenName(session, null, () => session.settings.change({ role: 'light' }))
  }
  function join(event: SubmitEvent) {
    event.preventDefault()
    void joinUnderChosenName(session)
  }
  const serverProblem = $derived(session.tab.step === 'server' ? session.tab.serverWait.problem : null)
  const lastEvent = $derived(session.node.events.at(-1)?.text)
</script>

{#snippet buttons()}
  <button class="button primary" type="submit">{commonText.now.join}</button>
  <button class="button plain" type="button" onclick={joinAsLightNode}>{commonText.now.watch}</button>
{/snippet}
{#snippet temporary()}
  {#if session.tab.blockedByStorage}
    <div class="temporary">
      <p class="muted small">{commonText.start.temporaryNote}</p>
      <button class="button" type="button" onclick={() => session.tab.joinTemporarily()}>
        {commonText.start.temporary}
      </button>
    </div>
  {/if}
{/snippet}

{#if session.tab.phase === 'simulation'}
  <div class="join">
    {#await whenLoaded(joinClassForm()) then { default: JoinClassForm }}<JoinClassForm />{/await}
    <!-- During a class, its own form asks for the name. -->
    {#if !expectsClass()}
      <form onsubmit={join} novalidate>
        {#if session.settings.name === null}
          <label class="small muted" for={id}>{commonText.now.name} {commonText.now.nameIsPublic}</label>
          <NameInput
            {id}
            autocomplete="nickname"
            enterkeyhint="go"
            onclick={selectSuggestion}
            note={onChainNote(chosenName.typed)}
            bind:value={chosenName.typed}
            bind:rejection={chosenName.rejection}
          >
            {@render buttons()}
          </NameInput>
          <WithheldName />
        {:else}
          <p class="flow">
            <span>
              {commonText.now.name} {commonText.now.nameIsPublic}: <strong><bdi>{session.settings.name}</bdi></strong>
            </span>
            {@render buttons()}
          </p>
        {/if}
      </form>
    {/if}
  </div>
{:else if session.tab.phase === 'starting'}
  {const heading = $derived(session.tab.isRestarting ? commonText.start.restarting : commonText.start.heading)}
  <section class="card steps" aria-label={heading}>
    <h2>{heading}</h2>
    <ol class="stack wide">
      {#each STEPS as step, i (step)}
        <li
          class={{ done: i < stepIndex, active: i === stepIndex }}
          aria-current={i === stepIndex ? 'step' : undefined}
        >
          <span class="mark" aria-hidden="true">{i < stepIndex ? '✓' : ''}</span>
          <span>
            {commonText.start.steps[step]}{#if i < stepIndex}
              <span class="visually-hidden">: {commonText.start.done}</span>
            {/if}
            {#if i === stepIndex && step === 'node' && lastEvent}<span class="muted small below">{lastEvent}</span>{/if}
            {#if i === stepIndex && waitedMs >= SLOW_MS}
              <span class="muted small below">
                {serverProblem ? '' : commonText.start.slow[step]}
                {commonText.start.elapsed(waitedMs)}.
              </span>
            {/if}
          </span>
        </li>
      {/each}
    </ol>
    {#if serverProblem}<ServerWait problem={serverProblem} />{/if}
    {#if waitedMs >= OFFER_TEMPORARY_MS}{@render temporary()}{/if}
  </section>
{:else if session.tab.phase === 'failed' && session.tab.key.locked}
  {#await whenLoaded(import('./UnlockPanel.svelte')) then { default: UnlockPanel }}
    <UnlockPanel agent={session.tab.key.locked} />
  {/await}
{:else if session.tab.phase === 'failed' && session.tab.failure?.code === 'key-lost'}
  {const { message } = $derived(session.tab.failure)}
  {#await whenLoaded(import('./LostKeyPanel.svelte')) then { default: LostKeyPanel }}
    <LostKeyPanel {message} />
  {/await}
{:else if session.tab.phase === 'failed' && session.tab.failure?.code === KEY_RUNS_ELSEWHERE}
  {#await whenLoaded(import('./KeyElsewherePanel.svelte')) then { default: KeyElsewherePanel }}
    <KeyElsewherePanel />
  {/await}
{:else if session.tab.phase === 'failed' && session.tab.failure}
  {const heading = $derived(session.tab.hasCrashed ? commonText.start.crashed : commonText.start.failed)}
  <section class="card failed stack wide" aria-label={heading}>
    <h2>{heading}</h2>
    <p>{overlay.loadFailures > 0 ? commonText.screenFailed : session.tab.failure.message}</p>
    {#if session.tab.failure.code === 'bad-name'}
      {#await whenLoaded(joinClassForm()) then { default: JoinClassForm }}
        <JoinClassForm />
      {/await}
    {/if}
    <div class="actions">
      {#if session.tab.failure.code === 'outdated'}
        <button class="button primary" type="button" onclick={() => location.reload()}>
          {commonText.start.reload}
        </button>
      {:else if session.tab.failure.code !== 'bad-name'}
        <button class="button primary" type="button" onclick={() => session.tab.retry()}>
          {session.tab.hasCrashed ? commonText.start.restart : commonText.start.retry}
        </button>
      {/if}
      <CopyButton
        text={() => buildDiagnosticReport(session, clock)}
        what={commonText.start.reportName}
        label={commonText.start.report}
      />
    </div>
    {@render temporary()}
  </section>
{/if}

<style>
  .join {
    flex: 1 1 26rem;
    max-width: 34rem;
    min-width: 0;
  }
  /* The field and both buttons share one row on a phone. */
  .join form :global(input) {
    flex: 1 1 6rem;
    width: 6rem;
    font-size: var(--step-0);
  }
  .join .plain {
    padding-inline: var(--gap-1);
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }
  ol {
    margin-top: var(--gap-3);
  }
  li {
    display: grid;
    grid-template-columns: 2rem 1fr;
    gap: var(--gap-2);
    color: var(--muted);
  }
  li.active {
    color: var(--text);
    font-weight: 600;
  }
  li .small {
    font-weight: 400;
  }
  .active .mark {
    border-color: var(--accent);
    animation: beat 1.2s ease-in-out infinite alternate;
  }
  @keyframes beat {
    to {
      box-shadow: 0 0 0 5px var(--accent-soft);
    }
  }
  .temporary {
    display: grid;
    justify-items: start;
    gap: var(--gap-2);
  }
  .steps .temporary {
    margin-top: var(--gap-4);
  }
  .failed {
    border-color: var(--bad);
  }
  /* The whole list would cover the ring. */
  @media (max-width: 719px) {
    li:not(.active) {
      display: none;
    }
  }
</style>
