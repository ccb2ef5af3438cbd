<script lang="ts">
  import { invitationUrl, normaliseCode, problemOfTypedCode } from '#shared/classroom/classCode'
  import { findRoomText as text } from '../i18n/rooms/findRoom.ts'
  import { VERBATIM } from '../ui/verbatim.ts'
  import { findRoom } from './findRoom.ts'

  /** Opens the room of the class whose code is typed, and hands the code on. */
  const id = $props.id()
  let typed = $state('')
  let problem = $state('')
  let isLooking = $state(false)
  let field: HTMLInputElement

  function refuse(message: string): void {
    problem = message
    field.focus()
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault()
    if (isLooking) return
    const code = normaliseCode(typed)
    const mistake = problemOfTypedCode(code)
    if (mistake !== null) return refuse(text.problems[mistake])
    isLooking = true
    const room = await findRoom(code)
    isLooking = false
    if (room.ok) location.assign(invitationUrl(room.value.href, code))
    else refuse(room.message)
  }
</script>

<form class="stack" onsubmit={submit} novalidate>
  <label for={id}><strong>{text.label}</strong></label>
  <div class="row">
    <input
      {id}
      translate="no"
      required
      {...VERBATIM}
      autocapitalize="characters"
      enterkeyhint="go"
      aria-invalid={problem !== ''}
      aria-describedby={problem ? `${id}-problem` : undefined}
      bind:this={field}
      bind:value={typed}
      oninput={() => (problem = '')}
    />
    <button class="button primary" type="submit" aria-busy={isLooking}>{isLooking ? text.looking : text.go}</button>
  </div>
  {#if problem}<p id="{id}-problem" class="error" role="alert">{problem}</p>{/if}
</form>

<style>
  form {
    align-content: start;
    gap: var(--gap-1);
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2);
  }
  input {
    flex: 1 1 9rem;
    width: auto;
    min-width: 0;
    max-width: 16rem;
    font-weight: 600;
    letter-spacing: 0.12em;
    text-transform: uppercase;
  }
</style>
