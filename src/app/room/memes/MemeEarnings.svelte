<script lang="ts">
  import type { MemeView } from '#shared/social/memes'
  import { memeText } from '../../i18n/social/memes.ts'
  import { useApp } from '../../session/appContext.ts'
  import { hasBacking } from '../backing/hasBacking.ts'

  /** Says what a published meme earned its creator. Fame decides nothing with backing. */
  let { meme, isExplained = false }: { meme: MemeView; isExplained?: boolean } = $props()
  const { session } = useApp()
  const text = memeText.earnings
</script>

{#if meme.quality && meme.fame !== undefined && !hasBacking(session.node.status)}
  <p data-testid="earnings">
    <strong>{text.worth(meme.fame, meme.mine)}</strong>
    {text.because(meme.quality.quality)}
  </p>
  {#if isExplained}<p class="muted small">{text.risk} {text.note}</p>{/if}
{/if}
