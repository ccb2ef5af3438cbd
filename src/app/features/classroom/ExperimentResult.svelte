<script lang="ts">
  import type { ClassBoard, ClassQuestion, Outcome } from '../../../bridge/classroom'
  import { classText as c } from '../../i18n/classroom'
  import { correctAnswer } from './boardText'

  /** Shows the class's predictions next to the observed outcome of the experiment. */
  let { board, outcome, question }: { board: ClassBoard; outcome: Outcome | null; question: ClassQuestion | null } =
    $props()
  const MAX_OPTIONS_IN_COLUMN = 3
  const counts = $derived(question?.counts ?? null)
  const maxCount = $derived(Math.max(1, ...(counts ?? [])))
  const correctIndex = $derived(outcome !== null && question?.about === outcome.name ? correctAnswer(outcome) : null)
  const isUndecided = $derived(question?.about === outcome?.name && outcome?.verdict?.state === 'inconclusive')
  /** The bars that are compared with the quorum. */
  const lanes = $derived.by((): { label: string; votes: number; note?: string; isFinal?: boolean }[] => {
    if (outcome === null || outcome.name === 'pause') return []
    const { afterMs, halves, hit, hitVotes, voters } = outcome
    if (halves === null)
      return hitVotes === undefined || hit === 0
        ? []
        : [
            { label: c.affectedNodes(hit), votes: hitVotes },
            { label: c.otherNodes, votes: voters - hitVotes }
          ]
    // Until the check is complete, the host may not know all final blocks of a half. An outcome
    // from an older version has no verdict, and is shown as it was recorded.
    const isKnown = outcome.verdict === undefined || outcome.verdict.state === 'conclusive'
    return [
      ...halves.map((half, i) => ({
        label: c.halves[i]!,
        votes: half.voters,
        note: isKnown ? c.blocksOf(half.blocks.length, half.finals) : undefined,
        isFinal: isKnown && half.finals > 0
      })),
      {
        label: c.together,
        votes: voters,
        note: afterMs === null ? c.finalSoon : c.finalAfter(afterMs),
        isFinal: afterMs !== null
      }
    ]
  })
  const facts = $derived.by(() => {
    if (outcome === null) return []
    const { afterMs, finals, halves, lastedMs, longestMs, lostTurns = 0, usualMs } = outcome
    if (outcome.name === 'pause') return [afterMs === null ? c.finalSoon : `${c.together}: ${c.finalAfter(afterMs)}`]
    if (halves !== null) return halves.flatMap(({ dropped }, i) => (dropped ? [c.dropped(c.halves[i]!, dropped)] : []))
    return [
      ...(outcome.convicted > 0 ? [c.convicted(outcome.convicted)] : []),
      lostTurns > 0 ? c.results.lostTurns(lostTurns) : c.finals(finals, lastedMs),
      ...(usualMs === null ? [] : [c.usual(usualMs)]),
      c.longest(longestMs)
    ]
  })
  const shareOf = (votes: number) => `${(100 * votes) / Math.max(1, outcome?.voters ?? board.voters)}%`
</script>

<div class={['result', question !== null && outcome !== null && 'both']}>
  {#if question}
    <section class={{ many: question.options.length > MAX_OPTIONS_IN_COLUMN }}>
      <div class="title">
        <h2>{question.about === null ? c.answersTitle : c.predictions}</h2>
        {#if outcome}<p class="small"><bdi>{question.text}</bdi></p>{/if}
      </div>
      {#each question.options as option, i (i)}
        {@const isRight = counts !== null && i === correctIndex}
        <div class={{ right: isRight }}>
          <p>
            {String.fromCharCode(65 + i)} <strong dir="auto">{option}</strong>{#if isRight}<span class="good"
                >&nbsp;✓&nbsp;{c.right}</span
              >{/if}
          </p>
          {#if counts}<div class="bar"><span style:width="{(78 * counts[i]!) / maxCount}%"></span>{counts[i]}</div>{/if}
        </div>
      {/each}
      {#if counts && isUndecided}<p class="small">{c.results.noAnswer}</p>{/if}
    </section>
  {/if}
  {#if outcome}
    <section class="happened">
      <h2>{c.happened}</h2>
      {#if lanes.length > 0}
        <div class="lanes">
          {#each lanes as { isFinal, label, note, votes } (label)}
            <div class={{ right: isFinal }}>
              <p class="label">
                <strong>{label}</strong>{#if note}&ensp;<span class="note">{note}</span>{/if}
              </p>
              <div class="lane"><span class={{ none: votes === 0 }} style:width={shareOf(votes)}>{votes}</span></div>
            </div>
          {/each}
          <div class="line" style:left={shareOf(outcome.needed)}><span>{c.votesNeeded(outcome.needed)}</span></div>
        </div>
      {/if}
      {#if facts.length > 0}<div>
          {#each facts as fact (fact)}<p class="fact">{fact}</p>{/each}
        </div>{/if}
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
  .many {
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 30em), 1fr));
  }
  .title {
    grid-column: 1 / -1;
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
    gap: 0.7em;
    padding-top: 1.9em;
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
  .lane .none {
    background: none;
    color: var(--text);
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
  @media (max-width: 719px) {
    .both {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
