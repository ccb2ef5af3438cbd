<script lang="ts">
  import { useApp } from '#app/session/appContext'
  import { volunteerText } from '#app/i18n/class/volunteer'
  import { eraseAgent } from '#app/session/node/replaceNode'
  import type { StudentClient } from '../student/studentClient.svelte.ts'

  /** Replaces a student's penalised agent with a new one that keeps the student's name, place and answers. */
  let { client }: { client: StudentClient } = $props()
  const { session } = useApp()

  async function rejoinAsNewNode() {
    // The panel is gone while the node restarts, so its property is read first.
    const classClient = client
    await eraseAgent(session, () => {
      classClient.passPlaceOn()
      return session.tab.join()
    })
  }
</script>

<p><button class="button primary" type="button" onclick={rejoinAsNewNode}>{volunteerText.newNode}</button></p>
