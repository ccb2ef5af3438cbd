<script lang="ts">
  import { goalText as text } from '../../i18n/room/goals.ts'
  import { useApp } from '../../session/appContext.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import { botsRequest } from '../live/bots.svelte.ts'
  import { goalFacts } from './goalFacts.ts'
  import { nextStep } from './goals.ts'
  import { goalsIn } from './backedGoals.ts'
  import { leaderCut } from './leaderCut.svelte.ts'
  import { reachedGoals } from './reachedGoals.svelte.ts'
  import StepButton from './StepButton.svelte'

  /** Shows the one thing to do next. `onpick` opens a node's dialog, and `onlist` the list of goals. */
  let { onpick, onlist }: { onpick: (publicKey: string) => void; onlist: () => void } = $props()
  const { session } = useApp()

  /** How long the card reports that the user votes, before it moves on to the next goal. */
  const SUCCESS_SHOWN_MS = 6000
  const BOT_STAGES = ['offer', 'joining', 'waiting', 'voting']

  const facts = $derived(goalFacts(session))
  const goals = $derived(goalsIn(session.node.status))
  const step = $derived(facts && nextStep(reachedGoals.all, facts))
  const isWin = $derived(step?.action?.kind === 'dismiss')
  const isReport = $derived(isWin || step?.action?.kind === 'endCut')
  const botStage = $derived(facts?.company?.step.kind ?? '')
  $effect(() => {
    if (botStage !== 'voting') return
    const timer = setTimeout(() => (botsRequest.height = null), SUCCESS_SHOWN_MS)
    // The request is complete. Nodes that leave later, as in a server restart, are not "joining".
    return () => {
      clearTimeout(timer)
      botsRequest.height = null
    }
  })
  $effect(() => leaderCut.follow(session))
  let card: HTMLElement
</script>

<section class={['card', botStage, { won: isWin }]} aria-label={text.next} tabindex="-1" bind:this={card}>
  <p role="status">
    {#if step}
      <strong>{step.action && !isReport ? text.nextIs(step.title) : step.title}</strong>
      <span class="muted below">{step.how}</span>
    {/if}
  </p>
  <div class="flow apart">
    {#if step?.action}
      <!-- The button may disappear, so the card keeps the keyboard's position. -->
      <StepButton action={step.action} primary {onpick} onact={() => card.focus({ preventScroll: true })} />
      {#if step.action.kind === 'dismiss'}<a href={blockHref(step.action.win.height)}>{text.toBlock}</a>{/if}
    {:else if BOT_STAGES.includes(botStage)}
      <progress
        value={BOT_STAGES.indexOf(botStage)}
        max={BOT_STAGES.length - 1}
        aria-label={text.towardsVoting}
      ></progress>
    {/if}
    <button class="link" type="button" aria-haspopup="dialog" onclick={onlist}>
      {text.count(goals.filter(goal => reachedGoals.all.includes(goal)).length, goals.length)}
    </button>
  </div>
  {#if botStage === 'offer' && botsRequest.failure !== null}
    <p class="error" role="alert">
      {botsRequest.failure}
    </p>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2) var(--gap-5);
    min-height: 5.5rem;
    padding-block: var(--gap-3);
    border-color: var(--accent);
    line-height: 1.35;
    outline: none;
    overflow-wrap: anywhere;
  }
  p {
    flex: 1000 1 20rem;
  }
  strong {
    font-size: var(--step-1);
  }
  a,
  .muted,
  .link {
    font-size: 0.875rem;
  }
  .flow {
    flex: 1 1 auto;
    column-gap: var(--gap-4);
  }
  .link {
    min-height: var(--target);
    margin-inline-start: auto;
  }
  progress {
    accent-color: var(--accent);
  }
  .voting,
  .won {
    --accent: var(--good);
  }
  @media (max-width: 479px) {
    section {
      row-gap: var(--gap-1);
      padding: var(--gap-2) var(--gap-3);
    }
    strong {
      font-size: var(--step-0);
    }
    .muted {
      font-size: var(--step-small);
      line-height: 1.25;
    }
  }
</style>
