<script lang="ts">
  import type { RoomApp } from '#shared/apps/apps'
  import { commonText } from '../i18n/index.ts'
  import { appText as text } from '../i18n/room/apps.ts'
  import { TAB_HREFS } from '../session/navigation/sections.ts'
  import { appView } from '../session/appView.svelte.ts'

  /** The bar above a running application. Its height is fixed, so that no text moves the application. */
  let { app }: { app: RoomApp } = $props()
  const line = $derived(appView.line ?? { text: commonText.statusBar.restarting, tone: 'warn', button: null })
</script>

<header data-tone={line.tone}>
  <a class="button plain" href={TAB_HREFS.apps} aria-label={text.all}>
    <svg viewBox="0 0 12 20" width="9" height="15" aria-hidden="true"><path d="M10 2l-8 8 8 8" /></svg>
    {commonText.nav.tabs.apps}
  </a>
  <div class="text">
    <div class="title small">
      <h1 tabindex="-1" dir="auto">{app.title}</h1>
      {#if app.author !== null}<span class="muted">{text.by(app.author)}</span>{/if}
    </div>
    <p role="status">{line.text}</p>
  </div>
  {#if line.button}
    <button
      class={['button', line.button.isUrgent && 'primary']}
      type="button"
      aria-label={line.button.name}
      aria-haspopup="dialog"
      onclick={() => (appView.showsNotices = true)}
    >
      {line.button.label}
    </button>
  {/if}
</header>

<style>
  header {
    --tone: var(--accent);
    display: flex;
    align-items: center;
    gap: var(--gap-1);
    height: 3.25rem;
    padding-inline-end: var(--gap-2);
    border-bottom: 1px solid var(--line);
    background: var(--card);
  }
  [data-tone='good'] {
    --tone: var(--good);
  }
  [data-tone='warn'] {
    --tone: var(--warn);
    background: var(--warn-soft);
  }
  .button {
    flex: none;
    gap: var(--gap-1);
    padding: 0 var(--gap-3);
    font-size: 0.875rem;
  }
  a.button {
    color: var(--accent);
  }
  path {
    fill: none;
    stroke: currentColor;
    stroke-width: 2.5;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .text {
    flex: 1;
    min-width: 0;
    padding-inline-start: var(--gap-2);
    border-inline-start: 3px solid var(--tone);
    line-height: 1.3;
  }
  .title {
    display: flex;
    gap: var(--gap-2);
  }
  .title > *,
  p {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  h1 {
    font: inherit;
  }
  p {
    font-size: 0.875rem;
    font-weight: 650;
  }
</style>
