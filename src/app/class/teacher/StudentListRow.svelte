<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { classText } from '#app/i18n/class/classroom'
  import { rosterText } from '#app/i18n/class/roster'
  import { blockedStudentsText } from '#app/i18n/class/serverLink'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { avatarAt } from '#app/session/avatars/avatars'
  import { eyesOf, listedStateText } from '../boardText.ts'
  import type { StudentRow } from './studentRows.ts'

  interface Props {
    board: ClassBoard
    row: StudentRow
    /** Whether the student is selected for the next experiment, or null while there is none to select for. */
    isChosen: boolean | null
    isOpen: boolean
    onchoose: (isChosen: boolean) => void
    ontoggle: () => void
    onbringback: () => void
  }
  /** A student in the teacher's list, with the button that opens their menu. */
  let { board, row, isChosen, isOpen, onchoose, ontoggle, onbringback }: Props = $props()
  const { isRemoved, name, student } = $derived(row)
</script>

<div class={['row', { absent: student === null && !isRemoved }]}>
  {#if student}
    {#if isChosen !== null}
      <input
        type="checkbox"
        aria-label={name}
        checked={isChosen}
        disabled={board.committee !== undefined && !student.votes && !isChosen}
        onchange={event => onchoose(event.currentTarget.checked)}
      />
    {/if}
    <Avatar known={avatarAt(student.face ?? student.place)} size="30px" eyes={eyesOf(student)} />
    <span class="name">
      <strong translate="no" dir="auto">{name}</strong>
      {#if student.isSimulated}<span class="small muted">{rosterText.simulated}</span>{/if}
      {#if student.otherKeys && !student.isSameDevice}<span class="small muted">{rosterText.newDevice}</span>{/if}
    </span>
    {#if student.blocked}
      <span class="small error">{blockedStudentsText.state}</span>
    {:else}
      <span class={['small', board.committee && student.votes ? 'seated' : 'muted']}>
        {listedStateText(student, board)}
      </span>
    {/if}
  {:else if isRemoved}
    <span class="name muted">
      <span translate="no" dir="auto">{name}</span>
      <span class="small">{classText.removed}</span>
    </span>
    <button class="button bring-back" type="button" onclick={onbringback}>{classText.bringBack}</button>
  {:else}
    <span class="name muted"><span translate="no" dir="auto">{name}</span></span>
    <span class="small muted">{rosterText.absent}</span>
  {/if}
  <button
    class="button plain icon"
    type="button"
    aria-expanded={isOpen}
    aria-label={classText.more(name)}
    onclick={ontoggle}
  >
    {isOpen ? '✕' : '⋯'}
  </button>
</div>

<style>
  .row {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    min-height: var(--target);
  }
  .name {
    display: grid;
    min-width: 0;
    line-height: 1.2;
  }
  .name > * {
    justify-self: start;
    overflow-wrap: anywhere;
  }
  .row > .small {
    flex: none;
    min-width: var(--state-width, 0);
    margin-inline-start: auto;
    text-align: end;
    white-space: nowrap;
  }
  .seated {
    color: var(--accent);
    font-weight: 650;
  }
  .button {
    flex: none;
  }
  .bring-back {
    margin-inline-start: auto;
  }
  /* At the start of a lesson, the whole group is absent. A finger still needs the full height. */
  @media (pointer: fine) {
    .absent,
    .absent .button {
      min-height: 2rem;
    }
  }
</style>
