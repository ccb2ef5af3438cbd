<script lang="ts">
  import type { ClassBoard, ClassQuestion, Outcome } from '#shared/classroom/classroom'
  import { withoutFences } from '#shared/classroom/questionParts'
  import { classText } from '#app/i18n/class/classroom'
  import FailedPart from '#app/ui/FailedPart.svelte'
  import { correctAnswer } from '../boardText.ts'
  import AnswerBars from '../questions/AnswerBars.svelte'
  import { resultFacts, voteLanes } from './resultDetails.ts'
  import type { Lane } from './resultDetails.ts'

  /** Shows the class's predictions next to the observed outcome of the experiment. */
  let { board, outcome, question }: { board: ClassBoard; outcome: Outcome | null; question: ClassQuestion | null } =
    $props()
  const correctIndex = $derived(
    outcome !== null && question?.about === outcome.name ? correctAnswer(outcome) : (question?.correct ?? null)
  )
  const isUndecided = $derived(question?.about === outcome?.name && outcome?.verdict?.state === 'inconclusive')
  const facts = $derived(outcome === null ? [] : resultFacts(outcome, board.voters, board.committee !== undefined))
  const fullWidthVotes = $derived(Math.max(1, outcome?.voters ?? 0, outcome?.afterVotes ?? 0))
  const shareOf = (votes: number) => `${(100 * votes) / fullWidthVotes}%`
  /** A bar with a smaller share of the width has its text beside it. */
  const MIN_LABELLED_SHARE = 0.3
</script>

{#snippet voteBars(outcome: Outcome, lanes: Lane[])}
  {#if lanes.length > 0}
    <div class="lanes">
      {#each lanes as { isFinal, label, note, votes } (label)}
        {const isShort = $derived(votes < MIN_LABELLED_SHARE * fullWidthVotes)}
        <div class={{ right: isFinal }}>
          <p class="label">
            <strong>{label}</strong>{#if note}&ensp;<span class="note">{note}</span>{/if}
          </p>
          <div class="lane">
            <span style:width={shareOf(votes)}>{isShort ? '' : classText.votes(votes)}</span>{isShort
              ? classText.votes(votes)
              : ''}
          </div>
        </div>
      {/each}
      <div class="line" style:left={shareOf(outcome.needed)}><span>{classText.votesNeeded(outcome.needed)}</span></div>
    </div>
  {/if}
{/snippet}

<div class={['result', question !== null && outcome !== null && 'both']}>
  {#if question}
    <section class="answers">
      <div>
        <h2>{question.about === null ? classText.answersTitle : classText.predictions}</h2>
        {#if outcome}
          <p class="small"><bdi>{withoutFences(question.text)}</bdi></p>
        {/if}
      </div>
      <AnswerBars {question} correct={correctIndex} />
      {#if question.counts && isUndecided}<p class="small">{classText.results.noAnswer}</p>{/if}
    </section>
  {/if}
  {#if outcome}
    <section class={['happened', { brief: outcome.campaign && outcome.verdict?.state !== 'conclusive' }]}>
      <h2>{classText.happened}</h2>
      {#if outcome.campaign}
        {#await import('../campaign/CampaignResult.svelte') then { default: CampaignResult }}
          <CampaignResult {board} {outcome} campaign={outcome.campaign} {voteBars} />
        {:catch}
          <FailedPart />
        {/await}
      {:else}
        {const lanes = $derived(voteLanes(outcome))}
        {#await import('./ResultPicture.svelte') then { default: ResultPicture }}
          <ResultPicture {outcome} namesHidden={board.namesHidden}>{@render voteBars(outcome, lanes)}</ResultPicture>
        {:catch}
          {@render voteBars(outcome, lanes)}
        {/await}
      {/if}
      {#if facts.length > 0}
        <div>
          {#each facts as fact (fact)}<p class="fact">{fact}</p>{/each}
        </div>
      {/if}
    </section>
  {/if}
</div>

<style>
  .result {
    display: grid;
    gap: 2em 4em;
  }
  .both {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.1fr);
  }
  section {
    display: grid;
    grid-template-rows: auto;
    gap: 0.6em 3em;
    align-content: space-between;
    min-width: 0;
  }
  .answers,
  .brief {
    align-content: start;
    row-gap: 1.2em;
  }
  h2 {
    font-size: 2em;
  }
  p {
    font-size: 1.6em;
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
  .small {
    color: var(--muted);
    font-size: 1.4em;
  }
  .right .lane span {
    background: var(--good);
  }
  .lanes {
    position: relative;
    display: grid;
    gap: 0.7em;
    padding-top: 1.9em;
  }
  .lane {
    display: flex;
    gap: 0.4em;
    margin: 0.2em 0;
    font-size: 1.6em;
    font-weight: 700;
    line-height: 1.5;
    white-space: nowrap;
  }
  .lane span {
    border-radius: 0.3em;
    background: var(--muted);
    color: var(--ground);
    text-indent: 0.5em;
    transition: width 0.42s;
  }
  /* The label covers the quorum line where the two cross. */
  .label {
    position: relative;
    z-index: 1;
    width: fit-content;
    background: var(--result-ground, var(--card));
  }
  .note {
    color: var(--muted);
    font-size: 0.875em;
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
    font-size: 1.45em;
    font-weight: 600;
  }
  .fact + .fact {
    margin-top: 0.25em;
  }
  @media (max-width: 719px) {
    .both {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
