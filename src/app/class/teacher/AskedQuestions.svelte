<script lang="ts">
  import type { AskedSummary } from '#shared/classroom/group'
  import { partsOf } from '#shared/classroom/questionParts'
  import { questionText } from '#app/i18n/class/questions'
  import type { SendCommand } from '../classClient.svelte.ts'

  /** The questions that this lesson has asked, oldest first. Each can be withdrawn and restored. */
  let { asked, sendCommand }: { asked: readonly AskedSummary[]; sendCommand: SendCommand } = $props()
  const text = questionText.withdraw
  const withdrawnCount = $derived(asked.filter(({ isWithdrawn }) => isWithdrawn).length)
</script>

<details class="card">
  <summary>
    <strong>{text.title}</strong>
    <span class="small muted">{text.count(asked.length, withdrawnCount)}</span>
  </summary>
  <p class="small muted">{text.more}</p>
  <ol>
    {#each asked as { id, isWithdrawn, text: question } (id)}
      {const { heading } = $derived(partsOf(question))}
      <li>
        <p>
          <bdi class={{ withdrawn: isWithdrawn }}>{heading}</bdi>
          {#if isWithdrawn}<span class="small muted">{text.mark}</span>{/if}
        </p>
        <button
          class="button"
          type="button"
          aria-label={isWithdrawn ? text.restoreOf(heading) : text.of(heading)}
          onclick={() => sendCommand({ kind: 'withdraw-question', question: id, back: isWithdrawn })}
        >
          {isWithdrawn ? text.restore : text.button}
        </button>
      </li>
    {/each}
  </ol>
</details>

<style>
  summary span {
    margin-inline-start: var(--gap-2);
  }
  ol {
    margin-top: var(--gap-3);
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--gap-3);
    align-items: center;
    padding-block: var(--gap-2);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .withdrawn {
    color: var(--muted);
    text-decoration: line-through;
  }
</style>
