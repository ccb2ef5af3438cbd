<script lang="ts">
  import { untrack } from 'svelte'
  import { editorText } from '#app/i18n/class/questionEditor'
  import type { UnclearTable } from './reading.ts'
  import { suggestedRoles, withHeadings, type ColumnRole } from './tableColumns.ts'

  /** Lets the teacher say what each column of a table holds. Use `{#key}` for another table. */
  let { table, onpick }: { table: UnclearTable; onpick: (text: string) => void } = $props()
  const text = editorText.columns
  const SHOWN_ROWS = 3
  const ROLES: ColumnRole[] = ['ignored', 'question', 'answer', 'right', 'key']

  const { rows } = untrack(() => table)
  const width = rows.reduce((widest, row) => Math.max(widest, row.length), 0)
  const columns = Array.from({ length: width }, (_, i) => i).filter(i => rows.some(row => row[i]))
  const roles = $state(suggestedRoles(rows[0] ?? [], width))
  let hasHeadings = $state(untrack(() => table.hasHeadings))
  const countOf = (wanted: ColumnRole) => roles.filter(role => role === wanted).length
  const isComplete = $derived(
    countOf('question') > 0 && countOf('answer') + countOf('right') > 1 && countOf('key') + countOf('right') < 2
  )
</script>

<fieldset class="stack">
  <legend><strong>{text.heading}</strong></legend>
  <div class="columns">
    {#each columns as column (column)}
      <div>
        <select aria-label={text.column(column + 1, rows[0]?.[column] ?? '')} bind:value={roles[column]}>
          {#each ROLES as role (role)}<option value={role}>{text.roles[role]}</option>{/each}
        </select>
        {#each rows.slice(0, SHOWN_ROWS) as row, i (i)}
          <p class={['small truncate', { heading: i === 0 && hasHeadings }]}><bdi>{row[column] || '–'}</bdi></p>
        {/each}
      </div>
    {/each}
  </div>
  <label class="flow"><input type="checkbox" bind:checked={hasHeadings} /> {text.hasHeadings}</label>
  <p class="flow">
    <button
      class="button primary"
      type="button"
      disabled={!isComplete}
      onclick={() => onpick(withHeadings(rows.slice(hasHeadings ? 1 : 0), roles))}
    >
      {text.use}
    </button>
    <span class="small muted" role="status">{isComplete ? '' : text.incomplete}</span>
  </p>
</fieldset>

<style>
  fieldset {
    padding: var(--gap-3);
    border: 1px solid var(--edge);
    border-radius: var(--radius);
  }
  .columns {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(9rem, 1fr));
    gap: var(--gap-3);
  }
  .heading {
    font-weight: 650;
  }
</style>
