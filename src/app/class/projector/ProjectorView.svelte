<script lang="ts">
  import type { ClassAddress } from '#shared/classroom/classAddress'
  import type { ClassBoard } from '#shared/classroom/classroom'
  import type { ClassInvitation } from '#shared/classroom/group'
  import { partsOf } from '#shared/classroom/questionParts'
  import { classAppText } from '#app/i18n/class/classApps'
  import { classText } from '#app/i18n/class/classroom'
  import { pauseText } from '#app/i18n/class/pausedRoom'
  import { thisRoom } from '#app/session/thisRoom.svelte.js'
  import FailedPart from '#app/ui/FailedPart.svelte'
  import { fitToScreen } from './fitToScreen.ts'
  import HallCrowd from './HallCrowd.svelte'
  import HallView from './HallView.svelte'
  import LiveChain from './LiveChain.svelte'
  import PartitionView from './PartitionView.svelte'
  import StudentGrid from './StudentGrid.svelte'
  import { addressWarning } from '../address/addressWarning.ts'
  import { answeredText, headline, rulesText } from '../boardText.ts'
  import { voterCountText } from '../classStatus.ts'
  import { pauseDetail } from '../pauseDetail.ts'
  import ExperimentResult from '../experiments/ExperimentResult.svelte'
  import JoinInstructions from './JoinInstructions.svelte'
  import QuestionDetails from '../questions/QuestionDetails.svelte'
  import ProjectedQuestion from './ProjectedQuestion.svelte'

  /**
   * The projector view of a class. The question, the join instructions and the students keep fixed
   * positions. `remainingMs` is the time left in the running experiment, and `notice` explains why
   * the board is not live. `isLost` means that the host has stopped responding. `app` runs beside
   * the class, which a replay leaves out.
   */
  let {
    board,
    app,
    remainingMs = null,
    notice = null,
    advertised,
    invitation,
    isLost
  }: {
    board: ClassBoard
    app?: ClassBoard['app']
    remainingMs?: number | null
    notice?: string | null
    advertised: ClassAddress | null
    invitation: ClassInvitation | null
    isLost: boolean
  } = $props()
  const warning = $derived(addressWarning(advertised))
  const hasNoAddress = $derived(advertised !== null && (isLost || advertised.offline !== undefined))
  const isIdle = $derived(!board.question && !board.outcome && !board.experiment && !board.isOver)
  const isEmpty = $derived(isIdle && board.pupils.length === 0)
  /** While a hall fills, or the teacher asks for it, the QR code must be large enough for the back rows. */
  const isInviting = $derived(
    (board.showsJoinCode === true || (isIdle && board.isFilling === true && app === undefined)) &&
      advertised !== null &&
      !hasNoAddress
  )
  /** More names than this cannot be read from the back of a room. */
  const MAX_STUDENTS_IN_GRID = 64
  /** A longer heading, such as the teacher's own question, is set in smaller type. */
  const MAX_LARGE_HEADING_LENGTH = 75
  /** Classes saved by older versions still have their last question and outcome after the end. */
  const { experiment, outcome, question } = $derived(
    board.isOver ? { experiment: null, outcome: null, question: null } : board
  )
  // A pause has nothing to compare, so the students and the resumed chain stay in view.
  const hasComparison = $derived(outcome !== null && outcome.name !== 'pause')
  const showsResult = $derived(experiment === null && (hasComparison || question?.counts != null))
  /** Under a question, a count of voters would read as the number of students who may answer. */
  const countsText = $derived.by(() => {
    if (question?.about === null && showsResult) return answeredText(board)
    if (question === null || experiment !== null || showsResult) return voterCountText(board)
    // A prediction needs the number of voters, which a committee's ring already shows.
    return question.about === null || board.committee
      ? classText.everyoneAnswers
      : `${classText.everyoneAnswers} ${voterCountText(board)}`
  })
  const isAboutQuestion = $derived(
    question !== null && experiment === null && (outcome === null || question.counts !== null)
  )
  /** Code and statements stand beside the answers, and take the place of the students and the chain. */
  const hasDetails = $derived(isAboutQuestion && !isInviting && partsOf(question!.text).heading !== question!.text)
  /** So do answers with more characters than this. */
  const MAX_OPTIONS_LENGTH_ABOVE_CLASS = 600
  const fillsScreen = $derived(
    hasDetails || (isAboutQuestion && !isInviting && question!.options.join('').length > MAX_OPTIONS_LENGTH_ABOVE_CLASS)
  )
  /** Changes whenever the teacher's own question takes another amount of space. */
  const ownQuestionState = $derived(
    isAboutQuestion && question?.about === null
      ? String([question.id, showsResult, isInviting, board.paused !== null])
      : ''
  )
  /** A question, its answers and the large QR code need the whole screen. */
  const showsApp = $derived(app !== undefined && !isInviting && !isAboutQuestion)
  /** During a split, each half has its own copy of the application. */
  const splitsApp = $derived(showsApp && experiment?.halves != null && app?.halves !== undefined)
  const isAppBeside = $derived(showsApp && !splitsApp)
  const title = $derived.by(() => {
    if (app === undefined || !showsApp || !isIdle) return headline(board)
    return { heading: classAppText.credit(app.title, board.namesHidden ? null : app.author), more: '' }
  })
  /** Beside an application, more names than this would be too small. The QR code takes their place. */
  const MAX_STUDENTS_BESIDE_APP = 8
  const invitesBesideApp = $derived(
    showsApp && !experiment?.halves && !showsResult && (isEmpty || board.pupils.length > MAX_STUDENTS_BESIDE_APP)
  )
