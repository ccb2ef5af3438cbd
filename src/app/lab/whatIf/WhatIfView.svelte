<script lang="ts">
  import { untrack } from 'svelte'
  import { whatIfText as text } from '#app/i18n/lab/whatIf'
  import { useApp } from '#app/session/appContext'
  import { handlePlaybackKeydown, isDiagramKey } from '../keyboard.ts'
  import type { Lab } from '../labState.svelte.ts'
  import { Playback, type StepBy } from '../playback.svelte.ts'
  import { startPlaybackLoop } from '../playhead.svelte.ts'
  import PlaybackControls from '../PlaybackControls.svelte'
  import RunComparison from '../RunComparison.svelte'
  import BlockTable from './BlockTable.svelte'
  import { SIDES } from './divergence.ts'
  import { clearestTime, describeFocus } from './effect.ts'
  import { trackLastChange } from './lastChange.svelte.ts'

  /** The run without and with the user's last change, which the user can then undo or keep. */
  let { lab, onclose }: { lab: Lab; onclose: () => void } = $props()
  const { session } = useApp()

  let stepBy = $state<StepBy>('moment')
  const change = trackLastChange(() => lab, { matchesLength: true })
  const measured = $derived(change.effect)
  const firstAt = $derived(measured?.first?.at ?? null)
  /** The lab's own playback would extend one of the two runs, and lose the time of the change. */
  const playback = new Playback()

  $effect(() => {
    if (measured === null) return
    const time = clearestTime(measured)
    untrack(() => {
      Object.assign(playback, measured.runs.now, { version: playback.version + 1 })
      playback.seek(time)
    })
  })
  $effect(() => startPlaybackLoop(playback))
  $effect(() => {
    // Undoing the change, by its button or its shortcut, removes the earlier run.
    if (lab.previous === null) untrack(onclose)
    else if (playback.at === measured?.until) playback.isPlaying = false
  })

  function onkey(event: KeyboardEvent) {
    const actions: Record<string, () => void> = { f: () => playback.seek(firstAt ?? playback.at), escape: onclose }
    const action = actions[event.key.toLowerCase()]
    if (action !== undefined && isDiagramKey(event, session.settings.shortcuts)) {
      event.preventDefault()
      action()
    } else handlePlaybackKeydown(event, session.settings.shortcuts, playback, stepBy)
  }
  function undo() {
    void lab.undo()
    onclose()
  }
</script>

<svelte:window onkeydowncapture={onkey} />

<header class="lab-head">
  <div class="fixed">
    <h1 tabindex="-1" aria-live="polite" {@attach heading => heading.focus()}>
      {measured?.headline ?? text.measuring}
    </h1>
    <p class="muted">{measured?.note ?? ''}</p>
  </div>
  <div class="actions">
    <button class="button" type="button" onclick={undo}>{text.undo}</button>
    <button class="button primary" type="button" onclick={onclose}>{text.keep}</button>
  </div>
</header>
{#if measured !== null}
  <RunComparison
    runs={SIDES.map(side => ({ ...measured.runs[side], name: text.sides[side], note: describeFocus(measured, side) }))}
    marker={firstAt === null ? null : { at: firstAt, label: text.firstDifference(firstAt) }}
    at={playback.at}
    onseek={time => playback.seek(time)}
  />
  <PlaybackControls {playback} bind:stepBy>
    {#if firstAt !== null}
      <button class="button" type="button" aria-keyshortcuts="F" onclick={() => playback.seek(firstAt)}>
        {text.goToDifference}
      </button>
    {/if}
  </PlaybackControls>
  <BlockTable effect={measured} />
{/if}
