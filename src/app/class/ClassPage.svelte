<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import { namesOn, withTypedNames } from '#shared/classroom/typedNames'
  import { isolate } from '#core/text/direction'
  import { roomInPath } from '#shared/rooms/roomInPath'
  import { classText } from '../i18n/class/classroom.ts'
  import { answerText } from '../i18n/class/answers.ts'
  import { keptLinkText } from '../i18n/rooms/keptLink.ts'
  import KeptLink from '../rooms/KeptLink.svelte'
  import { pageFolder } from '../session/browserStorage.ts'
  import { knownRoom, updateRoom } from '../session/knownRooms.ts'
  import { thisRoom } from '../session/thisRoom.svelte.ts'
  import ScreenBoundary from '../ui/ScreenBoundary.svelte'
  import FailedPart from '../ui/FailedPart.svelte'
  import { keepScreenOn } from '../ui/wakeLock.ts'
  import ProjectorView from './projector/ProjectorView.svelte'
  import { ClassClient } from './classClient.svelte.ts'
  import { ClassHistory } from './classHistory.svelte.ts'
  import { takeCredential } from './credentials.ts'
  import GoToClassForm from './joining/GoToClassForm.svelte'
  import { connectionLostText } from './boardText.ts'
  import TeacherScreen from './teacher/TeacherScreen.svelte'
  import RewindSlider from './projector/RewindSlider.svelte'
  import { commonText } from '../i18n/index.ts'

  /**
   * The class pages that run without a node: the projector view (`#/class`), the teacher's screen
   * (`#/class/teacher`) and the replay (`#/class/past`).
   */
  let { hash }: { hash: string } = $props()
  // A change of the hash reloads this page.
  const path = untrack(() => hash)
  const view = path.includes('/teacher') ? 'teacher' : path.includes('/past') ? 'past' : 'projector'
  const credential = view === 'past' ? '' : takeCredential(view, path)
  const client =
    view === 'past' ? null : view === 'teacher' ? new ClassClient(credential) : new ClassClient(null, credential)
  /** Only a class on a server has an address, and only there can a projector be someone else's. */
  const lacksKey = $derived(view === 'projector' && client?.advertised != null && client.invitation === null)
  const classHistory = new ClassHistory(() => credential)
  /** How often the clock updates. Countdowns show whole seconds, so twice a second is enough. */
  const TICK_MS = 500
  let clock = $state(Date.now())
  let at = $state<number | null>(null)
  const timer = setInterval(() => (clock = Date.now()), TICK_MS)
  onDestroy(() => {
    clearInterval(timer)
    client?.stop()
  })

  $effect(() => (view === 'past' ? undefined : keepScreenOn()))

  const hasOwner = roomInPath(pageFolder()).name !== null
  const isLinkRefused = $derived(client?.error === 'teacher')
  let hasDroppedLink = $state(false)
  $effect(() => {
    if (!isLinkRefused || knownRoom(pageFolder())?.secret !== credential) return
    updateRoom(pageFolder(), { secret: undefined, wasLinkReplaced: true })
    hasDroppedLink = true
  })
  const refusedLinkText = $derived(
    hasDroppedLink ? keptLinkText.dropped : hasOwner ? keptLinkText.refused : classText.notTeacher
  )
  const pageTitle = $derived(
    [classText.title, isolate(thisRoom.info?.title ?? ''), commonText.title].filter(Boolean).join(' · ')
  )

  const now = $derived(clock + (client?.aheadMs ?? 0))
  const rewoundTo = $derived(client?.board?.rewoundTo ?? null)
  $effect(() => {
    // The projector view fetches the history only when the teacher rewinds.
    if (view === 'past' || (view === 'projector' && rewoundTo !== null)) void classHistory.fetch()
  })
  const lastFrameAt = $derived(classHistory.frames.at(-1)?.at ?? now)
  const shownBoard = $derived.by(() => {
    if (client === null) return classHistory.boardAt(at ?? lastFrameAt)
    const live = client.board
    if (live === null || rewoundTo === null) return live
    const past = withTypedNames(classHistory.boardAt(rewoundTo) ?? live, namesOn(live))
    // Names that the teacher has hidden since then must not come back.
    return client.withCurrentAddress({ ...past, namesHidden: live.namesHidden })
  })
  /** Every other step of the lesson covers the match. The history has no replays, so a rewind does too. */
  const match = $derived.by(() => {
    const board = rewoundTo === null ? client?.board : null
    if (!board?.match?.isShown) return null
    return board.question || board.experiment || board.outcome || board.isOver || board.showsJoinCode
      ? null
      : board.match
  })
  const agoMs = $derived(view === 'past' ? lastFrameAt - (at ?? lastFrameAt) : rewoundTo === null ? 0 : now - rewoundTo)
  const remainingMs = $derived(
    shownBoard?.experiment && agoMs < 1500 ? Math.max(0, shownBoard.experiment.until - now) : null
  )
