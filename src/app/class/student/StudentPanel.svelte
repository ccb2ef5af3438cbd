<script lang="ts">
  import { untrack } from 'svelte'
  import { MediaQuery } from 'svelte/reactivity'
  import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
  import { withoutFences } from '#shared/classroom/questionParts'
  import { headcountOf } from '#shared/classroom/hall'
  import { needsVolunteer } from '#shared/classroom/readiness'
  import { levelProgress } from '#app/room/match/levelProgress.svelte.js'
  import { useApp } from '#app/session/appContext'
  import { classText } from '#app/i18n/class/classroom'
  import { hallText } from '#app/i18n/class/hall'
  import { studentText } from '#app/i18n/class/student'
  import { volunteerText } from '#app/i18n/class/volunteer'
  import { pauseText } from '#app/i18n/class/pausedRoom'
  import { avatarAt } from '#app/session/avatars/avatars'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { holdHeight } from '#app/ui/holdHeight'
  import FailedPart from '#app/ui/FailedPart.svelte'
  import { appHref, TRIAL_ID } from '#app/session/navigation/routes'
  import { appView } from '../../session/appView.svelte.ts'
  import NewAddressForm from '../address/NewAddressForm.svelte'
  import { connectionLostText, rulesText } from '../boardText.ts'
  import { classCardSpace, rememberClassCardHeight } from '../classCardSpace.svelte.ts'
  import { offeredCode } from '../../session/offeredCode.svelte.ts'
  import { whenLoaded } from '../../session/lazyLoading.ts'
  import { admission } from '../joining/admission.svelte.ts'
  import OutsideClass from '../joining/OutsideClass.svelte'
  import RefusedStudent from '../joining/RefusedStudent.svelte'
  import RejoinButton from '../joining/RejoinButton.svelte'
  import ReturnNotice from '../joining/ReturnNotice.svelte'
  import SomeoneElseButton from '../joining/SomeoneElseButton.svelte'
  import { pauseDetail } from '../pauseDetail.ts'
  import ByzantineVolunteer from './ByzantineVolunteer.svelte'
  import ClassLine from './ClassLine.svelte'
  import EarlierResultsButton from './EarlierResultsButton.svelte'
  import type { Student } from './student.svelte.ts'
  import StudentExperiment from './StudentExperiment.svelte'
  import StudentName from './StudentName.svelte'
  import StudentQuestion from './StudentQuestion.svelte'
  import VoteStatus from './VoteStatus.svelte'

  /** The class panel on a student's page, which shows the current question, experiment or result. */
  let { student }: { student: Student } = $props()
  const { session, clock, router } = useApp()
  const { client, board, me, question, vote, pause, experiment: running } = $derived(student)
  const { awaitsRestart, awaitsServer, isPenalised, isQuestionOpen, needsName } = $derived(student)

  const isOverApp = $derived(appView.title !== null)
  /** The application that the teacher shows, if the student has left it. */
  const leftApp = $derived(router.route.screen === 'apps' && router.route.id === board?.app?.id ? null : board?.app)
  const remainingMs = $derived(running === null ? 0 : Math.max(0, running.until - clock.seconds - client.aheadMs))
  /** How long the server must be silent before the page offers to look for it at a new address. */
  const OFFER_NEW_ADDRESS_MS = 8000
  const mayHaveMoved = $derived(
    client.lostSince !== null && board?.address !== '' && clock.seconds - client.lostSince >= OFFER_NEW_ADDRESS_MS
  )
  const isStranded = $derived(mayHaveMoved && session.node.peers.length === 0)
  const isCaught = $derived(me?.part === 'liar' && isPenalised)
  /** Whether the experiment stops this node from voting, which its heading then explains. */
  const isSilenced = $derived(isCaught || (client.follows && (me?.part === 'out' || running?.name === 'pause')))
  /** The vote's sentence changes by itself, so it goes below the buttons that it would otherwise move. */
  const isVoteBelow = $derived(running !== null || question !== null || board?.outcome != null)
  const match = $derived(board?.match?.isShown && !board.isOver ? board.match : null)
  /** A replay opens and closes, so the card cannot keep its height. */
  const hasMatch = $derived(match !== null && !isVoteBelow)
  const isIdle = $derived(!isVoteBelow && !match && !leftApp && !needsName && !board?.isOver)
  const isSlim = $derived(!isVoteBelow && !match && !needsName && !mayHaveMoved && !board?.isOver && !isPenalised)

  $effect(() => {
    if (board?.match?.isShown) levelProgress.followClass(board.match.level ?? 1)
  })

  const isPhone = new MediaQuery('(max-width: 719px), (max-height: 499px)')
  const isAtWork = $derived.by(() => {
    const { route } = router
    if (route.screen === 'apps') return route.id === TRIAL_ID
    return route.screen === 'memes' ? route.view === 'studio' : ['agent', 'match', 'lab'].includes(route.screen)
  })
  /** On a phone the card would push the work off the screen, so it is a line until the student opens it. */
  const isLine = $derived(
    isPhone.current && isAtWork && !isOverApp && !student.isCalled && !mayHaveMoved && !client.hasUnstoredInput
  )
  /** The screen on which the student has opened the line. */
  let openedOn = $state<string | null>(null)
  const isFolded = $derived(isLine && openedOn !== router.route.screen)

  /** What the card shows. Within one phase only its sentences change, and it keeps its height. */
  const phase = $derived(
    String([
      client.ownReturn,
      client.hasUnstoredInput,
      !client.otherDevice,
      isSlim,
      isQuestionOpen,
      needsName,
      question?.id,
      running?.since,
      leftApp?.id,
      pause === null,
      isOverApp,
      isLine,
      isFolded
    ])
  )
  let height = $state(0)
  $effect(() => {
    if (height > 0 && !isOverApp && (isFolded || !hasMatch)) rememberClassCardHeight(height)
  })
  function takeReservedSpace(card: HTMLElement): void {
    untrack(() => {
      if (classCardSpace.reserved > 0 && !isOverApp) card.style.minHeight = `${classCardSpace.reserved}px`
      classCardSpace.reserved = 0
    })
  }
