<script lang="ts">
  import { goalText as text, standingsText } from '../../i18n/standings'
  import { useApp } from '../../shell/appContext'
  import { openClass } from '../classroom/openClass.svelte'
  import { GOALS, goalStep, nextGoal } from './goals'
  import { GOALS_HREF, STANDINGS_HREF } from './links'
  import { useReachedGoals } from './reachedGoals.svelte'

  /**
   * Shows the user's rank and next goal on another screen, which must subscribe to the social view.
   * It shows nothing while the user is alone.
   */
  const { session } = useApp()
  const reached = useReachedGoals()

  const standings = $derived(session.node.social?.standings ?? null)
  const own = $derived(standings?.rows.find(({ publicKey }) => publicKey === session.node.me?.publicKey))
</script>

{#if standings !== null && own !== undefined && standings.rows.length > 1}
  {@const goal = nextGoal(reached.all, standings, openClass.board?.isOver !== false)}
  {@const isShared = standings.rows.some(row => row !== own && row.rank === own.rank)}
  <section class="card stack" aria-label={text.label}>
    <p class="flow apart small">
      <a href={STANDINGS_HREF}>{standingsText.rank(own.rank, standings.rows.length, isShared, own.influence)}</a>
      <a href={GOALS_HREF}>{text.count(reached.all.length, GOALS.length)}</a>
    </p>
    {#if reached.latest !== null}
      {@const { title, lesson } = text.goals[reached.latest]}
      <p class="small"><strong class="reached">{text.reached(title)}</strong> {lesson}</p>
    {/if}
    {#if goal !== null}
      {@const { title, how, link } = goalStep(goal, standings, key => session.node.names.get(key) ?? '?')}
      <p>
        <strong class="below">{text.next(title)}</strong>
        <span class="small"
          >{how}
          {#if link !== null}<a href={link.href}>{link.text}</a>{/if}</span
        >
      </p>
    {:else if reached.all.length === GOALS.length}
      <p class="small">{text.allReached} <a href="#/agent">{text.toAgent}</a></p>
    {/if}
  </section>
{/if}

<style>
  section {
    overflow-wrap: anywhere;
  }
  .flow a {
    display: grid;
    align-content: center;
    min-height: 24px;
    font-weight: 600;
  }
  .reached {
    color: var(--good);
  }
</style>
