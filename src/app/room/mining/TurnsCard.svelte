<script lang="ts">
  import { miningText as text } from '../../i18n/chain/mining.ts'
  import { useApp } from '../../session/appContext.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'
  import { familyText } from '../../ui/familyText.ts'
  import { shortHash } from '../../i18n/format.ts'
  import { waitForOwnBlock } from '../joining/committeeTurn.ts'
  import RecentProposers from './RecentProposers.svelte'

  /** Shows who proposes the next block, when this node's turn comes, and who proposed the recent ones. */
  const { session } = useApp()
  const COUNTDOWN_STEP_MS = 100

  let open = $state(false)
  let now = $state(Date.now())
  const { mining, names, round, rules } = $derived(session.node)
  const wait = $derived(waitForOwnBlock(session.node.status))
  const isCertain = $derived(
    mining?.my_slot === 0 || (mining?.in_pool === true && round?.tentative === false && !familyText(rules).waitsForTurn)
  )

  $effect(() => {
    if (!open) return
    const timer = setInterval(() => (now = session.node.now()), COUNTDOWN_STEP_MS)
    return () => clearInterval(timer)
  })
</script>

<Disclosure id="turns" title={text.heading} summary={text.summary} bind:open>
  {#if !session.full || mining === null}
    <p class="muted">{session.full ? text.waiting : text.light} <a href="#/node">{text.toNode}</a></p>
  {:else if open}
    <h3>{text.next(mining.next_height)}</h3>
    {#if mining.current_winner === null}
      <p>{text.unknownWinner} <a href="#/node?open=plots">{text.toPlots}</a></p>
    {:else}
      <ol class="flow">
        {#each [mining.current_winner, ...mining.backups] as publicKey, rank (publicKey)}
          <li>
            <span class="muted">{rank + 1}.</span>
            <AgentLabel
              {publicKey}
              name={names.get(publicKey) ?? shortHash(publicKey)}
              mine={publicKey === mining.my_node_id}
            />
          </li>
        {/each}
      </ol>
    {/if}
    <p class="countdown">
      {#if wait !== null}
        {wait}
      {:else if mining.failing_checks.length > 0}
        {text.mayNot} <a href="#/node">{text.toNode}</a>
      {:else if mining.my_turn_at === null}
        {text.noTurn}
      {:else}
        {text.turn(mining.my_turn_at - now, isCertain)}
      {/if}
    </p>
    <RecentProposers {mining} />
    <p><a href="#/agent?open=attempts">{text.toAttempts}</a></p>
  {/if}
</Disclosure>

<style>
  ol {
    column-gap: var(--gap-4);
  }
  li {
    display: flex;
    gap: var(--gap-1);
    max-width: 100%;
  }
  .countdown {
    font-variant-numeric: tabular-nums;
  }
</style>