</script>

<div
  class={[
    'projector',
    { 'with-app': isAppBeside, 'with-split-app': splitsApp, 'with-result': showsApp && showsResult }
  ]}
  {@attach view => (ownQuestionState === '' ? undefined : fitToScreen(view))}
>
  <header>
    <div>
      {#if isIdle && !showsApp && thisRoom.info?.title}
        <p class="room truncate" translate="no"><bdi>{thisRoom.info.title}</bdi></p>
      {/if}
      <h1 tabindex="-1" class={{ long: title.heading.length > MAX_LARGE_HEADING_LENGTH }}>{title.heading}</h1>
      {#if notice}
        <p class="notice" role="status">
          {notice}
        </p>
      {:else if title.more && !(hasNoAddress && title.more === classText.open)}
        <p>{title.more}</p>
      {/if}
      {#if !isEmpty}
        <p class="counts">
          {countsText}{#if isIdle && !showsApp}
            &ensp;<span class="rules">
              {rulesText(board)}
            </span>
          {/if}{#if remainingMs !== null}&ensp;<span class="left">{classText.left(remainingMs)}</span>{/if}
        </p>
      {/if}
    </div>
    {#if showsApp ? isIdle && !invitesBesideApp : !isEmpty && !isInviting}
      <JoinInstructions {advertised} {invitation} {isLost} size={isIdle && !showsApp ? 'roomy' : 'compact'} />
    {/if}
  </header>
  {#if app}
    <aside hidden={!isAppBeside} aria-label={app.title}>
      {#await import('../apps/WatchedApp.svelte') then { default: WatchedApp }}
        {#key app.launch}<WatchedApp {app} {board} place="projector" />{/key}
      {:catch}
        <FailedPart />
      {/await}
    </aside>
  {/if}
  <main class={{ 'with-details': hasDetails }}>
    {#if board.paused}
      <p class="warning" role="status">
        <strong>{pauseText.heading}</strong>
        {pauseDetail(board.paused, board, board.namesHidden)}
      </p>
    {:else if experiment?.obstacle}
      <p class="warning" role="status">
        <strong>{classText.readiness.running}</strong>
        {classText.readiness.obstacles[experiment.obstacle]}
      </p>
    {/if}
    {#if question && hasDetails}<QuestionDetails text={question.text} />{/if}
    {#if question && !showsResult && !isInviting && !showsApp}
      <ProjectedQuestion {board} {question} isCompact={experiment !== null} />
    {/if}
    <div class="stage" hidden={fillsScreen && !showsResult}>
      {#if isInviting && !isEmpty}
        <div class="inviting">
          <JoinInstructions {advertised} {invitation} {isLost} size="hall" />
          {#if question && !showsResult}
            <ProjectedQuestion {board} {question} isCompact={experiment !== null} />
          {:else}
            <HallCrowd {board} />
          {/if}
        </div>
      {:else if experiment?.halves}
        <PartitionView {board} halves={experiment.halves} isNarrow={isAppBeside} app={splitsApp ? app : undefined} />
      {:else if experiment?.campaign}
        {#await import('../campaign/CampaignView.svelte') then { default: CampaignView }}
          <CampaignView {board} campaign={experiment.campaign} isNarrow={showsApp} />
        {:catch}
          <FailedPart />
        {/await}
      {:else if showsResult}
        <ExperimentResult {board} {outcome} question={showsApp ? null : question} />
      {:else if invitesBesideApp}
        <div class="beside"><JoinInstructions {advertised} {invitation} {isLost} size="hall" /></div>
      {:else if isEmpty}
        <div class="empty">
          <JoinInstructions {advertised} {invitation} {isLost} size="big" />
          {#if warning !== null && !hasNoAddress}<p class="notice">{warning}</p>{/if}
        </div>
      {:else if (board.committee && !showsApp) || board.pupils.length > MAX_STUDENTS_IN_GRID}
        <HallView {board} />
      {:else}
        <StudentGrid {board} students={board.pupils} showsServer={experiment !== null && board.tally !== undefined} />
      {/if}
    </div>
    {#if board.app?.waiting?.neither}
      <p class="outside">
        {classAppText.waitingOutside(board.app.waiting.neither)}
      </p>
    {/if}
    {#if !experiment?.halves && !showsResult && !isEmpty && !isInviting && !fillsScreen && board.blocks.length > 0}
      <LiveChain {board} isNarrow={showsApp} />
    {/if}
  </main>
</div>

<style>
  /*
   * One em is an eightieth of the width of a 16:9 screen, so the whole view scales with the
   * projector.
   */
  .projector {
    display: grid;
    --result-ground: var(--ground);
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.9em;
    height: 100dvh;
    min-height: 45em;
    padding: 1.1em 2.4em 1.2em;
    font-size: calc(var(--fit, 1) * max(10px, min(1.25vw, 100vh / 45.1)));
  }
  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 2em;
    align-items: start;
  }
  h1 {
    font-size: 2.7em;
    line-height: 1.1;
    letter-spacing: -0.02em;
    overflow-wrap: anywhere;
  }
  .long {
    font-size: 2.1em;
  }
  header p {
    max-width: none;
    margin-top: 0.15em;
    color: var(--muted);
    font-size: 1.5em;
    line-height: 1.25;
  }
  header .room {
    margin-top: 0;
    color: var(--accent);
    font-weight: 700;
  }
  header .counts {
    color: var(--text);
    font-weight: 700;
  }
  .rules {
    display: inline-block;
    color: var(--muted);
    font-weight: 400;
  }
  .left {
    color: var(--accent);
    white-space: nowrap;
    font-variant-numeric: tabular-nums;
  }
  .empty p {
    font-size: 1.5em;
  }
  header .notice,
  .notice {
    color: var(--accent);
    font-weight: 700;
  }
  .outside {
    color: var(--warn);
    font-size: 2.2em;
    font-weight: 700;
    text-align: center;
  }
  .warning {
    max-width: none;
    padding: 0.25em 0.7em;
    border: 2px solid var(--warn);
    border-radius: 0.6em;
    background: var(--warn-soft);
    font-size: 1.4em;
    line-height: 1.25;
  }
  main {
    display: flex;
    flex-direction: column;
    gap: 0.8em;
  }
  .stage {
    display: grid;
    flex: 1 1 0;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
  }
  .stage[hidden] {
    display: none;
  }
  .empty {
    display: grid;
    place-content: center;
    justify-items: center;
    gap: 2em;
  }
  .inviting {
    container-type: size;
    display: grid;
    grid-template: minmax(0, 1fr) / auto minmax(0, 1fr);
    gap: 3em;
  }
  .inviting > :global(:last-child) {
    align-content: center;
  }
  .beside {
    container-type: size;
    display: grid;
  }
  /* The application takes the whole height and two thirds of the width. */
  @media (min-width: 720px) {
    .with-app {
      grid-template-columns: minmax(0, 1fr) 25em;
      gap: 0.6em 1.6em;
      padding: 1em 1.4em;
    }
    .with-result {
      grid-template-columns: minmax(0, 1fr) 34em;
    }
    .with-app aside {
      grid-area: 1 / 1 / -1;
    }
    .with-app header {
      grid-template-columns: minmax(0, 1fr);
      gap: 0.5em;
    }
    .with-app h1 {
      font-size: 2em;
    }
    .with-app header p,
    .with-app .outside {
      font-size: 1.3em;
    }
    .with-app header :global(section) {
      justify-content: space-between;
      text-align: start;
    }
    .with-app header :global(section.compact .join-code) {
      font-size: 1.9em;
    }
    /* The header takes two lines, and leaves the height to the halves' applications. */
    .with-split-app {
      gap: 0.5em;
      padding: 0.8em 1.4em;
    }
    .with-split-app header {
      grid-template-columns: minmax(0, 1fr);
    }
    .with-split-app header > div {
      display: flex;
      flex-wrap: wrap;
      align-items: baseline;
      column-gap: 1em;
    }
    .with-split-app h1 {
      font-size: 2em;
    }
    .with-split-app header p,
    .with-split-app .outside {
      font-size: 1.3em;
    }
    .with-split-app .counts {
      flex-basis: 100%;
    }
    .with-split-app main {
      gap: 0.3em;
    }
    .with-details {
      display: grid;
      grid-template-columns: minmax(0, 1.2fr) minmax(0, 1fr);
      align-content: start;
      align-items: start;
      column-gap: 2em;
    }
    .with-details .warning {
      grid-column: 1 / -1;
    }
    .with-details :global(.question-details) {
      font-size: 1.45em;
    }
    .with-details :global(.options li) {
      min-width: 100%;
    }
    .with-details .stage {
      font-size: 0.8em;
    }
    .with-result main {
      font-size: 0.8em;
    }
  }
  @media (max-width: 719px) {
    aside {
      height: 28rem;
    }
    .inviting,
    .beside {
      container-type: normal;
      grid-template: none / minmax(0, 1fr);
    }
    .projector {
      height: auto;
      padding: 1em;
      font-size: var(--step-small);
    }
    header {
      grid-template-columns: minmax(0, 1fr);
    }
    .stage {
      flex: none;
    }
  }
</style>
