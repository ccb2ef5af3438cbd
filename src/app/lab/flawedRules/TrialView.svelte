<script lang="ts">
  import type { Snippet } from 'svelte'
  import { flawText } from '#app/i18n/lab/flawedRules'
  import { labText } from '#app/i18n/lab/lab'
  import { useApp } from '#app/session/appContext'
  import SegmentedControl from '#app/ui/SegmentedControl.svelte'
  import Table from '#app/ui/Table.svelte'
  import RunDiagram from '../diagram/RunDiagram.svelte'
  import { handlePlaybackKeydown } from '../keyboard.ts'
  import { type StepBy } from '../playback.svelte.ts'
  import { startPlaybackLoop } from '../playhead.svelte.ts'
  import PlaybackControls from '../PlaybackControls.svelte'
  import RunComparison from '../RunComparison.svelte'
  import TimeSlider from '../TimeSlider.svelte'
  import { QUORUM_CHANGING_FLAWS } from './flaws.ts'
  import { TRIAL_SIDES, type TrialPlayback } from './trialPlayback.svelte.ts'

  /** The runs of a flawed rule and of its sound replacement. `children` goes above the figures. */
  let { playback, children }: { playback: TrialPlayback; children: Snippet } = $props()
  const { session } = useApp()
  const { written: text } = labText

  let stepBy = $state<StepBy>('moment')
  const { report, failure, traces } = $derived(playback)
  const hidesQuorum = $derived(playback.side === 'written' && QUORUM_CHANGING_FLAWS.has(report.id))
  const runs = $derived(
    TRIAL_SIDES.map(side => ({
      name: text[side],
      note: side === 'written' ? report.seedRule : report.soundRule,
      script: playback.script,
      trace: traces[side]
    }))
  )
  $effect(() => startPlaybackLoop(playback))
</script>

<svelte:window onkeydowncapture={event => handlePlaybackKeydown(event, session.settings.shortcuts, playback, stepBy)} />

<div class="lab-table">
  <RunDiagram {playback} narration={playback.narration!} {hidesQuorum} futureLabel={labText.recorded.next} />
</div>
<TimeSlider {playback} valueText={playback.narration!.headline} />
<PlaybackControls {playback} bind:stepBy>
  {#if failure !== null}
    <button class="button" type="button" onclick={() => playback.show('written', failure.at)}>{text.fault}</button>
  {/if}
  <SegmentedControl
    label={text.sides}
    options={TRIAL_SIDES.map(side => [side, text[side]] as const)}
    bind:value={() => playback.side, side => playback.show(side, playback.at)}
  />
</PlaybackControls>
<RunComparison {runs} at={playback.at} onseek={(time, row) => playback.show(TRIAL_SIDES[row]!, time)} />
{@render children()}
<section class="card stack wide">
  <h2>{flawText.symptom}</h2>
  <p>{report.seen}</p>
  <Table label={text.metric} columns={[text.metric, text.written, text.sound]}>
    {#each report.figures as { label, written, sound } (label)}
      <tr>
        <th scope="row">{label}</th>
        <td>{written}</td>
        <td>{sound}</td>
      </tr>
    {/each}
  </Table>
</section>

<style>
  th {
    white-space: normal;
  }
</style>
