<script lang="ts">
  import { questionText } from '#app/i18n/classroom/questions'
  import type { KeyChoice } from './reading'

  /** Asks the teacher what the numbers in a table's column of correct answers mean. */
  let { choices, onpick }: { choices: readonly KeyChoice[]; onpick: (text: string) => void } = $props()
  const text = questionText.keys
</script>

<fieldset class="stack">
  <legend><strong>{text.heading}</strong></legend>
  <p class="small muted">{text.more}</p>
  {#each choices as { meaning, example, table } (meaning)}
    <p class="flow">
      <button class="button" type="button" onclick={() => onpick(table)}>{text.meanings[meaning]}</button>
      <span class="small">{text.example(example.question, example.answer)}</span>
    </p>
  {/each}
</fieldset>

<style>
  fieldset {
    min-width: 0;
    margin: 0;
    padding: var(--gap-3);
    border: 1px solid var(--edge);
    border-radius: var(--radius);
  }
  span {
    overflow-wrap: anywhere;
  }
</style>
