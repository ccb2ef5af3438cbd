<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import type { FlawedRuleReport } from '../../../../bridge/api'
  import { messageOf } from '../../../../bridge/errorMessage'
  import { labText } from '../../../i18n/lab'
  import type { Session } from '../../../session/session.svelte'
  import { useApp } from '../../../shell/appContext'
  import SegmentedControl from '../../../ui/SegmentedControl.svelte'
  import Table from '../../../ui/Table.svelte'
  import { differenceOf } from '../runDifference'
  import { handlePlaybackKeydown } from '../keyboard'
  import { startPlaybackLoop, Playback, type StepBy } from '../playback.svelte'
  import { narrateMoment } from '../narration'
  import PlaybackControls from '../PlaybackControls.svelte'
  import RunDiagram from '../diagram/RunDiagram.svelte'
  import RunOverview from '../RunOverview.svelte'
  import TimeSlider from '../TimeSlider.svelte'
  import { Trace } from '../trace'
  import { FailingSeedSearch } from './failingSeedSearch'
  import '../workspace.css'

  /**
   * Simulates a flawed consensus rule and its corrected version with the same seed. The user can
   * rewind both runs but cannot add faults. If `id` is null, the component lists the flawed rules.
   * If `seed` is null, it uses a seed that is known to show the flaw.
   */
  let { session, id, seed }: { session: Session; id: string | null; seed: number | null } = $props()
  const { router } = useApp()
  const { written: text } = labText

  type Side = 'written' | 'sound'
  const SIDES: readonly Side[] = ['written', 'sound']

  const playback = new Playback()
  const connection = untrack(() => (id === null ? null : session.backend.openSim()))
  onDestroy(() => connection?.close())
  let report = $state.raw<FlawedRuleReport | null>(null)
  let traces = $state.raw<Record<Side, Trace> | null>(null)
  let failure = $state<string | null>(null)
  let side = $state<Side>('written')
  let stepBy = $state<StepBy>('moment')

  async function play(ruleId: string) {
    try {
      const result = await connection!.api.asWritten({ asWritten: ruleId, told: true, ...(seed !== null && { seed }) })
      if (!result.ok) {
        failure = result.message
        return
      }
      report = result.value
      const traceOf = ({ room, piece }: NonNullable<FlawedRuleReport['runs']>[Side]) => {
        const trace = new Trace(room, -1)
        trace.add(piece)
        return trace
      }
      traces = { written: traceOf(report.runs!.written), sound: traceOf(report.runs!.sound) }
      playback.script = { family: '', mode: null, seed: report.seed, nodes: traces.written.nodes, acts: [] }
      show('written')
      playback.goTo(failureTime)
    } catch (error) {
      failure = messageOf(error)
    }
  }
  untrack(() => (id === null ? undefined : void play(id)))

  function show(which: Side) {
    const { at } = playback
    side = which
    playback.chosen = null
    playback.trace = traces![which]
    playback.version++
    playback.goTo(at)
  }

  /** The running search for another seed that shows the same flaw, or null. */
  let activeSearch = $state.raw<FailingSeedSearch | null>(null)
  let tried = $state(0)
  async function findAnotherRun(rule: string) {
    const search = new FailingSeedSearch(connection!.api, rule)
    activeSearch = search
    tried = 0
    try {
      const found = await search.run(count => (tried = count))
      if (found !== null && search.isRunning) router.go(`#/lab/rule/${rule}/${found}`)
    } catch (error) {
      failure = messageOf(error)
    }
    activeSearch = null
  }
  onDestroy(() => {
    if (activeSearch !== null) activeSearch.isRunning = false
  })

  /**
   * The time of the invariant violation or, if there is none, the time at which the two runs
   * diverge.
   */
  const failureTime = $derived(
    traces === null ? 0 : (traces.written.broken?.at ?? differenceOf(traces.sound, traces.written)?.firstAt ?? 0)
  )
  const narration = $derived.by(() => {
    if (playback.trace === null || playback.moment === null) return null
    const { broken } = playback.trace
    const moment = narrateMoment(playback.trace, playback.script, playback.moment)
    return broken !== null && playback.at >= broken.at ? { ...moment, note: text.forkNote } : moment
  })
  $effect(() => startPlaybackLoop(playback))
</script>

<svelte:window onkeydowncapture={event => handlePlaybackKeydown(event, session.settings.shortcuts, playback, stepBy)} />

<header class="lab-head">
  <div>
    <h1 tabindex="-1" aria-live={playback.isPlaying ? 'off' : 'polite'}>
      {narration?.headline ?? (id === null ? text.heading : (text.names[id] ?? text.heading))}
    </h1>
    <p class="muted">{narration?.note ?? (id === null ? text.lead : '')}</p>
  </div>
  <div class="actions">
    {#if id !== null}<a class="button" href="#/lab/rules">{text.back}</a>{/if}
    <a class="button" href="#/lab">{labText.lab}</a>
  </div>
</header>

{#if id === null}
  <ol>
    {#each Object.entries(text.names) as [rule, name] (rule)}<li>
        <a class="card" href="#/lab/rule/{rule}">{name}</a>
      </li>{/each}
  </ol>
{:else if failure !== null}<p class="card" role="alert">{failure}</p>
{:else if report === null || traces === null || narration === null}<p class="card" role="status">{text.playing}</p>
{:else}
  <div class="flow">
    <b>{text.names[id]}</b>
    <SegmentedControl
      label={text.sides}
      options={SIDES.map(each => [each, text[each]] as const)}
      bind:value={() => side, show}
    />
  </div>
  <div class="lab-table">
    <RunDiagram {playback} {narration} futureLabel={labText.recorded.next} />
  </div>
  <TimeSlider {playback} valueText={narration.headline} />
  <PlaybackControls {playback} bind:stepBy>
    <button class="button" type="button" onclick={() => (show('written'), playback.goTo(failureTime))}
      >{text.fault}</button
    >
  </PlaybackControls>
  {#each SIDES as each (each)}
    <section aria-label={text[each]}>
      <p><b>{text[each]}:</b> {each === 'written' ? report.seedRule : report.soundRule}</p>
      <RunOverview
        trace={traces[each]}
        version={playback.version}
        at={playback.at}
        label="{labText.slider}: {text[each]}"
        valueText={side === each ? narration.headline : ''}
        formatTime={labText.time}
        onseek={time => {
          playback.isPlaying = false
          if (side !== each) show(each)
          playback.goTo(time)
        }}
      />
    </section>
  {/each}
  <div class="flow">
    {#if activeSearch === null}<button class="button" type="button" onclick={() => findAnotherRun(id)}
        >{text.findAgain}</button
      >
    {:else}<button class="button" type="button" onclick={() => (activeSearch!.isRunning = false)}
        >{labText.search.stop}</button
      >{/if}
    <span class="small" role="status">{activeSearch === null ? text.run(report.seed) : text.tried(tried)}</span>
  </div>
  <section class="card stack wide">
    <p>{report.seen}</p>
    <Table label={text.metric} columns={[text.metric, text.written, text.sound]}>
      {#each report.figures as { label, written, sound } (label)}<tr
          ><th scope="row">{label}</th><td>{written}</td><td>{sound}</td></tr
        >{/each}
    </Table>
  </section>
{/if}

<style>
  .lab-table {
    --below: 9rem;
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
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(22rem, 100%), 1fr));
    gap: var(--gap-3);
    padding: 0;
    list-style: none;
  }
  li a {
    display: grid;
    align-content: center;
    min-height: var(--target);
    color: var(--text);
    font-weight: 650;
    text-decoration: none;
  }
  th {
    white-space: normal;
  }
</style>
