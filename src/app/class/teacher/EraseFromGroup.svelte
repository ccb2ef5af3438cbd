<script lang="ts">
  import { onMount } from 'svelte'
  import type { TermResults } from '#shared/classroom/group'
  import { questionText } from '#app/i18n/class/questions'
  import { rosterText } from '#app/i18n/class/roster'
  import type { ClassClient, SendCommand } from '../classClient.svelte.ts'
  import EraseConfirmation from './EraseConfirmation.svelte'
  import { everyoneIn } from './pastGroups.ts'

  interface Props {
    /** Any lesson of the group. */
    lessonId: string
    client: ClassClient
    sendCommand: SendCommand
  }
  /** Lets the teacher erase a student who is in a group's past lessons, and so may be on no list. */
  let { lessonId, client, sendCommand }: Props = $props()
  const text = rosterText.erase
  let students = $state.raw<TermResults['students'] | null>(null)
  let who = $state('')
  let isConfirming = $state(false)
  let status = $state('')
  const chosen = $derived(students?.find(({ publicKey }) => publicKey === who))

  onMount(async () => {
    const term = await client.fetchTerm(lessonId)
    if (term === null) status = questionText.download.failed
    else students = everyoneIn(term)
  })

  function confirm(event: SubmitEvent) {
    event.preventDefault()
    isConfirming = true
  }

  async function erase() {
    const student = chosen!
    if (!(await sendCommand({ kind: 'erase', who: student.publicKey }))) return
    isConfirming = false
    who = ''
    students = students!.filter(each => each !== student)
    status = text.done(student.name)
  }
</script>

<div class="stack">
  {#if students}
    <form class="actions" onsubmit={confirm}>
      <select aria-label={text.choose} required bind:value={who} onchange={() => (isConfirming = false)}>
        <option value="">{rosterText.requests.choose}</option>
        {#each students as { name, publicKey } (publicKey)}
          <option value={publicKey} translate="no">{name}</option>
        {/each}
      </select>
      <button class="button danger" type="submit">{text.open}</button>
    </form>
  {/if}
  {#if isConfirming && chosen}
    <EraseConfirmation name={chosen.name} onyes={erase} onno={() => (isConfirming = false)} />
  {/if}
  <p class="small" role="status">{status}</p>
</div>

<style>
  div {
    padding: 3px;
  }
  select {
    flex: 1 1 10rem;
    width: auto;
    min-width: 0;
    max-width: 24rem;
  }
</style>
