<script lang="ts">
  import { onDestroy, tick, untrack, type Snippet } from 'svelte'
  import { appView } from '../session/appView.svelte.ts'
  import { statusLine } from '../class/student/statusLine.ts'
  import type { Student } from '../class/student/student.svelte.ts'
  import { classText } from '../i18n/class/classroom.ts'
  import { statusLineText } from '../i18n/class/statusLine.ts'
  import { studentText } from '../i18n/class/student.ts'
  import Dialog from '../ui/Dialog.svelte'
  import type { Condition } from '../room/nodeCondition.ts'
  import StatusBar from './StatusBar.svelte'

  interface Props {
    /** The title of the running application. */
    title: string
    student: Student
    problem: Condition['kind']
    children: Snippet
  }
  /**
   * Reduces the notices to a line in the bar of a running application. They open in front of the application when
   * the user asks for them, or when the class needs the student.
   */
  let { title, student, problem, children }: Props = $props()
  /** How long a dialog that opens by itself ignores taps, which were meant for the application. */
  const IGNORE_TAPS_MS = 600
  /** How long such a dialog stays once its job is done, so that the student sees the answer being accepted. */
  const LINGER_MS = 900

  let content = $state<HTMLElement>()
  let ignoresTaps = $state(false)
  let hasInterrupted = false

  $effect(() => {
    appView.line = statusLine(student, problem)
  })
  onDestroy(() => {
    appView.line = null
    appView.showsNotices = false
  })

  function interrupt(): void {
    hasInterrupted = ignoresTaps = appView.showsNotices = true
    setTimeout(() => (ignoresTaps = false), IGNORE_TAPS_MS)
    void tick().then(focusHeading)
  }

  /** A key that was meant for the application must not press a button either. */
  function focusHeading(): void {
    const start = content?.querySelector('h2') ?? content
    start?.setAttribute('tabindex', '-1')
    start?.focus({ preventScroll: true })
    content?.closest('dialog')?.scrollTo(0, 0)
  }

  function close(): void {
    appView.showsNotices = false
    hasInterrupted = student.interruption !== null
  }

  $effect(() => {
    if (student.interruption !== null) return untrack(interrupt)
    hasInterrupted &&= untrack(() => appView.showsNotices)
    if (!hasInterrupted) return undefined
    const timer = setTimeout(() => hasInterrupted && close(), LINGER_MS)
    return () => clearTimeout(timer)
  })

  // A dialog that is removed, rather than closed, does not give the focus back.
  $effect.pre(() => {
    const focused = document.activeElement
    if (!appView.showsNotices || !(focused instanceof HTMLElement)) return undefined
    return () => void tick().then(() => focused.focus())
  })
</script>

{#if appView.showsNotices}
  <Dialog title={student.isInClass ? classText.title : statusLineText.node} closable={!ignoresTaps} onclose={close}>
    <div class={['stack', 'far', { ignoresTaps }]} bind:this={content}>
      {#if !student.isInClass}<StatusBar />{/if}
      {@render children()}
      <p class={['stack', { pinned: !student.isQuestionOpen && !student.needsName }]}>
        <button class="button" type="button" onclick={close}>{studentText.openApp(title)}</button>
      </p>
    </div>
  </Dialog>
{/if}

<style>
  .ignoresTaps {
    pointer-events: none;
  }
  /* A result is longer than a phone's screen. An answer or a field must not be covered, however. */
  .pinned {
    position: sticky;
    bottom: 0;
    padding-block: var(--gap-2);
    background: var(--card);
  }
  button {
    overflow-wrap: anywhere;
  }
  div,
  div :global(h2) {
    outline: none;
  }
</style>
