<script lang="ts">
  import { appText } from '../i18n/room/apps.ts'

  /** Quotes the line of an error. A minified file is one endless line, so of a long one it quotes only the place. */
  let { source, line, column }: { source: string; line: number; column: number | null } = $props()
  const MAX_QUOTED_LENGTH = 200
  const CONTEXT_LENGTH = 60
</script>

{#if source.length <= MAX_QUOTED_LENGTH || column === null}
  <strong>{appText.frame.line(line)}</strong>
  <code>{source.trim().slice(0, MAX_QUOTED_LENGTH)}</code>
{:else}
  {const at = $derived(column - 1)}
  <strong>{appText.frame.place(line, column)}</strong>
  <code>
    …{source.slice(Math.max(0, at - CONTEXT_LENGTH), at)}<mark>{source.slice(at, at + CONTEXT_LENGTH)}</mark>…
  </code>
{/if}

<style>
  mark {
    background: none;
    color: inherit;
    font-weight: 700;
    text-decoration: underline wavy var(--bad);
  }
</style>
