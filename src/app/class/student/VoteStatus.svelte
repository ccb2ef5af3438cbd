<script lang="ts">
  import { useApp } from '#app/session/appContext'
  import { hallText } from '#app/i18n/class/hall'
  import { roleText } from '#app/i18n/node/nodeRole'
  import { studentText } from '#app/i18n/class/student'
  import type { LostTurn } from './lostTurn.ts'
  import type { OwnVote } from './ownVote.ts'

  interface Props {
    vote: OwnVote
    isBrief: boolean
    isExcluded: boolean
    mayLock: boolean
    lost: LostTurn | null
  }
  /**
   * Says whether the student's device votes. Unless `isBrief` is set, it also says why and offers to
   * switch between voting and watching.
   */
  let { vote, isBrief, isExcluded, mayLock, lost }: Props = $props()
  const { session } = useApp()
  const isWatching = $derived(vote.state === 'watches')
</script>

<div class="vote" data-vote={vote.state}>
  <p>
    <strong role="status">{vote.heading ?? studentText.vote[vote.state]}</strong>
    {#if lost !== null && vote.state === 'waits'}<span class="below" role="status">{hallText.lostTurn[lost]}</span>{/if}
    {#if vote.advice && !vote.isTurnNear}<span class="below">{vote.advice}</span>{/if}
    {#if !isBrief}
      <span class="small muted below">
        {vote.why}
        {#if !isWatching && !isExcluded}
          <button class="link" type="button" onclick={() => session.tab.changeRole('light')}>
            {studentText.watch}
          </button>
        {/if}
      </span>
    {/if}
    {#if vote.isTurnNear && vote.advice}
      <span class="near below" role="status">{vote.advice}</span>
    {:else if mayLock && (vote.state === 'votes' || vote.state === 'soon')}
      <span class="small below">{studentText.keepScreenOn}</span>
    {/if}
  </p>
  {#if isWatching && !isBrief}
    <button class="button" type="button" onclick={() => session.tab.changeRole(null)}>{roleText.takePartNow}</button>
  {/if}
</div>

<style>
  .vote {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2) var(--gap-4);
    padding-inline-start: var(--gap-3);
    border-inline-start: 4px solid var(--warn);
  }
  [data-vote='votes'] {
    border-color: var(--good);
  }
  [data-vote='waits'] {
    border-color: var(--accent);
  }
  .near {
    margin-top: var(--gap-2);
    padding: var(--gap-2) var(--gap-3);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
    font-weight: 600;
  }
  [data-vote='watches'] {
    border-color: var(--edge);
  }
</style>
