<script lang="ts">
  import type { LabAction } from '#shared/lab/lab'
  import { labText } from '../i18n/lab/lab.ts'
  import { useApp } from '../session/appContext.ts'
  import { nodeFaults, withFault, withoutSplitAt } from './faults.ts'
  import type { Lab } from './labState.svelte.ts'
  import { outageAt, partitionAt } from './moment.ts'
  import { isPhone } from './phoneLayout.ts'

  /** The two most common faults, which start at the time on screen, and the buttons that undo any fault. */
  let {
    lab,
    offersSplit = true,
    offersCrash = true,
    offersEarlierRun = true
  }: {
    lab: Pick<Lab, 'script' | 'at' | 'setFaults' | 'canUndo' | 'canRedo' | 'undo' | 'redo'>
    offersSplit?: boolean
    offersCrash?: boolean
    /** Whether to offer a run that a link has replaced, once there is nothing else to undo. */
    offersEarlierRun?: boolean
  } = $props()
  const { router } = useApp()

  const { script, at } = $derived(lab)
  const nodes = $derived(Array.from({ length: script.nodes }, (_, node) => node))
  const partition = $derived(partitionAt(script, at))
  const lastRunning = $derived(nodes.findLast(node => outageAt(script, node, at) === null))

  const add = (act: LabAction) => lab.setFaults(withFault(script.acts, act))
  const toggleSplit = () =>
    partition === null
      ? add({ do: 'split', left: nodes.slice(0, Math.floor(nodes.length / 2)), at, until: null })
      : lab.setFaults(withoutSplitAt(script.acts, at))
</script>

{#if lab.canUndo}
  <button class="button extra" type="button" data-stepper onclick={() => lab.undo()}>{labText.undo}</button>
{:else if offersEarlierRun && router.work.hasEarlierRun}
  <button class="button extra" type="button" onclick={() => router.go(router.work.takeEarlierRun()!)}>
    {labText.earlierRun}
  </button>
{/if}
{#if lab.canRedo}
  <button class="button extra" type="button" data-stepper onclick={() => lab.redo()}>{labText.redo}</button>
{/if}
<!-- One button, so that it keeps the focus. -->
{#if offersSplit || partition !== null}
  <button class="button fault split" type="button" onclick={toggleSplit}>
    {partition === null ? labText.split : labText.join}
  </button>
{/if}
{#if offersCrash}
  <button
    class="button fault"
    type="button"
    disabled={lastRunning === undefined}
    onclick={() => add(nodeFaults(lastRunning!, at).o)}
  >
    {isPhone.current ? labText.shortCrash : labText.crash}
  </button>
{/if}

<style>
  .fault {
    border-color: var(--warn);
    background: var(--warn-soft);
    font-weight: 650;
  }
  /* Room for either label. */
  .split {
    min-width: 6.75em;
  }
  @media (max-width: 719px) {
    .extra {
      order: 1;
    }
  }
</style>
