<script lang="ts">
  import { untrack } from 'svelte'
  import type { RoomApp } from '#bridge/apps/apps'
  import { appText } from '../../i18n/room/apps'
  import { useApp } from '../../shell/appContext'
  import { openClass } from '../classroom/openClass.svelte'
  import NodeNeeded from '../room/NodeNeeded.svelte'
  import AppFrame from './AppFrame.svelte'
  import HostedFile from './HostedFile.svelte'
  import { tabSource } from './tabSource'

  /** Runs one of the room's applications on this tab's node. */
  let { app }: { app: RoomApp } = $props()
  const { session } = useApp()
  const source = $derived(session.tab.api && untrack(() => tabSource(session.tab)))
</script>

{#if source === null}
  <NodeNeeded needsNode={appText.needsNode} />
{:else}
  <HostedFile id={app.id}>
    {#snippet children(html)}
      <div>
        {#key source}
          <AppFrame
            title={app.title}
            {html}
            launch={app.launch}
            {source}
            place="room"
            names={openClass.board?.pupils}
          />
        {/key}
      </div>
    {/snippet}
  </HostedFile>
{/if}

<style>
  div {
    height: max(30rem, 100svh - 16rem);
  }
</style>
