<script lang="ts">
  import type { MemeView } from '#bridge/social/memes'
  import { memeText } from '../../i18n/social/memes'

  /** Says what a published meme earned its creator. A light node does not know. */
  let { meme, isExplained = false }: { meme: MemeView; isExplained?: boolean } = $props()
  const text = memeText.earnings
</script>

{#if meme.quality && meme.fame !== undefined}
  <p data-testid="earnings">
    <strong>{text.worth(meme.fame, meme.mine)}</strong>
    {text.because(meme.quality.quality)}
  </p>
  {#if isExplained}<p class="muted small">{text.risk} {text.note}</p>{/if}
{/if}
