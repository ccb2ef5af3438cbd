<script lang="ts">
  import type { RoomApp } from '#shared/apps/apps'
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { ServerSource } from '#library/host/serverSource'
  import { onDestroy } from 'svelte'
  import { classAppText } from '#app/i18n/class/classApps'
  import { declaredServer } from '#app/session/declaredServer'
  import ActionList from '../../apps/ActionList.svelte'
  import { ActionLog } from '../../apps/actionLog.svelte.ts'
  import AppFrame from '../../apps/AppFrame.svelte'
  import HostedFile from '../../apps/HostedFile.svelte'
  import ProjectorScale from '../../apps/ProjectorScale.svelte'
  import { memberNames } from './memberNames.ts'

  /** Shows one launch on a screen without a node. The teacher also gets the list of its actions. */
  let { app, board, place }: { app: RoomApp; board: ClassBoard; place: 'projector' | 'teacher' } = $props()
  const watching = new AbortController()
  const opening = ServerSource.open(declaredServer().folder, watching.signal)
  const log = new ActionLog()
  onDestroy(() => watching.abort())

  const nameMask = $derived(place === 'projector' && board.namesHidden ? classAppText.hiddenName : null)
</script>

<HostedFile id={app.id}>
  {#snippet children(html)}
    {#await opening then source}
      {#if source}
        {const frame = $derived({ title: app.title, html, launch: app.launch, source, place, nameMask })}
        {#if place === 'projector'}
          <ProjectorScale><AppFrame {...frame} /></ProjectorScale>
        {:else}
          <div>
            <AppFrame {...frame} onevent={event => log.take(place, event)} />
            <ActionList {log} {html} names={memberNames(board)} />
          </div>
        {/if}
      {/if}
    {/await}
  {/snippet}
</HostedFile>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr));
    grid-auto-rows: 28rem;
    gap: var(--gap-3);
  }
</style>
