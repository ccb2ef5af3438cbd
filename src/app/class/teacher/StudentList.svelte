<script lang="ts">
  import { tick, untrack } from 'svelte'
  import type { ClassBoard } from '#shared/classroom/classroom'
  import type { Hex } from '#shared/hex'
  import { classText } from '#app/i18n/class/classroom'
  import { hallText } from '#app/i18n/class/hall'
  import SegmentedControl from '#app/ui/SegmentedControl.svelte'
  import { returnFocus } from '#app/ui/returnFocus'
  import BlockedStudents from '../../room/connection/BlockedStudents.svelte'
  import AdmissionControls from './AdmissionControls.svelte'
  import type { SendCommand } from '../classClient.svelte.ts'
  import StudentListRow from './StudentListRow.svelte'
  import StudentMenu from './StudentMenu.svelte'
  import { holdRows, needsSearch, selectRows } from './studentRows.ts'
  import type { StudentFilter, StudentRow } from './studentRows.ts'

  interface Props {
    board: ClassBoard
    all: StudentRow[]
    /** The students selected for the next experiment. */
    chosen: Hex[]
    isSelecting: boolean
    sendCommand: SendCommand
  }
  /** The teacher's list of the group's students. In a large group it has a search field and scrolls by itself. */
  let { board, all, chosen = $bindable(), isSelecting, sendCommand }: Props = $props()
  let open = $state<Hex | null>(null)
  let typed = $state('')
  let field = $state<HTMLInputElement>()
  let heading: HTMLElement
  let list = $state<HTMLElement>()
  /** The rows that were shown when the pointer entered the list, or null while it is elsewhere. */
  let held = $state.raw<Hex[] | null>(null)

  const isSearchable = $derived(needsSearch(board, all))
  const selectsSeats = $derived(isSelecting && board.committee !== undefined)
  let filter = $derived<StudentFilter>(selectsSeats ? 'voters' : 'all')
  const filters = $derived<[StudentFilter, string][]>([
    ['all', hallText.groups.all],
    ['voters', board.committee ? hallText.groups.voters : hallText.validators],
    ['absent', hallText.groups.absent]
  ])
  const selected = $derived(isSearchable ? selectRows(all, filter, typed) : all)
  const rows = $derived(held === null ? selected : holdRows(held, selected, all))
  const keysOf = (shown: typeof rows) => shown.map(({ publicKey }) => publicKey)

  const selection = $derived(`${filter} ${typed}`)
  let shownSelection = ''
  $effect(() => {
    if (selection === shownSelection) return
    shownSelection = selection
    untrack(() => {
      if (held !== null) held = keysOf(selected)
      list?.scrollTo({ top: 0 })
    })
  })

  const rowButtons = () => [...(list?.querySelectorAll<HTMLElement>('li > .row > button') ?? [])]

  /** Enter opens the first match. The arrow keys move between the field and the rows. */
  function onFieldKey(event: KeyboardEvent) {
    if (event.isComposing || !['Enter', 'ArrowDown'].includes(event.key)) return
    event.preventDefault()
    const [first] = rowButtons()
    first?.focus()
    if (event.key === 'Enter' && first?.getAttribute('aria-expanded') === 'false') first.click()
  }
  function onListKey(event: KeyboardEvent) {
    if (!isSearchable || event.isComposing) return
    if (event.key === 'Escape') return field?.focus()
    const buttons = rowButtons()
    const at = buttons.indexOf(event.target as HTMLElement)
    if (at < 0 || !['ArrowUp', 'ArrowDown'].includes(event.key)) return
    event.preventDefault()
    const next = event.key === 'ArrowDown' ? buttons[at + 1] : (buttons[at - 1] ?? field)
    next?.focus()
  }

  /** The row's controls are replaced, so the focus moves to the button that undoes the command. */
  async function setRemoved(who: Hex, isRemoved: boolean) {
    if (!(await sendCommand({ kind: 'remove', who, back: !isRemoved }))) return
    open = null
    await tick()
    const row = list?.querySelector(`[data-key="${who}"]`) ?? null
    returnFocus(row?.querySelector<HTMLElement>(':scope > .row > button'), row, { preventScroll: true })
  }

  async function erase(who: Hex) {
    if (!(await sendCommand({ kind: 'erase', who }))) return
    await tick()
    returnFocus(heading, null, { preventScroll: true })
  }
