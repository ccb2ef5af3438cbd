<script lang="ts">
  import type { ClassStudent } from '#shared/classroom/classroom'
  import { studentText } from '#app/i18n/class/student'
  import { useApp } from '#app/session/appContext'
  import { eraseAgent } from '#app/session/node/replaceNode'
  import Dialog from '#app/ui/Dialog.svelte'
  import { admission } from './admission.svelte.ts'
  import { forgetStudent } from './ownPlace.ts'

  /** Lets the next user of a shared computer leave this student's place, and return to the class's form. */
  let { me }: { me: ClassStudent } = $props()
  const { session, router } = useApp()
  const text = studentText.someoneElse
  let isOpen = $state(false)
  let isWorking = $state(false)
  let failure = $state('')

  async function leavePlace() {
    // The panel is gone once the node stops, so its property is read first.
    const { publicKey } = me
    isWorking = true
    await session.tab.leave()
    const erased = await eraseAgent(session, async () => {
      forgetStudent(publicKey)
      admission.ignoreCookie()
      router.go('#/')
    })
    isWorking = false
    if (!erased.ok) failure = erased.message
  }
</script>

<button class="link" type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>{text.open}</button>
{#if isOpen}
  <Dialog title={text.title} onclose={() => (isOpen = false)}>
    <p>{text.keeps(me.name)}</p>
    <p class="caution">{text.costs(me.name)}</p>
    {#if failure}<p class="error" role="alert">{failure}</p>{/if}
    <p><button class="button danger" type="button" disabled={isWorking} onclick={leavePlace}>{text.confirm}</button></p>
  </Dialog>
{/if}
