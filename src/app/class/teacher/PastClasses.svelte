<script lang="ts">
  import { tick } from 'svelte'
  import type { PastClassSummary } from '#shared/classroom/classroom'
  import { questionText } from '#app/i18n/class/questions'

  interface Props {
    classes: readonly PastClassSummary[]
    ondownload: (past: PastClassSummary) => unknown
    ondelete: (past: PastClassSummary) => Promise<unknown>
  }
  /** The classes whose results the host keeps, newest first. */
  let { classes, ondownload, ondelete }: Props = $props()
  const text = questionText.past
  const dates = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' })
  let heading: HTMLElement
  /** The class that the teacher is asked to confirm. */
  let deleting = $state<string | null>(null)

  async function close(past?: PastClassSummary) {
    if (past) await ondelete(past)
    deleting = null
    await tick()
    heading.focus({ preventScroll: true })
  }
</script>

<h3 tabindex="-1" bind:this={heading}>{text.title}</h3>
{#if classes.length === 0}<p class="small muted">{text.none}</p>{/if}
<ul>
  {#each classes as past (past.id)}
    {const date = $derived(dates.format(past.startedAt))}
    <li class="flow apart">
      <span>
        <strong>{date}</strong>
        <span class="small muted below">{text.size(past.students, past.questions, past.rounds)}</span>
      </span>
      <span class="actions">
        <button class="button" type="button" aria-label={text.downloadOf(date)} onclick={() => ondownload(past)}>
          {text.download}
        </button>
        <button
          class="button"
          type="button"
          aria-label={text.deleteOf(date)}
          aria-expanded={deleting === past.id}
          onclick={() => (deleting = past.id)}
        >
          {text.delete}
        </button>
      </span>
      {#if deleting === past.id}
        <div class="caution stack" role="alert">
          <p>{text.sure}</p>
          <div class="actions">
            <button class="button danger" type="button" onclick={() => close(past)}>{text.yes}</button>
            <button class="button" type="button" onclick={() => close()}>{text.no}</button>
          </div>
        </div>
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    max-height: 24rem;
    overflow-y: auto;
  }
  ul:empty {
    display: none;
  }
  li {
    padding: var(--gap-2) 3px;
    border-top: 1px solid var(--line);
  }
  .caution {
    flex: 1 1 100%;
  }
</style>
