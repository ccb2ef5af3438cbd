<script lang="ts">
  import { untrack } from 'svelte'
  import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
  import { studentText } from '#app/i18n/class/student'
  import { useApp } from '#app/session/appContext'
  import { keepClassNameWith, rememberClassName } from '../joining/className.ts'
  import { rememberNamedRoom } from '../../session/namedRoom.svelte.ts'
  import NameForm from '../joining/NameForm.svelte'
  import SomeoneElseButton from '../joining/SomeoneElseButton.svelte'
  import type { Student } from './student.svelte.ts'

  /** Asks a student who has joined without the class's form for a name, or lets a student change it. */
  let { student, board, me }: { student: Student; board: ClassBoard; me: ClassStudent } = $props()
  const { announcer } = useApp()
  let name = $state(untrack(() => (student.isRenaming ? me.name : '')))

  async function saveName(chosenName: string): Promise<string> {
    const [{ networkId }, { publicKey }] = [board, me]
    const rejection = await student.client.send({ kind: 'name', name: chosenName })
    if (rejection === null) {
      rememberClassName(chosenName)
      keepClassNameWith(publicKey)
    } else if (rejection.code !== 'name-locked') return rejection.message
    // No other name would be accepted either, so explain why and close the form.
    else announcer.announceNow(rejection.message)
    rememberNamedRoom(networkId)
    student.isRenaming = false
    return ''
  }
</script>

<NameForm bind:name action={studentText.keep} onsubmit={saveName} />
{#if student.isRenaming}
  <p class="small muted">{studentText.renames(me.name)} <SomeoneElseButton {me} /></p>
{/if}
