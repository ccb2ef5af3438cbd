<script lang="ts">
  import { untrack } from 'svelte'
  import { MAX_APP_ERROR_LENGTH, type RoomApp } from '#shared/apps/apps'
  import type { AppSource } from '#library/host/appSource'
  import type { FrameEvent } from '#library/host/frameHost'
  import { appText } from '../i18n/room/apps.ts'
  import AppBar from './AppBar.svelte'
  import AppFrame from './AppFrame.svelte'
  import { appView } from '../session/appView.svelte.ts'
  import { deviceStore } from './deviceStore.ts'
  import HostedFile from './HostedFile.svelte'
  import { studentLink } from './studentLink.ts'

  /** Runs one of the room's applications on this tab's node, in all the space that the window has. */
  let { app, source }: { app: RoomApp; source: AppSource } = $props()

  $effect(() => {
    appView.title = untrack(() => app.title)
    return () => (appView.title = null)
  })

  function noteError(event: FrameEvent): void {
    const { launch } = app
    if (event.type !== 'problem' || studentLink.firstError?.launch === launch) return
    const text = event.line === null ? event.text : `${appText.frame.line(event.line)} ${event.text}`
    studentLink.firstError = { launch, text: text.slice(0, MAX_APP_ERROR_LENGTH) }
  }
</script>

<div class="running-app">
  <AppBar {app} />
  <div class="file">
    <HostedFile id={app.id}>
      {#snippet children(html)}
        {#key source}
          <AppFrame
            title={app.title}
            {html}
            launch={app.launch}
            {source}
            place="room"
            store={untrack(() => deviceStore(source.facts.status, app.launch))}
            takesFocus={!appView.showsNotices}
            onevent={noteError}
          />
        {/key}
      {/snippet}
    </HostedFile>
  </div>
</div>

<style>
  .running-app {
    display: grid;
    flex: 1 0 12rem;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    overflow: hidden;
    border: 1px solid var(--edge);
    border-radius: var(--radius);
  }
  .file > :global(.app-frame) {
    border: 0;
    border-radius: 0;
  }
  .file > :global(p) {
    margin: var(--gap-4);
  }
  /* App.svelte hides the page's header at the same sizes. */
  @media (max-width: 719px), (max-height: 499px) {
    .running-app {
      border: 0;
      border-radius: 0;
    }
  }
</style>
