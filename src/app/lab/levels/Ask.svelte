<script lang="ts">
  import { levelText } from '../../i18n/levels'

  /** Before anybody touches anything: what will happen? What follows stays hidden until there is an answer. */
  let { ask, onanswer }: { ask: readonly string[]; onanswer: (guess: number) => void } = $props()
</script>

<section class="sheet stack" aria-labelledby="ask">
  <p class="muted small">{levelText.first}</p>
  <h2 id="ask">{ask[0]}</h2>
  <div class="stack">
    {#each ask.slice(1) as answer, i (i)}<button class="button" type="button" onclick={() => onanswer(i)}>{answer}</button>{/each}
  </div>
</section>
