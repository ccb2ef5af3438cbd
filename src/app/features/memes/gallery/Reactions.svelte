<script lang="ts">
  import type { MemeView, ReactionName } from '../../../../bridge/memes'
  import { memeText } from '../../../i18n/memes'
  import { useApp } from '../../../shell/appContext'

  /**
   * The four buttons for reacting to a meme, each with its count. The button that the user chose
   * appears pressed. The button that the user's agent suggests has a ring around it.
   */
  let { meme }: { meme: MemeView } = $props()
  const { session, announcer } = useApp()
  const text = memeText.gallery
  const ICONS: Record<ReactionName, string> = {
    love: 'M12 20S4 14.5 4 9a4 4 0 0 1 8-1.5A4 4 0 0 1 20 9c0 5.5-8 11-8 11Z',
    like: 'M7 11v9H4v-9ZM7 11l4-8c1.6 0 2.4 1 2.2 2.6L12.8 9H18a2 2 0 0 1 2 2.3l-1.2 7A2 2 0 0 1 17 20H7',
    neutral: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18ZM8.5 15h7M9 9.8v.2M15 9.8v.2',
    dislike: 'M17 13V4h3v9ZM17 13l-4 8c-1.6 0-2.4-1-2.2-2.6l.4-3.4H6a2 2 0 0 1-2-2.3l1.2-7A2 2 0 0 1 7 4h10'
  }
  const NAMES = Object.keys(ICONS) as ReactionName[]
  let pending = $state<ReactionName | null>(null)
  let failure = $state('')
  const ownReaction = $derived(meme.myReaction ?? pending)

  async function react(reaction: ReactionName) {
    failure = ''
    pending = reaction
    const result = await session.tab.submit({ kind: 'react', meme: meme.id, reaction })
    if (result.ok) return announcer.announceNow(text.reacted)
    pending = null
    failure = result.message
  }
</script>

<div class="reactions" role="group" aria-label={text.react}>
  {#each NAMES as name (name)}
    <button
      type="button"
      class={{ suggested: meme.suggestion?.reaction === name && ownReaction === null }}
      aria-pressed={ownReaction === name}
      disabled={meme.mine || ownReaction !== null}
      onclick={() => react(name)}
      title={text.reactions[name]}
    >
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d={ICONS[name]} /></svg>
      <span aria-hidden="true">{meme.reactions[name]}</span>
      <span class="visually-hidden">{text.reactionCount(text.reactions[name], meme.reactions[name])}</span>
    </button>
  {/each}
</div>
{#if failure !== ''}<p class="fault small" role="alert">{failure}</p>{/if}

<style>
  .reactions {
    display: grid;
    grid-template-columns: repeat(4, 1fr);
    gap: 4px;
  }
  button {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 5px;
    min-height: var(--target);
    padding: 0;
    border: 1px solid var(--line);
    border-radius: 99px;
    background: var(--ground);
    color: var(--text);
    font-size: var(--step-small);
    font-variant-numeric: tabular-nums;
  }
  button:hover:enabled {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  button:disabled {
    color: var(--muted);
    cursor: default;
  }
  .suggested {
    border: 2px dashed var(--accent);
  }
  [aria-pressed='true']:disabled {
    border-color: var(--accent);
    background: var(--accent-soft);
    color: var(--text);
  }
  svg {
    width: 18px;
    height: 18px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.9;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .fault {
    color: var(--bad);
  }
</style>
