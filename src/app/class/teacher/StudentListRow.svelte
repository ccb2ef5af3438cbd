<script lang="ts">
  import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
  import { classText as c } from '#app/i18n/class/classroom'
  import { rosterText } from '#app/i18n/class/roster'
  import { blockedStudentsText } from '#app/i18n/class/serverLink'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { avatarAt } from '#app/session/avatars/avatars'
  import { nameProblem } from '#app/ui/nameFeedback'
  import NameInput from '#app/ui/NameInput.svelte'
  import { eyesOf, listedStateText } from '../boardText'
  import type { SendCommand } from '../classClient.svelte'
  import PlaceControls from './PlaceControls.svelte'

  interface Props {
    board: ClassBoard
    student: ClassStudent
    /** Whether the student is selected for the next experiment, or null while there is none to select for. */
    isChosen: boolean | null
    isOpen: boolean
    onchoose: (isChosen: boolean) => void
    ontoggle: () => void
    onremove: () => void
    sendCommand: SendCommand
  }
  /** A student in the teacher's list. It opens to show the controls for that student. */
  let { board, student, isChosen, isOpen, onchoose, ontoggle, onremove, sendCommand }: Props = $props()
  let name = $state('')
  let rejection = $state('')
  const isSeated = $derived(board.committee !== undefined && student.votes)

  function toggle() {
    name = student.name
    rejection = ''
    ontoggle()
  }
  async function rename(event: SubmitEvent) {
    event.preventDefault()
    rejection = nameProblem(name)
    if (rejection === '' && (await sendCommand({ kind: 'rename', who: student.publicKey, name })) && isOpen) ontoggle()
  }
</script>

<div class="row">
  {#if isChosen !== null}
    <input
      type="checkbox"
      aria-label={student.name}
      checked={isChosen}
      disabled={board.committee !== undefined && !student.votes && !isChosen}
      onchange={event => onchoose(event.currentTarget.checked)}
    />
  {/if}
  <Avatar known={avatarAt(student.face ?? student.place)} size="30px" eyes={eyesOf(student)} />
  <span class="name">
    <strong translate="no" dir="auto">{student.name}</strong>
    {#if student.isSimulated}<span class="small muted">{rosterText.simulated}</span>{/if}
    {#if student.otherKeys && !student.isSameDevice}<span class="small muted">{rosterText.newDevice}</span>{/if}
  </span>
  {#if student.blocked}
    <span class="small error">{blockedStudentsText.state}</span>
  {:else}
    <span class={['small', isSeated ? 'seated' : 'muted']}>{listedStateText(student, board)}</span>
  {/if}
  <button
    class="button plain icon"
    type="button"
    aria-expanded={isOpen}
    aria-label={c.more(student.name)}
    onclick={toggle}
  >
    {isOpen ? '✕' : '⋯'}
  </button>
</div>
{#if isOpen}
  <form onsubmit={rename} novalidate>
    <NameInput aria-label={c.newName(student.name)} required bind:value={name} bind:rejection>
      <button class="button" type="submit">{c.rename}</button>
      <button class="button danger" type="button" onclick={onremove}>{c.remove}</button>
    </NameInput>
  </form>
  <PlaceControls {board} {student} {sendCommand} />
{/if}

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
  strong {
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
  form {
    padding: 0 var(--gap-2) var(--gap-3);
  }
</style>
