<script lang="ts">
  import type { LabAction } from '#shared/lab/lab'
  import { labText } from '#app/i18n/lab/lab'
  import { chainText } from '#app/i18n/lab/longestChain'
  import { applyFaultKey, withFault, messageFaults, slowdownAt } from '../faults.ts'
  import { partitionAt } from '../moment.ts'
  import type { ChainLab } from './chainLab.svelte.ts'
  import { displayedStatus, isSilentAt } from './chainStats.ts'
  import Panel from '../Panel.svelte'

  /** Shows what the chosen node is mining on, and offers the faults that apply to it. */
  let { lab, node }: { lab: ChainLab; node: number } = $props()

  const { node: text } = chainText
  const trace = $derived(lab.trace!)
  const { tips, isDown } = $derived(lab.moment!)
  const status = $derived(displayedStatus(trace, lab.moment!))
  const tip = $derived(trace.blocks[tips[node]!]!)
  const mined = $derived(trace.blocks.slice(0, status.length).filter(({ miner }) => miner === node))
  const incoming = $derived(
    trace.messages.find(
      ({ kind, to, fate, sentAt, arriveAt }) =>
        kind === 'block' && to === node && fate === 'arrived' && sentAt <= lab.at && lab.at < arriveAt
    )
  )

  /** The fault buttons, by keyboard shortcut. */
  const buttons = $derived(
    isDown[node]
      ? { o: labText.node.back }
      : {
          o: labText.node.off,
          s: slowdownAt(lab.script, node, lab.at) === null ? labText.node.slow : labText.node.fast,
          f: labText.node.forget,
          t: partitionAt(lab.script, lab.at) === null ? labText.node.alone : labText.node.across,
          ...(isSilentAt(lab.script, node, lab.at) ? {} : { v: labText.node.quiet })
        }
  )
  const addFault = (act: LabAction) => lab.setFaults(withFault(lab.script.acts, act))
  const applyKey = (key: string) => lab.setFaults(applyFaultKey(lab.script, { node }, lab.at, key) ?? lab.script.acts)
</script>

<Panel title={labText.node.title(trace.names[node]!)} {node} onclose={() => (lab.chosen = null)}>
  <p class="muted small">
    {isDown[node] ? labText.node.out : text.mining(tip.height, trace.names[tip.miner])}
    {text.record(mined.length, mined.filter(({ id }) => status[id] === 'main').length)}
  </p>
  {#if incoming !== undefined}
    {const { from, nth, block, arriveAt } = $derived(incoming)}
    {const { height } = $derived(trace.blocks[block]!)}
    {const faults = $derived(messageFaults({ kind: 'block', height, from, to: node, nth }))}
    <p class="small">
      {text.incoming(height, trace.names[from]!, arriveAt - lab.at)}
      <button class="link" type="button" onclick={() => addFault(faults.d)}>{labText.message.lose}</button> ·
      <button class="link" type="button" onclick={() => addFault(faults.l)}>{labText.message.late}</button>
    </p>
  {/if}
  <div class="deeds">
    {#each Object.entries(buttons) as [key, label] (key)}
      <button class="button" type="button" onclick={() => applyKey(key)}>{label} <kbd>{key.toUpperCase()}</kbd></button>
    {/each}
  </div>
</Panel>
