<script lang="ts">
  import { useApp } from '../session/appContext.ts'

  /**
   * Shows the current announcement at the bottom of the window, or at the top if it would cover a control that the
   * user needs. If it would cover one there too, only a screen reader gets it until there is room.
   */
  const { announcer } = useApp()
  /** The answers of a question, the main buttons, and the field in which the user types. */
  const NEEDED_CONTROLS = 'main :is(.options button, .button.primary, input:focus, textarea:focus)'
  const PLACES = ['bottom', 'top']
  const isShown = $derived(!announcer.isOnScreen && announcer.text !== '')

  const overlap = (a: DOMRect, b: DOMRect) =>
    a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom

  function place(toast: HTMLElement): void {
    const controls = [...document.querySelectorAll(NEEDED_CONTROLS)].map(control => control.getBoundingClientRect())
    // The toast keeps its place while that is free, so that it does not jump about during a scroll.
    for (const candidate of [toast.dataset.place, ...PLACES]) {
      if (!PLACES.includes(candidate!)) continue
      toast.dataset.place = candidate
      const box = toast.getBoundingClientRect()
      if (!controls.some(control => overlap(control, box))) return
    }
    toast.dataset.place = 'none'
  }

  function avoidControls(toast: HTMLElement) {
    if (!isShown) return undefined
    let frame = 0
    const placeSoon = () => {
      frame ||= requestAnimationFrame(() => {
        frame = 0
        place(toast)
      })
    }
    const changes = new MutationObserver(placeSoon)
    changes.observe(document.body, { subtree: true, childList: true, characterData: true })
    const listening = new AbortController()
    for (const type of ['scroll', 'resize', 'focusin', 'toggle'])
      addEventListener(type, placeSoon, { capture: true, signal: listening.signal })
    place(toast)
    return () => {
      changes.disconnect()
      listening.abort()
      cancelAnimationFrame(frame)
      delete toast.dataset.place
    }
  }
</script>

<div
  class={['toast', { shown: isShown, 'visually-hidden': announcer.isOnScreen }]}
  role="status"
  aria-live="polite"
  {@attach avoidControls}
>
  {announcer.text}
</div>

<style>
  .toast {
    position: fixed;
    inset: auto var(--gap-4) calc(var(--gap-4) + env(safe-area-inset-bottom));
    z-index: 6;
    width: fit-content;
    max-width: min(36rem, calc(100vw - 2rem));
    margin-inline: auto;
    border-radius: 1.5rem;
    background: var(--text);
    color: var(--ground);
    font-weight: 550;
    pointer-events: none;
  }
  .toast.shown {
    padding: var(--gap-3) var(--gap-5);
  }
  /* Hide the toast while a dialog is open, because the dialog displays the announcement itself. */
  :global(body:has(dialog[open])) .toast {
    visibility: hidden;
  }
  @media (max-width: 719px) {
    .toast {
      bottom: calc(5rem + env(safe-area-inset-bottom));
    }
  }
  .toast:global([data-place='top']) {
    inset-block: calc(var(--gap-2) + env(safe-area-inset-top)) auto;
  }
  .toast:global([data-place='none']) {
    opacity: 0;
  }
</style>
