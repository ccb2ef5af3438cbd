<script lang="ts">
  import { untrack } from 'svelte'
  import type { ExperimentName, OwnQuestion, TeacherCommand } from '#shared/classroom/classroom'
  import type { Hex } from '#shared/hex'
  import { isHall } from '#core/classroom/hall'
  import { weighSplit } from '#core/classroom/halves'
  import { DEFAULT_COMMITTEE_SIZE } from '#core/limits'
  import { readinessOf } from '#core/classroom/readiness'
  import { classAppText } from '#app/i18n/class/classApps'
  import { classText as c } from '#app/i18n/class/classroom'
  import { hallText } from '#app/i18n/class/hall'
  import FailedPart from '#app/ui/FailedPart.svelte'
  import { appText } from '#app/i18n/room/apps'
  import { rosterText } from '#app/i18n/class/roster'
  import { ElementVisibility } from '#app/ui/elementVisibility.svelte.js'
  import { teacherText } from '#app/i18n/class/teacherScreen'
  import type { ClassClient } from '../classClient.svelte'
  import { ClassHistory } from '../classHistory.svelte'
  import { connectionLostText, rulesText } from '../boardText'
  import { attendanceText, voterCountText } from '../classStatus'
  import { presentStudents } from '../presentStudents'
  import AddressPicker from '../address/AddressPicker.svelte'
  import TeacherApps from '../apps/TeacherApps.svelte'
  import { loadArrangedHalves, storeArrangedHalves } from './arrangedHalves'
  import LessonCard from './LessonCard.svelte'
  import PausedRoom from '../PausedRoom.svelte'
  import PartitionEditor from './PartitionEditor.svelte'
  import OverloadNotice from './OverloadNotice.svelte'
  import ReadinessNotice from './ReadinessNotice.svelte'
  import ResultsDownload from './ResultsDownload.svelte'
  import ReturnRequests from './ReturnRequests.svelte'
  import RulesForm from './RulesForm.svelte'
  import SimulatedStudents from './SimulatedStudents.svelte'
  import StudentList from './StudentList.svelte'
  import TeacherMemes from './TeacherMemes.svelte'
  import TeacherPhoneCode from './TeacherPhoneCode.svelte'
  import RewindSlider from '../projector/RewindSlider.svelte'

  /**
   * The teacher's screen. The experiments and the questions are listed below the lesson card.
   */
  let { client, now }: { client: ClassClient; now: number } = $props()
  const board = $derived(client.board!)
  const classHistory = new ClassHistory()
  const HISTORY_POLL_MS = 5000
  /** After this long without a reply, the teacher is told that a command is still on its way. */
  const SLOW_COMMAND_MS = 3000
  /** A shorter time would be worded as "now". */
  const MIN_REPLAY_AGE_MS = 2000

  // After a reload, the split's tile opens again if the teacher had arranged its halves.
  let picked = $state<ExperimentName | null>(loadArrangedHalves() === null ? null : 'split')
  let chosen = $state<Hex[]>([])
  let rejection = $state('')
  let isConfirmingNewRoom = $state(false)
  let isConfirmingEnd = $state(false)
  let isOpening = $state(false)
  let offersPhone = $state(false)
  let offerCount = $state(0)
  let returnsCard = $state<HTMLElement>()
  const returnsVisibility = new ElementVisibility()
  let lessonCard: LessonCard
  let teacherApps = $state<TeacherApps>()

  $effect(() => {
    void classHistory.fetch()
    const timer = setInterval(() => void classHistory.fetch(), HISTORY_POLL_MS)
    return () => clearInterval(timer)
  })

  $effect(() => {
    if (picked !== 'split') storeArrangedHalves(null)
  })

  $effect(() => {
    if (!isAnswering) isConfirmingEnd = false
  })

  // Once the class is back, the screen shows what has arrived, and these notices are no longer true.
  const isConnected = $derived(client.error === null)
  $effect(() => {
    if (isConnected && [teacherText.notSent, appText.unconfirmed].includes(untrack(() => rejection))) rejection = ''
  })

  const offered = $derived<readonly ExperimentName[]>(client.hasBacking ? [...c.order, 'campaign'] : c.order)
  const running = $derived(board.experiment)
  const isBusy = $derived(running !== null)
  const about = $derived(board.question?.about ?? null)
  /**
   * The lesson step: 0 is idle, 1 collects predictions, 2 runs the experiment, and 3 compares the
   * predictions with the outcome.
   */
  const step = $derived(isBusy ? 2 : board.outcome !== null ? 3 : board.question !== null ? 1 : 0)
  const present = $derived(presentStudents(board))

  const lacksCommittee = $derived(
    board.everyoneVotes === true && present.filter(({ votes }) => votes).length > DEFAULT_COMMITTEE_SIZE
  )
  const readinessFor = (name: ExperimentName) => readinessOf(name, board, picked === name ? chosen : [])
  /**
   * The warning on the lesson card. It is about the experiment that the class is predicting, or
   * about the number of voters in general. Any other experiment shows its warning on its own tile.
   */
  const unready = $derived(
    step === 1 && about !== null
      ? readinessFor(about)
      : step === 0 && picked === null && !board.paused && !board.isOver
        ? readinessOf('out', board)
        : null
  )

  async function sendCommand(command: TeacherCommand): Promise<boolean> {
    // A new room has its own sign of progress.
    const slow = setTimeout(() => isOpening || (rejection = teacherText.stillSending), SLOW_COMMAND_MS)
    const failure = await client.send(command)
    clearTimeout(slow)
    rejection = failure === '' ? teacherText.notSent : (failure ?? '')
    return failure === null
  }
  function unpick() {
    picked = null
    chosen = []
  }
  async function begin(name: ExperimentName) {
    if (await sendCommand({ kind: 'begin', name, who: picked === name ? chosen : [] })) {
      unpick()
      await lessonCard.show()
    }
  }
  async function ask(name: ExperimentName) {
    const { ask: usualText, options } = c.experiments[name]
    // Halves that the teacher has arranged can have another right answer than even ones.
    const isArranged = name === 'split' && picked === name && loadArrangedHalves() !== null
    const text = isArranged ? c.askSplitOf(weighSplit(chosen, board).votes) : usualText
    picked = name
    if (await sendCommand({ kind: 'ask', about: name, text, options: [...options], keepsAnswers: true }))
      await lessonCard.show()
  }
  async function askOwn({ correct, options, text }: OwnQuestion): Promise<boolean> {
    const isAsked = await sendCommand({ kind: 'ask', about: null, text, options, correct, keepsAnswers: true })
    if (isAsked) await lessonCard.show()
    return isAsked
  }
  /** The summaries tell each student whether their answer is right, which *Continue the class* cannot take back. */
  const isAnswering = $derived(about === null && board.question?.counts === null && board.question.answers > 0)
  function toggleEnd() {
    isConfirmingEnd = false
    void sendCommand({ kind: 'end', back: board.isOver })
  }
  async function openNextRoom() {
    isConfirmingNewRoom = false
    isOpening = true
    await sendCommand({ kind: 'next' })
    isOpening = false
  }
