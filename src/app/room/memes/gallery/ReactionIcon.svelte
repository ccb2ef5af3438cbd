<script lang="ts">
  import type { ReactionName } from '#shared/social/memes'

  /** The symbol of a reaction, in the colour of the surrounding text. */
  let { reaction }: { reaction: ReactionName } = $props()
  const PATHS: Record<ReactionName, string> = {
    love: 'M12 20S4 14.5 4 9a4 4 0 0 1 8-1.5A4 4 0 0 1 20 9c0 5.5-8 11-8 11Z',
    like: 'M7 11v9H4v-9ZM7 11l4-8c1.6 0 2.4 1 2.2 2.6L12.8 9H18a2 2 0 0 1 2 2.3l-1.2 7A2 2 0 0 1 17 20H7',
    neutral: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18ZM8.5 15h7M9 9.8v.2M15 9.8v.2',
    dislike: 'M17 13V4h3v9ZM17 13l-4 8c-1.6 0-2.4-1-2.2-2.6l.4-3.4H6a2 2 0 0 1-2-2.3l1.2-7A2 2 0 0 1 7 4h10'
  }
</script>

<svg viewBox="0 0 24 24" aria-hidden="true"><path d={PATHS[reaction]} /></svg>

<style>
  svg {
    flex: none;
    width: 18px;
    height: 18px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.9;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
