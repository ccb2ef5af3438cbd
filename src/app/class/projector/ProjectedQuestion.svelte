<script lang="ts">
  import type { ClassBoard, ClassQuestion } from '#shared/classroom/classroom'
  import { withoutFences } from '#shared/classroom/questionParts'
  import { answeredText } from '../boardText.ts'
  import { letterOf } from '../questions/letterOf.ts'

  /**
   * The open question on the projector. While its experiment runs, the heading describes the
   * experiment, so the compact form repeats the question's text above the options.
   */
  let { board, question, isCompact }: { board: ClassBoard; question: ClassQuestion; isCompact: boolean } = $props()
  /** Options with more characters in total are set in smaller type. */
  const MAX_LARGE_OPTIONS_LENGTH = 120
  /** Beyond this, they are smaller again, which leaves room for the students below. */
  const MAX_MEDIUM_OPTIONS_LENGTH = 360
  const { length } = $derived(question.options.join(''))
</script>

<div
  class={{ compact: isCompact, long: length > MAX_LARGE_OPTIONS_LENGTH, longest: length > MAX_MEDIUM_OPTIONS_LENGTH }}
>
  {#if isCompact}
    <p><bdi>{withoutFences(question.text)}</bdi></p>
  {/if}
  <ol class="options">
    {#each question.options as option, i (i)}
      <li><span>{letterOf(i)}</span> <bdi>{option}</bdi></li>
    {/each}
  </ol>
  {#if !isCompact}<p>{answeredText(board)}</p>{/if}
</div>

<style>
  div {
    display: grid;
    gap: 0.4em;
  }
  p {
    max-width: none;
    font-size: 1.5em;
    font-weight: 700;
    line-height: 1.2;
  }
  ol {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5em 0.9em;
  }
  li {
    display: flex;
    flex: 1 1 auto;
    align-items: center;
    gap: 0.5em;
    padding: 0.3em 0.6em;
    border-radius: 0.6em;
    background: var(--card);
    font-size: 1.7em;
    font-weight: 700;
    line-height: 1.2;
    overflow-wrap: anywhere;
  }
  span {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.4em;
    height: 1.4em;
    border-radius: 0.35em;
    background: var(--accent);
    color: var(--on-accent);
  }
  .long:not(.compact) li {
    flex-basis: 40%;
    font-size: 1.3em;
  }
  .longest:not(.compact) li {
    font-size: 1.1em;
  }
  .compact {
    gap: 0.25em;
    padding: 0.45em 0.9em;
    border-radius: 0.8em;
    background: var(--accent-soft);
  }
  .compact p {
    font-size: 1.35em;
  }
  .compact ol {
    column-gap: 2em;
  }
  .compact li {
    flex: 0 1 auto;
    padding: 0;
    background: none;
    font-size: 1.25em;
    font-weight: 500;
  }
</style>
