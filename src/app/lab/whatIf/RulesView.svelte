<script lang="ts">
  import { untrack } from 'svelte'
  import { labText } from '#app/i18n/lab/lab'
  import { useApp } from '#app/session/appContext'
  import { familyName, familyText, modeName } from '#app/ui/familyText'
  import SegmentedControl from '#app/ui/SegmentedControl.svelte'
  import { handlePlaybackKeydown } from '../keyboard.ts'
  import type { Lab } from '../labState.svelte.ts'
  import { isPhone } from '../phoneLayout.ts'
  import type { StepBy } from '../playback.svelte.ts'
  import PlaybackControls from '../PlaybackControls.svelte'
  import RunComparison from '../RunComparison.svelte'
  import { disableCustomRules, rulesOfEveryFamily, simulateWithRules, type ComparedRun } from '../sideBySide.ts'
  import { rulesHeadline } from './rulesHeadline.ts'

  /** The current run under every consensus family, or under every mode of its own family. */
  let { lab, onclose }: { lab: Lab; onclose: () => void } = $props()

  const { session } = useApp()
  let stepBy = $state<StepBy>('block')

  let compared = $state.raw<readonly ComparedRun[]>([])
  let kind = $state<'families' | 'modes'>('families')
  const families = $derived(lab.trace?.room.families ?? [])
  const family = $derived(lab.script.family)
  const modes = $derived(families.find(({ name }) => name === family)?.modes ?? [])

  function compare(which: typeof kind) {
    kind = which
    const choices =
      which === 'modes'
        ? modes.map(mode => ({ family, mode, ...disableCustomRules(lab.script) }))
        : rulesOfEveryFamily(lab.script, families)
    void simulateWithRules(lab, choices, rows => {
      if (kind === which) compared = rows
    })
  }
  untrack(() => compare('families'))

  const runs = $derived(
    compared.map(run => {
      const rules = { family: run.script.family, mode: run.script.mode ?? '' }
      if (run.script.own?.isRule === true) return { ...run, name: labText.own.yours, note: labText.own.yoursNote }
      return {
        ...run,
        name: kind === 'modes' ? modeName(rules) : familyName(rules.family),
        // Without their descriptions, all rows fit on a phone's screen.
        note: isPhone.current ? '' : familyText(rules).rule
      }
    })
  )
  const until = $derived(Math.max(...runs.map(({ trace }) => trace?.until ?? Infinity)))

  $effect(() => {
    if (lab.isPlaying && lab.at >= until) untrack(() => lab.seek(until))
  })
</script>

<svelte:window onkeydowncapture={event => handlePlaybackKeydown(event, session.settings.shortcuts, lab, stepBy)} />

<header class="lab-head">
  <div class="fixed">
    <h1 tabindex="-1" aria-live="polite" {@attach heading => heading.focus()}>
      {rulesHeadline(runs) ?? labText.rows.heading}
    </h1>
    <p class="muted">{labText.rows.lead}</p>
  </div>
  <div class="actions">
    <a class="button" href="#/lab/rules">{labText.written.link}</a>
    <button class="button primary" type="button" onclick={onclose}>{labText.rows.back}</button>
  </div>
</header>
<RunComparison
  {runs}
  comparesRules
  at={lab.at}
  onseek={time => lab.seek(time)}
  onopen={script => {
    void lab.change(script)
    onclose()
  }}
/>
<PlaybackControls playback={lab} bind:stepBy>
  {#if modes.length > 1}
    <div class="kind">
      <SegmentedControl
        label={labText.rows.which}
        options={[
          ['families', labText.rows.families],
          ['modes', labText.rows.modes(familyName(family))]
        ]}
        bind:value={() => kind, compare}
      />
    </div>
  {/if}
</PlaybackControls>

<style>
  .kind {
    margin-left: auto;
  }
</style>
