<script lang="ts">
  import type { Snippet } from 'svelte'
  import { commonText } from '../i18n/index.ts'
  import { useApp } from '../session/appContext.ts'
  import Avatar from './avatars/Avatar.svelte'
  import NoBreakText from './NoBreakText.svelte'

  interface Props {
    title: string
    publicKey?: string | null
    /**
     * Whether the user can dismiss the dialog. Set it to false while closing would lose work. Only
     * the dialog's own content can then close it.
     */
    closable?: boolean
    /**
     * Covers only the left half of the window, or the bottom on a phone, so that the dialog's
     * subject stays visible.
     */
    aside?: boolean
    onclose: () => void
    children: Snippet
  }
  /**
   * A native modal dialog. The browser handles focus and Escape and makes the page inert. Render it
   * only while it is open.
   */
  let { title, publicKey = null, closable = true, aside = false, onclose, children }: Props = $props()
  const { announcer } = useApp()
  const id = $props.id()

  const TEXT_FIELD = 'textarea, input:not([type=radio], [type=checkbox], [type=range])'
  /** Once the user has typed, a stray click beside the dialog must not close it and lose the text. */
  let hasTyped = false

  function modal(dialog: HTMLDialogElement) {
    dialog.showModal()
    return () => dialog.close()
  }
</script>

<dialog
  {@attach modal}
  class={{ aside }}
  aria-labelledby="{id}-title"
  closedby={closable ? 'closerequest' : 'none'}
  {onclose}
  oncancel={event => closable || event.preventDefault()}
  oninput={({ target }) => (hasTyped ||= (target as Element).matches(TEXT_FIELD))}
  onclick={event => closable && !hasTyped && event.target === event.currentTarget && onclose()}
>
  <div class="body stack far">
    <header>
      <h2 id="{id}-title">
        {#if publicKey !== null}
          <Avatar {publicKey} />
        {/if}<NoBreakText text={title} />
      </h2>
      <button
        class="button plain icon"
        type="button"
        onclick={onclose}
        disabled={!closable}
        aria-label={commonText.close}
      >
        <svg viewBox="0 0 24 24" width="20" height="20" aria-hidden="true">
          <path d="M5 5l14 14M19 5L5 19" stroke="currentColor" stroke-width="2" stroke-linecap="round" />
        </svg>
      </button>
    </header>
    {@render children()}
    <!--
      The page's own status message is behind the dialog, where it is neither visible nor announced.
    -->
    <p class={announcer.isOnScreen ? 'visually-hidden' : 'told'} role="status">{announcer.text}</p>
  </div>
</dialog>

<style>
  dialog {
    width: min(44rem, calc(100vw - 1.5rem));
    max-height: calc(100dvh - 2rem);
    padding: 0;
    border: 1px solid var(--edge);
    border-radius: var(--radius);
    background: var(--card);
    color: var(--text);
    font-size: var(--step-0);
    overscroll-behavior: contain;
  }
  dialog::backdrop {
    background: rgb(8 9 16 / 0.62);
  }
  .aside {
    width: 50vw;
    max-width: none;
    height: 100dvh;
    max-height: none;
    margin: 0 auto 0 0;
    padding: 0 env(safe-area-inset-right) env(safe-area-inset-bottom) env(safe-area-inset-left);
    border-width: 0 1px 0 0;
    border-radius: 0;
  }
  .aside::backdrop {
    background: none;
  }
  .aside h2 {
    font-size: clamp(1.5rem, 2.6vw, 2rem);
  }
  @media (max-width: 959px) {
    .aside {
      width: 100vw;
      height: calc(100dvh - 14px);
      margin: 14px 0 0;
      border-radius: 24px 24px 0 0;
    }
    .aside::backdrop {
      background: rgb(8 9 16 / 0.4);
    }
  }
  .body {
    padding: var(--gap-4) var(--gap-5) var(--gap-5);
  }
  /* A phone on its side needs its height for the content. */
  @media (max-height: 499px) {
    .body {
      gap: var(--gap-1);
      padding-top: var(--gap-1);
    }
  }
  .body > :global(*) {
    min-width: 0;
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-3);
  }
  .told {
    position: sticky;
    bottom: var(--gap-3);
    font-weight: 600;
  }
  .told:not(:empty) {
    padding: var(--gap-2) var(--gap-4);
    border-radius: 1.5rem;
    background: var(--text);
    color: var(--ground);
  }
  h2 > :global(svg) {
    margin-inline-end: 0.4em;
  }
  header .button {
    margin-inline-end: calc(-1 * var(--gap-3));
  }
</style>
