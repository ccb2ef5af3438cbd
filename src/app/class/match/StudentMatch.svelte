<script lang="ts">
  import type { ClassBoard, MatchView } from '#shared/classroom/classroom'
  import { studentLink } from '#app/apps/studentLink'
  import { matchText } from '#app/i18n/agent/match'
  import { classMatchText } from '#app/i18n/class/classMatch'
  import MatchRules from '#app/room/match/MatchRules.svelte'
  import { useApp } from '#app/session/appContext'
  import FailedPart from '#app/ui/FailedPart.svelte'
  import type { StudentClient } from '../student/studentClient.svelte.ts'
  import HandInForm from './HandInForm.svelte'
  import { MatchLine } from './matchLine.ts'
  import { finishedRounds } from './finishedRounds.ts'

  /** The match in a student's class panel. The place waits for a press, so that it does not spoil the podium. */
  let { board, match, client }: { board: ClassBoard; match: MatchView; client: StudentClient } = $props()
  const { router } = useApp()
  const text = classMatchText.student
  const line = new MatchLine('student', () => studentLink.token())
  const level = $derived(match.level ?? 1)
  const ranked = $derived(finishedRounds(match))
  /** A replay is large, so it stays with the round and the screen on which it was opened. */
  const place = $derived(`${ranked} ${router.route.screen}`)
  let openedAt = $state<string | null>(null)
  const isOpened = $derived(openedAt === place)
</script>

<h2>{classMatchText.round(match.round, match.level)}</h2>
{#if match.phase === 'open'}
  <HandInForm {line} entry={client.ownEntry} onsent={() => client.sync()} />
  <details>
    <summary>{matchText.rulesOf(level)}</summary>
    <MatchRules {level} />
  </details>
{:else if match.phase === 'playing'}
  <p role="status">{classMatchText.playing}</p>
  <progress aria-label={classMatchText.progress} max="100" value={match.percent}></progress>
{/if}
{#if ranked > 0}
  <p>
    <button
      class={['button', { primary: ranked === match.round && !isOpened }]}
      type="button"
      onclick={() => (openedAt = isOpened ? null : place)}
    >
      {isOpened ? text.hide : text.show(ranked)}
    </button>
  </p>
{/if}
{#if isOpened}
  {#await import('./StudentReplay.svelte')}
    <p class="muted" role="status">{classMatchText.loading}</p>
  {:then { default: StudentReplay }}
    <StudentReplay {line} {board} />
  {:catch}
    <FailedPart />
  {/await}
{/if}

<style>
  h2 {
    font-size: var(--step-1);
  }
  progress {
    width: 100%;
  }
</style>