</script>

<div class={['teacher', { hall: isHall(board) }]}>
  <header class="flow apart">
    <div>
      <a class="back" href="#/">‹ {c.mainPage}</a>
      <h1 tabindex="-1" translate="no">{c.code(board.joinCode)}</h1>
      <p class="muted attendance">
        {attendanceText(board)}
        {#if board.pupils.length > 0}<strong>{voterCountText(board)}</strong>{/if}
        {rulesText(board)}
      </p>
      {#if board.address === ''}
        <p class="small muted">{c.tabsOnly} <a href="#/" target="_blank">{c.openTab}</a></p>
      {/if}
      {#if client.advertised}<AddressPicker {client} advertised={client.advertised} />{/if}
    </div>
    <div class="actions">
      <a class="button" href="#/class{client.projectorKey && `/projector=${client.projectorKey}`}" target="_blank">
        {c.projector}
      </a>
      {#if client.advertised}
        <button
          class="button"
          type="button"
          onclick={() => sendCommand({ kind: 'invite', back: board.showsJoinCode === true })}
        >
          {board.showsJoinCode ? teacherText.shrink : teacherText.enlarge}
        </button>
      {/if}
      {#if client.advertised}
        <button
          class="button phone"
          type="button"
          aria-expanded={offersPhone}
          onclick={() => (offersPhone = !offersPhone)}
        >
          {teacherText.phone.open}
        </button>
      {/if}
      <button class="button" type="button" onclick={() => (isAnswering ? (isConfirmingEnd = true) : toggleEnd())}>
        {board.isOver ? c.goOn : c.endClass}
      </button>
      <button class="button" type="button" disabled={isOpening} onclick={() => (isConfirmingNewRoom = true)}>
        {isOpening ? c.opening : c.next}
      </button>
    </div>
  </header>
  {#if offersPhone && client.advertised}
    <TeacherPhoneCode advertised={client.advertised} secret={client.secret!} onclose={() => (offersPhone = false)} />
  {/if}
  {#if isConfirmingEnd}
    <section class="card sure stack wide" role="alert" aria-label={c.endClass}>
      <p>{teacherText.end.sure}</p>
      <div class="actions">
        <button class="button primary" type="button" onclick={() => (isConfirmingEnd = false)}>
          {teacherText.end.no}
        </button>
        <button class="button" type="button" onclick={toggleEnd}>{teacherText.end.yes}</button>
      </div>
    </section>
  {/if}
  {#if isConfirmingNewRoom}
    <section class="card sure stack wide" role="alert" aria-label={c.next} tabindex="-1" {@attach card => card.focus()}>
      <p>{c.nextSure}</p>
      <div class="actions">
        <button class="button primary" type="button" onclick={openNextRoom}>{c.nextYes}</button>
        <button class="button" type="button" onclick={() => (isConfirmingNewRoom = false)}>{c.goOn}</button>
      </div>
    </section>
  {/if}
  <main class="stack far">
    {#if client.saveFailure}<p class="caution" role="alert">{client.saveFailure}</p>{/if}
    {#if lacksCommittee}<p class="caution">{hallText.noCommittee}</p>{/if}
    {#if client.noAnchor}
      <p class="small muted">
        {teacherText.noAnchor}
        {#if client.noAnchor.isNextAnchored}{teacherText.nextIsAnchored}{/if}
      </p>
    {/if}
    {#if board.paused}
      <PausedRoom
        {board}
        pause={board.paused}
        onrestart={() => sendCommand({ kind: 'restart' })}
        onnewroom={() => (isConfirmingNewRoom = true)}
      />
    {/if}
    <LessonCard
      bind:this={lessonCard}
      {board}
      {now}
      {step}
      hasPicked={picked !== null}
      prepared={client.prepared?.questions ?? []}
      {sendCommand}
      onbegin={begin}
      onask={askOwn}
    >
      <!-- More students would make an overloaded room worse, so that advice must give way. -->
      {#if board.isOverloaded && !running}
        <OverloadNotice {board} {sendCommand} />
      {:else if unready}
        <ReadinessNotice {board} {sendCommand} {unready} isGeneral={step === 0} />
      {/if}
      {#if client.error}<p class="caution">{connectionLostText(board)}</p>{/if}
    </LessonCard>
    {#if board.isOver}<ResultsDownload {client} {sendCommand} />{/if}

    <section aria-label={c.experimentsTitle}>
      <h2>{c.experimentsTitle}</h2>
      <ul class="tiles">
        {#each offered as name (name)}
          {const { name: title, about: what, options } = $derived(c.experiments[name])}
          <li
            class={[
              'card',
              picked === name && 'picked',
              picked === name && name === 'split' && !isBusy && 'wide',
              running?.name === name && 'running'
            ]}
          >
            <button
              class="tile"
              type="button"
              aria-pressed={picked === name}
              disabled={isBusy}
              onclick={() => ((picked = picked === name ? null : name), (chosen = []))}
            >
              <strong>{title}</strong><span class="small muted">{what}</span>
            </button>
            {#if picked === name && !isBusy}
              {const isAsked = $derived(step === 1 && about === name)}
              {const hasPrediction = $derived(options.length > 0)}
              {const warning = $derived(isAsked ? null : readinessFor(name))}
              {#if name === 'split'}<PartitionEditor {board} bind:left={chosen} />{/if}
              {#if warning}<ReadinessNotice {board} {sendCommand} unready={warning} />{/if}
              <!-- After the first step, the lesson card has the highlighted button. -->
              <div class="actions">
                {#if hasPrediction && !isAsked}
                  <button class={['button', { primary: step === 0 }]} type="button" onclick={() => ask(name)}>
                    {c.askIt}
                  </button>
                {/if}
                <button
                  class={['button', { primary: step === 0 && !hasPrediction }]}
                  type="button"
                  onclick={() => begin(name)}
                >
                  {c.doIt}
                </button>
              </div>
            {/if}
          </li>
        {/each}
      </ul>
    </section>

    <!-- The projector shares this screen's code, and needs none of the readers of questions. -->
    {#await import('../questions/PreparedQuestions.svelte')}
      {@render questionsPlace()}
    {:then { default: PreparedQuestions }}
      {#if client.prepared}
        <PreparedQuestions {client} questions={client.prepared.questions} onask={askOwn} />
      {:else}
        {@render questionsPlace()}
      {/if}
    {:catch}
      <FailedPart />
    {/await}

    {#if client.advertised}
      <section class="card match" aria-label={teacherText.match.title}>
        <h2>{teacherText.match.title}</h2>
        {#if board.match}
          {#await import('../match/TeacherMatch.svelte') then { default: TeacherMatch }}
            <TeacherMatch {client} match={board.match} {sendCommand} />
          {:catch}
            <FailedPart />
          {/await}
        {:else}
          <p class="small muted">{teacherText.match.more}</p>
          <p>
            <button class="button" type="button" onclick={() => sendCommand({ kind: 'match', step: 'open' })}>
              {teacherText.match.open}
            </button>
          </p>
        {/if}
      </section>
    {/if}

    {#if client.advertised && client.secret}
      <TeacherApps
        bind:this={teacherApps}
        bind:offerCount
        {board}
        secret={client.secret}
        errors={client.appErrors}
        onfailure={message => (rejection = message)}
      />
    {/if}

    <section class="card">
      <h2>{c.rewind} <span class="small muted">{c.rewindMore}</span></h2>
      <RewindSlider
        {classHistory}
        at={board.rewoundTo}
        {now}
        named={board}
        onseek={to => sendCommand({ kind: 'wind', to })}
      />
    </section>

    {#if !board.isOver}<ResultsDownload {client} {sendCommand} />{/if}

    <details class="card">
      <summary><strong>{c.rules}</strong></summary>
      <RulesForm {board} {sendCommand} />
    </details>
    <TeacherMemes {board} {sendCommand} />
    <section class="card">
      <h2>{c.orderTitle}</h2>
      <label class="check">
        <input
          type="checkbox"
          checked={board.studioLocked}
          onchange={event => sendCommand({ kind: 'order', studioLocked: event.currentTarget.checked })}
        />
        {c.lockStudio}
      </label>
      <label class="check">
        <input
          type="checkbox"
          checked={board.namesHidden}
          onchange={event => sendCommand({ kind: 'order', namesHidden: event.currentTarget.checked })}
        />
        {c.hideNames}
      </label>
      <p class="small muted">{c.can}</p>
    </section>
  </main>
  <aside class="stack far">
    {#if offerCount > 0}
      <button class="button primary offers" type="button" onclick={() => teacherApps?.showOffers()}>
        {classAppText.seeOffers(offerCount)}
      </button>
    {/if}
    {#if client.returns.length > 0}
      <div class="returns" bind:this={returnsCard} {@attach returnsVisibility.watch}>
        <ReturnRequests {board} requests={client.returns} {sendCommand} />
      </div>
    {/if}
    {#if board.simulated}<SimulatedStudents {board} simulated={board.simulated} {sendCommand} />{/if}
    <div class="card students">
      <StudentList
        {board}
        bind:chosen
        isSelecting={picked === 'out' || picked === 'third' || picked === 'slow'}
        {sendCommand}
      />
    </div>
  </aside>
  <div class="notices stack">
    {#if client.returns.length > 0 && !returnsVisibility.isVisible}
      <button class="button primary" type="button" onclick={() => returnsCard?.scrollIntoView()}>
        {rosterText.requests.see(client.returns.length)}
      </button>
    {/if}
    {#if board.rewoundTo !== null}
      <div class="card replay flow apart">
        <p role="status">{teacherText.replay.notice(c.ago(Math.max(MIN_REPLAY_AGE_MS, now - board.rewoundTo)))}</p>
        <button class="button" type="button" onclick={() => sendCommand({ kind: 'wind', to: null })}>
          {teacherText.replay.end}
        </button>
      </div>
    {/if}
    {#if rejection}
      <div class="card rejection flow apart">
        <p class="error" role="alert">{rejection}</p>
        <button class="button" type="button" onclick={() => (rejection = '')}>{teacherText.dismiss}</button>
      </div>
    {/if}
  </div>
</div>

<!-- Holds the place of the questions while they load, so that no control below them moves under the pointer. -->
{#snippet questionsPlace()}
  <details class="card" style:visibility="hidden">
    <summary><strong>…</strong></summary>
  </details>
{/snippet}

<style>
  .teacher {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 20rem;
    gap: var(--gap-4);
    max-width: var(--page);
    margin-inline: auto;
    padding: 0 var(--gap-4) var(--gap-6);
  }
  .hall {
    grid-template-columns: minmax(0, 1fr) 25rem;
  }
  .offers,
  .returns,
  .hall .students {
    order: -1;
  }
  header {
    grid-column: 1 / -1;
  }
  /* The sentence grows with the first student, which must not move the buttons. */
  .attendance {
    min-height: 2lh;
  }
  @media (max-width: 499px), (min-width: 1080px) and (max-width: 1239px) {
    .attendance {
      min-height: 3lh;
    }
  }
  header > :first-child {
    flex: 1 1 20rem;
    min-width: 0;
  }
  .back {
    display: inline-grid;
    align-items: center;
    min-height: var(--target);
  }
  h1 {
    font-size: var(--step-2);
  }
  .sure {
    grid-column: 1 / -1;
    border-color: var(--warn);
  }
  main,
  aside {
    align-content: start;
  }
  main > section {
    display: grid;
    gap: var(--gap-3);
  }
  .match {
    grid-template-columns: minmax(0, 1fr);
  }
  .tiles {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(15rem, 1fr));
    gap: var(--gap-3);
  }
  .tiles li {
    display: grid;
    gap: var(--gap-2);
    align-content: start;
    padding: var(--gap-2);
  }
  .wide {
    grid-column: 1 / -1;
  }
  .tile {
    display: grid;
    gap: 2px;
    min-height: 64px;
    padding: var(--gap-2);
    border: 0;
    background: none;
    text-align: start;
  }
  .tile:disabled {
    color: var(--muted);
    cursor: not-allowed;
  }
  .picked,
  .running {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  /* The teacher may be anywhere on this long page. */
  .notices {
    position: sticky;
    bottom: max(var(--gap-3), env(safe-area-inset-bottom));
    z-index: 2;
    grid-column: 1 / -1;
  }
  .replay {
    padding-block: var(--gap-2);
    border-color: var(--warn);
    background: var(--warn-soft);
  }
  .rejection {
    border-color: var(--bad);
  }
  /* This device is a phone already. */
  @media (pointer: coarse) and (max-width: 599px) {
    .phone {
      display: none;
    }
  }
  @media (max-width: 899px) {
    .teacher,
    .hall {
      grid-template-columns: minmax(0, 1fr);
      padding-inline: var(--gap-3);
    }
  }
</style>
