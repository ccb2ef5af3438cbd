<script lang="ts">
  import { untrack } from 'svelte'
  import { APP_SANDBOX } from '#shared/apps/appSandbox'
  import type { FramePlace } from '#library/frame/messages'
  import type { AppSource } from '#library/host/appSource'
  import { memoryStore, type AppStore } from '#library/host/appStore'
  import type { FrameEvent } from '#library/host/frameHost'
  import { appText } from '../i18n/room/apps.ts'
  import { whenServerReturns } from '../session/serverReturn.ts'
  import { problemOf } from './frameProblems.ts'
  import { hasFrozenPage } from './freezeMark.ts'
  import { focusApplication, runFrame } from './runFrame.ts'

  interface Props {
    title: string
    html: string
    launch: string
    source: AppSource
    place: FramePlace
    /** Stands for every member's name. An application never gets other names than those on the chain. */
    nameMask?: string | null
    /** The application's `localStorage`. By default it lasts as long as this component. */
    store?: AppStore
    isTried?: boolean
    /** Gives the application the keyboard when it starts, and whenever this becomes true again. */
    takesFocus?: boolean
    /** Only a screen that takes the events can show the author's errors. Players never see them. */
    onevent?: (event: FrameEvent) => void
  }
  /**
   * Runs an application in a sandbox that fills this component's box. Whatever the application says stays within
   * that box too. Use `{#key}` to run another file, launch or source.
   */
  let {
    title,
    html,
    launch,
    source,
    place,
    nameMask = null,
    store = memoryStore(),
    isTried = place === 'trial',
    takesFocus = false,
    onevent
  }: Props = $props()
  const text = appText.frame
  /** How long the projector waits before it runs a frozen application again. The wait doubles each time. */
  const FIRST_RETRY_MS = 3000

  let stopped = $state<keyof typeof text.stopped | null>(untrack(() => hasFrozenPage(launch)) ? 'frozenBefore' : null)
  let forbiddingHeader = $state<string | null>(null)
  const obstacle = $derived(
    forbiddingHeader === null ? stopped && text.stopped[stopped] : text.forbidden(forbiddingHeader)
  )
  /** The latest of each. */
  let alertText = $state<string | null>(null)
  let problem = $state<string | null>(null)
  let isWaiting = $state(false)
  let frame = $state<HTMLIFrameElement>()
  let connections = $state(0)

  function onEvent(event: FrameEvent): void {
    if (event.type === 'alert') alertText = event.text
    else if (event.type === 'waiting') isWaiting = event.isWaiting
    else onevent?.(event)
    if (event.type === 'gone' || (place === 'room' && event.type !== 'problem'))
      problem = problemOf(event)?.text ?? problem
  }

  const runAgain = () => (stopped = forbiddingHeader = null)
  $effect(() => (stopped === 'unloaded' ? whenServerReturns(runAgain) : undefined))

  // Nobody sits at the projector, and a loop in the teacher's trial freezes its frame too, because they share a process.
  let retryMs = FIRST_RETRY_MS
  const shouldRetry = $derived(place === 'projector' && !isTried && stopped === 'frozen')
  $effect(() => {
    if (!shouldRetry) return undefined
    const timer = setTimeout(runAgain, retryMs)
    retryMs *= 2
    return () => clearTimeout(timer)
  })

  $effect(() => {
    if (!takesFocus || connections === 0) return undefined
    // A dialog that has just closed gives the focus back first.
    const timer = setTimeout(() => frame && focusApplication(frame))
    return () => clearTimeout(timer)
  })

  const run = (element: HTMLIFrameElement) =>
    untrack(() =>
      runFrame(element, {
        html,
        launch,
        source,
        place,
        store,
        isTried,
        nameMask: () => nameMask,
        onConnected: () => {
          connections++
          isWaiting = false
        },
        onEvent,
        onStopped: why => (stopped = why),
        onForbidden: header => (forbiddingHeader = header)
      })
    )
</script>

<div class="app-frame">
  {#if obstacle === null}
    <iframe bind:this={frame} {title} sandbox={APP_SANDBOX} referrerpolicy="no-referrer" {@attach run}></iframe>
  {:else}
    <div class="stopped stack far">
      <p role="alert">{obstacle}</p>
      <button class="button" type="button" onclick={runAgain}>{text.runAgain}</button>
    </div>
  {/if}
  {#if alertText !== null || problem !== null}
    <div class="notice caution">
      {#if alertText !== null}
        <p role="alert"><strong>{text.says}</strong> {alertText}</p>
      {/if}
      {#if problem !== null}<p role="alert">{problem}</p>{/if}
      <button class="link" type="button" onclick={() => (alertText = problem = null)}>{text.dismiss}</button>
    </div>
  {:else if isWaiting && obstacle === null}
    <p class="notice caution" role="status">{text.waiting}</p>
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
