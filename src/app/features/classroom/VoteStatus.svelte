<script lang="ts">
  import { useApp } from '../../shell/appContext'
  import { roleText } from '../../i18n/nodeRole'
  import { studentText as s } from '../../i18n/student'
  import type { VoteState } from './ownVote'

  /**
   * Says whether the student's device votes. Unless `isBrief` is set, it also says why and offers to
   * switch between voting and watching.
   */
  let { vote, isBrief, mayLock }: { vote: { state: VoteState; why: string }; isBrief: boolean; mayLock: boolean } =
    $props()
  const { session } = useApp()
  const isWatching = $derived(vote.state === 'watches')
</script>

<div class="vote" data-vote={vote.state}>
  <p>
    <strong role="status">{s.vote[vote.state]}</strong>
    {#if !isBrief}
      <span class="small muted below">
        {vote.why}
        {#if !isWatching}
          <button class="link" type="button" onclick={() => session.tab.changeRole('light')}>{s.watch}</button>
        {/if}
      </span>
    {/if}
    {#if mayLock && !isWatching}<span class="small below">{s.keepScreenOn}</span>{/if}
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
  [data-vote='watches'] {
    border-color: var(--edge);
  }
</style>
