<script lang="ts">
  import type { AppFile, RoomApp } from '#shared/apps/apps'
  import { appText } from '../i18n/room/apps.ts'
  import { declaredServer } from '../session/declaredServer.ts'
  import { appHref } from '../session/navigation/routes.ts'
  import { saveFile } from '../ui/saveFile.ts'
  import { appNote } from './appNote.ts'
  import { fetchAppFile } from './appRequests.ts'

  /** One of the room's applications in the list. */
  let { app, canOpen, ontry }: { app: RoomApp; canOpen: boolean; ontry: (file: AppFile) => void } = $props()
  let problem = $state('')

  async function withFile(use: (file: AppFile) => void): Promise<void> {
    const file = await fetchAppFile(app.id)
    problem = file.ok ? '' : file.message
    if (file.ok) use(file.value)
  }

  function download({ fileName, html }: AppFile): void {
    // An example's copy needs the server's full address to run from a disk.
    const server = declaredServer().folder.href.replaceAll("'", '%27')
    const copy = html.replace(/(?<=SERVER = ')\.\.\/(?=')/, () => server)
    // The blob's address has this page's origin, so a browser must never take it for HTML.
    saveFile(fileName.replace(/(\.html?)?$/i, '.html'), copy, 'application/octet-stream')
  }
</script>

<li class="card stack">
  <h3 dir="auto">{app.title}</h3>
  <p class="muted">{appNote(app)}</p>
  <div class="actions">
    {#if canOpen}
      <a class="button primary" href={appHref(app.id)} aria-label={appText.about(appText.open, app.title)}>
        {appText.open}
      </a>
    {/if}
    {#each
      [
        [appText.tryIt, ontry],
        [appText.download, download]
      ] as const as [label, use] (label)
    }
      <button class="button" type="button" aria-label={appText.about(label, app.title)} onclick={() => withFile(use)}>
        {label}
      </button>
    {/each}
  </div>
  {#if problem}<p class="error" role="alert">{problem}</p>{/if}
</li>

<style>
  li {
    grid-template-rows: auto 1fr;
    overflow-wrap: anywhere;
  }
</style>
