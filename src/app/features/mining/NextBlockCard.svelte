<script lang="ts">
  import type { MiningStatus } from '../../../bridge/views/production'
  import { miningText as m } from '../../i18n/mining'
  import { useApp } from '../../shell/appContext'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import { familyText } from '../../ui/familyText'
  import Field from '../../ui/Field.svelte'

  /**
   * Shows the proposer ranking for the next height and a countdown to this node's turn to propose.
   */
  let { mining }: { mining: MiningStatus } = $props()
  const { session } = useApp()
  const nameOf = (key: string): string => session.node.names.get(key) ?? key.slice(0, 8)

  let now = $state(Date.now())
  $effect(() => {
    const timer = setInterval(() => (now = session.node.now()), 100)
    return () => clearInterval(timer)
  })
  const remainingMs = $derived(mining.my_turn_at === null ? null : mining.my_turn_at - now)
  const isCertain = $derived(
    mining.my_slot === 0 ||
      (mining.in_pool && session.node.round?.tentative === false && !familyText(session.node.rules).waitsForTurn)
  )
</script>

<section class="card" aria-label={m.next(mining.next_height)}>
  <h2>{m.next(mining.next_height)}</h2>
  <dl>
    <Field name={m.winner}
      >{#if mining.current_winner === null}<span class="muted">{m.unknownWinner}</span>{:else}<AgentLabel
          publicKey={mining.current_winner}
          name={nameOf(mining.current_winner)}
          mine={mining.current_winner === mining.my_node_id}
        />{/if}</Field
    >
    {#if mining.current_winner !== null}
      <Field name={m.backups}
        >{#if mining.backups.length === 0}<span class="muted">{m.noBackups}</span>{:else}<ol>
            {#each mining.backups as key (key)}<li>
                <AgentLabel publicKey={key} name={nameOf(key)} mine={key === mining.my_node_id} />
              </li>{/each}
          </ol>{/if}</Field
      >
      <Field name={m.mine} value={m.myPlace(mining.my_slot)} />
    {/if}
    <Field name={m.countdown}
      ><span class="told"
        ><span class="time"
          >{remainingMs === null
            ? m.noTurn
            : remainingMs > 0
              ? m.turnIn(remainingMs, isCertain)
              : m.turnNow(isCertain)}</span
        >
        {#if remainingMs !== null && !mining.eligible}<span class="below muted small"
            >{mining.failing_checks.length > 0 ? m.mayNot : m.lastResort}</span
          >{/if}</span
      ></Field
    >
  </dl>
</section>

<style>
  ol {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-1) var(--gap-3);
    padding-block: var(--gap-2);
    list-style: none;
    counter-reset: place;
  }
  li {
    display: inline-flex;
    gap: 0.4em;
    min-width: 0;
    max-width: 100%;
    counter-increment: place;
  }
  li::before {
    content: counter(place);
    color: var(--muted);
    font-variant-numeric: tabular-nums;
  }
  .told {
    padding-block: var(--gap-2);
  }
  .time {
    font-variant-numeric: tabular-nums;
  }
</style>
