<script lang="ts">
  import type { SignatureView } from '../../bridge/views'
  import { blockText } from '../i18n/chain'
  import { shortHash } from '../logic/format'
  import Agent from './Agent.svelte'
  import Bar from './Bar.svelte'
  import CopyButton from './CopyButton.svelte'

  /**
   * Shows a certificate: how its weight compares with the quorum, and the signatures that it
   * contains.
   */
  let {
    title,
    signatures,
    weight,
    totalWeight,
    note = null
  }: { title: string; signatures: readonly SignatureView[]; weight: number; totalWeight: number; note?: string | null } = $props()

  /**
   * The most signatures listed, which is plenty for a class of thirty. The weight shown still
   * covers all of them.
   */
  const SIGNATURES_SHOWN = 100
  /**
   * When the first vote arrived, in ms by this node's clock. Null if no vote arrived as a separate
   * message.
   */
  const first = $derived(signatures.reduce<number | null>((least, { heardAt }) => (heardAt === null ? least : Math.min(heardAt, least ?? heardAt)), null))
  const share = $derived(totalWeight > 0 ? Math.min(1, weight / totalWeight) : 0)
</script>

<section class="stack">
  <h3>{title}: {blockText.weight(weight, totalWeight)}</h3>
  <div class="quorum"><Bar {share} tone="good" /></div>
  <p class="muted small">{3 * weight > 2 * totalWeight ? blockText.enough(weight, totalWeight) : blockText.notEnough(weight, totalWeight)}</p>
  {#if note}<p class="small">{note}</p>{/if}
  <details>
    <summary>{blockText.signatures(signatures.length)}</summary>
    <ul>
      {#each signatures.slice(0, SIGNATURES_SHOWN) as signature (signature.voter)}
        <li>
          <Agent publicKey={signature.voter} name={signature.name} /> <code class="muted">{shortHash(signature.signature, 16)}</code>
          <CopyButton text={signature.signature} what={`${blockText.field.signature}, ${signature.name}`} />
          {#if signature.heardAt !== null && first !== null}<span class="muted small">{blockText.heard(signature.heardAt - first)}</span>{/if}
        </li>
      {/each}
    </ul>
  </details>
</section>

<style>
  /* The tick at two thirds shows the quorum. */
  .quorum {
    position: relative;
  }
  .quorum::after {
    content: '';
    position: absolute;
    inset: 0 auto 0 66.67%;
    width: 2px;
    background: var(--text);
  }
  summary {
    color: var(--accent);
    font-weight: 550;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 10rem) minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--gap-3);
    border-bottom: 1px solid var(--line);
  }
</style>
