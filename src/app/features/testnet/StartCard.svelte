<script lang="ts">
  import { MAX_TESTNET_WORKERS } from '../../../bridge/testnet'
  import { testnetText } from '../../i18n/testnet'
  import { useApp } from '../../shell/appContext'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'

  /** Lets the user choose the size of a new testnet and start it. */
  let { onstart }: { onstart: (size: number) => void } = $props()
  const { session } = useApp()
  const text = testnetText.create

  const SIZES = Array.from({ length: MAX_TESTNET_WORKERS }, (_, index) => String(index + 2))
  let chosen = $state('4')
  const size = $derived(Number(chosen))
  /** A quorum is more than two thirds of the votes. */
  const needed = $derived(Math.floor((2 * size) / 3) + 1)
</script>

<section class="card" aria-labelledby="testnet-start">
  <h2 id="testnet-start">{text.heading}</h2>
  <p>{text.note}</p>
  <div class="stack">
    <span class="muted small" aria-hidden="true">{text.size}</span>
    <div class="sizes">
      <SegmentedControl label={text.size} options={SIZES.map(each => [each, each])} bind:value={chosen} />
    </div>
    <p class="muted small">{text.tolerance(size, needed)}</p>
  </div>
  <p><button class="button primary" type="button" onclick={() => onstart(size)}>{text.start(size)}</button></p>
  {#if session.live}<p class="muted small">{text.leavesRoom}</p>{/if}
</section>

<style>
  .button {
    min-height: 56px;
    padding-inline: var(--gap-5);
    font-size: var(--step-1);
  }
  @media (max-width: 379px) {
    .sizes :global(fieldset label) {
      min-width: 2.25rem;
    }
  }
</style>
