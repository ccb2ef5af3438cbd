<script lang="ts">
  import { MAX_LAB_NODES, MIN_LAB_NODES } from '#shared/lab/lab'
  import { labText } from '../i18n/lab/lab.ts'

  /** Sets the size of a run. Afterwards it shows the size that the run has, whatever was typed. */
  let { nodes, onresize }: { nodes: number; onresize: (nodes: number) => Promise<void> } = $props()

  async function resize(input: HTMLInputElement) {
    const typed = input.value
    const wanted = Math.max(MIN_LAB_NODES, Math.min(MAX_LAB_NODES, Math.round(Number(typed))))
    if (typed !== '') await onresize(wanted)
    // The user may have typed another number in the meantime.
    if (input.value === typed) input.value = String(nodes)
  }
</script>

<label class="flow">
  {labText.nodes}
  <input
    type="number"
    min={MIN_LAB_NODES}
    max={MAX_LAB_NODES}
    value={nodes}
    onchange={event => resize(event.currentTarget)}
  />
</label>

<style>
  input {
    width: 5rem;
  }
</style>
