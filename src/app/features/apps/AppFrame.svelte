<script lang="ts">
  import { untrack } from 'svelte'
  import { APP_SANDBOX } from '#bridge/apps/appSandbox'
  import type { FramePlace, Member } from '#library/frame/messages'
  import type { AppSource } from '#library/host/appSource'
  import type { FrameEvent } from '#library/host/frameHost'
  import { appText } from '../../i18n/room/apps'
  import { whenServerReturns } from '../../shell/serverReturn'
  import { problemOf, type Problem } from './frameProblems'
  import { hasFrozenPage } from './freezeMark'
  import { runFrame } from './runFrame'

  interface Props {
    title: string
    html: string
    launch: string
    source: AppSource
    place: FramePlace
    names?: readonly Member[]
    /** A screen that takes the events lists the errors itself. */
    onevent?: (event: FrameEvent) => void
  }
  /**
   * Runs an application in a sandbox that fills this component's box. Whatever the application says stays within
   * that box too. Use `{#key}` to run another file, launch or source.
   */
  let { title, html, launch, source, place, names = [], onevent }: Props = $props()
  const text = appText.frame

  let stopped = $state<keyof typeof text.stopped | null>(untrack(() => hasFrozenPage(launch)) ? 'frozenBefore' : null)
  let forbiddingHeader = $state<string | null>(null)
  const obstacle = $derived(
    forbiddingHeader === null ? stopped && text.stopped[stopped] : text.forbidden(forbiddingHeader)
  )
  /** The latest of each. */
  let alertText = $state<string | null>(null)
  let problem = $state<Problem | null>(null)

  function onEvent(event: FrameEvent): void {
    if (event.type === 'alert') alertText = event.text
    else if (onevent !== undefined) onevent(event)
    else problem = problemOf(event) ?? problem
  }

  const runAgain = () => (stopped = forbiddingHeader = null)
  $effect(() => (stopped === 'unloaded' ? whenServerReturns(runAgain) : undefined))

  const run = (frame: HTMLIFrameElement) =>
    untrack(() =>
      runFrame(frame, {
        html,
        launch,
        source,
        place,
        names: () => names,
        onEvent,
        onStopped: why => (stopped = why),
        onForbidden: header => (forbiddingHeader = header)
      })
    )
</script>

<div class="app-frame">
  {#if obstacle === null}
    <iframe {title} sandbox={APP_SANDBOX} referrerpolicy="no-referrer" {@attach run}></iframe>
  {:else}
    <div class="stopped stack far">
      <p role="alert">{obstacle}</p>
      <button class="button" type="button" onclick={runAgain}>{text.runAgain}</button>
    </div>
  {/if}
  {#if alertText !== null || problem !== null}
    <div class="notice caution">
      {#if alertText !== null}<p role="alert"><strong>{text.says}</strong> {alertText}</p>{/if}
      {#if problem !== null}
        <p role="alert">
          {#if problem.line !== null}<strong>{text.line(problem.line)}</strong>{/if}
          {problem.text}
        </p>
      {/if}
      <button class="link" type="button" onclick={() => (alertText = problem = null)}>{text.dismiss}</button>
    </div>
  {/if}
</div>

<style>
  .app-frame {
    position: relative;
    display: flex;
    flex-direction: column;
    overflow: hidden;
    height: 100%;
    border: 1px solid var(--edge);
    border-radius: var(--radius);
    background: var(--card);
  }
  iframe {
    flex: 1 1 0;
    width: 100%;
    min-height: 0;
    border: 0;
  }
  .stopped {
    justify-items: center;
    padding: var(--gap-6) var(--gap-4);
    text-align: center;
  }
  /* It lies over the application, which would otherwise move under a finger. */
  .notice {
    position: absolute;
    inset: auto 0 0;
    overflow: auto;
    max-height: 40%;
    overflow-wrap: anywhere;
    border-radius: 0;
  }
</style>
