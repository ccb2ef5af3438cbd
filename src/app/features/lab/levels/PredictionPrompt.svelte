<script lang="ts">
  import { levelText } from '../../../i18n/levels'

  /**
   * Asks the user to predict the outcome before a level starts. `question` holds the question
   * followed by its possible answers. The rest of the run stays hidden until the user answers.
   */
  let { question, onanswer }: { question: readonly string[]; onanswer: (guess: number) => void } = $props()
</script>

<section class="sheet stack" aria-labelledby="ask">
  <p class="muted small">{levelText.first}</p>
  <h2 id="ask">{question[0]}</h2>
  <div class="stack">
    {#each question.slice(1) as answer, i (i)}<button class="button" type="button" onclick={() => onanswer(i)}
        >{answer}</button
      >{/each}
  </div>
</section>
