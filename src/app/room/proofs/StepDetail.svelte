<script lang="ts">
  import type { ProofStep } from '#core/proofs/checkProofFile'
  import { proofText } from '../../i18n/chain/proof.ts'
  import { shortHash } from '../../i18n/format.ts'
  import { isAlterable } from './proofSteps.ts'
  import HexBytes from './HexBytes.svelte'

  /** Shows one proof step's inputs and output, and whether the output matches the proof file. */
  let { step, file, onflip }: { step: ProofStep; file: string; onflip: (pointer: string, byte: number) => void } =
    $props()

  /**
   * A `pair` step hashes two Merkle nodes together. Its third input is the parent hash that the
   * proof file states.
   */
  const stated = $derived(step.kind === 'pair' ? step.inputs[2] : undefined)
  const inputs = $derived(step.kind === 'pair' ? step.inputs.slice(0, 2) : step.inputs)
  const detail = $derived(
    step.kind === 'link' && step.ok ? (proofText.links[step.detail.split(' ')[0]!] ?? step.detail) : step.detail
  )
</script>

<div class={['detail', !step.ok && 'bad']}>
  {#if step.kind === 'pair'}
    <div class="pair" aria-hidden="true">
      <code class="node up">{shortHash(step.output ?? '', 10)}</code>
      <span class="fork"></span>
      {#each inputs as input (input.pointer)}
        <code class={['node', input.label === 'sibling' && 'sibling']}>{shortHash(input.value, 10)}</code>
      {/each}
    </div>
  {/if}
  {#if detail !== ''}
    <p class={[!step.ok && 'why']}>
      {detail}{#if step.code}&nbsp;<code>{step.code}</code>{/if}
    </p>
  {/if}
  <div class="inputs">
    {#each inputs as input (input.pointer)}
      <HexBytes
        hex={input.value}
        label={input.label}
        alterable={isAlterable(file, input.pointer)}
        onflip={byte => onflip(input.pointer, byte)}
      />
    {/each}
    {#if stated}
      <HexBytes
        hex={stated.value}
        label={stated.label}
        alterable={isAlterable(file, stated.pointer)}
        onflip={byte => onflip(stated.pointer, byte)}
      />
    {/if}
    {#if step.output !== null && !step.inputs.some(({ value }) => value === step.output)}
      <HexBytes hex={step.output} label={proofText.gives} alterable={false} onflip={() => undefined} />
    {/if}
  </div>
</div>

<style>
  .detail {
    display: grid;
    gap: var(--gap-3);
    padding: var(--gap-3) 0 var(--gap-2);
  }
  .why {
    color: var(--bad);
    font-weight: 600;
  }
  .inputs {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 19rem), 1fr));
    gap: var(--gap-3);
  }
  .pair {
    display: grid;
    grid-template-columns: 1fr 1fr;
    justify-items: center;
    gap: 0 var(--gap-3);
    max-width: 26rem;
  }
  .node {
    padding: var(--gap-2) var(--gap-3);
    border: 2px solid var(--accent);
    border-radius: var(--radius-small);
    background: var(--accent-soft);
    white-space: nowrap;
  }
  .node.sibling {
    border-style: dashed;
    border-color: var(--edge);
    background: var(--card);
  }
  .node.up {
    grid-column: 1 / -1;
    border-color: var(--good);
    background: var(--card);
  }
  .bad .node.up {
    border-color: var(--bad);
    background: var(--bad-soft);
  }
  .fork {
    grid-column: 1 / -1;
    width: 50%;
    height: 22px;
    margin-block: 0;
    border: 2px solid var(--edge);
    border-bottom: 0;
    position: relative;
    margin-top: 11px;
    height: 11px;
  }
  .fork::before {
    content: '';
    position: absolute;
    inset: -13px auto auto 50%;
    height: 11px;
    border-inline-start: 2px solid var(--edge);
  }
</style>
