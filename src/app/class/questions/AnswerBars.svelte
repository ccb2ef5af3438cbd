<script lang="ts">
  import type { ClassQuestion } from '#shared/classroom/classroom'
  import { MAX_LISTED_STUDENTS } from '#shared/classroom/hall'
  import { classText } from '#app/i18n/class/classroom'
  import { hallText } from '#app/i18n/class/hall'
  import { letterOf } from './letterOf.ts'

  /**
   * The options of a question, with a bar for each once the results are shown. The bars share a
   * baseline: below their labels in a narrow space, and beside them in a wide one.
   */
  let { question, correct }: { question: ClassQuestion; correct: number | null } = $props()
  const { answers, counts, options } = $derived(question)
  const maxCount = $derived(Math.max(1, ...(counts ?? [])))
  const showsShares = $derived(answers > MAX_LISTED_STUDENTS)
  /** The width of the longest bar in per cent, which leaves room for its numbers. */
  const longestBar = $derived(showsShares ? 66 : 78)
  /** Options with more characters in total are set in smaller type. */
  const MAX_LARGE_OPTIONS_LENGTH = 160
</script>

<div class="frame">
  <ol
    class={{
      long: options.join('').length > MAX_LARGE_OPTIONS_LENGTH,
      unscored: correct === null && question.about === null
    }}
  >
    {#each options as option, i (i)}
      {const isRight = $derived(counts !== null && i === correct)}
      <li class={{ right: isRight }}>
        <p>
          <span class="letter">{letterOf(i)}</span>
          <span>
            <strong dir="auto">{option}</strong>{#if isRight}
              <span class="good">&nbsp;✓&nbsp;{classText.right}</span>
            {/if}
          </span>
        </p>
        {#if counts}
          <div class="bar">
            <span style:width="{(longestBar * counts[i]!) / maxCount}%"></span>{counts[i]}{#if showsShares}
              <small>
                {hallText.share(counts[i]!, answers)}
              </small>
            {/if}
          </div>
        {/if}
      </li>
    {/each}
  </ol>
</div>

<style>
  .frame {
    container-type: inline-size;
  }
  ol {
    display: grid;
    gap: 0.5em 1.2em;
    font-size: 1.6em;
  }
  p {
    display: flex;
    gap: 0.5em;
    max-width: none;
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
  .letter {
    flex: none;
    width: 0.8em;
  }
  .good {
    color: var(--good);
    font-weight: 700;
  }
  .bar {
    display: flex;
    align-items: center;
    gap: 0.5em;
    margin-top: 0.2em;
    font-weight: 700;
  }
  small {
    color: var(--muted);
    font-size: 0.85em;
    font-weight: 400;
  }
  .bar span {
    min-width: 0.3em;
    height: 1.5em;
    border-radius: 0.3em;
    background: var(--edge);
    transition: width 0.42s;
  }
  .unscored .bar span {
    background: var(--accent);
  }
  .right .bar span {
    background: var(--good);
  }
  @container (min-width: 50em) {
    ol {
      grid-template-columns: fit-content(62%) minmax(0, 1fr);
      align-items: center;
      row-gap: 0.6em;
      font-size: 2em;
    }
    .long {
      font-size: 1.4em;
    }
    li {
      display: grid;
      grid-column: 1 / -1;
      grid-template-columns: subgrid;
      align-items: center;
    }
    .bar {
      margin-top: 0;
    }
  }
</style>
