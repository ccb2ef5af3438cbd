<script module lang="ts">
  import { openClass } from '../../session/openClass.svelte.ts'
  import { forgetReturn, returning } from '../address/returnUrl.ts'

  openClass.typedName ||= returning('returning-as') ?? ''
</script>

<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { useApp } from '#app/session/appContext'
  import { commonText } from '#app/i18n'
  import { studentText } from '#app/i18n/class/student'
  import { thisRoomText } from '#app/i18n/rooms/thisRoom'
  import { headcountOf } from '#shared/classroom/hall'
  import { allowAwakeVideoOnTap } from '#app/ui/awakeVideo'
  import RoomExpiry from '../../rooms/RoomExpiry.svelte'
  import { useOtherParts } from '../../room/otherParts.ts'
  import { expectsClass } from '../../session/openClass.svelte.ts'
  import { thisRoom } from '../../session/thisRoom.svelte.ts'
  import { onTabClassEvent } from '../classTransport.ts'
  import EarlierResultsButton from '../student/EarlierResultsButton.svelte'
  import { admission } from './admission.svelte.ts'
  import ClassEntryForm from './ClassEntryForm.svelte'
  import { greetEarly } from './earlyGreeting.ts'
  import { askAsNewcomer, showClass } from './lookForClass.ts'
  import { enterAs } from './ownPlace.ts'
  import { setPlaceClaim } from './placeClaim.ts'

  /** Starts a student's node: from the class's form, or by itself for a student whom the cookie identifies. */
  const { session } = useApp()
  const { notices } = useOtherParts()
  /** How often the page asks the host again while it shows the form or waits for the lesson. */
  const REFRESH_INTERVAL_MS = 2000
  const formerToken = returning('proof') || undefined
  const board = $derived(openClass.board)
  const isExpected = $derived(expectsClass())
  /** The student of an ended lesson waits for the next one. */
  const lesson = $derived(board?.isOver === true && admission.student ? null : board)
  const hasLesson = $derived(lesson !== null)
  let onlyWatches = $state(session.settings.role === 'light')
  let lastRequest = $state<'pending' | 'answered' | 'failed'>('pending')
  let isAsking = false
  let aheadMs = 0

  async function refresh(): Promise<void> {
    isAsking = true
    const update = await askAsNewcomer()
    isAsking = false
    lastRequest = update === null ? 'failed' : 'answered'
    if (update === null || session.tab.phase === 'starting' || session.live) return
    aheadMs = update.now - Date.now()
    showClass(update)
    if (update.board) session.tab.prepare()
  }
  void refresh()
  onMount(() => onTabClassEvent(() => void refresh()))
  $effect(() => (hasLesson ? allowAwakeVideoOnTap() : undefined))
  $effect(() => {
    if (!isExpected) return
    const timer = setInterval(() => document.hidden || isAsking || void refresh(), REFRESH_INTERVAL_MS)
    return () => clearInterval(timer)
  })
  // A browser that remembers the room has stopped its node on purpose, so it waits for a press.
  const resumesByItself = $derived(
    hasLesson &&
      admission.hasVacantPlace &&
      admission.wantsCookiePlace &&
      session.settings.network === null &&
      session.tab.phase === 'simulation' &&
      formerToken === undefined
  )
  $effect(() => {
    if (resumesByItself) untrack(start)
  })

  /** The node gets a generated name, because anyone can read the chain. */
  function start(): void {
    if (onlyWatches !== (session.settings.role === 'light'))
      session.settings.change({ role: onlyWatches ? 'light' : null })
    if (board?.isOver === false) void session.tab.enterClass(board.networkId)
    // Load the code that connects to the class while the node is starting.
    void notices().catch(() => undefined)
    forgetReturn()
    void session.tab.join()
  }

  function join(name: string): void {
    if (board === null) return
    const { networkId } = board
    if (returning('proof') !== null) setPlaceClaim({ isReturning: true, formerToken })
    enterAs(name, networkId)
    start()
    void greetEarly(session.tab, name, networkId, aheadMs).catch(() => undefined)
  }

  function visit(): void {
    admission.wantsCookiePlace = false
    void session.tab.join()
  }
</script>

{#if lesson}
  <div class="card">
    <p class="small muted">{studentText.in(headcountOf(lesson).here)}</p>
    {#if lesson.isClosed}<p class="caution">{studentText.closed}</p>{/if}
    <ClassEntryForm hasProof={formerToken !== undefined} onenter={join} onresume={start}>
      <label class="watch">
        <input type="checkbox" bind:checked={onlyWatches} />
        <span>{studentText.watchChoice} <span class="small muted below">{studentText.watchChoiceMore}</span></span>
      </label>
    </ClassEntryForm>
    <RoomExpiry />
    <a class="small" href="#/check">{commonText.checkConnection}</a>
    {#if admission.needsTypedCode}
      <button class="link small" type="button" onclick={visit}>{studentText.outside.visit}</button>
    {/if}
  </div>
{:else if isExpected}
  <div class="card">
    <div class="stack" role="status">
      {#if lastRequest === 'answered'}
        <h2>{studentText.waiting.heading}</h2>
        <p>{studentText.waiting.more}</p>
        {#if admission.student}
          <p>{studentText.waiting.known(admission.student.name)}</p>
        {:else if admission.problem === 'outdated'}
          <p class="caution">{studentText.waiting.outdatedLink}</p>
        {/if}
      {:else}
        <p>{lastRequest === 'pending' ? studentText.waiting.asking : studentText.waiting.unanswered}</p>
      {/if}
    </div>
    {#if admission.student}<EarlierResultsButton />{/if}
    <button class="link" type="button" onclick={() => session.tab.join()}>{studentText.waiting.enterRoom}</button>
  </div>
{:else}
  {#if thisRoom.info?.name}<p class="small muted">{thisRoomText.noLesson}</p>{/if}
  <RoomExpiry />
{/if}

<style>
  .card {
    display: grid;
    flex: 1 1 100%;
    gap: var(--gap-1);
    border-color: var(--accent);
  }
  a,
  .card > :global(.link) {
    justify-self: start;
    align-content: center;
    min-height: var(--target);
    text-align: start;
  }
  .watch {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--gap-3);
    margin-top: var(--gap-2);
  }
</style>
