<script lang="ts">
  import type { MemeView, ReactionName } from '#shared/social/memes'
  import { memeText } from '#app/i18n/social/memes'
  import { useApp } from '#app/session/appContext'
  import { reactionForecasts } from '../../backing/forecastSentences.ts'
  import { hasBacking } from '../../backing/hasBacking.ts'
  import { Submission } from '../../transactions/submission.svelte.ts'
  import SubmissionStatus from '../../transactions/SubmissionStatus.svelte'
  import ReactionIcon from './ReactionIcon.svelte'

  /**
   * The four buttons for reacting to a meme, each with its count. The button that the user chose
   * appears pressed. The button that the user's agent suggests has a ring around it.
   */
  let { meme }: { meme: MemeView } = $props()
  const { session } = useApp()
  const text = memeText.gallery
  const NAMES: ReactionName[] = ['love', 'like', 'neutral', 'dislike']
  const submission = new Submission(session, ({ kind, meme: id }) => kind === 'react' && id === meme.id)
  const sentReaction = $derived.by(() => {
    const { pendingIntent, isAccepted, transaction } = submission
    if (pendingIntent?.kind === 'react') return pendingIntent.reaction
    return isAccepted && transaction?.kind === 'react' ? transaction.fields.reaction : null
  })
  const ownReaction = $derived(meme.myReaction ?? sentReaction ?? null)
  const forecasts = $derived.by(() => {
    const { status, social } = session.node
    if (!hasBacking(status) || meme.mine || ownReaction !== null) return []
    return reactionForecasts(social?.backing, { publicKey: meme.creator, name: meme.creatorName })
  })
</script>

<div class="reactions" role="group" aria-label={text.react}>
  {#each NAMES as name (name)}
    <button
      type="button"
      class={{ suggested: meme.suggestion?.reaction === name && ownReaction === null }}
      aria-pressed={ownReaction === name}
      disabled={meme.mine || ownReaction !== null}
      onclick={() => submission.send({ kind: 'react', meme: meme.id, reaction: name })}
      title={text.reactions[name]}
    >
      <ReactionIcon reaction={name} />
      {#if meme.reactions[name] > 0}<span aria-hidden="true">{meme.reactions[name]}</span>{/if}
      <span class="visually-hidden">{text.reactionCount(text.reactions[name], meme.reactions[name])}</span>
    </button>
  {/each}
</div>
{#each forecasts as forecast (forecast)}<p class="forecast small muted">{forecast}</p>{/each}
<div class={['small', { idle: submission.id === null && submission.refusal === '' }]}>
  <SubmissionStatus {submission} />
</div>

<style>
  .idle {
    display: contents;
  }
  .forecast {
    overflow-wrap: anywhere;
  }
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
</style>
