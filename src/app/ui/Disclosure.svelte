<script lang="ts">
  import { untrack, type Snippet } from 'svelte'
  import { useApp } from '../session/appContext.ts'
  import { repairHash } from '../session/navigation/repairHash.ts'

  /**
   * A section whose details the user opens on request. Only the user closes it, and it is still open
   * when the user comes back with the browser's Back button.
   */
  let {
    id,
    title,
    summary,
    needsAttention = false,
    isPrinted = false,
    open = $bindable(false),
    children
  }: {
    /** A link with the query `?open=<id>` opens this section and scrolls to it. */
    id: string
    title: string
    /** The current state of what is inside, in a few words. */
    summary: string
    /** Marks the summary as a warning, and opens the section each time that it becomes true. */
    needsAttention?: boolean
    /** Whether a printout includes the details even while the section is closed. */
    isPrinted?: boolean
    open?: boolean
    children: Snippet
  } = $props()
  const { router } = useApp()

  /** How long a section that a link has opened stays at the top of the window while its content arrives. */
  const FOLLOW_GROWTH_MS = 2000

  let details: HTMLDetailsElement
  let wasOpenBeforePrinting = false
  const stateKey = $derived(`disclosure/${id}`)
  // A prop is read again whenever its inputs change. The derived value changes only with the result.
  const isFlagged = $derived(needsAttention)

  const isLinkTarget = () => new URLSearchParams(repairHash(location.hash).query).get('open') === id

  function reveal() {
    open = true
    // Wait until the router has scrolled to the top and focused the screen's heading.
    requestAnimationFrame(() => {
      details?.querySelector('summary')?.focus({ preventScroll: true })
      details?.scrollIntoView({ block: 'start' })
      if (details) followGrowth(details)
    })
  }

  /** The content may arrive later, and only then is the page long enough to scroll that far. The user's input ends this. */
  function followGrowth(section: HTMLElement) {
    const observer = new ResizeObserver(() => section.scrollIntoView({ block: 'start' }))
    observer.observe(section)
    const input = new AbortController()
    function stop() {
      observer.disconnect()
      input.abort()
    }
    for (const type of ['pointerdown', 'wheel', 'keydown']) addEventListener(type, stop, { signal: input.signal })
    setTimeout(stop, FOLLOW_GROWTH_MS)
  }

  /** Following a link to the current address causes no navigation. */
  function revealAgain({ target }: MouseEvent) {
    if (target instanceof Element && target.closest('a')?.href === location.href && isLinkTarget()) reveal()
  }

  $effect.pre(() => {
    void router.route
    untrack(() => {
      const remembered = router.screenState[stateKey]
      if (remembered === true) open = true
      else if (remembered === undefined && isLinkTarget()) reveal()
    })
  })
  $effect(() => {
    void router.route
    router.screenState[stateKey] = open
  })
  $effect(() => {
    if (isFlagged) open = true
  })
</script>

<svelte:document onclick={revealAgain} />
<svelte:window
  onbeforeprint={() => {
    wasOpenBeforePrinting = details.open
    details.open ||= isPrinted
  }}
  onafterprint={() => (details.open = wasOpenBeforePrinting)}
/>

<section aria-label={title}>
  <details bind:this={details} bind:open>
    <summary>
      <h2>{title}</h2>
      <span class={['state', isFlagged && 'flagged']}>{summary}</span>
    </summary>
    <div class="content stack wide">{@render children()}</div>
  </details>
</section>

<style>
  section {
    container-type: inline-size;
  }
  details {
    scroll-margin-top: var(--gap-4);
  }
  summary {
    position: relative;
    display: grid;
    align-content: center;
    align-items: baseline;
    gap: 0 var(--gap-4);
    padding-block: var(--gap-2);
    padding-inline: var(--gap-4) var(--gap-6);
    list-style: none;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  /* The chevron is drawn with borders, which forced colours keep. */
  summary::after {
    content: '';
    position: absolute;
    inset-block-start: calc(50% - 0.4rem);
    inset-inline-end: 1.125rem;
    width: 0.55rem;
    height: 0.55rem;
    border: solid var(--muted);
    border-width: 0 2px 2px 0;
    rotate: 45deg;
  }
  [open] > summary::after {
    inset-block-start: calc(50% - 0.15rem);
    rotate: 225deg;
  }
  summary:focus-visible {
    outline-offset: -3px;
    border-radius: var(--radius);
  }
  summary:hover h2 {
    color: var(--accent);
  }
  h2 {
    font-size: var(--step-0);
    font-weight: 650;
    line-height: 1.4;
  }
  .state {
    color: var(--muted);
    font-size: var(--step-small);
    overflow-wrap: anywhere;
  }
  .flagged {
    color: var(--warn);
    font-weight: 650;
  }
  .content {
    padding: var(--gap-1) var(--gap-4) var(--gap-4);
  }
  @container (min-width: 30rem) {
    summary {
      grid-template-columns: 11.5rem minmax(0, 1fr);
    }
  }
  @media print {
    summary {
      break-inside: avoid;
    }
    summary::after {
      display: none;
    }
  }
</style>
