<script lang="ts">
  import type { RoomApp } from '#shared/apps/apps'
  import type { ClassBoard, PartitionSide } from '#shared/classroom/classroom'
  import type { HalfAction } from '#shared/classroom/halfActions'
  import { PreviewSource } from '#library/host/previewSource'
  import { ServerSource } from '#library/host/serverSource'
  import { onDestroy } from 'svelte'
  import { classAppText } from '#app/i18n/class/classApps'
  import { declaredServer } from '#app/session/declaredServer'
  import AppFrame from '../../apps/AppFrame.svelte'
  import HostedFile from '../../apps/HostedFile.svelte'
  import ProjectorScale from '../../apps/ProjectorScale.svelte'

  /** Shows one launch as a half of a split room has it: the last shared state, and then that half's actions. */
  let {
    app,
    board,
    half,
    title,
    actions
  }: { app: RoomApp; board: ClassBoard; half: PartitionSide; title: string; actions: readonly HalfAction[] } = $props()
  const watching = new AbortController()
  let source = $state.raw<PreviewSource | null>(null)
  /** The server may finalise blocks in its own half, which the other one does not get. */
  const lastHeight = (): number => (half.hasServer ? Infinity : (half.sharedHeight ?? Infinity))
  void ServerSource.open(declaredServer().folder, watching.signal, lastHeight).then(server => {
    if (server !== null) source = new PreviewSource(server)
  })
  onDestroy(() => watching.abort())

  const nameMask = $derived(board.namesHidden ? classAppText.hiddenName : null)
  $effect(() => {
    const nameByKey = new Map(source?.facts.members.map(({ publicKey, name }) => [publicKey, nameMask ?? name]))
    source?.show(actions.map(action => ({ ...action, name: nameByKey.get(action.sender) ?? classAppText.hiddenName })))
  })
</script>

<HostedFile id={app.id}>
  {#snippet children(html)}
    {#if source}
      <ProjectorScale>
        <AppFrame {title} {html} launch={app.launch} {source} place="projector" {nameMask} />
      </ProjectorScale>
    {/if}
  {/snippet}
</HostedFile>
