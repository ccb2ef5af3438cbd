<script lang="ts">
  import { goalText as text } from '../../i18n/room/goals.ts'
  import { useApp } from '../../session/appContext.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import JoinPanel from '../joining/JoinPanel.svelte'
  import { goalFacts } from './goalFacts.ts'
  import { goalStep } from './goals.ts'
  import { goalsIn, goalTextIn } from './backedGoals.ts'
  import type { Step } from './step.ts'
  import { reachedGoals } from './reachedGoals.svelte.ts'
  import StepButton from './StepButton.svelte'

  /** Lists the goals: how to reach those that are open, and what the others have taught. */
  let { onclose, onpick }: { onclose: () => void; onpick: (publicKey: string) => void } = $props()
  const { session } = useApp()

  const facts = $derived(goalFacts(session))
  const rows = $derived(
    goalsIn(facts?.status ?? null).map(goal => {
      const isDone = reachedGoals.all.includes(goal)
      const { title, how, lesson } = goalTextIn(goal, facts?.status ?? null)
      const step: Step = isDone ? { title, how: lesson } : facts ? goalStep(goal, facts) : { title, how }
      return { goal, isDone, ...step }
    })
  )
</script>

<Dialog title={text.heading} {onclose}>
  <ol class="stack wide">
    {#each rows as { goal, isDone, title, how, action }, i (goal)}
      {const isRepeat = $derived(
        action && action.kind !== 'link' && rows.findIndex(row => row.action?.kind === action.kind) < i
      )}
      <li class={{ done: isDone }} data-goal={goal}>
        <span class="mark" aria-hidden="true">{isDone ? '✓' : i + 1}</span>
        <div class="flow">
          <div class="text">
            <h3>
              {title}
              {#if isDone}<span class="visually-hidden">{text.isReached}</span>{/if}
            </h3>
            <p class={['small', isDone && 'muted']}>
              {isRepeat && action?.kind === 'openChaos' ? text.goals[goal].how : how}
            </p>
          </div>
          {#if goal === 'join'}
            <JoinPanel />
          {:else if action && !isRepeat}
            <StepButton {action} {onpick} onact={onclose} />
          {/if}
        </div>
      </li>
    {/each}
  </ol>
</Dialog>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--gap-3);
    overflow-wrap: anywhere;
  }
  .text {
    flex: 1 1 20rem;
  }
  h3 {
    line-height: 1.75rem;
  }
</style>
