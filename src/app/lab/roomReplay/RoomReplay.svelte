<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import type { LabAction } from '#shared/lab/lab'
  import { formatLabLink } from '#shared/lab/labLink'
  import { useApp } from '#app/session/appContext'
  import { labText } from '#app/i18n/lab/lab'
  import { clockTime } from '#app/i18n/format'
  import NodeNeeded from '../../room/joining/NodeNeeded.svelte'
  import { handlePlaybackKeydown } from '../keyboard.ts'
  import { type StepBy } from '../playback.svelte.ts'
  import { startPlaybackLoop } from '../playhead.svelte.ts'
  import PlaybackControls from '../PlaybackControls.svelte'
  import AvatarProvider from '../AvatarProvider.svelte'
  import RunDiagram from '../diagram/RunDiagram.svelte'
  import RunOverview from '../RunOverview.svelte'
  import TimeSlider from '../TimeSlider.svelte'
  import { simulationLinkOf } from './recordedRoom.ts'
  import RecordedNodeSheet from './RecordedNodeSheet.svelte'
  import { RoomPlayback } from './roomPlayback.svelte.ts'
  import '../workspace.css'

  /**
   * Replays the last few minutes of this tab's room. The user can continue from any moment in a
   * simulation.
   */
  const { session, router } = useApp()

  /** How often new messages are fetched while playback is at the end of the recording. */
  const REFRESH_INTERVAL_MS = 1000

  /** A block's page links to its height as `?block=<height>`. */
  const linkedHeight =
    Number(/^block=(\d{1,10})$/.exec(router.route.screen === 'lab' ? router.route.query : '')?.[1]) || null
  const playback = new RoomPlayback(
    since => session.tab.ask(api => api.past(since)),
    () => {
      const { registry, status, rules } = session.node
      return {
        agents: registry,
        ownKey: status!.publicKey,
        rules: { ...rules, intervalMs: status!.room.blockIntervalMs }
      }
    },
    linkedHeight
  )
  let stepBy = $state<StepBy>('moment')
  const { recorded: text } = labText
  const isFull = $derived(session.live && session.node.status?.role !== 'light')
  const narration = $derived(playback.narration)
  const formatTime = (time: number) => clockTime(playback.room!.beganAt + time)
  const formatNow = (time: number) =>
    `${formatTime(time)}.${String(Math.floor(playback.room!.beganAt + time) % 1000).padStart(3, '0')}`

  $effect(() => {
    if (isFull) untrack(() => void playback.refresh())
  })
  onMount(() => {
    const timer = setInterval(() => {
      if (
        isFull &&
        document.visibilityState === 'visible' &&
        (playback.room === null || playback.isAtEnd || playback.room.timelines.length === 0)
      )
        void playback.refresh()
    }, REFRESH_INTERVAL_MS)
    return () => clearInterval(timer)
  })
  $effect(() => startPlaybackLoop(playback))

  const simulationHref = (acts: (at: number) => LabAction[] = () => []): string | null => {
    if (playback.room === null) return null
    const { at } = simulationLinkOf(playback.room, playback.at)
    const query = formatLabLink(simulationLinkOf(playback.room, playback.at, acts(at)))
    return query === null ? null : `#/lab?${query}`
  }
  const silentNames = $derived(
    playback.room === null
      ? []
      : playback.room.members.flatMap(({ name }, node) => (playback.moment!.nodeStates[node]!.isDown ? [name] : []))
  )

  function simulatePartition(left: number[]) {
    const href = simulationHref(at => [{ do: 'split', left, at, until: null }])
    if (href !== null) router.go(href)
  }
</script>

<svelte:window onkeydowncapture={event => handlePlaybackKeydown(event, session.settings.shortcuts, playback, stepBy)} />

<header class="lab-head">
  <div>
    <h1 tabindex="-1" aria-live={playback.isPlaying ? 'off' : 'polite'}>{narration?.headline ?? text.title}</h1>
    <p class="muted narration-note">{narration?.note ?? ''}</p>
  </div>
  <div class="actions"><a class="button" href="#/chain">{text.chain}</a></div>
</header>

{#if !isFull}
  <section class="card stack"><NodeNeeded needsNode={text.needsNode} needsFull={text.needsFull} /></section>
{:else if playback.failure !== null}
  <p class="card" role="alert">{playback.failure}</p>
{:else if playback.room === null || playback.moment === null || narration === null}
  <p class="card" role="status">
    {text.loading}
  </p>
{:else}
  {#if linkedHeight !== null && !playback.room.timelines.some(({ height }) => height === linkedHeight)}
    <p class="caution">{text.notRecorded(linkedHeight)}</p>
  {/if}
  <AvatarProvider faces={playback.room.members.map(({ face }) => face)}>
    <div class="lab-table">
      <RunDiagram
        {playback}
        {narration}
        observer={playback.room.me}
        futureLabel={text.next}
        onpartition={simulatePartition}
      />
      {#if playback.chosen !== null}
        {const node = $derived('node' in playback.chosen ? playback.chosen.node : playback.chosen.message.from)}
        <RecordedNodeSheet
          {playback}
          {node}
          crashHref={node === playback.room.me ? null : simulationHref(at => [{ do: 'off', node, at, until: null }])}
        />
      {/if}
    </div>
    <TimeSlider {playback} valueText={narration.headline} formatTick={formatTime} {formatNow} />
  </AvatarProvider>
  <PlaybackControls {playback} bind:stepBy>
    <button class="button" type="button" disabled={playback.isAtEnd} onclick={() => playback.toEnd()}>
      {text.now}
    </button>
    {#if simulationHref() !== null}<a class="button" href={simulationHref()}>{text.goOn}</a>{/if}
  </PlaybackControls>
  <RunOverview
    trace={playback.room.trace}
    version={playback.version}
    acts={playback.script.acts}
    at={playback.at}
    label={text.minutes}
    valueText={narration.headline}
    {formatTime}
    onseek={time => playback.seek(time)}
  />
  <p class="muted small">{text.goOnNote(silentNames)}</p>
  <p class="muted small">{text.known(playback.room.members[playback.room.me]!.name, playback.room.trace.length)}</p>
{/if}

<style>
  .lab-table {
    --below: 4.5rem;
  }
  /*
   * On narrow screens, reserve no extra space below the diagram, because the playback buttons take
   * priority.
   */
  @media (max-width: 719px) {
    .lab-table {
      --below: 0rem;
    }
  }
</style>
