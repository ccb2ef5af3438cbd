<script lang="ts">
  import type { CheckedProof } from '#shared/api'
  import { proofText } from '../../i18n/chain/proof.ts'
  import Disclosure from '../../ui/Disclosure.svelte'
  import { shortHash } from '../../i18n/format.ts'
  import { formatAmount } from '../../i18n/formatAmount.ts'
  import { provedRows } from './proofSteps.ts'

  /** Lists the fields of the value that a proof is about, with hashes shortened until asked for. */
  let { report }: { report: CheckedProof } = $props()

  /** Matches a hash, key or signature. The longest amount has 20 digits, so it never matches. */
  const LONG_HEX = /[0-9a-f]{32,}/g

  let open = $state(false)
  let showsFullHashes = $state(false)
  const rows = $derived(provedRows(report, formatAmount))
  const isNeeded = $derived(report.statement?.needsFields)
  $effect(() => {
    if (isNeeded) open = true
  })
</script>

{#if report.proved !== null && rows.length > 0}
  <Disclosure
    id="value"
    title={proofText.value[report.ok ? 'proved' : 'claimed']}
    summary={proofText.valueSummary(report.proved.kind, rows.length)}
    isPrinted
    bind:open
  >
    <label class="check"><input type="checkbox" bind:checked={showsFullHashes} /> {proofText.fullHashes}</label>
    <dl class="stack">
      {#each rows as { name, text } (name)}
        <div>
          <dt>{name}</dt>
          <dd><code>{showsFullHashes ? text : text.replace(LONG_HEX, hex => shortHash(hex))}</code></dd>
        </div>
      {/each}
    </dl>
  </Disclosure>
{/if}

<style>
  dl > div {
    display: grid;
    grid-template-columns: 7.5rem minmax(0, 1fr);
    align-items: baseline;
    gap: var(--gap-3);
  }
  dt {
    color: var(--muted);
    font-size: var(--step-small);
    font-weight: 600;
    overflow-wrap: anywhere;
  }
</style>
