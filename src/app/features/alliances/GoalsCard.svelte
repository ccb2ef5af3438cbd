<script lang="ts">
  import type { StandingsView } from '../../../bridge/standings'
  import { goalText as text } from '../../i18n/standings'
  import { useApp } from '../../shell/appContext'
  import CompanyChaosButton from '../live/CompanyChaosButton.svelte'
  import { GOALS, goalStep } from './goals'
  import { revealWhenLinked } from './links'
  import { useReachedGoals } from './reachedGoals.svelte'

  /** Lists the goals: how to reach those that are open, and what the others have taught. */
  let { standings }: { standings: StandingsView } = $props()
  const { session, router } = useApp()
  const reached = useReachedGoals()

  const steps = $derived(
    GOALS.map(goal => ({
      goal,
      isDone: reached.all.includes(goal),
      ...goalStep(goal, standings, key => session.node.names.get(key) ?? '?')
    }))
  )
  /** The button that opens a chaos room is shown once, at the first goal that needs it. */
  const firstChaosStep = $derived(steps.find(({ isDone, link }) => !isDone && link === null))
</script>

<section class="card stack wide" aria-labelledby="goals">
  <div class="flow apart">
    <h2 id="goals" tabindex="-1" {@attach revealWhenLinked(router, 'goals')}>{text.heading}</h2>
    <span class="small muted">{text.progress(reached.all.length, GOALS.length)}</span>
  </div>
  <ol class="stack wide">
    {#each steps as step, i (step.goal)}
      {@const { goal, isDone, title, how, link } = step}
      <li class={{ done: isDone }} data-goal={goal}>
        <span class="mark" aria-hidden="true">{isDone ? '✓' : i + 1}</span>
        <div>
          {#if isDone}
            <h3>{text.goals[goal].title} <span class="visually-hidden">{text.isReached}</span></h3>
            <p class="small muted">{text.goals[goal].lesson}</p>
          {:else}
            <h3>{title}</h3>
            <p class="small">
              {how}
              {#if link !== null}<a href={link.href}>{link.text}</a>{/if}
            </p>
            {#if step === firstChaosStep}<div class="chaos"><CompanyChaosButton /></div>{/if}
          {/if}
        </div>
      </li>
    {/each}
  </ol>
</section>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--gap-3);
    overflow-wrap: anywhere;
  }
  h3 {
    line-height: 1.75rem;
  }
  .chaos {
    margin-top: var(--gap-1);
  }
  h2:focus-visible {
    outline: none;
  }
</style>
