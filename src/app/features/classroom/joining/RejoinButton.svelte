<script lang="ts">
  import type { ClassStudent } from '#bridge/classroom/classroom'
  import { useApp } from '#app/shell/appContext'
  import { volunteerText as v } from '#app/i18n/classroom/volunteer'
  import { rememberDisplayName } from '#app/session/displayName'
  import { eraseAgent } from '#app/session/node/replaceNode'
  import type { StudentClient } from '../student/studentClient.svelte'

  /** Replaces a student's penalised agent with a new one that keeps the student's name, place and answers. */
  let { client, me }: { client: StudentClient; me: ClassStudent } = $props()
  const { session } = useApp()

  async function rejoinAsNewNode() {
    // The panel is gone while the node restarts, so its properties are read first.
    const [classClient, { name, publicKey }] = [client, me]
    rememberDisplayName(name)
    await eraseAgent(session, () => {
      classClient.passPlaceOn(publicKey)
      return session.tab.join(null, name)
    })
  }
</script>

<p><button class="button primary" type="button" onclick={rejoinAsNewNode}>{v.newNode}</button></p>
