<script lang="ts">
  import { proofText } from '../../i18n/chain/proof.ts'

  /**
   * Shows bytes as hex in groups of four. If tampering is allowed, clicking a byte flips one of its
   * bits.
   */
  let {
    hex,
    label,
    alterable,
    onflip
  }: { hex: string; label: string; alterable: boolean; onflip: (byte: number) => void } = $props()

  /** The most bytes shown, which avoids long scrolling on a phone. */
  const MAX_BYTES_SHOWN = 96
  const bytes = $derived(/^(?:[0-9a-f]{2})+$/.test(hex) ? hex.match(/../g)! : null)

  function onByteClick(event: MouseEvent) {
    const byte = (event.target as HTMLElement).dataset.byte
    if (alterable && byte !== undefined) onflip(Number(byte))
  }
</script>

<div class="input">
  <p class="label">
    <span>{label}</span>{#if bytes}<span class="muted">{proofText.bytes(bytes.length)}</span>{/if}
  </p>
  {#if bytes}
    <!--
      Clicking a byte is only a shortcut. Keyboard users can use the button above the list of steps.
    -->
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
    <code class={['bytes', alterable && 'alterable']} onclick={onByteClick}>
      {#each bytes.slice(0, MAX_BYTES_SHOWN) as byte, i (i)}
        <span data-byte={i}>
          {byte}
        </span>
      {/each}{#if bytes.length > MAX_BYTES_SHOWN}<span>…</span>{/if}
    </code>
  {:else}
    <code>{hex === '' ? '–' : hex}</code>
  {/if}
</div>

<style>
  .input {
    display: grid;
    align-content: start;
    gap: var(--gap-1);
    min-width: 0;
  }
  .label {
    display: flex;
    justify-content: space-between;
    gap: var(--gap-3);
    font-size: var(--step-small);
    font-weight: 600;
  }
  .label .muted {
    font-weight: 400;
  }
  code {
    padding: var(--gap-2);
    border-radius: var(--radius-small);
    background: var(--raised);
    font-size: 0.8rem;
    line-height: 1.7;
  }
  .bytes span {
    display: inline-block;
    padding-inline: 1px;
    border-radius: 3px;
  }
  .bytes span:nth-child(4n) {
    margin-inline-end: 0.5ch;
  }
  .alterable span[data-byte] {
    cursor: pointer;
  }
  .alterable span[data-byte]:hover {
    background: var(--bad-soft);
    color: var(--bad);
  }
</style>
