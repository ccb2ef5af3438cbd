<script lang="ts">
  import { onDestroy } from 'svelte'
  import { classText as c } from '../i18n/classroom'
  import { keepScreenOn } from '../wakeLock'
  import Board from './Board.svelte'
  import { ClassLine } from './classLine.svelte'
  import { Past } from './past.svelte'
  import Letters from './Letters.svelte'
  import { lostText } from './reading'
  import TeacherScreen from './TeacherScreen.svelte'
  import WindBack from './WindBack.svelte'

  /**
   * The class pages that run without a node: the projector view (`#/class`), the teacher's screen
   * (`#/class/teacher=…`) and the replay (`#/class/past`).
   */
  let { hash }: { hash: string } = $props()
  // The hash does not change while this page is open.
  // svelte-ignore state_referenced_locally
  const secret = /\/teacher=([\w-]+)/.exec(hash)?.[1] ?? null
  // svelte-ignore state_referenced_locally
  const view = secret !== null ? 'teacher' : hash.includes('/past') ? 'past' : 'wall'
  const line = view === 'past' ? null : new ClassLine(secret)
  const past = new Past()
  /** How often the clock updates. Countdowns show whole seconds, so twice a second is enough. */
  const TICK_MS = 500
  let clock = $state(Date.now())
  let at = $state<number | null>(null)
  const timer = setInterval(() => (clock = Date.now()), TICK_MS)
  onDestroy(() => {
    clearInterval(timer)
    line?.end()
  })

  $effect(() => (view === 'past' ? undefined : keepScreenOn()))

  const now = $derived(clock + (line?.aheadMs ?? 0))
  const woundTo = $derived(line?.board?.woundTo ?? null)
  $effect(() => {
    // The projector view fetches the history only when the teacher rewinds.
    if (view === 'past' || (view === 'wall' && woundTo !== null)) void past.fetch()
  })
  const last = $derived(past.frames.at(-1)?.at ?? now)
  const shown = $derived(view === 'past' ? past.boardAt(at ?? last) : woundTo === null ? (line?.board ?? null) : (past.boardAt(woundTo) ?? line!.board))
  const agoMs = $derived(view === 'past' ? last - (at ?? last) : woundTo === null ? 0 : now - woundTo)
  const left = $derived(shown?.experiment && agoMs < 1500 ? Math.max(0, shown.experiment.until - now) : null)
</script>

<svelte:head><title>{c.title}{shown ? ` ${shown.letters}` : ''} · Quorumble</title></svelte:head>
{#if view === 'teacher' && line?.board}
  <TeacherScreen {line} {now} />
{:else if shown}
  <Board board={shown} {left} notice={agoMs >= 1500 ? c.wound(c.ago(agoMs)) : line?.trouble ? lostText(shown) : null} />
{:else}
  <main class="message">
    <h1 tabindex="-1">{view === 'past' ? c.student.watching : c.title}</h1>
    <p role="status">{view === 'past' ? c.noPast : line?.trouble === 'teacher' ? c.notTeacher : line?.trouble ? c.noServer : c.loading}</p>
    <div class="actions">
      <a class="button" href="#/">Quorumble</a>
      {#if view === 'wall' && line?.trouble}<Letters />{/if}
    </div>
  </main>
{/if}
{#if view === 'past'}<div class="wind card"><WindBack {past} {at} {now} openable onwind={to => (at = to)} /></div>{/if}

<style>
  .message {
    display: grid;
    gap: var(--gap-4);
    max-width: 40rem;
    margin: 12vh auto;
    padding: var(--gap-4);
  }
  .wind {
    position: sticky;
    bottom: var(--gap-3);
    margin: var(--gap-3);
  }
</style>
