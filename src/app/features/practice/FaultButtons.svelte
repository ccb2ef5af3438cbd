<script lang="ts">
  import { t } from '../../i18n'
  import { useApp } from '../../shell/appContext'
  import { firstHalfSize } from '../live/ringLayout'

  /** Buttons that inject faults into the practice room. Each has a visible effect on the ring. */
  const { session, announcer } = useApp()

  const offlineNodes = $derived(session.sim.nodes.flatMap((node, index) => (node.online ? [] : [{ ...node, index }])))
  const halfSize = $derived(firstHalfSize(session.sim.nodes.length))

  /**
   * Takes the last online node offline. It never picks the node whose view is on screen, so that
   * the user can watch the effect.
   */
  async function crashNode() {
    const mine = session.sim.agents.find(a => a.mine)?.publicKey
    const index = session.sim.nodes.findLastIndex(node => node.online && node.publicKey !== mine)
    if (index < 0) return
    await session.simulation.fault({ kind: 'offline', node: index })
    announcer.announceNow(t.now.knocked(session.sim.nodes[index]!.name))
  }
  async function heal() {
    await session.simulation.fault({ kind: 'heal' })
    announcer.announceNow(t.now.healDone)
  }
</script>

<section class="chips" aria-label={t.now.chips}>
  {#if session.sim.nodes.length > 0}
    <button
      class="button"
      type="button"
      onclick={crashNode}
      disabled={offlineNodes.length >= session.sim.nodes.length - 1}>{t.now.knock}</button
    >
    {#each offlineNodes as node (node.publicKey)}
      <button
        class="button"
        type="button"
        onclick={() => session.simulation.fault({ kind: 'online', node: node.index })}
        >{t.now.bringBack(node.name)}</button
      >
    {/each}
    {#if session.sim.split}
      <button class="button" type="button" onclick={heal}>{t.now.healOne}</button>
    {:else}
      <button
        class="button"
        type="button"
        onclick={() => session.simulation.fault({ kind: 'split', left: Array.from({ length: halfSize }, (_, i) => i) })}
        >{t.now.split}</button
      >
    {/if}
    <button class="button" type="button" onclick={() => session.simulation.play(!session.sim.playing)}
      >{session.sim.playing ? t.now.pause : t.now.play}</button
    >
  {/if}
</section>

<style>
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2);
  }
  @media (max-width: 719px) {
    .chips {
      display: grid;
      grid-template-columns: 1fr 1fr;
    }
  }
</style>
