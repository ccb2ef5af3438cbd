<script lang="ts">
  import type { ClassStudent } from '../../../bridge/classroom'
  import { useApp } from '../../shell/appContext'
  import { volunteerText as v } from '../../i18n/volunteer'
  import { rememberDisplayName } from '../../session/displayName'
  import { eraseAgent } from '../../session/node/replaceNode'
  import type { StudentClient } from './studentClient.svelte'

  /** Replaces a student's penalised agent with a new one that has the same name. */
  let { me }: { client: StudentClient; me: ClassStudent } = $props()
  const { session } = useApp()

  async function rejoinAsNewNode() {
    const displayName = me.name
    rememberDisplayName(displayName)
    await eraseAgent(session, () => session.tab.join(null, displayName))
  }
</script>

<p><button class="button primary" type="button" onclick={rejoinAsNewNode}>{v.newNode}</button></p>
