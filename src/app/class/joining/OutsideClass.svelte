<script lang="ts">
  import { untrack } from 'svelte'
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { studentText } from '#app/i18n/class/student'
  import { getNamedRoom } from '#app/session/namedRoom.svelte.js'
  import { offeredCode } from '#app/session/offeredCode.svelte.js'
  import { openClass } from '#app/session/openClass.svelte.js'
  import type { StudentClient } from '../student/studentClient.svelte.ts'
  import { admission } from './admission.svelte.ts'
  import ClassEntryForm from './ClassEntryForm.svelte'
  import { classNameOf } from './className.ts'
  import { enterAs } from './ownPlace.ts'

  /** Offers the class to a tab that is in its room. For a visitor, this is one line. */
  let { client, board }: { client: StudentClient; board: ClassBoard } = $props()
  const isStudent = $derived(
    getNamedRoom() === board.networkId ||
      offeredCode() !== '' ||
      admission.student !== undefined ||
      admission.problem === 'outdated'
  )
  let isOpen = $state(false)
  $effect(() => {
    if (!isStudent) return
    isOpen = true
    untrack(() => (openClass.typedName ||= classNameOf() ?? ''))
  })

  async function enter(name: string): Promise<void> {
    enterAs(name, board.networkId)
    await client.sync()
  }
</script>

{#if !board.isOver || admission.wasErased}
  <section class={['card', 'stack', { isOpen }]} aria-label={studentText.outside.label}>
    <p class="flow apart">
      <span class="small" role="status">
        {admission.wasErased ? studentText.outside.erased : studentText.outside.notice}
      </span>
      <button class="link small" type="button" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
        {isOpen ? studentText.outside.close : studentText.outside.open}
      </button>
    </p>
    {#if isOpen}
      <div class="form stack"><ClassEntryForm onenter={enter} onresume={() => client.sync()} /></div>
    {/if}
  </section>
{/if}

<style>
  section {
    padding-block: 0;
  }
  .isOpen {
    padding-bottom: var(--gap-4);
    border-color: var(--accent);
  }
  p {
    flex-wrap: nowrap;
  }
  span {
    padding-block: var(--gap-2);
  }
  button {
    flex: none;
    min-height: var(--target);
  }
  .form {
    max-width: 34rem;
  }
</style>
