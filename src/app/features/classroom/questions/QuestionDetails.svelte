<script lang="ts">
  import { partsOf } from '#bridge/classroom/questionParts'

  /** Shows what follows a question's heading: its numbered statements and its code. Most questions have neither. */
  let { text }: { text: string } = $props()
  const { statements, code } = $derived(partsOf(text))
  const columns = $derived(Math.max(...(code ?? '').split('\n').map(({ length }) => length)))
</script>

{#if statements.length > 0 || code !== null}
  <div class="question-details">
    {#each statements as statement, i (i)}<div><bdi>{statement}</bdi></div>{/each}
    {#if code !== null}
      <!-- A wrapped line would look like other code, so long lines make the type smaller, and at worst scroll. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre dir="ltr" tabindex="0" style:--columns={columns}><code>{code}</code></pre>
    {/if}
  </div>
{/if}

<style>
  .question-details {
    container-type: inline-size;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.3em;
    align-content: start;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  pre {
    overflow-x: auto;
    margin: 0;
    padding: 0.5em 0.7em;
    border: 1px solid var(--line);
    border-radius: 0.5em;
    /* A phone draws no scroll bar, so a shadow says that lines continue. At their end, the first layer covers it. */
    background:
      linear-gradient(to left, var(--card) 0.7em, transparent) right / 3em 100% no-repeat local,
      linear-gradient(to left, var(--edge), transparent) right / 0.7em 100% no-repeat var(--card);
    /* A character is 0.6 em wide, and the padding takes three. */
    font-size: clamp(12px, 160cqi / (var(--columns) + 3), 0.9em);
    line-height: 1.3;
    white-space: pre;
  }
  code {
    padding: 0;
    background: none;
    font-size: 1em;
    white-space: inherit;
    font-variant-ligatures: none;
  }
</style>
