<script lang="ts">
  import { onDestroy } from 'svelte'
  import type { MatchView, TeacherCommand } from '#shared/classroom/classroom'
  import { classMatchText } from '#app/i18n/class/classMatch'
  import LevelChoice from '#app/room/match/LevelChoice.svelte'
  import type { ClassClient, SendCommand } from '../classClient.svelte.ts'
  import EntryTable from './EntryTable.svelte'
  import { MatchLine } from './matchLine.ts'
  import { MatchReferee, MIN_FIELD } from './matchReferee.svelte.ts'
  import { finishedRounds } from './finishedRounds.ts'
  import TeacherFiles from './TeacherFiles.svelte'
  import TeacherRanking from './TeacherRanking.svelte'

  /** The steps of a match on the teacher's screen, with its entries and its latest ranking. */
  let { client, match, sendCommand }: { client: ClassClient; match: MatchView; sendCommand: SendCommand } = $props()
  const text = classMatchText.teacher
  const board = $derived(client.board!)
  const line = new MatchLine('teacher', () => client.secret)
  const referee = new MatchReferee(line, () => client.board!)
  onDestroy(() => referee.stop())

  type Step = Extract<TeacherCommand, { kind: 'match' }>['step']
  const STEPS: Record<MatchView['phase'], [Step, string][]> = {
    open: [
      ['close', text.close],
      ['hide', text.hide]
    ],
    playing: [['open', text.reopen]],
    replay: [
      ['podium', text.podium],
      ['open', text.nextRound],
      ['hide', text.hide]
    ],
    podium: [
      ['replay', text.replay],
      ['open', text.nextRound],
      ['hide', text.hide]
    ]
  }
  const steps = $derived<[Step, string][]>(
    match.isShown || match.phase === 'playing' ? STEPS[match.phase] : [[match.phase, text.show]]
  )
  const isOpen = $derived(match.isShown && match.phase === 'open')
</script>

<p role="status">
  <strong>{classMatchText.round(match.round, match.level)}.</strong>
  {#if match.phase === 'playing'}
    {classMatchText.playing} {text.keepOpen}
  {:else if !match.isShown}
    {text.hidden}
  {:else if isOpen}
    {text.open(match.entries)}
  {:else}
    {text.ranked}
  {/if}
</p>
{#if match.phase === 'playing'}
  <progress aria-label={classMatchText.progress} max="100" value={match.percent}></progress>
{/if}
<div class="actions">
  {#each steps as [step, label] (label)}
    <button
      class={['button', { primary: step === 'close' }]}
      type="button"
      onclick={() => sendCommand({ kind: 'match', step })}
    >
      {label}
    </button>
  {/each}
</div>
{#if referee.failure !== ''}
  <div class="flow">
    <p class="error" role="alert">{referee.failure}</p>
    <button class="button" type="button" onclick={() => referee.retry()}>{classMatchText.retry}</button>
  </div>
{/if}
{#if isOpen}
  <div class="flow">
    <LevelChoice level={match.level ?? 1} onchoose={level => sendCommand({ kind: 'match', step: 'open', level })} />
    <p class="small muted">{text.levelTwoCaveat}</p>
  </div>
{/if}
{#if isOpen && referee.list}
  <p class="small muted">{text.houseFills(MIN_FIELD)}</p>
  <TeacherFiles {line} entries={referee.list.entries} />
  <EntryTable {board} entries={referee.list.entries} onwithdraw={entry => sendCommand({ kind: 'withdraw', entry })} />
{/if}
{#if finishedRounds(match) > 0}<TeacherRanking {line} {board} round={finishedRounds(match)} />{/if}

<style>
  progress {
    width: 100%;
  }
</style>
