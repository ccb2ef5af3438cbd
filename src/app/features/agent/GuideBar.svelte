<script lang="ts">
  import { untrack } from 'svelte'
  import { guideText } from '../../i18n/agentGuide'
  import { useApp } from '../../shell/appContext'
  import { GUIDE_STEPS, type GuideStep } from './guideProgress'
  import { blockHref, parseRoute } from '../../shell/routes'
  import { Guide } from './guideState.svelte'
  import { browserStorage } from '../../session/browserStorage'

  /**
   * A bar that guides a new user through setting up a first agent. It appears above the current
   * screen, describes the next step and detects when the user has completed that step.
   */
  const { session, router, announcer, overlay } = useApp()
  const guide = new Guide(browserStorage())
  $effect(guide.follow)
  const { steps } = guideText

  const step = $derived(guide.step)
  const text = $derived(step === null ? null : steps[step])
  const route = $derived(router.route)
  const HREFS: Record<GuideStep, () => string> = {
    start: () => '#/agent',
    block: () => '#/',
    votes: () => blockHref(guide.progress.block ?? ''),
    meme: () => '#/memes',
    ally: () => '#/alliances'
  }
  const href = $derived(step === null ? '' : HREFS[step]())
  const isOnStepScreen = $derived(step !== 'votes' && step !== null && parseRoute(href).screen === route.screen)
  const hint = $derived.by(() => {
    if (step === 'meme' && guide.progress.meme !== null) return guideText.memeWaits
    if (step !== 'ally') return text?.todo ?? ''
    if (guide.progress.ally !== null) return guideText.allyWaits
    return session.live && session.node.agents.length < 2 ? guideText.noOtherAgents : steps.ally.todo
  })

  let memeThere = $state(false)
  const awaitedMemeId = $derived(session.live && guide.progress.passed.meme !== 'done' ? guide.progress.meme : null)
  const awaitsAlly = $derived(session.live && guide.progress.ally !== null && guide.progress.passed.ally !== 'done')
  const headHash = $derived(session.node.status?.headHash)

  // Pass each transaction that the user submits to the guide.
  $effect(() => {
    const { lastIntent: intent } = session.tab
    if (intent === null) return
    if (intent.kind !== 'meme') return untrack(() => guide.trackIntent(intent, null))
    void session.tab
      .ask(api => api.inspectMeme(intent.draft))
      .then(result => guide.trackIntent(intent, result.ok ? result.value.id : null))
  })
  $effect(() => {
    void headHash
    if (awaitedMemeId !== null)
      void session.tab.ask(api => api.meme(awaitedMemeId)).then(result => (memeThere = result.ok))
  })
  $effect(() => (awaitsAlly ? session.tab.social.subscribe() : undefined))
  $effect(() => {
    const facts = {
      agent: session.live ? session.node.agent : null,
      shownBlock: route.screen === 'block' ? route.id : null,
      isMemeOnChain: memeThere,
      alliances: session.node.social?.alliances ?? null
    }
    untrack(() => {
      const done = guide.update(facts).at(-1)
      if (done !== undefined) announcer.announceNow(steps[done].done)
    })
  })

  function leave() {
    session.settings.change({ guided: false })
    announcer.announceNow(guideText.left)
  }
  function close() {
    guide.restart()
    session.settings.change({ guided: false })
  }
  const statusOf = (each: GuideStep) => guide.progress.passed[each] ?? (each === step ? 'current' : 'open')
</script>

<section class="card stack" aria-label={guideText.label}>
  <div class="now">
    {#if text !== null && step !== null}
      <div class="copy">
        <p class="muted small">
          {guideText.label} · {guideText.place(GUIDE_STEPS.indexOf(step) + 1, GUIDE_STEPS.length)}
        </p>
        <h2>{text.name}</h2>
        <p>{hint}</p>
      </div>
      <div class="actions">
        {#if !isOnStepScreen}<a class="button primary" {href}>{text.go}</a>{/if}
        {#if step === 'ally' && session.live && session.node.agents.length < 2}
          <button class="button" type="button" onclick={() => (overlay.open = 'invite')}>{guideText.invite}</button>
        {/if}
        {#if step !== 'start'}<button class="button plain" type="button" onclick={() => guide.skip(step)}
            >{guideText.skip}</button
          >{/if}
        <button class="button plain" type="button" onclick={leave}>{guideText.leave}</button>
      </div>
    {:else}
      <div class="copy">
        <h2>{guideText.label}</h2>
        <p>{guideText.finished}</p>
      </div>
      <div class="actions">
        <a class="button primary" href="#/learn" onclick={close}>{guideText.next}</a>
        <button class="button plain" type="button" onclick={() => guide.restart()}>{guideText.again}</button>
        <button class="button plain" type="button" onclick={close}>{guideText.leave}</button>
      </div>
    {/if}
  </div>
  <details>
    <summary class="muted small">{guideText.all}</summary>
    <ol class="stack">
      {#each GUIDE_STEPS as each (each)}
        {@const stepStatus = statusOf(each)}
        <li class={stepStatus} aria-current={each === step ? 'step' : undefined}>
          <span class="mark" aria-hidden="true"
            >{stepStatus === 'done' ? '✓' : stepStatus === 'skipped' ? '–' : GUIDE_STEPS.indexOf(each) + 1}</span
          >
          <span>{steps[each].name} <span class="muted small">{guideText.stepState[stepStatus]}</span></span>
          {#if each === 'votes' && guide.progress.block !== null}<a href={blockHref(guide.progress.block)}
              >{steps.votes.go}</a
            >{/if}
        </li>
      {/each}
    </ol>
  </details>
</section>

<style>
  section {
    border-color: var(--accent);
  }
  .now {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-3) var(--gap-5);
  }
  .copy {
    display: grid;
    gap: var(--gap-1);
    flex: 1 1 20rem;
    max-width: 46rem;
  }
  .actions {
    align-items: center;
  }
  summary {
    width: fit-content;
    min-height: 28px;
  }
  ol {
    padding-top: var(--gap-2);
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  .current .mark {
    border-color: var(--accent);
    color: var(--accent);
  }
</style>