</script>

{#snippet admission()}
  <BlockedStudents students={board.pupils} />
  <AdmissionControls {board} {sendCommand} />
{/snippet}

<section class={['stack', { hall: isSearchable }]} aria-label={classText.students}>
  <h2 tabindex="-1" bind:this={heading}>{classText.students}</h2>
  {#if isSearchable}
    <input
      type="search"
      dir="auto"
      autocomplete="off"
      autocorrect="off"
      spellcheck="false"
      aria-label={hallText.find}
      placeholder={hallText.find}
      bind:this={field}
      bind:value={typed}
      onkeydown={onFieldKey}
    />
    <div class="flow apart">
      <SegmentedControl
        label={hallText.show}
        options={filters}
        bind:value={() => (typed.trim() === '' ? filter : 'all'), value => ([filter, typed] = [value, ''])}
      />
      <span class="small muted" aria-live={typed === '' ? 'off' : 'polite'}>
        {hallText.shown(selected.length, all.length)}
      </span>
    </div>
  {:else}
    {@render admission()}
  {/if}
  {#if isSelecting}<p class="small muted">{selectsSeats ? hallText.choose : classText.choose}</p>{/if}
  {#if all.length === 0}<p class="muted">{classText.noStudents}</p>{/if}
  <!-- The keys only move the focus between the rows' own buttons. -->
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
  <ul
    bind:this={list}
    onpointerenter={() => (held = keysOf(rows))}
    onpointerleave={() => (held = null)}
    onkeydown={onListKey}
  >
    {#each rows as row (row.publicKey)}
      {const { publicKey } = $derived(row)}
      <li class={{ open: open === publicKey }} data-key={publicKey}>
        <StudentListRow
          {board}
          {row}
          isChosen={isSelecting ? chosen.includes(publicKey) : null}
          isOpen={open === publicKey}
          onchoose={isChosen => (chosen = isChosen ? [...chosen, publicKey] : chosen.filter(key => key !== publicKey))}
          ontoggle={() => (open = open === publicKey ? null : publicKey)}
          onbringback={() => setRemoved(publicKey, false)}
        />
        {#if open === publicKey}
          <StudentMenu
            {row}
            {all}
            {sendCommand}
            onrenamed={() => open === publicKey && (open = null)}
            onremove={() => setRemoved(publicKey, true)}
            onerase={() => erase(publicKey)}
          />
        {/if}
      </li>
    {:else}
      {#if all.length > 0}
        <li class="none muted">
          {typed.trim() === '' ? hallText.noneInGroup : hallText.noMatch}
        </li>
      {/if}
    {/each}
  </ul>
  {#if isSearchable}{@render admission()}{/if}
</section>

<style>
  li {
    border-bottom: 1px solid var(--line);
  }
  li.open {
    border-radius: var(--radius-small);
    background: var(--raised);
  }
  li.none {
    padding-block: var(--gap-3);
    border: 0;
  }
  /* The height and the width of the states are fixed, so that no change in the class moves a control. */
  .hall ul {
    --state-width: 6.25rem;
    position: relative;
    height: clamp(16rem, 100dvh - 24rem, 44rem);
    margin-inline: calc(-1 * var(--gap-1));
    padding-inline: var(--gap-1);
    border-block: 1px solid var(--line);
    overflow-y: auto;
    scrollbar-gutter: stable;
    scrollbar-width: thin;
  }
  .hall li :global(:focus-visible) {
    outline-offset: -3px;
  }
  .hall li :global(form input) {
    flex-basis: 7rem;
  }
</style>
