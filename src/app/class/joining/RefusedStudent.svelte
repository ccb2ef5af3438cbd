<script lang="ts">
  import { useApp } from '#app/session/appContext'
  import { studentText } from '#app/i18n/class/student'
  import { classNameOf } from './className.ts'
  import { enterAs } from './ownPlace.ts'
  import NameForm from './NameForm.svelte'
  import type { Student } from '../student/student.svelte.ts'

  /** Says why the class refuses this page. In a closed or full class, a student can still ask for their place. */
  let { student, refusal }: { student: Student; refusal: { code: string; message: string } } = $props()
  const { session } = useApp()
  const { status } = $derived(session.node)
  const isNewcomer = $derived(refusal.code.startsWith('class-') || refusal.code === 'return-refused')
  let name = $state(classNameOf() ?? '')

  async function claim(typed: string): Promise<string> {
    enterAs(typed, status!.networkId)
    await student.client.askForPlace()
    return ''
  }
</script>

{#if refusal.code === 'return-waiting'}
  <p class="caution" role="status">{studentText.back.waiting(status?.name ?? '')}</p>
{:else}
  <p class="caution" role="status">{refusal.message} {studentText.keepsTrying}</p>
  {#if isNewcomer}
    <div class="card stack wide">
      <p>{studentText.back.refused}</p>
      <NameForm bind:name action={studentText.back.action} onsubmit={claim} />
    </div>
  {/if}
{/if}
