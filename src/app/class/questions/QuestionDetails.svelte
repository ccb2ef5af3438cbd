<script lang="ts">
  import { partsOf } from '#shared/classroom/questionParts'

  /** Shows what follows a question's heading: its numbered statements and its code. Most questions have neither. */
  let { text }: { text: string } = $props()
  const { statements, code } = $derived(partsOf(text))
  const lines = $derived(code?.split('\n') ?? [])
  const columns = $derived(Math.max(...lines.map(({ length }) => length)))
</script>

{#snippet codeLines()}
  {#each lines as line, i (i)}<code style:--indent={line.search(/\S|$/)}>{line}</code>{/each}
{/snippet}

{#if statements.length > 0 || code !== null}
  <div class="question-details">
    {#each statements as statement, i (i)}
      <div><bdi>{statement}</bdi></div>
    {/each}
    {#if code !== null}
      <pre dir="ltr" style:--columns={columns}>{@render codeLines()}</pre>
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
    /* The size at which the longest line fits. A character is 0.6 em wide, and the padding takes three. */
    --unwrapped: calc(160cqi / (var(--columns) + 3));
    margin: 0;
    padding: 0.5em 0.7em;
    border: 1px solid var(--line);
    border-radius: 0.5em;
    background: var(--card);
    font-size: clamp(13px, var(--unwrapped), 0.9em);
    line-height: 1.3;
  }
  /* The back row needs about 24 px of a 720p picture. */
  :global(.projector) pre {
    font-size: clamp(1.1em, var(--unwrapped), 1.3em);
  }
  /* The rest of a long line hangs below its start, behind a bar, so that it does not read as another line. */
  code {
    --hang: min((var(--indent) + 2) * 1ch, 50cqi);
    display: block;
    min-height: 1.3em;
    padding: 0 0 0 var(--hang);
    border-radius: 0;
    background: linear-gradient(var(--muted) 0 0) calc(var(--hang) - 1ch) 1.4em / 2px 100% no-repeat;
    font-size: 1em;
    font-variant-ligatures: none;
    text-indent: calc(-1 * var(--hang));
    white-space: pre-wrap;
  }
</style>
