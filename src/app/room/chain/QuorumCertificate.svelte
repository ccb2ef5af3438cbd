<script lang="ts">
  import type { SignatureView } from '#shared/views/chain'
  import { blockText } from '../../i18n/chain/chain.ts'
  import { shortHash } from '../../i18n/format.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Bar from '../../ui/Bar.svelte'
  import CopyButton from '../../ui/CopyButton.svelte'

  /**
   * Shows a certificate: how its weight compares with the quorum, and the signatures that it
   * contains.
   */
  let {
    title,
    signatures,
    weight,
    totalWeight,
    isSetKnown,
    note = null
  }: {
    title: string
    signatures: readonly SignatureView[]
    weight: number
    totalWeight: number
    /** Without the validator set, the weights say nothing about a quorum. */
    isSetKnown: boolean
    note?: string | null
  } = $props()

  /**
   * The maximum number of signatures in the list. The displayed weight still includes the
   * signatures that are not listed.
   */
  const MAX_SIGNATURES_SHOWN = 100
  /**
   * When the first vote arrived, in ms by this node's clock. Null if no vote arrived as a separate
   * message.
   */
  const firstReceivedAt = $derived(
    signatures.reduce<number | null>(
      (earliest, { heardAt: receivedAt }) =>
        receivedAt === null ? earliest : Math.min(receivedAt, earliest ?? receivedAt),
      null
    )
  )
  const share = $derived(totalWeight > 0 ? Math.min(1, weight / totalWeight) : 0)
</script>

<section class="stack">
  {#if isSetKnown}
    <h3>{title}: {blockText.weight(weight, totalWeight)}</h3>
    <div class="quorum"><Bar {share} tone="good" /></div>
  {:else}
    <h3>{title}</h3>
    <p class="muted small">{blockText.unknownSet}</p>
  {/if}
  {#if note}<p class="small">{note}</p>{/if}
  <details>
    <summary>{blockText.signatures(signatures.length)}</summary>
    <ul>
      {#each signatures.slice(0, MAX_SIGNATURES_SHOWN) as signature (signature.voter)}
        <li>
          <AgentLabel publicKey={signature.voter} name={signature.name} />
          <code class="muted">{shortHash(signature.signature, 16)}</code>
          <CopyButton text={signature.signature} what={`${blockText.field.signature}, ${signature.name}`} />
          {#if signature.heardAt !== null && firstReceivedAt !== null}
            <span class="muted small">
              {blockText.arrival(signature.heardAt - firstReceivedAt)}
            </span>
          {/if}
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