</script>

{#snippet voteStatus()}
  {#if vote && !board?.isOver && !isSilenced && !awaitsRestart && !isStranded}
    <VoteStatus
      {vote}
      isExcluded={isPenalised}
      mayLock={student.mayLock}
      lost={student.lostTurn.current}
      isBrief={running !== null || isQuestionOpen || hasMatch}
    />
  {/if}
{/snippet}

{#snippet pauseNotice()}
  {#if board && pause}
    <p class="caution" role="status">
      <strong>{pauseText.heading}</strong>
      {pauseDetail(pause, board)}
    </p>
  {/if}
{/snippet}

{#snippet rejoin()}
  {#if isPenalised && me}
    {#if isOverApp || leftApp}<p>{studentText.rejoinToPlay}</p>{/if}
    <RejoinButton {client} />
  {/if}
{/snippet}

{#snippet backToApp()}
  {#if leftApp}
    <a
      class={['button', !isQuestionOpen && !isPenalised && 'primary']}
      href={appHref(leftApp.id)}
      onclick={() => student.dismissInterruption()}
    >
      {studentText.openApp(leftApp.title)}
    </a>
  {/if}
{/snippet}

{#snippet details(board: ClassBoard, me: ClassStudent)}
  <header class={['flow', 'apart', isVoteBelow && 'fixed']}>
    <!-- A notice below a question is out of sight on a phone. Here it takes no extra space. -->
    {#if isQuestionOpen && pause}
      <span class="where small near">{pauseText.stillAnswer}</span>
    {:else if board.rewoundTo !== null && !vote?.isTurnNear}
      <span class="where small near">{studentText.replay}</span>
    {:else if isVoteBelow && vote?.isTurnNear && vote.advice}
      <span class="where small near">
        {hallText.turnIsNear}
      </span>
    {:else}
      <span class="where small muted">{studentText.in(headcountOf(board).here)}</span>
    {/if}
    <span class="me">
      <Avatar known={avatarAt(me.face ?? me.place)} size="30px" eyes="open" />
      <strong translate="no" dir="auto">{me.name}</strong>
    </span>
  </header>
  {#if awaitsServer}
    <p role="status"><strong>{studentText.awaitsServer}</strong></p>
  {/if}
  {#if mayHaveMoved}
    <NewAddressForm name={me.name} />
  {:else if client.lostSince !== null}
    <p class="caution" role="status">{connectionLostText(board)}</p>
  {:else if awaitsRestart}
    <p class="caution" role="status">{studentText.back.awaitsRestart}</p>
  {:else if !isQuestionOpen}
    {@render pauseNotice()}
  {/if}
  {#if !isVoteBelow && !hasMatch}{@render voteStatus()}{/if}
  {#if board.isOver}
    {#await whenLoaded(import('../teacher/StudentSummary.svelte')) then { default: StudentSummary }}
      <StudentSummary {board} score={client.score} blocks={student.blocksAtEnd} />
    {/await}
  {:else if needsName}
    <StudentName {student} {board} {me} />
  {/if}
  {#if isPenalised && board.outcome?.name === 'lie'}<h2>{volunteerText.caught}</h2>{/if}
  {#if !(running && isCaught)}{@render rejoin()}{/if}
  {#if isVoteBelow && !isQuestionOpen}{@render backToApp()}{/if}
  {#if running && (me.part === 'liar' || needsVolunteer(board))}
    <ByzantineVolunteer {client} {board} {me} {isCaught} {remainingMs} canVolunteer={student.canVolunteer}>
      {@render rejoin()}
    </ByzantineVolunteer>
  {:else if running?.name === 'campaign'}
    {#await import('../campaign/StudentCampaign.svelte') then { default: StudentCampaign }}
      <StudentCampaign {board} {me} {remainingMs} />
    {:catch}
      <FailedPart />
    {/await}
  {:else if running}
    <StudentExperiment {client} {board} {me} {running} {remainingMs} />
  {:else if question || board.outcome}
    <StudentQuestion {client} {board} {me} isOpen={isQuestionOpen} />
  {:else if match}
    {#await import('../match/StudentMatch.svelte') then { default: StudentMatch }}
      <StudentMatch {board} {match} {client} />
    {:catch}
      <FailedPart />
    {/await}
    {@render backToApp()}
  {:else if leftApp}
    {@render backToApp()}
  {:else if isIdle}
    <p class="small muted">
      {#if admission.wasRecognised}<strong>{studentText.known.welcome(me.name)}</strong>{/if}
      {rulesText(board)}
      {studentText.teacherCan}
      {studentText.publicName(session.node.status?.name ?? '')}
      <span class="links">
        <button class="link" type="button" onclick={() => (student.isRenaming = true)}>{studentText.changeName}</button>
        <EarlierResultsButton />
        {#if admission.wasRecognised}<SomeoneElseButton {me} />{/if}
      </span>
    </p>
  {/if}
  {#if client.hasUnstoredInput}<p class="caution" role="status">{studentText.notStored}</p>{/if}
  {#if board.isOver}
    <p class="small links"><EarlierResultsButton /> <SomeoneElseButton {me} /></p>
  {:else if admission.wasRecognised && !isIdle && !needsName}
    <p class="small muted">{studentText.known.welcome(me.name)} <SomeoneElseButton {me} /></p>
  {/if}
  {#if isQuestionOpen && !awaitsRestart}{@render pauseNotice()}{/if}
  {#if !needsName}<ReturnNotice {client} />{/if}
  {#if isQuestionOpen}{@render backToApp()}{/if}
  {#if isVoteBelow || hasMatch}{@render voteStatus()}{/if}
{/snippet}

<!-- A live region speaks only of changes, so it must exist before the question does. -->
<p class="visually-hidden" aria-live="assertive" aria-atomic="true">
  {#if question && isQuestionOpen}{studentText.newQuestion(withoutFences(question.text), question.options.length)}{/if}
</p>
{#if board && me}
  <section
    class={['class', !isOverApp && ['card', isSlim && !isLine && 'slim', isLine && 'line', isFolded && 'folded']]}
    aria-label={classText.title}
    bind:offsetHeight={height}
    {@attach takeReservedSpace}
    {@attach hasMatch && !isFolded ? undefined : holdHeight(() => phase)}
  >
    {#if isLine}
      <ClassLine {student} bind:isOpen={() => !isFolded, isOpen => (openedOn = isOpen ? router.route.screen : null)} />
    {/if}
    {#if !isFolded}{@render details(board, me)}{/if}
  </section>
{:else if board && client.isHost}
  {#await whenLoaded(import('../HostPanel.svelte')) then { default: HostPanel }}<HostPanel {board} />{/await}
{:else if board}
  <p class="card">{studentText.removed}</p>
{:else if client.refusal}
  <RefusedStudent {student} refusal={client.refusal} />
{:else if client.lessonOutside}
  <OutsideClass {client} board={client.lessonOutside} />
{:else if client.hasAsked && (admission.student || offeredCode() !== '')}
  <p class="card small">
    {studentText.waiting.heading}
    {#if admission.student}
      {studentText.waiting.known(admission.student.name)} <EarlierResultsButton />
    {:else}
      {studentText.waiting.more}
    {/if}
  </p>
{/if}

<style>
  .class {
    display: grid;
    align-content: start;
    gap: var(--gap-3);
    border-color: var(--accent);
  }
  .slim {
    gap: var(--gap-2) var(--gap-5);
    padding-block: var(--gap-2);
  }
  .line {
    padding: var(--gap-1) var(--gap-3) var(--gap-3);
  }
  .folded {
    padding-block: var(--gap-1);
  }
  @media (min-width: 960px) {
    .slim {
      grid-template-columns: auto minmax(0, 1fr) minmax(0, 1fr);
      align-items: center;
    }
    .slim header {
      display: grid;
      gap: var(--gap-1);
    }
    .slim > :global(.caution) {
      grid-column: 1 / -1;
      order: 1;
    }
  }
  .fixed {
    flex-wrap: nowrap;
    min-width: 0;
  }
  .fixed .where {
    flex: 1 0 55%;
    align-content: center;
    min-height: 2.75em;
    line-height: 1.2;
  }
  .fixed .me,
  .fixed .me strong {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--gap-4);
  }
  @media print {
    .links {
      display: none;
    }
  }
  .near {
    padding-inline: var(--gap-2);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
    font-weight: 600;
  }
  .me {
    overflow-wrap: anywhere;
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  h2 {
    font-size: var(--step-2);
  }
</style>
