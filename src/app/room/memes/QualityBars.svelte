<script lang="ts">
  import type { MemeQuality } from '#shared/social/memes'
  import { memeText } from '../../i18n/social/memes.ts'
  import Bar from '../../ui/Bar.svelte'

  /** Shows a meme's quality score and its three components, each with an explanation. */
  let { quality }: { quality: MemeQuality } = $props()
  const text = memeText.publish
  const parts = ['creativity', 'relevance', 'virality'] as const
</script>

<details>
  <summary>
    <span class="total">
      {text.quality} <strong data-testid="quality">{quality.quality}</strong>
      <span class="muted">{text.outOf}</span>
    </span>
    <span class="small words">{text.qualityInWords(quality)}</span>
    {#each parts as part (part)}
      <span class="part">
        <span class="small muted">{text.parts[part]}</span><Bar share={quality[part] / 1000} />
        <span class="small number">{quality[part]}</span>
      </span>
    {/each}
  </summary>
  <dl>
    {#each parts as part (part)}
      <dt>{text.parts[part]}</dt>
      <dd class="muted">{text.partWhy[part]}</dd>
    {/each}
  </dl>
  <p class="muted small">{text.same}</p>
</details>

<style>
  summary {
    display: grid;
    gap: var(--gap-1);
    padding: var(--gap-2) 0;
    list-style: none;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  .total::after {
    content: ' ▸';
    color: var(--muted);
  }
  [open] .total::after {
    content: ' ▾';
  }
  .words {
    font-weight: 400;
  }
  .part {
    display: grid;
    grid-template-columns: 6rem minmax(0, 1fr) 2.6rem;
    align-items: center;
    gap: var(--gap-2);
  }
  .number {
    text-align: end;
    font-variant-numeric: tabular-nums;
  }
  dl {
    display: grid;
    gap: 2px;
    padding-block: var(--gap-2);
    font-size: var(--step-small);
  }
  dt {
    font-weight: 650;
  }
</style>
