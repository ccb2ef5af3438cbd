<script lang="ts">
  import { untrack } from 'svelte'
  import type { ExperimentName, OwnQuestion } from '#shared/classroom/classroom'
  import type { Hex } from '#shared/hex'
  import { weighSplit } from '#shared/classroom/halves'
  import { DEFAULT_COMMITTEE_SIZE } from '#core/limits'
  import { readinessOf } from '#shared/classroom/readiness'
  import { classAppText } from '#app/i18n/class/classApps'
  import { classText } from '#app/i18n/class/classroom'
  import { hallText } from '#app/i18n/class/hall'
  import FailedPart from '#app/ui/FailedPart.svelte'
  import { rosterText } from '#app/i18n/class/roster'
  import { ElementVisibility } from '#app/ui/elementVisibility.svelte.js'
  import { teacherText } from '#app/i18n/class/teacherScreen'
  import type { ClassClient } from '../classClient.svelte.ts'
  import { connectionLostText } from '../boardText.ts'
  import { presentStudents } from '../presentStudents.ts'
  import TeacherApps from '../apps/TeacherApps.svelte'
  import PausedRoom from '../PausedRoom.svelte'
  import { loadArrangedHalves, storeArrangedHalves } from './arrangedHalves.ts'
  import AskedQuestions from './AskedQuestions.svelte'
  import { CommandSender } from './commandSender.svelte.ts'
  import ExperimentTiles from './ExperimentTiles.svelte'
  import LessonCard from './LessonCard.svelte'
  import MatchCard from './MatchCard.svelte'
  import Moderation from './Moderation.svelte'
  import OverloadNotice from './OverloadNotice.svelte'
  import ReadinessNotice from './ReadinessNotice.svelte'
  import ResultsDownload from './ResultsDownload.svelte'
  import ReturnRequests from './ReturnRequests.svelte'
  import RewindCard from './RewindCard.svelte'
  import RulesForm from './RulesForm.svelte'
  import SimulatedStudents from './SimulatedStudents.svelte'
  import StudentList from './StudentList.svelte'
  import { allRows, needsSearch } from './studentRows.ts'
  import TeacherHeader from './TeacherHeader.svelte'
  import TeacherMemes from './TeacherMemes.svelte'
  import WithdrawalNotice from './WithdrawalNotice.svelte'

  /**
   * The teacher's screen. The experiments and the questions are listed below the lesson card.
   */
  let { client, now }: { client: ClassClient; now: number } = $props()
  const board = $derived(client.board!)
  const commands = new CommandSender(untrack(() => client))
  const sendCommand = commands.send
  /** A shorter time would be worded as "now". */
  const MIN_REPLAY_AGE_MS = 2000

  // After a reload, the split's tile opens again if the teacher had arranged its halves.
  let picked = $state<ExperimentName | null>(loadArrangedHalves() === null ? null : 'split')
  let chosen = $state<Hex[]>([])
  /** The question that this screen has just withdrawn. */
  let withdrawnId = $state<number | null>(null)
  let offerCount = $state(0)
  let returnsCard = $state<HTMLElement>()
  const returnsVisibility = new ElementVisibility()
  let lessonCard: LessonCard
  let teacherApps = $state<TeacherApps>()

  $effect(() => {
    if (picked !== 'split') storeArrangedHalves(null)
  })

  const isConnected = $derived(client.error === null)
  $effect(() => {
    if (isConnected) untrack(() => commands.noteReconnected())
  })

  const rows = $derived(allRows(board, client.group?.students ?? []))
  const asked = $derived(client.group?.asked ?? [])
  /** Once a later question is asked, the list of questions offers the undo. */
  const withdrawn = $derived(asked.slice(-1).find(({ id, isWithdrawn }) => id === withdrawnId && isWithdrawn))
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
    const { ask: usualText, options } = classText.experiments[name]
    // Halves that the teacher has arranged can have another right answer than even ones.
    const isArranged = name === 'split' && picked === name && loadArrangedHalves() !== null
    const text = isArranged ? classText.askSplitOf(weighSplit(chosen, board).votes) : usualText
    picked = name
    if (await sendCommand({ kind: 'ask', about: name, text, options: [...options], keepsAnswers: true }))
      await lessonCard.show()
  }
  async function askOwn({ correct, options, text }: OwnQuestion): Promise<boolean> {
    const isAsked = await sendCommand({ kind: 'ask', about: null, text, options, correct, keepsAnswers: true })
    if (isAsked) await lessonCard.show()
    return isAsked
  }
  async function withdraw(question: number) {
    if (await sendCommand({ kind: 'withdraw-question', question, back: false })) withdrawnId = question
  }
