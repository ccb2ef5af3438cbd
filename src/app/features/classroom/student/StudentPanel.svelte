<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import type { ClassStudent } from '#bridge/classroom/classroom'
  import { headcountOf, isHall } from '#core/classroom/hall'
  import { needsVolunteer } from '#core/classroom/readiness'
  import { useApp } from '#app/shell/appContext'
  import { classText as c } from '#app/i18n/classroom/classroom'
  import { hallText } from '#app/i18n/classroom/hall'
  import { studentText as s } from '#app/i18n/classroom/student'
  import { volunteerText } from '#app/i18n/classroom/volunteer'
  import { pauseText } from '#app/i18n/classroom/pausedRoom'
  import { serverLinkText } from '#app/i18n/classroom/serverLink'
  import { serverLink } from '../../connection/serverLink.svelte'
  import { classModeration } from '../../memes/classModeration.svelte'
  import { avatarAt } from '#app/ui/avatars/avatars'
  import { allowAwakeVideoOnTap } from '#app/ui/awakeVideo'
  import { hasWakeLock, keepScreenOn } from '#app/ui/wakeLock'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { appHref } from '#app/shell/routes'
  import { followShownApp, isAppOpen } from '../apps/followShownApp.svelte'
  import { findClass } from '../joining/findClass'
  import { getNamedRoom, rememberNamedRoom } from '../joining/namedRoom'
  import { StudentClient } from './studentClient.svelte'
  import ByzantineVolunteer from './ByzantineVolunteer.svelte'
  import NameForm from '../joining/NameForm.svelte'
  import NewAddressForm from '../address/NewAddressForm.svelte'
  import RefusedStudent from '../joining/RefusedStudent.svelte'
  import RejoinButton from '../joining/RejoinButton.svelte'
  import ReturnChoice from '../joining/ReturnChoice.svelte'
  import { claimedPlace, isUndecided, namesakes } from '../joining/returningStudent'
  import type { PlaceChoice } from '../joining/returningStudent'
  import StudentQuestion from './StudentQuestion.svelte'
  import VoteStatus from './VoteStatus.svelte'
  import { openClass } from '../openClass.svelte'
  import { ownVote } from './ownVote'
  import type { OwnVote } from './ownVote'
  import { headline, connectionLostText, isQuorumAsleep, keepsPace, recoveryText, rulesText } from '../boardText'
  import { pauseDetail } from '../pauseDetail'
  import { watchLostTurn } from './watchLostTurn.svelte'

  /**
   * The class panel on a student's page, which shows the current question, experiment or result. It
   * sets `hidesBanner` during an experiment or a pause, and after the student has been removed from the class.
   */
  let { hidesBanner = $bindable() }: { hidesBanner: boolean } = $props()
  const { announcer, session, clock, router } = useApp()
  const client = new StudentClient(session.tab, () => {
    session.settings.change({ name: null })
    void session.tab.restart()
  })
  onDestroy(() => {
    client.stop()
    openClass.isRemoved = false
  })

  const board = $derived(client.board)
  const me = $derived(board?.pupils.find(({ publicKey }) => publicKey === session.node.status?.publicKey) ?? null)
  followShownApp(router, () => me && board)
  /** An application needs most of a phone's screen, so the panel then keeps to the essentials. */
  const isBesideApp = $derived(isAppOpen(router, board?.app?.id))
  const running = $derived(board?.experiment ?? null)
  const half = $derived(running?.halves && me?.part ? (me.part === 'left' ? 0 : 1) : null)
  const remainingMs = $derived(running === null ? 0 : Math.max(0, running.until - clock.seconds - client.aheadMs))
  const question = $derived(board?.question ?? null)
  const isQuestionOpen = $derived(
    question !== null && question.counts === null && running === null && board?.outcome === null
  )
  const isCompact = $derived(isBesideApp && !isQuestionOpen && question?.counts == null)
  /** How long the server must be silent before the page offers to look for it at a new address. */
  const OFFER_NEW_ADDRESS_MS = 8000
  const mayHaveMoved = $derived(
    client.lostSince !== null && board?.address !== '' && clock.seconds - client.lostSince >= OFFER_NEW_ADDRESS_MS
  )
  const isStranded = $derived(mayHaveMoved && session.node.peers.length === 0)
  /** Whether the room is paused and waits for the key that this student had before. */
  const awaitsRestart = $derived(me !== null && board?.paused?.returned?.includes(me.name) === true)
  const isRemoved = $derived(board !== null && me === null && !client.isHost)
  /** A board that no longer updates says nothing about the room. */
  const pause = $derived(me !== null && client.lostSince === null ? (board?.paused ?? null) : null)
  $effect(() => {
    hidesBanner = running !== null || awaitsRestart || pause !== null || isRemoved
    openClass.isRemoved = isRemoved
    classModeration.hidden = board?.hidden ?? []
    classModeration.studioLocked = board?.studioLocked ?? false
  })
  $effect(() => {
    if (board) openClass.board = board
  })
  /** The network id of the class while this student takes part in it, otherwise null. */
  const attendedRoom = $derived(me !== null && board?.isOver === false ? board.networkId : null)
  $effect(() => {
    if (attendedRoom === null) return
    untrack(() => void session.tab.enterClass(attendedRoom))
    return allowAwakeVideoOnTap()
  })
  const isPenalised = $derived(me?.isExcluded === true || session.node.status?.reasonCode === 'penalised')
  const isCaught = $derived(me?.part === 'liar' && isPenalised)
  const vote = $derived.by((): OwnVote | null => {
    const { status, me: agent, agents } = session.node
    if (isPenalised) return { state: 'not', why: s.penalisedWhy }
    if (serverLink.isIsolated && serverLink.problem !== 'connecting')
      return { state: 'not', why: serverLinkText.notVoting }
    return (
      status &&
      ownVote(
        { status, me: agent, agents },
        { hasCommittee: board?.committee !== undefined, isPaused: board !== null && !keepsPace(board) }
      )
    )
  })
  const besideApp = (own: OwnVote): OwnVote => ({
    ...own,
    heading: own.heading ?? s.voteBesideApp[own.state === 'votes' ? 'votes' : 'other']
  })
  const lostTurn = watchLostTurn(session)
  /** The video that replaces a wake lock costs battery and can interrupt music, so it plays only for a vote. */
  const needsScreen = $derived(
    attendedRoom !== null &&
      (hasWakeLock() || vote?.state === 'votes' || vote?.state === 'soon' || vote?.isTurnNear === true)
  )
  let mayLock = $state(false)
  $effect(() => (needsScreen ? keepScreenOn(isKeptOn => (mayLock = !isKeptOn)) : undefined))
  /** Whether the experiment stops this node from voting, which its heading then explains. */
  const isSilenced = $derived(isCaught || (client.follows && (me?.part === 'out' || running?.name === 'pause')))
  /** In a hall most students only watch an experiment, and have nothing to leave. */
  const isBystander = $derived(
    board !== null && isHall(board) && me?.part === null && !me.votes && running?.name !== 'pause' && client.follows
  )
  /** The vote's sentence changes by itself, so it goes below the buttons that it would otherwise move. */
  const isVoteBelow = $derived(running !== null || question !== null || board?.outcome != null)
  let editing = $state(false)
  let name = $state('')
  let choice = $state<PlaceChoice>(null)

  /** Each student is asked for a name once per room, regardless of how they joined. */
  let namedRoomId = $state(getNamedRoom())
  const needsName = $derived(me !== null && (editing || namedRoomId !== board?.networkId))

  /** The students of the typed name in a large class, whose board does not list them. */
  let found = $state.raw<ClassStudent[]>([])
  async function lookUp() {
    found = (await findClass(name))?.board?.pupils ?? found
  }
  /** The others on the list, among whom a page that joined automatically may find its student. */
  const others = $derived(
    board === null || me === null || editing || me.otherKeys || namesakes(name, [me]).length > 0
      ? []
      : (board.excerpt ? found : board.pupils).filter(({ publicKey }) => publicKey !== me.publicKey)
  )

  async function saveName(chosenName: string): Promise<string> {
    const { excerpt, networkId } = board!
    if (excerpt !== undefined && !editing) await lookUp()
    if (excerpt !== undefined && isUndecided(chosenName, others, choice)) return hallText.mustChoose
    const place = claimedPlace(chosenName, others, choice)
    if (place !== null) await client.claimPlace(place.publicKey)
    const rejection = me?.otherKeys && place !== null ? null : await client.send({ name: chosenName })
    if (rejection !== null) {
      if (rejection.code !== 'name-locked') return rejection.message
      // No other name would be accepted either, so explain why and close the form.
      announcer.announceNow(rejection.message)
    }
    namedRoomId = networkId
    rememberNamedRoom(namedRoomId)
    editing = false
    name = ''
    return ''
  }
