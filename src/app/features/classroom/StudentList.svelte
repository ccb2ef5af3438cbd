<script lang="ts">
  import type { ClassBoard } from '../../../bridge/classroom'
  import type { Hex } from '../../../bridge/hex'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { classText as c } from '../../i18n/classroom'
  import { rosterText } from '../../i18n/roster'
  import { avatarAt } from '../../ui/avatars/avatars'
  import { blockedStudentsText } from '../../i18n/serverLink'
  import BlockedStudents from '../connection/BlockedStudents.svelte'
  import AdmissionControls from './AdmissionControls.svelte'
  import PlaceControls from './PlaceControls.svelte'
  import { eyesOf, stateText } from './boardText'
  import { nameProblem } from '../../ui/nameFeedback'
  import NameInput from '../../ui/NameInput.svelte'
  import type { SendCommand } from './classClient.svelte'

  /**
   * The teacher's list of students, with those who may need help first and entries without a node last.
   * `chosen` holds the students selected for the next experiment.
   */
  let {
    board,
    chosen = $bindable(),
    selectionPrompt,
    sendCommand
  }: { board: ClassBoard; chosen: Hex[]; selectionPrompt: string | null; sendCommand: SendCommand } = $props()
  let open = $state<Hex | null>(null)
  let name = $state('')
  let rejection = $state('')
  const SORT_ORDER = { asleep: 0, gone: 2, here: 1 } as const
  const hasYetToAnswer = (answered: boolean) => board.question !== null && board.question.counts === null && !answered
  const students = $derived(
    [...board.pupils].sort(
      (a, b) =>
        Number(b.blocked !== undefined) - Number(a.blocked !== undefined) ||
        Number(a.lacksNode === true) - Number(b.lacksNode === true) ||
        Number(a.isSimulated === true) - Number(b.isSimulated === true) ||
        SORT_ORDER[a.state] - SORT_ORDER[b.state] ||
        Number(hasYetToAnswer(b.answered)) - Number(hasYetToAnswer(a.answered)) ||
        a.place - b.place
    )
  )

  function toggleEditor(key: Hex, currentName: string) {
    open = open === key ? null : key
    name = currentName
    rejection = ''
  }
  async function rename(event: SubmitEvent, who: Hex) {
    event.preventDefault()
    rejection = nameProblem(name)
    if (rejection === '' && (await sendCommand({ kind: 'rename', who, name }))) open = null
  }
</script>

<section class="stack" aria-label={c.students}>
  <h2>{c.students}</h2>
  <BlockedStudents students={board.pupils} />
  <AdmissionControls {board} {sendCommand} />
  {#if selectionPrompt}<p class="small muted">{selectionPrompt}</p>{/if}
  {#if students.length === 0}<p class="muted">{c.noStudents}</p>{/if}
  <ul>
    {#each students as student (student.publicKey)}
      <li class={{ open: open === student.publicKey }}>
        <div class="row">
          {#if selectionPrompt}<input
              type="checkbox"
              aria-label={student.name}
              value={student.publicKey}
              bind:group={chosen}
            />{/if}
          <Avatar known={avatarAt(student.face ?? student.place)} size="30px" eyes={eyesOf(student)} />
          <span class="name">
            <strong translate="no" dir="auto">{student.name}</strong>
            {#if student.isSimulated}<span class="small muted">{rosterText.simulated}</span>{/if}
            {#if student.otherKeys}<span class="small muted">{rosterText.newDevice}</span>{/if}
          </span>
          {#if student.blocked}<span class="small error">{blockedStudentsText.state}</span>
          {:else}<span class="small muted">{student.lacksNode ? rosterText.noNode : stateText(student, board)}</span
            >{/if}
          <button
            class="button plain icon"
            type="button"
            aria-expanded={open === student.publicKey}
            aria-label={c.more(student.name)}
            onclick={() => toggleEditor(student.publicKey, student.name)}
            >{open === student.publicKey ? '✕' : '⋯'}</button
          >
        </div>
        {#if open === student.publicKey}
          <form onsubmit={event => rename(event, student.publicKey)} novalidate>
            <NameInput aria-label={c.newName(student.name)} required bind:value={name} bind:rejection>
              <button class="button" type="submit">{c.rename}</button>
              <button
                class="button danger"
                type="button"
                onclick={() => sendCommand({ kind: 'remove', who: student.publicKey, back: false })}>{c.remove}</button
              >
            </NameInput>
          </form>
          <PlaceControls {board} {student} {sendCommand} />
        {/if}
      </li>
    {/each}
    {#each board.removed as { publicKey, name } (publicKey)}
      <li class="row">
        <span class="muted" translate="no" dir="auto">{name}</span>
        <span class="small muted">{c.removed}</span>
        <button class="button" type="button" onclick={() => sendCommand({ kind: 'remove', who: publicKey, back: true })}
          >{c.bringBack}</button
        >
      </li>
    {/each}
  </ul>
</section>

<style>
  li {
    border-bottom: 1px solid var(--line);
  }
  li.open {
    border-radius: var(--radius-small);
    background: var(--raised);
  }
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
  .row strong {
    justify-self: start;
    overflow-wrap: anywhere;
  }
  .row > .small {
    margin-inline-start: auto;
    white-space: nowrap;
  }
  form {
    padding: 0 var(--gap-2) var(--gap-3);
  }
</style>
