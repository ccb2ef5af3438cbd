<script lang="ts">
  import type { Snippet } from 'svelte'
  import { ATTACKER, type AttackRun } from '#shared/lab/longestChainAttacks'
  import { attackScreenText as text } from '#app/i18n/lab/attackScreens'
  import ChainTree from '../longestChain/ChainTree.svelte'
  import AttackLegend from './AttackLegend.svelte'
  import { momentOf, type AttackStep } from './attackSteps.ts'

  /** One run of an attack as a block tree, with a time slider that moves step by step. */
  let {
    heading,
    run,
    steps,
    labels = {},
    step = $bindable(),
    children
  }: {
    heading: string
    run: AttackRun
    steps: readonly AttackStep[]
    labels?: Record<number, string>
    /** The step on screen, from 1, or 0 for the last. */
    step: number
    /** The buttons that choose another run. */
    children: Snippet
  } = $props()

  /** How long playback shows a step. A turning point stays twice as long. */
  const STEP_MS = 1300
  const MINUTE_MS = 60_000

  const id = $props.id()
  let isPlaying = $state(false)
  const number = $derived(step === 0 ? steps.length : Math.min(step, steps.length))
  const shown = $derived(steps[number - 1]!)
  const isAtEnd = $derived(number === steps.length)
  const position = $derived(text.position(number, steps.length, Math.round(shown.at / MINUTE_MS)))
  const trace = $derived({
    ...run.trace,
    names: run.trace.names.map((_, node) => (node === ATTACKER ? text.attacker : text.honest(node)))
  })

  function goTo(target: number) {
    isPlaying = false
    step = Math.max(1, Math.min(target, steps.length))
  }

  function togglePlay() {
    if (isAtEnd) step = 1
    isPlaying = !isPlaying
  }

  $effect(() => {
    if (isAtEnd) isPlaying = false
    if (!isPlaying) return undefined
    const timer = setTimeout(() => (step = number + 1), STEP_MS * (shown.milestone === undefined ? 1 : 2))
    return () => clearTimeout(timer)
  })
</script>

<section class="card stack" aria-labelledby={id}>
  <div class="flow apart">
    <h2 {id}>{heading}</h2>
    <div class="actions">{@render children()}</div>
  </div>
  <p class="narration" aria-live={isPlaying ? 'off' : 'polite'}>
    <b class="below">{shown.headline}</b><span class="muted">{shown.note}</span>
  </p>
  <div data-measured><ChainTree {trace} at={shown.at} moment={momentOf(run, shown)} {labels} /></div>
  <AttackLegend nodes={trace.names.length} />
  <div class="deck">
    <div class="flow">
      <button class="button icon" type="button" aria-label={text.back} data-stepper onclick={() => goTo(number - 1)}>
        ‹
      </button>
      <button class="button primary" type="button" onclick={togglePlay}>
        {isPlaying ? text.pause : isAtEnd ? text.replay : text.play}
      </button>
      <button class="button icon" type="button" aria-label={text.forward} data-stepper onclick={() => goTo(number + 1)}>
        ›
      </button>
    </div>
    <input
      type="range"
      min="1"
      max={steps.length}
      value={number}
      aria-label={text.time}
      aria-valuetext={position}
      oninput={event => goTo(Number(event.currentTarget.value))}
    />
    <p class="muted small">{position}</p>
  </div>
  {#if steps.some(({ milestone }) => milestone !== undefined)}
    <ol class="small" aria-label={text.milestones}>
      {#each steps as { milestone }, index (index)}
        {#if milestone !== undefined}
          <li class={{ reached: index < number }}>
            <button
              type="button"
              aria-current={index + 1 === number ? 'step' : undefined}
              onclick={() => goTo(index + 1)}
            >
              {milestone}
            </button>
          </li>
        {/if}
      {/each}
    </ol>
  {/if}
</section>

<style>
  .deck {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-4);
  }
  .deck input {
    flex: 1 1 16rem;
  }
  .deck p {
    min-width: 11rem;
    font-variant-numeric: tabular-nums;
  }
  .primary {
    min-width: 7.5rem;
  }
  ol {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: var(--gap-1);
  }
  li button {
    width: 100%;
    height: 100%;
    min-height: var(--target);
    padding: var(--gap-1);
    border: 0;
    border-top: 3px dashed var(--edge);
    background: none;
    color: var(--muted);
    line-height: 1.2;
  }
  .reached button {
    border-top: 3px solid var(--accent);
    color: var(--accent);
  }
  li button:hover,
  li [aria-current] {
    background: var(--accent-soft);
  }
  /* Reserves room for wrapped text, so that the slider stays under the pointer. */
  @media screen and (max-width: 719px) {
    .narration {
      min-height: 5lh;
    }
  }
</style>