</script>

<svelte:window onhashchange={() => location.reload()} />
<svelte:head>
  <title>{pageTitle}</title>
</svelte:head>
<ScreenBoundary place={client?.board}>
  {#if view === 'teacher' && client?.board && !isLinkRefused}
    {#if hasOwner}<KeptLink secret={credential} />{/if}
    <TeacherScreen {client} {now} />
  {:else if client && shownBoard && match && !isLinkRefused}
    {#await import('./match/ProjectedMatch.svelte') then { default: ProjectedMatch }}
      <ProjectedMatch
        board={shownBoard}
        {match}
        advertised={client.advertised}
        invitation={client.invitation}
        projectorKey={credential}
        notice={client.error ? connectionLostText(shownBoard) : null}
      />
    {:catch}
      <FailedPart />
    {/await}
  {:else if shownBoard && !isLinkRefused}
    <ProjectorView
      board={shownBoard}
      app={rewoundTo === null ? client?.board?.app : undefined}
      {remainingMs}
      advertised={client?.advertised ?? null}
      invitation={client?.invitation ?? null}
      isLost={client?.error != null}
      notice={
        agoMs >= 1500
          ? classText.replayNotice(classText.ago(agoMs))
          : client?.error
            ? connectionLostText(shownBoard)
            : null
      }
    />
  {:else}
    <main class="message stack far">
      <h1 tabindex="-1">{view === 'past' ? answerText.watching : classText.title}</h1>
      <p role="status">
        {#if view === 'past'}
          {classText.noPast}
        {:else if isLinkRefused}
          {refusedLinkText}
        {:else if thisRoom.refusal}
          {classText.waitsForRoom}
        {:else if client?.error === 'refused'}
          {client.refusal}
        {:else if client?.error === 'lost'}
          {classText.lost}
        {:else if client?.isOnBreak}
          {classText.noClassOpen}
        {:else}
          {client?.error ? classText.noServer : classText.loading}
        {/if}
      </p>
      <div class="actions">
        <a class="button" href="#/">{classText.mainPage}</a>
        <a class="button" href="#/learn/teach">{classText.howToTeach}</a>
        {#if view === 'projector' && client?.error}<GoToClassForm />{/if}
      </div>
    </main>
  {/if}
</ScreenBoundary>
{#if lacksKey && shownBoard}<footer class="keyless small muted">{classText.keylessProjector}</footer>{/if}
{#if view === 'past'}
  <div class="wind card">
    <RewindSlider {classHistory} {at} {now} openable onseek={to => (at = to)} />
  </div>
{/if}

<style>
  .message {
    max-width: 40rem;
    margin: 12vh auto;
    padding: var(--gap-4);
  }
  .keyless {
    position: fixed;
    inset: auto 0 0;
    text-align: center;
  }
  .wind {
    position: sticky;
    bottom: max(var(--gap-3), env(safe-area-inset-bottom));
    margin: var(--gap-3);
  }
</style>