</script>

{#snippet voteStatus()}
  {#if vote && !board?.isOver && !isSilenced && !awaitsRestart && !isStranded}
    <VoteStatus
      vote={isBesideApp ? besideApp(vote) : vote}
      {mayLock}
      lost={lostTurn.current}
      isBrief={running !== null || isQuestionOpen || isBesideApp}
    />
  {/if}
{/snippet}

{#snippet pauseNotice()}
  {#if board && pause}<p class="caution" role="status">
      <strong>{pauseText.heading}</strong>
      {pauseDetail(pause, board)}
    </p>{/if}
{/snippet}

<!-- A live region speaks only of changes, so it must exist before the question does. -->
<p class="visually-hidden" aria-live="assertive" aria-atomic="true">
  {#if question && isQuestionOpen}{s.newQuestion(question.text, question.options.length)}{/if}
</p>
{#if board && me}
  <section
    class={[
      'card',
      'class',
      isCompact && 'compact',
      !running && !question && !board.outcome && !needsName && !mayHaveMoved && !board.isOver && !isPenalised && 'slim'
    ]}
    aria-label={c.title}
  >
    <header class={['flow', 'apart', isVoteBelow && 'fixed']}>
      <!-- A notice below a question is out of sight on a phone. Here it takes no extra space. -->
      {#if isQuestionOpen && pause}
        <span class="where small near">{pauseText.stillAnswer}</span>
      {:else if isVoteBelow && vote?.isTurnNear && vote.advice}
        <span class="where small near">
          {hallText.turnIsNear}
        </span>
      {:else}
        <span class="where small muted">{s.in(board.joinCode, headcountOf(board).here)}</span>
      {/if}
      <span class="me">
        <Avatar known={avatarAt(me.face ?? me.place)} size="30px" eyes="open" />
        <strong translate="no" dir="auto">{me.name}</strong>
      </span>
    </header>
    {#if mayHaveMoved}<NewAddressForm name={me.name} />
    {:else if client.lostSince !== null}<p class="caution" role="status">{connectionLostText(board)}</p>
    {:else if awaitsRestart}<p class="caution" role="status">{s.back.awaitsRestart}</p>
    {:else if !isQuestionOpen}{@render pauseNotice()}{/if}
    {#if !isVoteBelow}{@render voteStatus()}{/if}
    {#if board.isOver}
      {#await import('../teacher/StudentSummary.svelte') then { default: StudentSummary }}
        <StudentSummary {board} score={client.score} />
      {/await}
    {:else if needsName}
      <NameForm bind:name action={s.keep} onsubmit={saveName}>
        <ReturnChoice {name} students={others} bind:choice lookUp={board.excerpt && lookUp} />
      </NameForm>
    {/if}
    {#if isPenalised && board.outcome?.name === 'lie'}<h2>{volunteerText.caught}</h2>{/if}
    {#if isPenalised && !(running && isCaught)}<RejoinButton {client} {me} />{/if}
    {#if running && (me.part === 'liar' || needsVolunteer(board))}
      <ByzantineVolunteer {client} {board} {me} {isCaught} {remainingMs} isVoting={vote?.state === 'votes'} />
    {:else if running}
      <div role="status">
        {#if !client.follows}
          <h2>{s.stepped}</h2>
        {:else if half !== null && running.halves}
          <h2>{s.halves(c.halves[half]!, running.halves[half]!.voters, board.voters)}</h2>
          <p>
            {isQuorumAsleep(board, half)
              ? c.quorumAsleep(board.needed)
              : s.canMake(board.needed, running.halves[half]!.voters)}
          </p>
        {:else if running.halves && isHall(board)}
          <h2>{headline(board).heading}</h2>
          <p>{hallText.outsideSplit}</p>
        {:else if me.part === 'out'}<h2>{s.out}</h2>
          <p>{s.outMore}</p>
        {:else if me.part === 'slow'}<h2>{s.slow}</h2>
          <p>{s.slowMore}</p>
        {:else if running.name === 'pause'}
          <h2>{c.experiments.pause.now}</h2>
          <p>{c.experiments.pause.nowMore}</p>
        {:else}<h2>{s.others(headline(board).heading)}</h2>
          {#if running.hadCheckpoint}<p>{recoveryText(running)}</p>{/if}
        {/if}
      </div>
      <p class="flow">
        {#if !isBystander && running.name !== 'lie'}
          <button class="button" type="button" onclick={() => client.send({ follows: !client.follows })}>
            {client.follows ? s.stepOut : s.stepIn}
          </button>
        {/if}
        <span class="small muted">{c.left(remainingMs)}</span>
      </p>
    {:else if board.outcome && isCompact}
      <!-- The waiting actions become final now, which the full result would push out of sight. -->
      <h2>{headline(board).heading}</h2>
      <p>{headline(board).more}</p>
    {:else if question || board.outcome}
      <StudentQuestion {client} {board} {me} isOpen={isQuestionOpen} />
    {:else if board.app && !isBesideApp}
      <a class="button" href={appHref(board.app.id)}>{s.openApp(board.app.title)}</a>
    {:else if !needsName && !board.isOver && !isBesideApp}
      <p class="small muted">
        {rulesText(board)}
        {s.teacherCan}
        <button class="link" type="button" onclick={() => ((editing = true), (name = me?.name ?? ''))}>
          {s.changeName}
        </button>
      </p>
    {/if}
    {#if isQuestionOpen && !awaitsRestart}{@render pauseNotice()}{/if}
    {#if isVoteBelow && !isBesideApp}{@render voteStatus()}{/if}
  </section>
{:else if board && client.isHost}
  {#await import('../HostPanel.svelte') then { default: HostPanel }}<HostPanel {board} />{/await}
{:else if board}
  <p class="card">{s.removed}</p>
{:else if client.refusal}
  <RefusedStudent {client} refusal={client.refusal} onnamed={networkId => (namedRoomId = networkId)} />
{/if}

<style>
  .class {
    display: grid;
    gap: var(--gap-3);
    border-color: var(--accent);
  }
  .slim {
    gap: var(--gap-2) var(--gap-5);
    padding-block: var(--gap-2);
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
    .slim > .caution {
      grid-column: 1 / -1;
      order: 1;
    }
  }
  .fixed {
    flex-wrap: nowrap;
  }
  .fixed .where {
    flex: 1 0 55%;
    align-content: center;
    min-height: 2.75em;
    line-height: 1.2;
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
  .compact {
    gap: var(--gap-1) var(--gap-5);
    padding-block: var(--gap-2);
  }
  .compact h2 {
    font-size: var(--step-0);
  }
</style>