</script>

<div class={['teacher', { hall: needsSearch(board, rows) }]}>
  <TeacherHeader {client} {sendCommand} />
  <main class="stack far">
    {#if client.saveFailure}<p class="caution" role="alert">{client.saveFailure}</p>{/if}
    {#if lacksCommittee}<p class="caution">{hallText.noCommittee}</p>{/if}
    {#if client.lacksAnchor}<p class="small muted">{teacherText.noAnchor} {teacherText.toAnchor}</p>{/if}
    {#if board.paused}
      <PausedRoom
        {board}
        pause={board.paused}
        onrestart={() => sendCommand({ kind: 'restart' })}
        onnewchain={() => sendCommand({ kind: 'next' })}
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
      onwithdraw={withdraw}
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

    <ExperimentTiles
      {board}
      {step}
      hasBacking={client.hasBacking}
      bind:picked
      bind:chosen
      {sendCommand}
      onask={ask}
      onbegin={begin}
    />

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

    {#if asked.length > 0}<AskedQuestions {asked} {sendCommand} />{/if}

    {#if client.advertised}
      <MatchCard {client} {sendCommand} />
    {/if}

    {#if client.advertised && client.secret}
      <TeacherApps
        bind:this={teacherApps}
        bind:offerCount
        {board}
        secret={client.secret}
        errors={client.appErrors}
        onfailure={message => (commands.notice = message)}
      />
    {/if}

    <RewindCard {board} {now} projectorKey={client.projectorKey} {sendCommand} />

    {#if !board.isOver}<ResultsDownload {client} {sendCommand} />{/if}

    <details class="card">
      <summary><strong>{classText.rules}</strong></summary>
      <RulesForm {board} {sendCommand} />
    </details>
    <TeacherMemes {board} {sendCommand} />
    <Moderation {board} {sendCommand} />
  </main>
  <aside class="stack far">
    {#if offerCount > 0}
      <button class="button primary offers" type="button" onclick={() => teacherApps?.showOffers()}>
        {classAppText.seeOffers(offerCount)}
      </button>
    {/if}
    {#if client.returns.length > 0}
      <div class="returns" bind:this={returnsCard} {@attach returnsVisibility.watch}>
        <ReturnRequests {rows} requests={client.returns} {sendCommand} />
      </div>
    {/if}
    {#if board.simulated}<SimulatedStudents {board} simulated={board.simulated} {sendCommand} />{/if}
    <div class="card students">
      <StudentList
        {board}
        all={rows}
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
        <p role="status">
          {teacherText.replay.notice(classText.ago(Math.max(MIN_REPLAY_AGE_MS, now - board.rewoundTo)))}
        </p>
        <button class="button" type="button" onclick={() => sendCommand({ kind: 'wind', to: null })}>
          {teacherText.replay.end}
        </button>
      </div>
    {/if}
    {#if withdrawn}
      <WithdrawalNotice question={withdrawn} {sendCommand} onclose={() => (withdrawnId = null)} />
    {/if}
    {#if commands.notice}
      <div class="card rejection flow apart">
        <p class="error" role="alert">{commands.notice}</p>
        <button class="button" type="button" onclick={() => (commands.notice = '')}>{teacherText.dismiss}</button>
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
  main,
  aside {
    align-content: start;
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
  @media (max-width: 899px) {
    .teacher,
    .hall {
      grid-template-columns: minmax(0, 1fr);
      padding-inline: var(--gap-3);
    }
  }
</style>
