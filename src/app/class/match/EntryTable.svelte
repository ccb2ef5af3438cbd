<script lang="ts">
  import type { EntryList } from '#shared/classroom/classMatch'
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { classMatchText } from '#app/i18n/class/classMatch'

  interface Props {
    board: ClassBoard
    entries: EntryList['entries']
    onwithdraw: (entry: number) => unknown
  }
  /** Shows the teacher whose script fails, who else has handed in, and who has no entry. */
  let { board, entries, onwithdraw }: Props = $props()
  const text = classMatchText.teacher

  const sorted = $derived(
    entries.toSorted((a, b) => Number(!a.problem) - Number(!b.problem) || a.name.localeCompare(b.name))
  )
  const missing = $derived.by(() => {
    const entered = new Set(entries.map(({ student }) => student))
    return board.pupils.filter(({ publicKey, isSimulated }) => !isSimulated && !entered.has(publicKey))
  })
</script>

<ul aria-label={text.entries}>
  {#each sorted as { entry, name, label, problem } (entry)}
    <li class="flow apart">
      <p>
        <strong><bdi>{name}</bdi></strong>
        <span class="small muted">
          <bdi>{label}</bdi>{#if !problem}, {problem === null ? text.works : text.untried}{/if}
        </span>
        {#if problem}<span class="below small error">{text.fails(problem)}</span>{/if}
      </p>
      <button class="button" type="button" aria-label={text.withdrawOf(name)} onclick={() => onwithdraw(entry)}>
        {text.withdraw}
      </button>
    </li>
  {/each}
</ul>
{#if missing.length > 0}<p class="small muted">{text.missing(missing.map(({ name }) => name))}</p>{/if}

<style>
  ul {
    max-height: 24rem;
    overflow-y: auto;
  }
  ul:empty {
    display: none;
  }
  li {
    padding: var(--gap-1) 3px;
    border-top: 1px solid var(--line);
  }
  p {
    flex: 1;
    overflow-wrap: anywhere;
  }
</style>
