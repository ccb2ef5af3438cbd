<script lang="ts">
  import type { ClassBoard, ClassQuestion, Outcome } from '../../../bridge/classroom'
  import { classText as c } from '../../i18n/classroom'
  import { correctAnswer } from './boardText'

  /** Shows the class's predictions next to the observed outcome of the experiment. */
  let { board, outcome, question }: { board: ClassBoard; outcome: Outcome | null; question: ClassQuestion | null } =
    $props()
  const counts = $derived(question?.counts ?? null)
  const maxCount = $derived(Math.max(1, ...(counts ?? [])))
  const correctIndex = $derived(outcome !== null && question?.about === outcome.name ? correctAnswer(outcome) : null)
  const voters = $derived(Math.max(1, outcome?.voters ?? board.voters))
  const facts = $derived.by(() => {
    if (outcome === null || outcome.halves !== null || outcome.name === 'pause') return []
    const { finals, lastedMs, longestMs, usualMs } = outcome
    return [c.finals(finals, lastedMs), ...(usualMs === null ? [] : [c.usual(usualMs)]), c.longest(longestMs)]
  })
</script>

<div class={['result', counts !== null && outcome !== null && 'both']}>
  {#if question && counts}
    <section>
      <h2>{c.predictions}</h2>
      {#each question.options as option, i (i)}
        <div class={{ right: i === correctIndex }}>
          <p>
            {String.fromCharCode(65 + i)} <strong>{option}</strong>{#if i === correctIndex}<span class="good"
                >&nbsp;✓ {c.right}</span
              >{/if}
          </p>
          <div class="bar"><span style:width="{(78 * counts[i]!) / maxCount}%"></span>{counts[i]}</div>
        </div>
      {/each}
    </section>
  {/if}
  {#if outcome}
    <section class="happened">
      <h2>{c.happened}</h2>
      {#if outcome.halves}
        <div class="lanes">
          {#each outcome.halves as half, i (i)}
            <div>
              <p><strong>{c.halves[i]}</strong></p>
              <div class="lane"><span style:width="{(100 * half.voters) / voters}%">{half.voters}</span></div>
              <p class="small">{c.blocksOf(half.blocks.length, half.finals)}</p>
            </div>
          {/each}
          <div class="right">
            <p><strong>{c.together}</strong></p>
            <div class="lane">
              <span style:width="100%">{outcome.voters}</span>
            </div>
            <p class="small">{outcome.afterMs === null ? c.finalSoon : `✓ ${c.finalAfter(outcome.afterMs)}`}</p>
          </div>
          <div class="line" style:left="{(100 * outcome.needed) / voters}%">
            <span>{c.votesNeeded(outcome.needed)}</span>
          </div>
        </div>
        {#each outcome.halves as half, i (i)}
          {#if (half.dropped ?? 0) > 0}<p class="fact">{c.dropped(c.halves[i]!, half.dropped!)}</p>{/if}
        {/each}
      {:else}
        {#each facts as fact (fact)}<p class="fact">{fact}</p>{/each}
      {/if}
    </section>
  {/if}
</div>

<style>
  .result {
    display: grid;
    gap: 2em 4em;
    align-content: start;
  }
  .both {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.35fr);
  }
  section {
    display: grid;
    gap: 1.1em;
    align-content: start;
    min-width: 0;
  }
  h2 {
    font-size: 2em;
  }
  p {
    font-size: 1.6em;
    line-height: 1.25;
  }
  .small {
    color: var(--muted);
    font-size: 1.4em;
  }
  .good {
    color: var(--good);
    font-weight: 700;
  }
  .bar {
    display: flex;
    align-items: center;
    gap: 0.5em;
    margin-top: 0.3em;
    font-size: 1.6em;
    font-weight: 700;
  }
  .bar span,
  .lane span {
    display: block;
    min-width: 0.3em;
    height: 1.5em;
    border-radius: 0.3em;
    background: var(--edge);
    transition: width 0.42s;
  }
  .right .bar span,
  .right .lane span {
    background: var(--good);
  }
  .lanes {
    position: relative;
    display: grid;
    gap: 0.9em;
    padding-top: 2.6em;
  }
  .lane {
    margin: 0.2em 0;
    font-size: 1.6em;
  }
  .lane span {
    min-width: 1.6em;
    padding-inline-start: 0.5em;
    background: var(--muted);
    color: var(--ground);
    font-weight: 700;
    line-height: 1.5em;
  }
  .line {
    position: absolute;
    inset-block: 0;
    border-inline-start: 0.3em dashed var(--accent);
    pointer-events: none;
  }
  .line span {
    position: absolute;
    inset-block-start: 0;
    inset-inline-end: 0.4em;
    color: var(--accent);
    font-size: 1.4em;
    font-weight: 700;
    white-space: nowrap;
  }
  .fact {
    font-weight: 600;
  }
  @media (max-width: 719px) {
    .both {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
